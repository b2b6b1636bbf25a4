import {
  commands,
  EventEmitter,
  l10n,
  ViewColumn,
  window,
  workspace,
  type Disposable,
  type ExtensionContext,
  type LogOutputChannel,
  type Uri,
  type WebviewPanel,
} from "vscode";
import type { Prediction, Run } from "../../../run/index.ts";
import type {
  ClosedBecause,
  PanelRequest,
  Target,
  TourPicture,
} from "../../../views/panel/index.ts";
import { PanelPump, PanelSession, sessionOptionsOf } from "../../../views/presenter/index.ts";
import type { Lab } from "./lab.ts";
import { hasLastRun } from "./last-run.ts";
import { panelView } from "../ui/manifest.ts";
import { notify, offerOutput } from "../ui/notifications.ts";
import { PanelFocus } from "./panel-focus.ts";
import { say } from "../ui/say.ts";
import { showRun } from "./show-run.ts";
import { pageStrings, panelIcon, postToPage, showPage } from "../ui/show-page.ts";

/** Leads the user through a run, as the guided tour does. */
export interface Guide {
  /** The questions that the panel asks on the way. */
  readonly predictions: readonly Prediction[];
  /** The card that the panel shows. */
  picture(): TourPicture | null;
  /** Plays the run to the next stop. Answers false if there is none. */
  play(): boolean;
}

/**
 * The panel of the cluster. Its webview shows the cluster of this window, the last one that ran, the guided
 * tour, a scenario, or a saved run. It can only call the commands in `panelCommands`.
 */
export class ClusterPanel implements Disposable {
  readonly #extension: ExtensionContext;
  readonly #lab: Lab;
  readonly #changed = new EventEmitter<void>();
  readonly #playedScenario = new EventEmitter<Uri>();
  readonly #pump: PanelPump;
  readonly #disposables: Disposable[] = [];
  #panel: WebviewPanel | undefined;
  #session: PanelSession | undefined;
  readonly #sessions = new WeakMap<Run, PanelSession>();
  readonly #guides = new WeakMap<Run, Guide>();
  readonly #scenarioFiles = new WeakMap<Run, Uri>();
  /** The run that the session shows. */
  #sessionRun: Run | undefined;
  readonly #focus = new PanelFocus();
  #isUnattended = false;
  /** The run that is shown in place of the lab's cluster. */
  #guest: Run | undefined;

  /** Fires when the panel opens or closes, shows another moment, or has another selection. */
  readonly onDidChange = this.#changed.event;
  /** Fires with the file of a scenario, such as a lesson, when it was played to its end. */
  readonly onDidPlayScenario = this.#playedScenario.event;

  constructor(extension: ExtensionContext, lab: Lab, channel: LogOutputChannel) {
    this.#extension = extension;
    this.#lab = lab;
    this.#pump = new PanelPump({
      session: () => this.session,
      closed: () => ({
        kind: "closed",
        why: this.#whyClosed(),
        hasLastRun: hasLastRun(extension),
        strings: pageStrings(),
      }),
      post: (update) => postToPage(this.#panel, update),
      isVisible: () => this.isVisible,
      isUnattended: () => this.#isUnattended,
      failed: (error) => {
        channel.error(error instanceof Error ? error : String(error));
        const text = l10n.t("The cluster panel stopped working. Close it and open it again.");
        notify("error", text, [offerOutput()]);
      },
      now: () => performance.now(),
    });
    this.#disposables.push(
      this.#changed,
      this.#playedScenario,
      this.#pump,
      lab.onDidHappen(() => this.#pump.ask()),
      lab.onDidFind(() => this.#pump.ask()),
      lab.onDidChange(() => this.#labChanged()),
    );
  }

  /** The session of the run that is shown; undefined if there is no run. */
  get session(): PanelSession | undefined {
    const { run } = this;
    if (run !== this.#sessionRun) {
      this.#sessionRun = run;
      this.#session = run && this.#sessionOf(run);
    }
    return this.#session;
  }

  /** The run that is shown in place of the lab's cluster: the guided tour, a scenario, or a saved run. */
  get guest(): Run | undefined {
    return this.#guest;
  }

  /** The guide of the run that is shown, if it has one. */
  get guide(): Guide | undefined {
    return this.#guest && this.#guides.get(this.#guest);
  }

  /** True if the page has the focus, so that keys are meant for it. */
  get hasFocus(): boolean {
    return this.#focus.isHere;
  }

  /** Resolves when the page has the focus that VS Code gives back to it; see `PanelFocus`. */
  focusReturned(): Promise<void> {
    return this.#focus.returned();
  }

  get isOpen(): boolean {
    return this.#panel !== undefined;
  }

  /** True if the user sees the panel. It may be open behind another editor. */
  get isVisible(): boolean {
    return this.#panel?.visible === true;
  }

  /** The webview with the page; undefined while the panel is closed. */
  get page(): WebviewPanel | undefined {
    return this.#panel;
  }

  show(column = ViewColumn.Active): void {
    if (this.#panel !== undefined) return this.#panel.reveal();
    const options = { enableFindWidget: false };
    const panel = window.createWebviewPanel(panelView, titleOfPanel(), column, options);
    this.adopt(panel);
  }

  /** Shows another run in place of the lab's cluster; undefined returns to the cluster. A run keeps its guide. */
  explore(guest: Run | undefined, guide?: Guide): void {
    if (guest !== undefined && guide !== undefined) this.#guides.set(guest, guide);
    this.#guest = guest;
    if (guest !== undefined) this.show();
    this.refresh();
  }

  /** Shows the run of the scenario in this file in place of the lab's cluster. */
  exploreScenario(guest: Run, file: Uri): void {
    this.#scenarioFiles.set(guest, file);
    this.explore(guest);
  }

  /** The run that is shown: that of the lab's cluster, or another one in its place. */
  get run(): Run | undefined {
    return this.#guest ?? this.#lab.run;
  }

  /** Updates the page. Call this after a change of the session. */
  refresh(): void {
    this.#pump.ask();
    this.#changed.fire();
  }

  dispose(): void {
    for (const disposable of this.#disposables) disposable.dispose();
    this.#panel?.dispose();
  }

  /**
   * The session of a run. A run that was shown before keeps its session. For example, the user closes a
   * scenario, and the cluster is shown as they left it.
   */
  #sessionOf(run: Run): PanelSession {
    const known = this.#sessions.get(run);
    known?.reset();
    if (known !== undefined) return known;
    const guide = this.#guides.get(run);
    const file = this.#scenarioFiles.get(run);
    const session = new PanelSession({
      ...sessionOptionsOf(run, guide && (() => guide.picture())),
      ...(guide && { predictions: guide.predictions }),
      say,
      strings: pageStrings(),
      runs: () => this.#lab.runs.all,
      ...(file && { playedToEnd: () => this.#playedScenario.fire(file) }),
    });
    this.#sessions.set(run, session);
    return session;
  }

  #labChanged(): void {
    // When a cluster starts, the user wants to see it.
    if (this.#lab.state.kind === "running") {
      this.#guest = undefined;
      if (opensWithCluster()) this.show();
    }
    this.refresh();
  }

  /** Shows the page in this webview. VS Code brings one back after a reload of the window. */
  adopt(panel: WebviewPanel): void {
    this.#panel?.dispose();
    this.#panel = panel;
    const { webview } = panel;
    const { extensionUri } = this.#extension;
    panel.iconPath = panelIcon(extensionUri);
    panel.title = titleOfPanel();
    webview.onDidReceiveMessage((raw: unknown) => void this.#hear(raw));
    panel.onDidChangeViewState(() => {
      if (panel.visible) this.#forget();
      if (!panel.active) this.#setFocus(false);
    });
    panel.onDidDispose(() => {
      if (this.#panel === panel) this.#panel = undefined;
      // When the user opens the panel the next time, they want to see the present.
      this.#session?.goLive();
      this.#setFocus(false);
      this.#changed.fire();
    });
    showPage(webview, extensionUri, { name: "panel", title: titleOfPanel() });
    this.#changed.fire();
  }

  /** Sends everything to the page again. While it was hidden, it got no updates. */
  #forget(): void {
    this.session?.reset();
    this.#pump.reset();
  }

  async #hear(raw: unknown): Promise<void> {
    this.#hearFocus(raw);
    if (isRequest(raw, "attention")) this.#isUnattended = raw["isUnattended"] === true;
    // A new page begins as attended, and does not send that.
    if (isRequest(raw, "ready")) this.#isUnattended = false;
    const { session } = this;
    if (session === undefined) return this.#hearClosed(raw);
    const answer = session.request(raw);
    if (answer?.kind === "run") await this.#execute(answer.command, answer.target);
    else if (answer?.kind === "showRun") this.#showRun(answer.id);
    else if (answer !== undefined) await postToPage(this.#panel, answer);
    // The page has loaded.
    else if (isRequest(raw, "ready")) this.#pump.reset();
    this.refresh();
  }

  #hearFocus(raw: unknown): void {
    if (typeof raw !== "object" || raw === null || !("hasFocus" in raw)) return;
    this.#setFocus(raw.hasFocus === true);
  }

  #setFocus(hasFocus: boolean): void {
    const isActive = this.#panel?.active === true;
    if (this.#focus.take(hasFocus, isActive)) this.#changed.fire();
  }

  async #hearClosed(raw: unknown): Promise<void> {
    const command = isRequest(raw, "run") ? raw["command"] : undefined;
    const offered = offeredWhenClosed.find((each) => each === command);
    if (offered !== undefined) await this.#execute(offered, {});
    this.#pump.reset();
  }

  #showRun(id: number): void {
    const run = this.#lab.runs.byId(id);
    if (run !== undefined) showRun(run, { lab: this.#lab, panel: this });
  }

  async #execute(command: string, target: Target): Promise<void> {
    await (Object.keys(target).length === 0
      ? commands.executeCommand(`raftLab.${command}`)
      : // Marks the call as one of the panel. A call with a node and no mark would count as one of a program.
        commands.executeCommand(`raftLab.${command}`, { webviewSection: "button", ...target }));
  }

  #whyClosed(): ClosedBecause {
    const { kind } = this.#lab.state;
    if (kind === "starting" || kind === "stopping") return kind;
    return workspace.isTrusted ? "noCluster" : "untrusted";
  }
}

/** The commands that the page may call while there is no run to show. */
const offeredWhenClosed = ["startCluster", "startTour", "playScenario", "openLastRun"] as const;

/** True for a request of this kind. Its other fields are not checked yet. */
function isRequest(
  raw: unknown,
  kind: PanelRequest["kind"],
): raw is Readonly<Record<string, unknown>> {
  return typeof raw === "object" && raw !== null && "kind" in raw && raw.kind === kind;
}

function titleOfPanel(): string {
  return l10n.t("Raft Cluster");
}

function opensWithCluster(): boolean {
  const chosen: unknown = workspace.getConfiguration("raftLab").get("panel.openWithCluster");
  return chosen !== false;
}
