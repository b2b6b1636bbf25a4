import {
  commands,
  TabInputCustom,
  TabInputText,
  TabInputWebview,
  window,
  type Disposable,
  type Tab,
  type TextDocumentShowOptions,
  type Uri,
} from "vscode";

/** VS Code numbers only this many editor groups. */
export const mostSideBySide = 9;

/** Three columns are still readable on a laptop, beside the side bar. */
const mostInRow = 3;

/**
 * Shows files in one editor group each. These groups are too narrow for a page, such as the panel or the report.
 * So when a page comes to the front, the files are closed and the earlier layout returns.
 */
class EditorGrid {
  #earlierLayout: unknown;
  #files: readonly Uri[] = [];
  #watching: Disposable | undefined;
  /** Settles when the last change of the layout is over. A double click must not start two at once. */
  #turn: Promise<unknown> = Promise.resolve();

  show(files: readonly Uri[], options: TextDocumentShowOptions): Promise<void> {
    const shown = this.#turn.then(() => this.#arrange(files, options));
    this.#turn = shown.catch(() => {});
    return shown;
  }

  async #arrange(files: readonly Uri[], options: TextDocumentShowOptions): Promise<void> {
    this.#watching?.dispose();
    this.#earlierLayout ??= await commands.executeCommand("vscode.getEditorLayout");
    this.#files = files;
    await commands.executeCommand("vscode.setEditorLayout", gridFor(files.length));
    // The first file opens last, so that its group is the active one.
    for (const [at, file] of [...files.entries()].toReversed()) {
      await commands.executeCommand("vscode.open", file, { ...options, viewColumn: at + 1 });
    }
    this.#watching = window.tabGroups.onDidChangeTabs(({ opened, changed }) => {
      this.#seeTabs([...opened, ...changed]);
    });
  }

  #seeTabs(changed: readonly Tab[]): void {
    const tabs = window.tabGroups.all
      .flatMap((group) => group.tabs)
      .filter((tab) => this.#files.some((file) => isTabOf(file, tab)));
    const isClosedByUser = tabs.length === 0;
    if (!isClosedByUser && !changed.some(isPageInFront)) return;
    const layout = this.#earlierLayout;
    this.#earlierLayout = undefined;
    this.#watching?.dispose();
    // The user may close one of the tabs at the same moment. The layout then stays as it is.
    if (!isClosedByUser) this.#turn = returnTo(layout, tabs).catch(() => {});
  }
}

/** A window has only one layout. */
export const editorGrid = new EditorGrid();

async function returnTo(layout: unknown, tabs: readonly Tab[]): Promise<void> {
  const saved = tabs.filter(({ isDirty }) => !isDirty);
  await window.tabGroups.close(saved, true);
  await commands.executeCommand("vscode.setEditorLayout", layout);
}

/** The argument of `vscode.setEditorLayout` for rows of nearly equal length. */
function gridFor(count: number) {
  const rows = Math.ceil(count / mostInRow);
  if (rows === 1) return { orientation: 0, ...rowOf(count) };
  const groups = Array.from({ length: rows }, (_, row) => rowOf(Math.ceil((count - row) / rows)));
  return { orientation: 1, groups };
}

function rowOf(length: number) {
  return { groups: Array.from({ length }, () => ({})) };
}

function isTabOf(file: Uri, { input }: Tab): boolean {
  return input instanceof TabInputText && input.uri.fsPath === file.fsPath;
}

function isPageInFront({ isActive, input }: Tab): boolean {
  return isActive && (input instanceof TabInputWebview || input instanceof TabInputCustom);
}
