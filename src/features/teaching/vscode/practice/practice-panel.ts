import { ViewColumn, window, type Disposable, type WebviewPanel } from "vscode";
import {
  decodePracticeRequest,
  type PracticeUpdate,
  type PracticeScreen,
  type PracticeAction,
} from "../../pages/practice/index.ts";
import { practiceViewType } from "../../../../hosts/vscode/ui/manifest.ts";
import {
  onPageRequest,
  panelIcon,
  postToPage,
  showPage,
} from "../../../../hosts/vscode/ui/show-page.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";

/** The webview with the page of puzzles and questions. */
export class PracticePanel implements Disposable {
  readonly #context: WindowContext;
  readonly #onMessage: (action: PracticeAction, turn: number) => void;
  #panel: WebviewPanel | undefined;
  #screen: PracticeScreen | null = null;

  constructor(context: WindowContext, onMessage: (action: PracticeAction, turn: number) => void) {
    this.#context = context;
    this.#onMessage = onMessage;
  }

  get hasScreen(): boolean {
    return this.#screen !== null;
  }

  reveal(): void {
    if (this.#panel !== undefined) return this.#panel.reveal();
    this.adopt(window.createWebviewPanel(practiceViewType, titleOfPage(), ViewColumn.Active));
  }

  /** Shows the page in this webview. VS Code brings one back after a reload of the window. */
  adopt(panel: WebviewPanel): void {
    this.#panel?.dispose();
    this.#panel = panel;
    const { extension, channel } = this.#context;
    panel.iconPath = panelIcon(extension.extensionUri);
    panel.title = titleOfPage();
    panel.onDidDispose(() => {
      if (this.#panel === panel) this.#panel = undefined;
    });
    onPageRequest(panel.webview, channel, decodePracticeRequest, (request) => {
      if (request.kind === "ready") this.#post();
      else this.#onMessage(request, request.turn);
    });
    showPage(panel.webview, extension.extensionUri, { name: "practice", title: titleOfPage() });
  }

  show(screen: PracticeScreen): void {
    if (screen === this.#screen) return;
    this.#screen = screen;
    this.#post();
  }

  dispose(): void {
    this.#panel?.dispose();
  }

  #post(): void {
    if (this.#screen === null) return;
    const update: PracticeUpdate = { screen: this.#screen };
    void postToPage(this.#panel, update);
  }
}

function titleOfPage(): string {
  return "Raft Practice";
}
