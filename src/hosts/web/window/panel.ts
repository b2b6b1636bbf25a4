import { Panel, type Host, type Lab } from "../../../commands/index.ts";
import {
  decodePanelRequest,
  type PageExportRequest,
  type PanelRequest,
  type PanelUpdate,
} from "../../../views/panel/index.ts";
import { PageFrame } from "../ui/page-frame.ts";
import { storedText, storeText } from "../ui/storage.ts";
import type { Shell } from "./shell.ts";

type PageResponse = Extract<PanelRequest, { readonly kind: "answered" }>["answer"];

const detailsKey = "raftLab.prefersDetails";

/** The panel of the cluster, in a frame of the web page. */
export class PanelInFrame extends Panel {
  readonly #shell: Shell;
  /** The page responds to requests at once, and so in their order. */
  readonly #waiting: ((response: PageResponse) => void)[] = [];
  readonly frame: PageFrame;
  readonly isOpen = true;

  constructor(shell: Shell, lab: Lab, host: Host) {
    super(lab, host);
    this.#shell = shell;
    const onMessage = (request: unknown) => void this.onMessage(request);
    this.frame = new PageFrame({ name: "panel", title: "Raft Cluster", onMessage });
    shell.containers.panel.append(this.frame.element);
    const catchUp = () => {
      if (this.isVisible) this.resendState();
    };
    document.addEventListener("visibilitychange", catchUp);
    shell.onDidChange(catchUp);
    this.onDidChange(() => shell.refresh());
    const updateBeats = () => shell.showBeats(this.hasFocus && this.hasBeats);
    this.onDidChange(updateBeats);
    shell.onDidChange(updateBeats);
    void this.frame.loaded.then(({ body }) => {
      const follow = () => body.classList.toggle("is-slide", shell.isSlide);
      shell.onDidChange(follow);
      return follow();
    });
  }

  get isVisible(): boolean {
    return !document.hidden && this.#shell.front === "panel";
  }

  /** Keys are meant for the panel while it is in front, even if a button of the bar has the focus. */
  get hasFocus(): boolean {
    return this.#shell.front === "panel";
  }

  /** Asks the page for something that only it can do. */
  ask(request: PageExportRequest): Promise<PageResponse> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.frame.post(request);
    });
  }

  override onMessage(raw: unknown): Promise<void> {
    const request = this.#waiting.length === 0 ? undefined : decodePanelRequest(raw);
    if (request?.kind === "answered") this.#waiting.shift()?.(request.answer);
    return super.onMessage(raw);
  }

  show(): void {
    this.#shell.toFront("panel");
    // Otherwise the space bar would press the bar's button again, and not play what the user has chosen.
    if (document.activeElement?.closest(".bar, .door-ways") != null) this.frame.element.focus();
  }

  protected post(update: PanelUpdate): Promise<void> {
    // The next run comes in a moment. Until then, the page must not offer to start a real cluster.
    if (update.kind !== "closed") this.frame.post(update);
    return Promise.resolve();
  }

  protected withoutRun() {
    return { why: "noCluster", hasLastRun: false } as const;
  }

  protected get prefersDetails(): boolean {
    return storedText(detailsKey) === "true";
  }

  protected set prefersDetails(isOn: boolean) {
    storeText(detailsKey, String(isOn));
  }

  protected opensWithCluster(): boolean {
    return true;
  }
}
