import { isStartEntry, shortened, type Member } from "../../../cluster/index.ts";
import {
  authoritativeEntryLookup,
  certainLog,
  entryHeldBy,
  type Moment,
} from "../../../run/history/index.ts";
import { noOpCommand, type DivergentCommand, type LogTablePicture } from "../../panel/index.ts";
import { lastIndex, type Entry, type LogIndex } from "../../../raft/index.ts";
import { isObserved } from "../../../trace/index.ts";
import { entryText, shortEntryText, type FormatContext } from "../../wording/sentences/index.ts";
import { commandLength, newestCommand } from "./newest-commands.ts";
import { recentValues } from "./recent-values.ts";

/** The part of the logs that a panel can show. */
export interface LogTableWindow {
  /** Null follows the end of the longest log. */
  readonly first: LogIndex | null;
  readonly columns: number;
}

export function logTablePicture(
  moment: Moment,
  members: readonly Member[],
  { first: wanted, columns }: LogTableWindow,
  format: FormatContext,
): LogTablePicture {
  const nodes = members.map(({ id }) => {
    const node = moment.view.nodes.get(id);
    // We do not know what another program has saved.
    return [id, node && (isObserved(moment) ? node : { ...node, log: certainLog(node) })] as const;
  });
  const last = Math.max(
    0,
    ...nodes.map(([, node]) => (node === undefined ? 0 : lastIndex(node.log))),
  );
  const first = Math.max(1, wanted === null ? last - columns + 1 : Math.min(wanted, last));
  const to = Math.min(last, first + columns - 1);
  const textOf = (entry: Entry) =>
    entry.kind === "noOp" ? noOpCommand : shortened(shortEntryText(entry, format), commandLength);
  const commandOf = (entry: Entry | undefined, index: LogIndex) =>
    entry === undefined || isStartEntry(entry, index) ? "" : textOf(entry);
  /**
   * Compares the terms first. Two entries with the same index and the same term differ only if Raft
   * is broken.
   */
  const isSameEntry = (one: Entry, other: Entry | undefined) => {
    if (one === other) return true;
    if (one.term !== other?.term || one.kind !== other.kind) return false;
    if (one.kind === "command") return other.kind === "command" && one.command === other.command;
    return entryText(one, format) === entryText(other, format);
  };
  const entryOf = authoritativeEntryLookup(moment);
  const authoritativeEntries = Array.from({ length: Math.max(0, to - first + 1) }, (_, at) =>
    entryOf(first + at),
  );
  const others: DivergentCommand[] = [];
  const rows = nodes.map(([id, node]) => {
    const end = node === undefined ? first - 1 : Math.min(to, lastIndex(node.log));
    const terms = authoritativeEntries
      .slice(0, Math.max(0, end - first + 1))
      .map((authoritativeEntry, at) => {
        const entry = node && entryHeldBy(node, first + at, authoritativeEntry);
        if (entry === undefined) return null;
        if (!isSameEntry(entry, authoritativeEntry)) {
          others.push({ node: id, index: first + at, command: commandOf(entry, first + at) });
        }
        return entry.term;
      });
    return [id, terms] as const;
  });
  const commands = authoritativeEntries.map((entry, at) => commandOf(entry, first + at));
  const newest = () =>
    nodes.flatMap(([id, node]) => {
      const found = node && newestCommand(node.log, entryOf, format);
      return found === undefined ? [] : [[id, found] as const];
    });
  return {
    first,
    last,
    rows: Object.fromEntries(rows),
    commands,
    others,
    ...(!isObserved(moment) && {
      values: recentValues(moment),
      newest: Object.fromEntries(newest()),
    }),
  };
}
