import {
  commands,
  EventEmitter,
  Range,
  TabInputCustom,
  TabInputText,
  TabInputWebview,
  ViewColumn,
  window,
  type Disposable,
  type Tab,
  type TabGroup,
  type TextDocumentShowOptions,
  type TextEditor,
  type Uri,
} from "vscode";
import { fileKindOfName } from "../../../sources/text/index.ts";
import { fileNameOf } from "../ui/parse-uri-or-path.ts";
import type { ClusterPanel } from "../window/panel.ts";
import {
  firstGroups,
  groupCount,
  totalSize,
  withEditorStack,
  withOrientation,
  type EditorLayout,
} from "./editor-layout.ts";
import { isPanelTab } from "./leftover-tabs.ts";

/** This many files are still readable above each other on a laptop. */
export const defaultStackSize = 3;

export interface FileLocation {
  readonly uri: Uri;
  /** Counted from 1; null stands for the end of the file. */
  readonly line: number | null;
}

interface FileInColumn extends FileLocation {
  readonly viewColumn: ViewColumn;
}

type PanelTab = Pick<ClusterPanel, "isVisible" | "show">;

/** The window before the stack was added. */
interface SavedLayout {
  readonly layout: EditorLayout;
  /** The user's own tabs with files of nodes. They are never closed. */
  readonly tabs: readonly string[];
  readonly watching: Disposable;
}

/**
 * Shows files of nodes beside the panel, in editor groups above each other. The user's layout returns when the
 * files are closed, or when a page such as the report needs the room.
 */
class FileStack {
  readonly #shown = new EventEmitter<{ readonly isAtEnd: boolean }>();
  #savedLayout: SavedLayout | undefined;
  /** Settles when the last change of the layout is over. A double click must not start two at once. */
  #queue: Promise<unknown> = Promise.resolve();
  #pending = 0;

  /** Fires when logs have been opened in the stack. */
  readonly onDidShowLogs = this.#shown.event;

  /** The visible editors of the replicated logs in the stack; none while the layout changes. */
  get logEditors(): readonly TextEditor[] {
    const groups = this.#pending > 0 ? [] : this.#groups();
    return window.visibleTextEditors.filter(
      ({ document, viewColumn }) =>
        groups.some((group) => group.viewColumn === viewColumn) && isLog(document.uri),
    );
  }

  /** The paths of the logs in front. Empty if another file covers one of them, and while the layout changes. */
  get logPaths(): readonly string[] {
    const groups = this.#pending > 0 ? [] : this.#groups();
    const logs = groups
      .flatMap(({ activeTab }) => (activeTab && uriIn(activeTab)) ?? [])
      .filter(isLog);
    return logs.length === groups.length ? logs.map(({ fsPath }) => fsPath) : [];
  }

  /** Shows the panel, and exactly these logs beside it. The panel gets the focus at the start, and never later. */
  async showLogs(logs: readonly FileLocation[], panel: PanelTab): Promise<void> {
    await this.#enqueue(async () => {
      // A new panel would open in the active group, which may be one of the stack.
      if (!allTabs().some(isPanelTab)) await this.#close();
      panel.show();
      if (this.#groups().length !== logs.length) await this.#close();
      const columns = await this.#arrange(logs.length);
      const placed = logs.map((log, at) => ({
        ...log,
        viewColumn: columns[at] ?? ViewColumn.Beside,
      }));
      await Promise.all(placed.map((log) => openWithoutFocus(log, { background: true })));
      const hidden = placed.filter((log) => !isInFront(log));
      const isCovered = (tab: Tab) =>
        uriIn(tab)?.fsPath !== logs[columns.indexOf(tab.group.viewColumn)]?.uri.fsPath;
      await closeSaved(this.#tabs().filter(isCovered));
      // A hidden log has not gone to its line, and a file with unsaved edits may still cover it.
      await Promise.all(hidden.map((log) => openWithoutFocus(log, { background: isInFront(log) })));
    });
    this.#shown.fire({ isAtEnd: logs.every(({ line }) => line === null) });
  }

  /** Opens one file with the focus. It never covers the panel. */
  async showFile(file: FileLocation, panel: PanelTab): Promise<void> {
    if (!panel.isVisible && this.#savedLayout === undefined) return await open(file, {});
    await this.#enqueue(async () => {
      const viewColumn =
        this.#groupFor(file.uri)?.viewColumn ??
        (await this.#arrange(this.#groups().length + 1)).at(-1);
      await open(file, { viewColumn: viewColumn ?? ViewColumn.Beside });
    });
    if (isLog(file.uri)) this.#shown.fire({ isAtEnd: file.line === null });
  }

  /** Files with unsaved edits stay open. */
  close(): Promise<void> {
    return this.#enqueue(() => this.#close());
  }

  #enqueue(change: () => Promise<void>): Promise<void> {
    this.#pending++;
    const done = this.#queue.then(change).finally(() => this.#pending--);
    this.#queue = done.catch(() => {});
    return done;
  }

  /**
   * VS Code gives a group no lasting identity, so the stack is known by its tabs. After a reload of the window,
   * it is the groups after the panel that hold nothing but files of nodes.
   */
  #groups(): readonly TabGroup[] {
    const all = allGroups();
    if (this.#savedLayout !== undefined) {
      return all.filter(
        ({ tabs }) => tabs.some((tab) => this.#ownsTab(tab)) && !tabs.some(isPanelTab),
      );
    }
    if (!allTabs().some(isPanelTab)) return [];
    return all.slice(
      all.findLastIndex(({ tabs }) => tabs.length === 0 || !tabs.every(isNodeTab)) + 1,
    );
  }

  #tabs(): readonly Tab[] {
    return this.#groups().flatMap(({ tabs }) => tabs.filter((tab) => this.#ownsTab(tab)));
  }

  #ownsTab(tab: Tab): boolean {
    return isNodeTab(tab) && this.#savedLayout?.tabs.includes(keyOf(tab)) !== true;
  }

  /** Undefined if the file gets a new group. A node's `.storage` goes in front of its `.log`. */
  #groupFor(file: Uri): TabGroup | undefined {
    const groups = this.#groups();
    const ofNode = groups.find(({ tabs }) =>
      tabs.some((tab) => stemOf(uriIn(tab)) === stemOf(file)),
    );
    if (ofNode !== undefined || groups.length < defaultStackSize) return ofNode;
    return groups.find(({ isActive }) => isActive) ?? groups.at(-1);
  }

  /** Makes the stack this high, and returns the columns of its groups. */
  async #arrange(count: number): Promise<readonly ViewColumn[]> {
    const layout = await currentLayout();
    const present = this.#groups().map(({ viewColumn }) => viewColumn);
    const own = withoutLast(layout, present.length);
    this.#savedLayout ??= {
      layout: own,
      tabs: allTabs()
        .filter((tab) => isNodeTab(tab) && !present.includes(tab.group.viewColumn))
        .map(keyOf),
      watching: window.tabGroups.onDidChangeTabs(({ opened }) => this.#onTabsChanged(opened)),
    };
    // The user may have resized the groups.
    if (present.length >= count) return present;
    // VS Code reports widths only for a layout of columns.
    if (layout.orientation !== 0) await setLayout(withOrientation(layout, 0));
    const width = totalSize((await currentLayout()).groups);
    const panelGroup = allTabs().find(isPanelTab)?.group.viewColumn ?? 1;
    await setLayout(withEditorStack(own, { count, panelGroup, width }));
    const added = allGroups()
      .filter(({ tabs }) => tabs.length === 0)
      .slice(present.length - count);
    return [...present, ...added.map(({ viewColumn }) => viewColumn)];
  }

  #onTabsChanged(opened: readonly Tab[]): void {
    if (this.#pending > 0) return;
    const stack = this.#groups();
    const isPageCramped = allGroups().some((group) => {
      const { activeTab, tabs } = group;
      if (activeTab === undefined || !isPage(activeTab) || isPanelTab(activeTab)) return false;
      return stack.includes(group) || tabs.some(isPanelTab);
    });
    // A panel that was closed opens again in the active group, which is one of the stack.
    const isPanelCramped = opened.some(
      (tab) => isPanelTab(tab) && tab.group.tabs.some((each) => this.#ownsTab(each)),
    );
    // The user may close one of the tabs at the same moment. The layout then stays as it is.
    if (stack.length === 0 || isPageCramped || isPanelCramped) this.close().catch(() => {});
  }

  async #close(): Promise<void> {
    const savedLayout = this.#savedLayout;
    const stack = this.#groups();
    const tabs = this.#tabs();
    const ownCount = allGroups().filter(
      (group) => group.tabs.length > 0 && !stack.includes(group),
    ).length;
    this.#savedLayout = undefined;
    savedLayout?.watching.dispose();
    await closeSaved(tabs);
    // Groups that the user has added or closed meanwhile stay so.
    if (
      savedLayout !== undefined &&
      Math.max(ownCount, 1) === groupCount(savedLayout.layout.groups)
    ) {
      await setLayout(savedLayout.layout);
    }
  }
}

/** A window has only one layout. */
export const fileStack = new FileStack();

/** A line beyond the end. VS Code then goes to the last line. */
const lastLine = 1_000_000_000;

/**
 * If a snapshot has replaced an entry, the file has no line for it; the first line is then the nearest. The file
 * does not open as a preview, which the next file would replace.
 */
async function open({ uri, line }: FileLocation, options: TextDocumentShowOptions): Promise<void> {
  const at = line === null ? lastLine : Math.max(line - 1, 0);
  const selection = new Range(at, 0, at, 0);
  // Unlike `showTextDocument`, this can open files of any size.
  await commands.executeCommand("vscode.open", uri, { ...options, preview: false, selection });
}

/**
 * Without `background`, VS Code activates the file's group, even with `preserveFocus`. The panel could undo that
 * only by taking the focus, which would close a list that the user has opened meanwhile.
 */
function openWithoutFocus(
  file: FileInColumn,
  options: { readonly background: boolean },
): Promise<void> {
  return open(file, { ...options, viewColumn: file.viewColumn, preserveFocus: true });
}

function isInFront({ uri, viewColumn }: FileInColumn): boolean {
  const tab = allGroups().find((group) => group.viewColumn === viewColumn)?.activeTab;
  return tab !== undefined && uriIn(tab)?.fsPath === uri.fsPath;
}

async function closeSaved(tabs: readonly Tab[]): Promise<void> {
  const saved = tabs.filter(({ isDirty }) => !isDirty);
  if (saved.length > 0) await window.tabGroups.close(saved, true);
}

/** The window sends its earlier changes before the response, so the list of tabs is up to date afterwards. */
function currentLayout(): Thenable<EditorLayout> {
  return commands.executeCommand<EditorLayout>("vscode.getEditorLayout");
}

async function setLayout(layout: EditorLayout): Promise<void> {
  await commands.executeCommand("vscode.setEditorLayout", layout);
}

function withoutLast({ orientation, groups }: EditorLayout, count: number): EditorLayout {
  return { orientation, groups: firstGroups(groups, Math.max(groupCount(groups) - count, 1)) };
}

function allGroups(): readonly TabGroup[] {
  return window.tabGroups.all.toSorted((one, other) => one.viewColumn - other.viewColumn);
}

function allTabs(): readonly Tab[] {
  return window.tabGroups.all.flatMap(({ tabs }) => tabs);
}

function uriIn({ input }: Tab): Uri | undefined {
  return input instanceof TabInputText ? input.uri : undefined;
}

/** VS Code makes new objects for all tabs when the layout changes. */
function keyOf(tab: Tab): string {
  return `${tab.group.viewColumn} ${uriIn(tab)?.fsPath}`;
}

function stemOf(file: Uri | undefined): string | undefined {
  return file?.fsPath.slice(0, file.fsPath.lastIndexOf("."));
}

function isLog(file: Uri): boolean {
  return fileKindOfName(fileNameOf(file)) === "log";
}

function isNodeTab(tab: Tab): boolean {
  const uri = uriIn(tab);
  return uri !== undefined && fileKindOfName(fileNameOf(uri)) !== null;
}

function isPage({ input }: Tab): boolean {
  return input instanceof TabInputWebview || input instanceof TabInputCustom;
}
