import {
  EventEmitter,
  ViewColumn,
  window,
  workspace,
  type Disposable,
  type ExtensionContext,
  type Uri,
  type WebviewPanel,
} from "vscode";
import { Panel, type Host, type Lab } from "../../../commands/index.ts";
import type { LogIndex } from "../../../raft/index.ts";
import {
  decodePanelRequest,
  type NodeEntry,
  type PanelUpdate,
} from "../../../views/panel/index.ts";
import { hasLastRun, isLastRunOfOwnProgram } from "./last-run.ts";
import { panelView } from "../ui/manifest.ts";
import { PageLoad } from "./page-load.ts";
import { focusIn } from "../ui/page-focus.ts";
import { panelIcon, postToPage, showPage } from "../ui/show-page.ts";
import { noRunReason } from "./no-run-reason.ts";
import type { WorkspaceContexts } from "./workspace-contexts.ts";

const detailsKey = "panel.prefersDetails";

/** The panel of the cluster, in a webview of VS Code. */
export class ClusterPanel extends Panel implements Disposable {
  readonly #extension: ExtensionContext;
  readonly #lab: Lab;
  readonly #inWorkspace: WorkspaceContexts;
  readonly #playedScenario = new EventEmitter<Uri>();
  readonly #pointed = new EventEmitter<LogIndex | null>();
  #hasFocus = false;
  readonly #load = new PageLoad();
  #panel: WebviewPanel | undefined;

  /** Fires with the file of a scenario, such as a lesson, when it was played to its end. */
  readonly onDidPlayScenario = this.#playedScenario.event;
  /** Fires with the index at which the user points in the grid, and with null when they leave it. */
  readonly onDidPoint = this.#pointed.event;

  constructor(extension: ExtensionContext, lab: Lab, host: Host, inWorkspace: WorkspaceContexts) {
    super(lab, host);
    this.#inWorkspace = inWorkspace;
    extension.subscriptions.push(inWorkspace.onDidChangeStoredCluster(() => this.refresh()));
    this.#extension = extension;
    this.#lab = lab;
  }

  get hasFocus(): boolean {
    return this.#hasFocus;
  }

  get isOpen(): boolean {
    return this.#panel !== undefined;
  }

  get isVisible(): boolean {
    return this.#panel?.visible === true;
  }

  /** The webview with the page; undefined while the panel is closed. */
  get page(): WebviewPanel | undefined {
    return this.#panel;
  }

  show(column = ViewColumn.Active): void {
    // `reveal` takes the focus from the page for a moment, and a key that is pressed meanwhile is lost.
    if (this.#panel?.active === true && this.hasFocus) return;
    if (this.#panel !== undefined) return this.#panel.reveal();
    this.#open(column, false);
  }

  /** Shows the panel, and leaves the keyboard where it is. An open palette or question would close otherwise. */
  showWithoutFocus(): void {
    if (this.#panel === undefined) this.#open(ViewColumn.Active, true);
    else this.#panel.reveal(undefined, true);
  }

  /** Shows the panel for a cluster that is starting, unless the user has switched that off. Waits for its page. */
  async showForCluster(signal: AbortSignal): Promise<void> {
    if (!this.opensWithCluster()) return;
    this.show();
    await this.#load.wait(signal);
  }

  /** The scenario in this file was played to its end. */
  scenarioEnded(file: Uri): void {
    this.#playedScenario.fire(file);
  }

  /** Highlights the cell of the entry on whose line the cursor is. */
  showCursor(entry: NodeEntry | null): void {
    void this.post({ kind: "cursor", entry });
  }

  override dispose(): void {
    super.dispose();
    this.#playedScenario.dispose();
    this.#pointed.dispose();
    this.#panel?.dispose();
  }

  /** Shows the page in this webview. VS Code brings one back after a reload of the window. */
  adopt(panel: WebviewPanel): void {
    this.#panel?.dispose();
    this.#panel = panel;
    const { webview } = panel;
    const { extensionUri } = this.#extension;
    panel.iconPath = panelIcon(extensionUri);
    panel.title = titleOfPanel();
    webview.onDidReceiveMessage((raw: unknown) => {
      const request = decodePanelRequest(raw);
      if (request?.kind === "point") return this.#pointed.fire(request.index);
      if (request?.kind === "ready") this.#load.set(true);
      this.#setFocus(focusIn(raw) ?? this.#hasFocus);
      void this.onMessage(raw);
    });
    panel.onDidChangeViewState(() => {
      if (panel.visible) this.resendState();
      else this.#onUnload();
      if (!panel.active) this.#setFocus(false);
    });
    panel.onDidDispose(() => {
      if (this.#panel === panel) this.#panel = undefined;
      this.#onUnload();
      this.#setFocus(false);
      this.pageClosed();
    });
    showPage(webview, extensionUri, { name: "panel", title: titleOfPanel() });
    this.pageChanged();
  }

  protected post(update: PanelUpdate): Promise<void> {
    return postToPage(this.#panel, update);
  }

  protected withoutRun() {
    return {
      why: noRunReason(this.#lab),
      hasLastRun: hasLastRun(this.#extension),
      hasStoredCluster: this.#inWorkspace.hasStoredCluster,
      hadOwnNodes: isLastRunOfOwnProgram(this.#extension),
    };
  }

  protected get prefersDetails(): boolean {
    return this.#extension.globalState.get(detailsKey) === true;
  }

  protected set prefersDetails(isOn: boolean) {
    void this.#extension.globalState.update(detailsKey, isOn);
  }

  protected opensWithCluster(): boolean {
    const chosen: unknown = workspace.getConfiguration("raftLab").get("panel.openWithCluster");
    return chosen !== false;
  }

  #open(viewColumn: ViewColumn, preserveFocus: boolean): void {
    const options = { enableFindWidget: false };
    const where = { viewColumn, preserveFocus };
    this.adopt(window.createWebviewPanel(panelView, titleOfPanel(), where, options));
  }

  #onUnload(): void {
    this.#load.set(false);
    this.#pointed.fire(null);
  }

  #setFocus(hasFocus: boolean): void {
    if (hasFocus === this.#hasFocus) return;
    this.#hasFocus = hasFocus;
    this.pageChanged();
  }
}

function titleOfPanel(): string {
  return "Raft Cluster";
}
