import {
  invariant,
  isQuorum,
  type Configuration,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../../raft/index.ts";
import type {
  LogTablePicture,
  NodePicture,
  PanelPicture,
  RecentValues,
} from "../protocol/protocol.ts";
import { isDoomedAt, isPersistenceKnown } from "../cluster/node-status.ts";
import { isMajorityKnown, shownLeaderIn, votersIn } from "../cluster/voting.ts";

/**
 * All that the log table shows at one moment: a column for each visible index, and a row for each
 * node.
 */
export interface LogTableModel {
  /** The first index of the window. */
  readonly first: LogIndex;
  /** The last index of the longest log. */
  readonly last: LogIndex;
  readonly columns: readonly LogTableColumn[];
  readonly rows: readonly LogTableRow[];
  /** The number of voters. */
  readonly count: number;
  /** The lines of a played log may leave out copies and commits. */
  readonly isLogged: boolean;
  /** The highest commitIndex of all nodes. */
  readonly commitIndex: LogIndex;
  readonly leader: NodePicture | null;
}

export interface LogTableColumn {
  readonly index: LogIndex;
  /**
   * The term of the entry in the reference log (`ClusterFacts.reference`). Null beyond the end of that log, and for
   * an entry that a snapshot has replaced.
   */
  readonly term: Term | null;
  /** How many voters hold this entry. */
  readonly copies: number;
  readonly isCommitted: boolean;
  /**
   * A majority holds the entry, but its term is older than the leader's. So the leader must not
   * count its copies (§5.4.2).
   */
  readonly isWaiting: boolean;
  /** The entry is older than the run, and may have been committed before it. */
  readonly isCommitUnknown?: true;
  /** A node has committed another entry at this index, which breaks a rule. */
  readonly isBroken: boolean;
  /** Copies of one term have different commands, as after an edit of a file. The table cannot say which is right. */
  readonly isDisputed: boolean;
  readonly command: string;
}

/** One node. In a large cluster, nodes whose logs end alike share a row. */
export interface LogTableRow {
  readonly key: string;
  /** The node, or the first of several. */
  readonly node: NodePicture;
  readonly nodes: readonly NodePicture[];
  readonly cells: readonly LogTableCell[];
  /** The lowest commitIndex of the nodes in this row. */
  readonly commitIndex: LogIndex;
  /** How many entries shorter than the reference log this log is. 0 for a running node with all committed entries. */
  readonly behind: number;
  /** Null if the node is down, if its state machine is unknown, and if the nodes of this row differ in it. */
  readonly values: RecentValues | null;
  /** What the leader knows about this node. Null for the leader itself, for several nodes, and without a leader. */
  readonly nextIndex: LogIndex | null;
  readonly matchIndex: LogIndex | null;
}

export interface LogTableCell {
  readonly kind: CellKind;
  readonly term: Term;
  /** The command in this node's own entry: `x=1`. */
  readonly command: string;
  readonly isApplied: boolean;
  readonly isSaved: boolean;
  /** This node has committed the entry, but the reference log holds another one. */
  readonly isBroken: boolean;
  /** The entry can never be committed, because an entry that excludes it is committed. */
  readonly isDoomed: boolean;
}

/** Whether the cell has no entry to show. */
export function isEmptyCell({ kind }: LogTableCell): boolean {
  return kind === "missing" || kind === "replaced";
}

/** Whether only snapshots have the entry at this index. */
export function isCompacted({ first, rows }: LogTablePicture, index: LogIndex): boolean {
  return Object.values(rows).some((terms) => terms[index - first] === null);
}

export type CellKind =
  | "committed"
  | "uncommitted"
  /** The term differs from the one in the reference log, or the column is disputed. */
  | "conflicting"
  | "missing"
  /** Committed, and replaced by a snapshot. */
  | "replaced"
  /** Committed, and on the disk of a node that is down. */
  | "onDisk";

/** In a cluster with more nodes, nodes whose logs end alike share a row. */
export const maxUngroupedRows = 31;
const maxGroups = 8;
const maxDownRows = 8;

export function logTableModel(
  picture: PanelPicture,
  selected: NodeId | null = null,
): LogTableModel {
  const { logTable, nodes, facts } = picture;
  const reference = nodes.find(({ id }) => id === facts.reference);
  const leader = shownLeaderIn(picture) ?? null;
  const commitIndex = clusterCommitIndex(picture);
  const counted = reference === undefined ? [] : (logTable.rows[reference.id] ?? []);
  const width = Math.max(0, ...Object.values(logTable.rows).map((terms) => terms.length));
  const { configuration } = facts;
  const disputed = disputedIndexes(picture, counted);
  const context: ModelContext = {
    picture,
    counted,
    width,
    commitIndex,
    leader,
    configuration,
    reference,
    disputed,
  };
  const rows = rowsOf(context, selected);
  return {
    first: logTable.first,
    last: logTable.last,
    columns: columnsOf(context),
    rows,
    count: votersIn(configuration).length,
    isLogged: nodes.some(({ logged }) => logged !== undefined),
    commitIndex,
    leader,
  };
}

/** The highest index that any node has committed, also if it has forgotten that since. */
export function clusterCommitIndex({ entryTally, nodes }: PanelPicture): LogIndex {
  return Math.max(entryTally?.commitIndex ?? 0, ...nodes.map((node) => node.commitIndex));
}

/** The run does not show whether the entries of such a term were committed before it began. */
export function isInheritedTerm(term: Term, { entryTally }: PanelPicture): boolean {
  return term <= (entryTally?.inheritedTerm ?? 0);
}

/** The model with only the columns from position `from` to just before position `to`. */
export function sliceColumns(model: LogTableModel, from: number, to: number): LogTableModel {
  return {
    ...model,
    first: model.first + from,
    columns: model.columns.slice(from, to),
    rows: model.rows.map((row) => ({ ...row, cells: row.cells.slice(from, to) })),
  };
}

interface ModelContext {
  readonly picture: PanelPicture;
  /** The terms of the reference log, from the first visible index on. */
  readonly counted: readonly (Term | null)[];
  readonly width: number;
  readonly commitIndex: LogIndex;
  readonly leader: NodePicture | null;
  readonly configuration: Configuration;
  readonly reference: NodePicture | undefined;
  readonly disputed: ReadonlySet<LogIndex>;
}

function disputedIndexes(
  { logTable, source, nodes }: PanelPicture,
  counted: ModelContext["counted"],
): ReadonlySet<LogIndex> {
  const { first, rows, commands, others } = logTable;
  // We may know only a part of another program's command.
  if (source.isObserved) return new Set();
  const isDisputed = (index: LogIndex) => {
    const at = index - first;
    const own = new Map(
      others.filter((other) => other.index === index).map(({ node, command }) => [node, command]),
    );
    const holders = nodes.filter(({ id }) => counted[at] != null && rows[id]?.[at] === counted[at]);
    return new Set(holders.map(({ id }) => own.get(id) ?? commands[at])).size > 1;
  };
  return new Set([...new Set(others.map(({ index }) => index))].filter(isDisputed));
}

function columnsOf(context: ModelContext): readonly LogTableColumn[] {
  const { picture, counted, width, commitIndex, leader, configuration } = context;
  const { logTable, nodes } = picture;
  const voters = votersIn(configuration);
  // The reason why an entry waits would give away the answer to a lesson's question.
  const mayExplain = isMajorityKnown(picture) && (picture.beat?.choices.length ?? 0) === 0;
  return Array.from({ length: width }, (_, at): LogTableColumn => {
    const index = logTable.first + at;
    const held = counted[at];
    const term = held ?? null;
    const isCopied = (id: NodeId) => held !== undefined && logTable.rows[id]?.[at] === held;
    const isDisputed = context.disputed.has(index);
    const isCommitted = held !== undefined && index <= commitIndex && !isDisputed;
    const isOld = leader !== null && term !== null && term < leader.currentTerm;
    return {
      index,
      term,
      copies: voters.filter(isCopied).length,
      isCommitted,
      ...(!isCommitted &&
        term !== null &&
        isInheritedTerm(term, picture) && { isCommitUnknown: true }),
      isWaiting: !isCommitted && isOld && mayExplain && isQuorum(configuration, isCopied),
      isBroken: nodes.some((node) => isBrokenAt(context, node, at)),
      isDisputed,
      command: logTable.commands[at] ?? "",
    };
  });
}

function isBrokenAt({ picture, counted }: ModelContext, node: NodePicture, at: number): boolean {
  // The lines of a played log may not show that an entry was replaced.
  if (node.logged !== undefined) return false;
  const term = picture.logTable.rows[node.id]?.[at];
  if (term === undefined || term === null || term === counted[at]) return false;
  return picture.logTable.first + at <= node.commitIndex;
}

function cellsOf(context: ModelContext, node: NodePicture): readonly LogTableCell[] {
  const { picture, counted, width, commitIndex } = context;
  const { first, rows, commands, others } = picture.logTable;
  const isDown = node.life !== "running";
  const areSavesKnown = isPersistenceKnown(picture);
  const own = new Map(
    others.filter((other) => other.node === node.id).map(({ index, command }) => [index, command]),
  );
  return Array.from({ length: width }, (_, at): LogTableCell => {
    const index = first + at;
    const term = rows[node.id]?.[at];
    if (term === undefined || term === null) {
      const kind = term === undefined ? "missing" : "replaced";
      return {
        kind,
        term: 0,
        command: "",
        isApplied: false,
        isSaved: true,
        isBroken: false,
        isDoomed: false,
      };
    }
    const isOther = counted[at] !== undefined && counted[at] !== term;
    const isCommitted = counted[at] === term && index <= commitIndex;
    const kind =
      isOther || context.disputed.has(index)
        ? "conflicting"
        : isCommitted
          ? isDown
            ? "onDisk"
            : "committed"
          : "uncommitted";
    return {
      kind,
      term,
      command: own.get(index) ?? commands[at] ?? "",
      isApplied: !isDown && index <= node.lastApplied,
      isSaved: index <= node.savedIndex || !areSavesKnown,
      isBroken: isBrokenAt(context, node, at),
      isDoomed: isDoomedAt(node, index, picture),
    };
  });
}

function rowsOf(context: ModelContext, selected: NodeId | null): readonly LogTableRow[] {
  const { nodes } = context.picture;
  if (nodes.length <= maxUngroupedRows) return nodes.map((node) => rowOf(context, [node]));
  const { leader } = context;
  const down = nodes.filter(({ life }) => life !== "running");
  const isKept = (node: NodePicture) =>
    node.id === leader?.id ||
    node.id === selected ||
    node.role !== "follower" ||
    node.logged !== undefined ||
    (node.life !== "running" && down.length <= maxDownRows);
  const kept = nodes.filter(isKept).toSorted((one, other) => {
    return Number(other.id === leader?.id) - Number(one.id === leader?.id);
  });
  const groups = alikeIn(
    context,
    nodes.filter((node) => !isKept(node)),
  );
  return [...kept.map((node) => [node]), ...groups].map((each) => rowOf(context, each));
}

/**
 * Groups nodes whose logs end alike, longest logs first. If there are too many groups, the last one
 * holds the rest.
 */
function alikeIn(
  context: ModelContext,
  nodes: readonly NodePicture[],
): readonly (readonly NodePicture[])[] {
  const groups = new Map<string, NodePicture[]>();
  for (const node of nodes) {
    const terms = context.picture.logTable.rows[node.id] ?? [];
    const differs = terms.findIndex((term, at) => context.counted[at] !== term);
    const key = `${node.life === "running"} ${node.lastLogIndex} ${differs}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [node]);
    else group.push(node);
  }
  const sorted = [...groups.values()].toSorted(
    ([one], [other]) => (other?.lastLogIndex ?? 0) - (one?.lastLogIndex ?? 0),
  );
  if (sorted.length <= maxGroups) return sorted;
  return [...sorted.slice(0, maxGroups - 1), sorted.slice(maxGroups - 1).flat()];
}

function entriesBehind({ reference, commitIndex }: ModelContext, node: NodePicture): number {
  // The lines of a played log may not show all entries of a node.
  if (node.logged !== undefined) return 0;
  // An entry that is not committed is probably on its way to a running node.
  if (node.life === "running" && node.lastLogIndex >= commitIndex) return 0;
  return Math.max(0, Math.max(commitIndex, reference?.lastLogIndex ?? 0) - node.lastLogIndex);
}

function sharedValues(
  { picture }: ModelContext,
  nodes: readonly NodePicture[],
): RecentValues | null {
  const all = nodes.map(({ id }) => picture.logTable.values?.[id]);
  const areSame = new Set(all.map((values) => JSON.stringify(values))).size === 1;
  const [values] = all;
  const isKnown = values !== undefined && (values.isComplete || values.texts.length > 0);
  return areSame && isKnown ? values : null;
}

function rowOf(context: ModelContext, nodes: readonly NodePicture[]): LogTableRow {
  const [node] = nodes;
  invariant(node !== undefined, "a row is of at least one node");
  const isSingle = nodes.length === 1;
  const peer = isSingle ? context.leader?.peers?.[node.id] : undefined;
  const isPeer = peer !== undefined && node.id !== context.leader?.id;
  return {
    key: isSingle ? node.id : `${nodes.length} like ${node.id}`,
    node,
    nodes,
    cells: cellsOf(context, node),
    commitIndex: Math.min(...nodes.map((each) => each.commitIndex)),
    behind: entriesBehind(context, node),
    values: sharedValues(context, nodes),
    nextIndex: isPeer ? peer.nextIndex : null,
    matchIndex: isPeer ? peer.matchIndex : null,
  };
}
