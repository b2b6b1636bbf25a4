import { window, type Disposable, type Memento, type Tab, type Uri } from "vscode";
import { allTabs, uriOfTab } from "../ui/tabs.ts";

const key = "raftLab.openedTabs";

interface TabPosition {
  readonly uri: string;
  readonly viewColumn: number;
  /** How many tabs of the same file the user has. If one goes, it may have been moved onto ours. */
  readonly copies: number;
}

/**
 * The tabs that we have opened, and may close again. A tab becomes the user's for good when it is pinned or moved,
 * or when we cannot tell it from another tab of its file.
 *
 * VS Code gives tabs and groups no lasting identity. So we know a tab by its file and the number of its group, and
 * look for it again after every change.
 */
export class OpenedTabs implements Disposable {
  readonly #state: Memento;
  readonly #subscriptions: readonly Disposable[];
  #positions: readonly TabPosition[];
  #groupCount = window.tabGroups.all.length;

  /** `state` keeps the tabs ours when the window is reloaded. */
  constructor(state: Memento) {
    const stored = state.get(key);
    this.#state = state;
    this.#positions = Array.isArray(stored) ? stored.filter(isTabPosition) : [];
    this.#subscriptions = [
      window.tabGroups.onDidChangeTabs(() => this.#update()),
      window.tabGroups.onDidChangeTabGroups(() => this.#update()),
    ];
    this.#update();
  }

  get all(): readonly Tab[] {
    return this.#positions.flatMap(({ uri, viewColumn }) => tabsAt(uri, [viewColumn]));
  }

  /** Call this after opening a tab that was not there before. */
  add(file: Uri, viewColumn: number): void {
    const positions = [...this.#positions, { uri: file.toString(), viewColumn }];
    // Until now, the new tab has counted as a copy of the user's.
    this.#update(positions.map((position) => ({ ...position, copies: 0 })));
  }

  dispose(): void {
    for (const each of this.#subscriptions) each.dispose();
  }

  #update(earlier = this.#positions): void {
    // A group that is added or removed renumbers the groups after it.
    const shift = window.tabGroups.all.length - this.#groupCount;
    this.#groupCount += shift;
    const found = earlier.flatMap((position) => {
      const { uri, viewColumn } = position;
      const [tab, ...others] = tabsAt(uri, [viewColumn, viewColumn + shift]);
      const isOurs = tab !== undefined && others.length === 0 && !tab.isPinned;
      return isOurs ? { ...position, viewColumn: tab.group.viewColumn } : [];
    });
    const positions = found.flatMap((position) => {
      const { uri } = position;
      const copies = tabsOf(uri).length - found.filter((each) => each.uri === uri).length;
      return copies < position.copies ? [] : { ...position, copies };
    });
    if (JSON.stringify(positions) === JSON.stringify(this.#positions)) return;
    this.#positions = positions;
    void this.#state.update(key, positions);
  }
}

function tabsOf(uri: string): readonly Tab[] {
  return allTabs().filter((tab) => uriOfTab(tab)?.toString() === uri);
}

function tabsAt(uri: string, columns: readonly number[]): readonly Tab[] {
  return tabsOf(uri).filter(({ group }) => columns.includes(group.viewColumn));
}

function isTabPosition(raw: unknown): raw is TabPosition {
  if (typeof raw !== "object" || raw === null) return false;
  if (!("uri" in raw && "viewColumn" in raw && "copies" in raw)) return false;
  const { uri, viewColumn, copies } = raw;
  return typeof uri === "string" && typeof viewColumn === "number" && typeof copies === "number";
}
