import {
  commands,
  type Disposable,
  type ExtensionContext,
  type LogOutputChannel,
  type WebviewView,
} from "vscode";
import { runNotice, type Lab } from "../../../commands/index.ts";
import { unreachable, type NodeId } from "../../../raft/index.ts";
import {
  decodeNodeOutputRequest,
  type NodeOutputRequest,
} from "../../../views/node-output/index.ts";
import {
  NodeOutputPump,
  NodeOutputSession,
  type ShownOutput,
} from "../../../views/presenter/index.ts";
import type { Run } from "../../../run/index.ts";
import { notify, refuse, showOutputButton } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import { onPageRequest, postToPage, showPage } from "../ui/show-page.ts";
import { noRunReason } from "../window/no-run-reason.ts";
import { outputFileOfScript, shownOutputFolder } from "../window/output-files.ts";

/**
 * The view below the editors that shows the output of all nodes side by side, like terminals with
 * `tail -f`. It has the same run and the same moment as the cluster panel.
 */
export class NodeOutputView implements Disposable {
  readonly #extension: ExtensionContext;
  readonly #lab: Lab;
  readonly #panel: ClusterPanel;
  readonly #channel: LogOutputChannel;
  readonly #disposables: Disposable[];
  #view: WebviewView | undefined;
  #pump: NodeOutputPump | undefined;
  #session: NodeOutputSession | undefined;
  /** The run that the session shows. */
  #run: Run | undefined;

  constructor(
    extension: ExtensionContext,
    lab: Lab,
    panel: ClusterPanel,
    channel: LogOutputChannel,
  ) {
    this.#extension = extension;
    this.#lab = lab;
    this.#panel = panel;
    this.#channel = channel;
    const ask = () => this.#pump?.requestUpdate();
    this.#disposables = [lab.onDidHappen(ask), lab.onDidChange(ask), panel.onDidChange(ask)];
  }

  /** Shows the page in the view that VS Code has opened. */
  adopt(view: WebviewView): void {
    this.#view = view;
    this.#pump?.dispose();
    const pump = new NodeOutputPump({
      shown: () => this.#shown(),
      closed: () => {
        const why = this.#isLogPlayed ? "playedLog" : noRunReason(this.#lab);
        return { kind: "closed", why };
      },
      post: (update) => postToPage(this.#view, update),
      isVisible: () => view.visible,
      failed: (error) => {
        this.#channel.error(error instanceof Error ? error : String(error));
        const text = "The node output view stopped working. Close it and open it again.";
        notify("error", text, [showOutputButton()]);
      },
      now: () => performance.now(),
    });
    this.#pump = pump;
    view.onDidChangeVisibility(() => pump.requestUpdate());
    view.onDidDispose(() => {
      pump.dispose();
      if (this.#view === view) this.#view = undefined;
    });
    onPageRequest(view.webview, this.#channel, decodeNodeOutputRequest, (request) =>
      this.#onMessage(request, pump),
    );
    showPage(view.webview, this.#extension.extensionUri, {
      name: "node-output",
      title: "Node Output",
    });
  }

  dispose(): void {
    this.#pump?.dispose();
    for (const disposable of this.#disposables) disposable.dispose();
  }

  /** Our own lines about such a run would give each node a role and a term, which its log may not show. */
  get #isLogPlayed(): boolean {
    return this.#panel.run?.description.about?.kind === "logs";
  }

  get #folder(): string | undefined {
    return shownOutputFolder({ lab: this.#lab, panel: this.#panel, extension: this.#extension });
  }

  #shown(): ShownOutput | undefined {
    const { run } = this.#panel;
    if (run !== this.#run) {
      this.#run = run;
      const about = run?.description.about;
      const hasOwnLines = about?.kind === "ownNodes" || about?.kind === "recording";
      this.#session =
        run &&
        new NodeOutputSession({
          history: run.history,
          members: run.members,
          hasFiles: () => this.#folder !== undefined,
          notice: () => runNotice(run, this.#lab)?.text,
          hasOwnLines,
          showsEnds: about?.kind === "ownNodes",
          lacksPrints: about?.kind === "recording" && about.seed === undefined,
        });
    }
    const look = this.#panel.session;
    if (this.#session === undefined || look === undefined || this.#isLogPlayed) return undefined;
    const { seq, isPast, isPlaying, horizon } = look;
    return { session: this.#session, moment: { seq, isPast }, isPlaying, horizon };
  }

  async #onMessage(request: NodeOutputRequest, pump: NodeOutputPump): Promise<void> {
    this.#session?.onRequest(request);
    if (request.kind === "ready") return pump.reset();
    await this.#do(request);
    pump.requestUpdate();
  }

  async #do(request: NodeOutputRequest): Promise<void> {
    switch (request.kind) {
      case "travel":
        // Open the panel, because the user must see the moment.
        if (!this.#panel.isVisible) this.#panel.show();
        this.#panel.session?.seek(request.seq + 1);
        return this.#panel.refresh();
      case "newest":
        this.#panel.session?.goLive();
        return this.#panel.refresh();
      case "open":
        await this.#openFileOf(request.node);
        return;
      case "run":
        await commands.executeCommand(`raftLab.${request.command}`);
        return;
      case "ready":
      case "look":
        return;
      default:
        return unreachable(request);
    }
  }

  async #openFileOf(node: NodeId): Promise<unknown> {
    const [folder, { latest }] = [this.#folder, this.#lab];
    if (folder === undefined || latest === undefined) return undefined;
    if (!latest.isOwnProgram) return commands.executeCommand("raftLab.openNodeAccount", { node });
    const name = latest.format.nameOf(node);
    const file = await outputFileOfScript(folder, name);
    if (file === undefined) return refuse(`No output file is named after ${name}.`);
    return commands.executeCommand("raftLab.openNodeAccount", { file: file.toString() });
  }
}
