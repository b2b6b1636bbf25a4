import { basename, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import type * as Vscode from "vscode";
import {
  groupCount,
  type EditorLayout,
} from "../../../../../src/hosts/vscode/cluster/editor-layout.ts";

interface Group {
  readonly viewColumn: number;
  readonly activeTab: Tab | undefined;
  tabs: Tab[];
}

interface Tab {
  readonly label: string;
  readonly input: unknown;
  readonly group: Group;
  readonly isActive: boolean;
  isDirty: boolean;
  isPinned: boolean;
}

type LayoutGroups = EditorLayout["groups"];

function uriOf(fsPath: string, scheme = "file") {
  const path = fsPath.replaceAll("\\", "/");
  return { scheme, fsPath, path, toString: () => `${scheme}:${fsPath}` };
}

/** Leaves out the editor group at this position, counted from 0. */
function withoutGroup(groups: LayoutGroups, position: number): LayoutGroups {
  return groups.flatMap((group, at) => {
    const inner = position - groupCount(groups.slice(0, at));
    if (group.groups === undefined) return inner === 0 ? [] : group;
    const left = withoutGroup(group.groups, inner);
    return groupCount(left) > 1 ? { ...group, groups: left } : { size: group.size ?? 1 };
  });
}

function inPixels(groups: LayoutGroups, along: number, across: number): LayoutGroups {
  const total = groups.reduce((sum, { size = 1 }) => sum + size, 0);
  return groups.map((group) => {
    const size = Math.round(((group.size ?? 1) * along) / total);
    return { size, ...(group.groups && { groups: inPixels(group.groups, across, size) }) };
  });
}

/** Imitates VS Code's editor groups: an emptied group closes, and the groups of floating windows come last. */
export function editorWindow(vscode: typeof Vscode, width: number, height = 700) {
  const [tabChanges, groupChanges] = [new vscode.EventEmitter(), new vscode.EventEmitter()];
  const groups: Group[] = [];
  /** The label of each tab that was made the active editor, in order. */
  const activated: string[] = [];
  let layout: EditorLayout = { orientation: 1, groups: [] };
  const addGroup = (at: number) => {
    groups.splice(at, 0, {
      tabs: [],
      get viewColumn() {
        return groups.indexOf(this) + 1;
      },
      get activeTab() {
        return this.tabs.at(-1);
      },
    });
  };
  const resize = (given: EditorLayout) => {
    const [along, across] = given.orientation === 0 ? [width, height] : [height, width];
    layout = { ...given, groups: inPixels(given.groups, along, across) };
  };
  const setLayout = (given: EditorLayout) => {
    const [before, after] = [groupCount(layout.groups), groupCount(given.groups)];
    const merged = groups.splice(after, Math.max(0, before - after));
    if (merged.some((group) => group.tabs.length > 0))
      throw new Error("this layout would merge groups of the user");
    resize(given);
    for (let at = before; at < after; at++) addGroup(at);
    groupChanges.fire({});
  };
  const tabs = () => groups.flatMap((group) => group.tabs);
  const open = (label: string, input: unknown, column = 1, isQuiet = false, isBehind = false) => {
    const group = groups[column - 1];
    if (group === undefined) throw new Error(`there is no group ${column}`);
    const known = group.tabs.find((tab) => tab.label === label);
    const front = known ?? {
      label,
      input,
      group,
      isDirty: false,
      isPinned: false,
      get isActive() {
        return group.activeTab === this;
      },
    };
    const others = group.tabs.filter((tab) => tab !== known);
    group.tabs = others.toSpliced(isBehind ? -1 : others.length, 0, front);
    if (!isQuiet) activated.push(label);
    tabChanges.fire({});
  };
  const close = (closed: readonly Tab[]) => {
    for (const tab of closed) {
      const { group } = tab;
      group.tabs = group.tabs.filter((each) => each !== tab);
      tabChanges.fire({});
      if (group.tabs.length > 0 || groups.length === 1) continue;
      resize({ ...layout, groups: withoutGroup(layout.groups, groups.indexOf(group)) });
      groups.splice(groups.indexOf(group), 1);
      groupChanges.fire({});
    }
  };
  const openFile = (path: string, column = 1, isQuiet = false, isBehind = false) =>
    open(
      basename(path).replace("127.0.0.1_", ""),
      new vscode.TabInputText(vscode.Uri.file(path)),
      column,
      isQuiet,
      isBehind,
    );
  setLayout({ orientation: 1, groups: [{}] });
  Object.assign(vscode.Uri, {
    file: uriOf,
    parse: (uri: string) => uriOf(uri.slice("file:".length), uri.split(":")[0]),
    joinPath: ({ fsPath }: Vscode.Uri, name: string) => uriOf(join(fsPath, name)),
  });
  Object.assign(vscode.commands, {
    executeCommand(
      command: string,
      given: Vscode.Uri & EditorLayout,
      options: Vscode.TextDocumentShowOptions &
        readonly [number, { activation: number; inactive?: boolean }],
    ) {
      if (command === "vscode.setEditorLayout") setLayout(given);
      if (command === "vscode.open")
        openFile(given.fsPath, options.viewColumn, options.preserveFocus);
      if (command === "_workbench.open")
        openFile(given.fsPath, options[0] + 1, options[1].activation === 3, options[1].inactive);
      return layout;
    },
  });
  Object.assign(vscode.window, {
    tabGroups: {
      all: groups,
      activeTabGroup: groups[0],
      onDidChangeTabs: tabChanges.event,
      onDidChangeTabGroups: groupChanges.event,
      close,
    },
  });
  const page = Object.assign(new vscode.TabInputWebview(""), { viewType: "raftLab.panel" });
  const panelChanges = new vscode.EventEmitter<void>();
  const panel = {
    get isVisible() {
      return groups.some(({ activeTab }) => activeTab?.input === page);
    },
    get isOpen() {
      return tabs().some(({ input }) => input === page);
    },
    onDidChange: panelChanges.event,
    show() {
      panelChanges.fire();
      open("panel", page, tabs().find(({ input }) => input === page)?.group.viewColumn);
      panelChanges.fire();
    },
  };
  const tab = (label: string): Tab => {
    const found = tabs().findLast((each) => each.label === label);
    if (found === undefined) throw new Error(`there is no tab ${label}`);
    return found;
  };
  return {
    panel,
    showLesson(showsLesson: boolean) {
      Object.assign(panel, { showsLesson, otherRun: showsLesson ? {} : undefined });
      panelChanges.fire();
    },
    activated,
    tab,
    openFile,
    setLayout,
    layout: () => layout,
    close: (...labels: readonly string[]) => close(labels.map(tab)),
    pin(label: string, isPinned: boolean) {
      tab(label).isPinned = isPinned;
      tabChanges.fire({});
    },
    move(label: string, column: number) {
      const moved = tab(label);
      open(label, moved.input, column);
      close([moved]);
    },
    /** Adds an empty group in a floating window, and returns its number. */
    addWindow() {
      addGroup(groups.length);
      groupChanges.fire({});
      return groups.length;
    },
    /** The tabs of each group, with the one in front last. */
    async screen() {
      await setImmediate();
      return groups.map((group) => group.tabs.map(({ label }) => label).join(" ")).join(" | ");
    },
  };
}
