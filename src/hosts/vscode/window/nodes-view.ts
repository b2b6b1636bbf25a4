import {
  commands,
  EventEmitter,
  MarkdownString,
  ThemeColor,
  ThemeIcon,
  TreeItem,
  window,
  type Disposable,
  type TreeDataProvider,
  type TreeView,
} from "vscode";
import type { Member } from "../../../cluster/index.ts";
import { asTreeItem, runNotice, type Lab, type RunningCluster } from "../../../commands/index.ts";
import type { CommandId } from "../ui/command-table.ts";
import { nodesViewId } from "../ui/manifest.ts";
import { changedNodes, clusterSpeedText, nodeRow, stoppedRow, type NodeRow } from "./node-row.ts";
import { Throttle } from "../ui/throttle.ts";

/** The minimum time between two updates. VS Code itself waits 200 ms when they come faster. */
const throttleMillis = 250;
/** If VS Code has not fetched a change after this time, we assume that it has missed it. */
const retryMillis = 5000;

/** The tree of the nodes. Its elements are the members of the cluster that runs. */
export class NodesView implements TreeDataProvider<Member>, Disposable {
  readonly #lab: Lab;
  readonly #changed = new EventEmitter<Member[] | undefined>();
  readonly #view: TreeView<Member>;
  readonly #throttle = new Throttle(throttleMillis, () => this.#refresh());
  /**
   * The rows of all nodes at one moment. VS Code fetches them later, and only the changed ones. A row that was
   * computed then could show a follower ahead of its leader.
   */
  #rows: ReadonlyMap<string, NodeRow> = new Map();
  /** The rows that VS Code has got since it last asked for the list of nodes. */
  readonly #shownRows = new Map<string, NodeRow>();
  /** The cluster whose nodes VS Code shows. */
  #listedCluster: RunningCluster | undefined;
  /** The nodes that VS Code shows. */
  #members: readonly Member[] = [];
  /** VS Code knows a row by the object that it has got for it. */
  #items: readonly Member[] = [];
  /** The change that VS Code has not fetched yet. */
  #pending: "list" | "rows" | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;

  readonly onDidChangeTreeData = this.#changed.event;

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#view = window.createTreeView(nodesViewId, { treeDataProvider: this });
    this.#view.onDidChangeVisibility(() => this.#throttle.schedule());
    lab.onDidChange(() => {
      const isStarting = lab.running === undefined && lab.state.kind === "starting";
      const message = isStarting ? "Starting…" : "";
      // VS Code sends even an unchanged text to the window.
      if (this.#view.message !== message) this.#view.message = message;
      this.#describe(lab.running);
      this.#showFindings();
      if (this.#pending !== "list") this.#fireChange(undefined);
      this.#throttle.schedule();
    });
    lab.onDidHappen(() => this.#throttle.schedule());
    lab.onDidFind(() => this.#showFindings());
  }

  getChildren(parent?: Member): Member[] {
    if (parent !== undefined) return [];
    this.#listedCluster = this.#lab.running;
    this.#members = this.#listedCluster?.cluster.members ?? [];
    this.#rows = this.#currentRows();
    this.#shownRows.clear();
    this.#endPending();
    this.#items = this.#members.map(asTreeItem);
    return [...this.#items];
  }

  // The item has no id. Otherwise VS Code would take a node of the next cluster for one that it shows
  // already.
  getTreeItem(member: Member): TreeItem {
    // VS Code may fetch a row after its cluster has been stopped.
    const listed = this.#lab.running === undefined ? undefined : this.#rows.get(member.id);
    const row = listed ?? stoppedRow(member);
    this.#shownRows.set(member.id, row);
    if (this.#pending === "rows") this.#endPending();
    const tooltip = new MarkdownString(row.tooltip);
    tooltip.isTrusted = false;
    const open: CommandId = "raftLab.openNodeAccount";
    return Object.assign(new TreeItem(row.label), {
      description: row.description,
      tooltip,
      iconPath: new ThemeIcon(row.icon, new ThemeColor(row.colour)),
      contextValue: row.state,
      accessibilityInformation: { label: row.accessibleLabel },
      command: { command: open, title: "Open Node Output as a File", arguments: [member] },
    });
  }

  /** Brings the tree to the front, and leaves the focus where it is. */
  async show(): Promise<void> {
    await commands.executeCommand(`${nodesViewId}.focus`, { preserveFocus: true });
  }

  dispose(): void {
    clearTimeout(this.#retry);
    this.#throttle.dispose();
    this.#view.dispose();
    this.#changed.dispose();
  }

  /**
   * Tells VS Code which nodes have changed, if the tree is visible. VS Code queues all changes, and a busy
   * window would work through them long after a stall. So we wait until it has fetched the last one.
   */
  #refresh(): void {
    const { running } = this.#lab;
    if (!this.#view.visible) return;
    this.#describe(running);
    if (this.#pending !== undefined) return;
    const members = running?.cluster.members ?? this.#members;
    if (this.#listedCluster !== running || this.#members !== members)
      return this.#fireChange(undefined);
    this.#rows = this.#currentRows();
    const changed = new Set(changedNodes(this.#shownRows, this.#rows));
    if (changed.size > 0) this.#fireChange(this.#items.filter(({ id }) => changed.has(id)));
  }

  /** Undefined stands for the whole list. */
  #fireChange(changed: Member[] | undefined): void {
    this.#pending = changed === undefined ? "list" : "rows";
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => this.#endPending(), retryMillis);
    this.#changed.fire(changed);
  }

  #endPending(): void {
    clearTimeout(this.#retry);
    this.#pending = undefined;
    this.#throttle.schedule();
  }

  /** Names a branch and a pause beside the title. Above the rows, that would push nodes out of sight. */
  #describe(running: RunningCluster | undefined): void {
    const parts = running && [
      runNotice(running.run, this.#lab)?.name,
      clusterSpeedText(running.watch.view),
    ];
    const description = parts?.filter(Boolean).join(" · ") ?? "";
    if (this.#view.description !== description) this.#view.description = description;
  }

  #showFindings(): void {
    const count = this.#lab.running?.history.findings.length ?? 0;
    const tooltip = `Findings: ${count}`;
    this.#view.badge = count === 0 ? undefined : { value: count, tooltip };
  }

  #currentRows(): ReadonlyMap<string, NodeRow> {
    if (this.#listedCluster === undefined) return new Map();
    const { watch, format } = this.#listedCluster;
    return new Map(this.#members.map((member) => [member.id, nodeRow(member, watch.view, format)]));
  }
}
