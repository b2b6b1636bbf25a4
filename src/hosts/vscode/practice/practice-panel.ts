import { l10n, ViewColumn, window, type Disposable, type Uri, type WebviewPanel } from "vscode";
import {
  decodePracticeRequest,
  type PracticeUpdate,
  type PracticeScreen,
  type Wish,
} from "../../../views/practice/index.ts";
import { practiceView } from "../ui/manifest.ts";
import { panelIcon, showPage } from "../ui/show-page.ts";

/** The webview with the page of puzzles and questions. */
export class PracticePanel implements Disposable {
  readonly #extensionUri: Uri;
  readonly #hear: (wish: Wish, turn: number) => void;
  #panel: WebviewPanel | undefined;
  #screen: PracticeScreen | null = null;

  constructor(extensionUri: Uri, hear: (wish: Wish, turn: number) => void) {
    this.#extensionUri = extensionUri;
    this.#hear = hear;
  }

  get hasScreen(): boolean {
    return this.#screen !== null;
  }

  reveal(): void {
    if (this.#panel !== undefined) return this.#panel.reveal();
    this.adopt(window.createWebviewPanel(practiceView, titleOfPage(), ViewColumn.Active));
  }

  /** Shows the page in this webview. VS Code brings one back after a reload of the window. */
  adopt(panel: WebviewPanel): void {
    this.#panel?.dispose();
    this.#panel = panel;
    panel.iconPath = panelIcon(this.#extensionUri);
    panel.title = titleOfPage();
    panel.onDidDispose(() => {
      if (this.#panel === panel) this.#panel = undefined;
    });
    panel.webview.onDidReceiveMessage((raw: unknown) => {
      const request = decodePracticeRequest(raw);
      if (request?.kind === "ready") this.#post();
      else if (request !== undefined) this.#hear(request, request.turn);
    });
    const page = { script: "practice.js", style: "practice.css", title: titleOfPage() };
    showPage(panel.webview, this.#extensionUri, page);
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
    const update: PracticeUpdate = { screen: this.#screen, strings: { ...l10n.bundle } };
    // The page may have been closed meanwhile.
    this.#panel?.webview.postMessage(update).then(undefined, () => {});
  }
}

function titleOfPage(): string {
  return l10n.t("Raft Practice");
}
