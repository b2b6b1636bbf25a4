import { basename, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import type * as Vscode from "vscode";
import {
  firstGroups,
  groupCount,
  totalSize,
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
  group: Group;
  isDirty: boolean;
}

function uriOf(fsPath: string, scheme = "file") {
  return { scheme, fsPath, path: fsPath.replaceAll("\\", "/") };
}

/** Imitates VS Code's editor groups: an emptied group closes, and a smaller layout merges the last groups. */
export function editorWindow(vscode: typeof Vscode, width: number) {
  const changes = new vscode.EventEmitter();
  const groups: Group[] = [];
  /** The label of each tab that was made the active editor, in order. */
  const activated: string[] = [];
  let layout: EditorLayout;
  const setLayout = (given: EditorLayout) => {
    const count = groupCount(given.groups);
    const factor = (given.orientation === 0 ? width : 700) / totalSize(given.groups);
    const sized = given.groups.map((each) => ({
      ...each,
      size: Math.round((each.size ?? 1) * factor),
    }));
    layout = { ...given, groups: sized };
    while (groups.length < count) {
      groups.push({
        tabs: [],
        get viewColumn() {
          return groups.indexOf(this) + 1;
        },
        get activeTab() {
          return this.tabs.at(-1);
        },
      });
    }
    const merged = groups.splice(count).flatMap(({ tabs }) => tabs);
    const group = groups.at(-1);
    group?.tabs.push(...merged.map((tab) => Object.assign(tab, { group })));
  };
  const tabs = () => groups.flatMap((group) => group.tabs);
  const open = (label: string, input: unknown, column = 1, background = false) => {
    const group = groups[column - 1];
    if (group === undefined) throw new Error(`there is no group ${column}`);
    const known = group.tabs.find((tab) => tab.label === label);
    const front = known ?? { label, input, group, isDirty: false };
    if (!background) {
      group.tabs = [...group.tabs.filter((tab) => tab !== known), front];
      activated.push(label);
    } else if (known === undefined) group.tabs.unshift(front);
    changes.fire({ opened: known === undefined ? [front] : [] });
  };
  const close = (closed: readonly Tab[]) => {
    for (const tab of closed) {
      const { group } = tab;
      group.tabs = group.tabs.filter((each) => each !== tab);
      changes.fire({ opened: [] });
      if (group.tabs.length > 0 || groups.length === 1) continue;
      groups.splice(groups.indexOf(group), 1);
      setLayout({ ...layout, groups: firstGroups(layout.groups, groups.length) });
    }
  };
  const openFile = (path: string, column = 1, background = false) =>
    open(
      basename(path).replace("127.0.0.1_", ""),
      new vscode.TabInputText(vscode.Uri.file(path)),
      column,
      background,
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
      { viewColumn = 1, background = false } = {},
    ) {
      if (command === "vscode.setEditorLayout") setLayout(given);
      if (command === "vscode.open") openFile(given.fsPath, viewColumn, background);
      return layout;
    },
  });
  Object.assign(vscode.window, {
    tabGroups: { all: groups, activeTabGroup: groups[0], onDidChangeTabs: changes.event, close },
  });
  const page = Object.assign(new vscode.TabInputWebview(""), { viewType: "raftLab.panel" });
  const panel = {
    get isVisible() {
      return groups.some(({ activeTab }) => activeTab?.input === page);
    },
    show: () => open("panel", page, tabs().find(({ input }) => input === page)?.group.viewColumn),
  };
  return {
    panel,
    activated,
    tabs,
    open,
    openFile,
    close,
    setLayout,
    layout: () => layout,
    /** The tabs of each group, with the one in front last. */
    async screen() {
      await setImmediate();
      return groups.map((group) => group.tabs.map(({ label }) => label).join(" ")).join(" | ");
    },
  };
}
