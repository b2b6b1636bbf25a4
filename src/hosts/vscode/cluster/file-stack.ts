import {
  commands,
  EventEmitter,
  Range,
  window,
  type Disposable,
  type Memento,
  type Tab,
  type TabGroup,
  type TextEditor,
  type Uri,
} from "vscode";
import { fileKindOfName } from "../../../sources/file-text/index.ts";
import { fileNameOf } from "../ui/parse-uri-or-path.ts";
import { allTabs, isPanelTab, isTabOf, openQuietly, tabsSettled, uriOfTab } from "../ui/tabs.ts";
import type { ClusterPanel } from "../window/panel.ts";
import { findGroups, groupNumber, groupsWithoutPanel, sortedGroups } from "./find-groups.ts";
import { OpenedTabs } from "./opened-tabs.ts";

/** This many files are still readable above each other on a laptop. */
export const defaultStackSize = 3;

export interface FileLocation {
  readonly uri: Uri;
  /** Counted from 1; null stands for the end of the file. */
  readonly line: number | null;
}

interface FileInColumn extends FileLocation {
  readonly viewColumn: number;
}

type PanelTab = Pick<ClusterPanel, "isVisible" | "show">;

/**
 * Shows files of nodes beside the panel, in editor groups above each other, or as tabs if they do not fit. It uses the groups that are there
 * before it adds any, and closes only the tabs that are still ours (`OpenedTabs`).
 */
class FileStack {
  readonly #shown = new EventEmitter<{ readonly isAtEnd: boolean }>();
  #opened: OpenedTabs | undefined;
  /** The paths of the files that were last shown together. Their tabs may be the user's. */
  #shownPaths = new Set<string>();
  /** Settles when the last change of the layout is over. A double click must not start two at once. */
  #queue: Promise<unknown> = Promise.resolve();
  #pending = 0;

  /** Fires when logs have been opened in the stack. */
  readonly onDidShowLogs = this.#shown.event;

  /** Begins to follow the tabs of the window. */
  start(state: Memento): Disposable {
    this.#opened = new OpenedTabs(state);
    this.#shownPaths = new Set(this.ownFiles.map(({ fsPath }) => fsPath));
    return this.#opened;
  }

  /** The files of the tabs that `close` would close, if they have no unsaved edits. */
  get ownFiles(): readonly Uri[] {
    return this.#ownTabs().flatMap((tab) => uriOfTab(tab) ?? []);
  }

  /** The replicated logs among these. */
  get ownLogs(): readonly Uri[] {
    return this.ownFiles.filter(isLog);
  }

  /** The visible editors of the replicated logs in the stack; none while the layout changes. */
  get logEditors(): readonly TextEditor[] {
    const paths = this.logPaths;
    return window.visibleTextEditors.filter(
      ({ document: { uri }, viewColumn }) =>
        viewColumn !== undefined && uri.scheme === "file" && paths.includes(uri.fsPath),
    );
  }

  /** The paths of the replicated logs that are in front in the stack; none while the layout changes. */
  get logPaths(): readonly string[] {
    const fronts = this.#pending > 0 ? [] : this.#groups();
    const files = fronts.flatMap(({ activeTab }) => uriOfTab(activeTab) ?? []);
    return files.filter(isLog).map(({ fsPath }) => fsPath);
  }

  /** The same, with the logs that are tabs behind these. */
  get openLogPaths(): readonly string[] {
    const fronts = new Set(this.logPaths);
    const groups = this.#groups().filter(({ activeTab }) =>
      fronts.has(uriOfTab(activeTab)?.fsPath ?? ""),
    );
    return groups.flatMap((group) => this.#logsIn(group)).map(({ fsPath }) => fsPath);
  }

  /** The logs of the stack outside the panel's group, even if another file of their node is in front. */
  get logsBesidePanel(): readonly Uri[] {
    const groups = this.#groups().filter(({ tabs }) => !tabs.some(isPanelTab));
    return groups.flatMap((group) => this.#logsIn(group));
  }

  #logsIn({ tabs }: TabGroup): readonly Uri[] {
    const files = tabs.flatMap((tab) => uriOfTab(tab) ?? []);
    return files.filter((file) => isLog(file) && this.#shownPaths.has(file.fsPath));
  }

  /** Shows the panel, and these logs beside it. The panel gets the focus at the start, and never later. */
  showLogs(logs: readonly FileLocation[], panel: PanelTab, allowsTabs = true): Promise<void> {
    return this.#show(logs, allowsTabs, async () => {
      // A new panel would open in the active group, which may be one of the stack.
      if (!allTabs().some(isPanelTab)) await closeSaved(this.#ownTabs());
      panel.show();
    });
  }

  /** Shows these logs in place of our tabs, and leaves the focus where it is. */
  replaceLogs(logs: readonly FileLocation[]): Promise<void> {
    return this.#show(logs, true, async () => {});
  }

  /** Opens one file. It covers the panel only if there is no room beside it. */
  async showFile(file: FileLocation, panel: PanelTab, preserveFocus = false): Promise<void> {
    if (!panel.isVisible && this.#groups().length === 0) return await open(file, preserveFocus);
    await this.#enqueue(async () => {
      const group = this.#groupFor(file.uri);
      const placed =
        group === undefined
          ? await this.#findGroups([file], this.#groups())
          : [{ ...file, viewColumn: groupNumber(group) }];
      await Promise.all(placed.map((each) => this.#open(each, () => open(each, preserveFocus))));
    });
    if (isLog(file.uri)) this.#shown.fire({ isAtEnd: file.line === null });
  }

  /** Closes our tabs, except those with unsaved edits. */
  close(): Promise<void> {
    return this.#enqueue(() => closeSaved(this.#ownTabs()));
  }

  #enqueue(change: () => Promise<void>): Promise<void> {
    this.#pending++;
    const done = this.#queue
      .then(tabsSettled)
      .then(change)
      .finally(() => this.#pending--);
    this.#queue = done.catch(() => {});
    return done;
  }

  async #show(
    logs: readonly FileLocation[],
    allowsTabs: boolean,
    prepare: () => Promise<void>,
  ): Promise<void> {
    await this.#enqueue(async () => {
      await prepare();
      const placed = await this.#findGroups(logs, [], allowsTabs);
      this.#shownPaths.clear();
      const isInFront = (log: FileInColumn) =>
        placed.find(({ viewColumn }) => viewColumn === log.viewColumn) === log;
      // A log that covers the panel takes its keyboard, which would otherwise be lost.
      const ofPanel: number | undefined = allTabs().find(
        (tab) => isPanelTab(tab) && tab.group.isActive,
      )?.group.viewColumn;
      const openerOf = ({ viewColumn }: FileInColumn) =>
        viewColumn === ofPanel ? open : openWithoutFocus;
      await Promise.all(placed.filter(isInFront).map((log) => this.#open(log, openerOf(log))));
      // Each tab opens right after the one in front.
      for (const log of placed.filter((each) => !isInFront(each)).toReversed())
        await this.#open(log, (file) => openWithoutFocus(file, true));
      const isPlaced = (tab: Tab) => placed.some((log) => isAt(tab, log));
      await closeSaved(this.#ownTabs().filter((tab) => !isPlaced(tab)));
    });
    this.#shown.fire({ isAtEnd: logs.every(({ line }) => line === null) });
  }

  async #open(file: FileInColumn, openFile: (file: FileInColumn) => Promise<void>): Promise<void> {
    const isNew = !allTabs().some((tab) => isAt(tab, file));
    await openFile(file);
    if (isNew) this.#opened?.add(file.uri, file.viewColumn);
    this.#shownPaths.add(file.uri.fsPath);
  }

  #ownTabs(): readonly Tab[] {
    return this.#opened?.all ?? [];
  }

  /** The groups in which one of the shown files is in front. */
  #groups(): readonly TabGroup[] {
    return sortedGroups().filter(({ activeTab }) =>
      this.#shownPaths.has(uriOfTab(activeTab)?.fsPath ?? ""),
    );
  }

  /** Undefined if the file needs another group. A node's `.storage` goes in front of its `.log`. */
  #groupFor(file: Uri): TabGroup | undefined {
    const ofNode = groupsWithoutPanel().find(({ tabs }) =>
      tabs.some((tab) => stemOf(uriOfTab(tab)) === stemOf(file)),
    );
    const groups = this.#groups();
    if (ofNode !== undefined || groups.length < defaultStackSize) return ofNode;
    return groups.find(({ isActive }) => isActive) ?? groups.at(-1);
  }

  #findGroups(files: readonly FileLocation[], taken: readonly TabGroup[], allowsTabs = true) {
    const own = this.#ownTabs().map(({ group }) => groupNumber(group));
    return findGroups(files, { own, taken: taken.map(groupNumber) }, allowsTabs);
  }
}

/** A window has only one layout. */
export const fileStack = new FileStack();

/** A line beyond the end. VS Code then goes to the last line. */
const lastLine = 1_000_000_000;

/** Counted from 1. If a snapshot has replaced an entry, the file has no line for it; the first is then the nearest. */
function lineOf({ line }: FileLocation): number {
  return line === null ? lastLine : Math.max(line, 1);
}

/**
 * The file does not open as a preview, which the next file would replace. Even with `preserveFocus` its group becomes
 * the active one, so a maximized group makes room for it.
 */
async function open(
  file: FileLocation & Partial<FileInColumn>,
  preserveFocus = false,
): Promise<void> {
  const selection = new Range(lineOf(file) - 1, 0, lineOf(file) - 1, 0);
  const options = { viewColumn: file.viewColumn, preview: false, selection, preserveFocus };
  // Unlike `showTextDocument`, this can open files of any size.
  await commands.executeCommand("vscode.open", file.uri, options);
}

async function openWithoutFocus(file: FileInColumn, inactive = false): Promise<void> {
  const selection = { startLineNumber: lineOf(file), startColumn: 1 };
  // If a later VS Code lacks the internal command, the file still opens.
  await openQuietly(file.uri, file.viewColumn, { pinned: true, inactive, selection }).catch(() =>
    open(file),
  );
}

function isAt(tab: Tab, { uri, viewColumn }: FileInColumn): boolean {
  return groupNumber(tab.group) === viewColumn && isTabOf(tab, uri);
}

async function closeSaved(tabs: readonly Tab[]): Promise<void> {
  const saved = tabs.filter(({ isDirty }) => !isDirty);
  if (saved.length > 0) await window.tabGroups.close(saved, true);
}

function stemOf(file: Uri | undefined): string | undefined {
  return file?.fsPath.slice(0, file.fsPath.lastIndexOf("."));
}

function isLog(file: Uri): boolean {
  return fileKindOfName(fileNameOf(file)) === "log";
}
