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
  /** The tabs that the user had open before. They are not closed. */
  #earlierTabs: readonly string[] = [];
  #files: readonly Uri[] = [];
  #below: readonly Uri[] = [];
  #watching: Disposable | undefined;
  /** Settles when the last change of the layout is over. A double click must not start two at once. */
  #turn: Promise<unknown> = Promise.resolve();

  show(files: readonly Uri[], options: TextDocumentShowOptions): Promise<void> {
    const shown = this.#turn.then(() => this.#arrange(files, options));
    this.#turn = shown.catch(() => {});
    return shown;
  }

  /** Opens a file with long lines in a wide group below the grid. Without a grid, it opens as usual. */
  async showBelow(file: Uri, options: TextDocumentShowOptions): Promise<void> {
    await this.#turn;
    const count = this.#files.length;
    const groups = window.tabGroups.all.length;
    const hasGrid = this.#earlierLayout !== undefined && groups >= count && count < mostSideBySide;
    if (hasGrid) this.#below = [...this.#below, file];
    if (hasGrid && groups === count) {
      const layout = { orientation: 1, groups: [...rowsFor(count), {}] };
      await commands.executeCommand("vscode.setEditorLayout", layout);
    }
    await commands.executeCommand(
      "vscode.open",
      file,
      hasGrid ? { ...options, viewColumn: count + 1 } : options,
    );
  }

  async #arrange(files: readonly Uri[], options: TextDocumentShowOptions): Promise<void> {
    this.#watching?.dispose();
    if (this.#earlierLayout === undefined) this.#earlierTabs = allTabs().map(keyOf);
    this.#earlierLayout ??= await commands.executeCommand("vscode.getEditorLayout");
    this.#files = files;
    await commands.executeCommand("vscode.setEditorLayout", gridFor(files.length));
    for (const [at, file] of files.entries()) {
      await commands.executeCommand("vscode.open", file, { ...options, viewColumn: at + 1 });
    }
    this.#watching = window.tabGroups.onDidChangeTabs(({ opened, changed }) => {
      this.#seeTabs([...opened, ...changed]);
    });
  }

  #seeTabs(changed: readonly Tab[]): void {
    const tabs = allTabs().filter((tab) =>
      [...this.#files, ...this.#below].some((file) => isTabOf(file, tab)),
    );
    const isClosedByUser = tabs.length === 0;
    if (!isClosedByUser && !changed.some(isPageInFront)) return;
    const layout = this.#earlierLayout;
    this.#earlierLayout = undefined;
    this.#below = [];
    this.#watching?.dispose();
    const ours = tabs.filter((tab) => !this.#earlierTabs.includes(keyOf(tab)));
    // The user may close one of the tabs at the same moment. The layout then stays as it is.
    if (!isClosedByUser) this.#turn = returnTo(layout, ours).catch(() => {});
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
  return count <= mostInRow
    ? { orientation: 0, ...rowOf(count) }
    : { orientation: 1, groups: rowsFor(count) };
}

function rowsFor(count: number) {
  const rows = Math.ceil(count / mostInRow);
  return Array.from({ length: rows }, (_, row) => rowOf(Math.ceil((count - row) / rows)));
}

function rowOf(length: number) {
  return { groups: Array.from({ length }, () => ({})) };
}

function allTabs(): readonly Tab[] {
  return window.tabGroups.all.flatMap(({ tabs }) => tabs);
}

/** VS Code makes new objects for all tabs when the layout changes. */
function keyOf({ group, input }: Tab): string {
  return input instanceof TabInputText ? `${group.viewColumn} ${input.uri.fsPath}` : "";
}

function isTabOf(file: Uri, { input }: Tab): boolean {
  return input instanceof TabInputText && input.uri.fsPath === file.fsPath;
}

function isPageInFront({ isActive, input }: Tab): boolean {
  return isActive && (input instanceof TabInputWebview || input instanceof TabInputCustom);
}
