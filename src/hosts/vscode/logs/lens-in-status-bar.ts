import {
  StatusBarAlignment,
  window,
  workspace,
  type CodeLens,
  type Disposable,
  type StatusBarItem,
  type TextDocument,
} from "vscode";

/**
 * Repeats the lens of the active editor in the status bar. VS Code draws no lens in a file of over 20 MB or 300,000
 * lines, nor with `editor.codeLens` off.
 */
export class LensInStatusBar implements Disposable {
  readonly #id: string;
  readonly #lensesOf: (document: TextDocument) => readonly CodeLens[];
  readonly #listeners: readonly Disposable[];
  #item: StatusBarItem | undefined;

  constructor(id: string, lensesOf: (document: TextDocument) => readonly CodeLens[]) {
    this.#id = id;
    this.#lensesOf = lensesOf;
    this.#listeners = [
      window.onDidChangeActiveTextEditor(() => this.refresh()),
      // VS Code asks for the lenses again after an edit, a reload or a change of the language.
      workspace.onDidChangeTextDocument(() => this.#item && this.refresh()),
      workspace.onDidOpenTextDocument(() => this.#item && this.refresh()),
    ];
  }

  refresh(): void {
    const document = window.activeTextEditor?.document;
    const command = document && this.#lensesOf(document)[0]?.command;
    if (command === undefined) {
      this.#item?.dispose();
      this.#item = undefined;
      return;
    }
    this.#item ??= window.createStatusBarItem(this.#id, StatusBarAlignment.Left, 49);
    this.#item.name = "Raft Lab";
    this.#item.text = `$(warning) ${command.title}`;
    this.#item.tooltip = command.tooltip;
    this.#item.command = command;
    this.#item.show();
  }

  dispose(): void {
    for (const each of this.#listeners) each.dispose();
    this.#item?.dispose();
  }
}
