import { shortened } from "../../../../cluster/index.ts";
import {
  countAssignmentsUpTo,
  countPrintsUpTo,
  type History,
} from "../../../../run/history/index.ts";
import type { NodeView, VariableWrite } from "../../../../trace/index.ts";
import type { ProgramDetail, VariableHistoryPage } from "../../../panel/index.ts";
import { printLine } from "./print-feed.ts";
import type { FormatContext } from "../../../wording/sentences/index.ts";

const shownPrints = 3;
/** The changes of a variable come in fixed pages, so that a line stays under the pointer that clicks it. */
const pageSize = 8;
const shownLines = 3;
const valueLength = 200;

export interface ProgramOptions {
  readonly history: History;
  readonly format: FormatContext;
  /** The name of the variable that the user has chosen. */
  readonly variable?: string | null;
}

/** The variables and the last prints of a node at the moment `seq`; undefined if it has neither. */
export function programDetail(
  { id, variables = new Map<string, string>(), indexShift = 0 }: NodeView,
  seq: number,
  { history, format, variable = null }: ProgramOptions,
): ProgramDetail | undefined {
  const test = testAround(seq, history);
  const own = history.prints.byNode.get(id) ?? [];
  const printed = countPrintsUpTo(own, seq);
  const prints = own
    .slice(Math.max(countPrintsUpTo(own, test.from), printed - shownPrints), printed)
    .map((print) => printLine(print, format))
    .toReversed();
  if (variables.size === 0 && prints.length === 0) return undefined;
  const values = [...variables].map(([name, value]) => {
    const assignments = history.assignments.of(id, name);
    return { name, value, last: assignments[countAssignmentsUpTo(assignments, seq) - 1] };
  });
  const newest = Math.max(0, ...values.map(({ last }) => last?.seq ?? 0));
  return {
    variables: values.map(({ name, value, last }) => ({
      name,
      value: shortened(value, valueLength),
      before: last?.seq === newest ? shortenValue(last.before) : null,
    })),
    indexShift,
    changed: newest === 0 ? null : { seq: newest, time: history.timeAt(newest) },
    past: variable !== null && variables.has(variable) ? pastOf(variable) : null,
    prints,
  };

  function pastOf(name: string): VariableHistoryPage {
    const all = history.assignments.of(id, name);
    const [first, end] = [countAssignmentsUpTo(all, test.from), countAssignmentsUpTo(all, test.to)];
    const page = Math.floor(Math.max(0, countAssignmentsUpTo(all, seq) - 1 - first) / pageSize);
    const from = first + page * pageSize;
    const to = Math.min(end, from + pageSize);
    const others = (count: number, nearest: number) =>
      count === 0 ? null : { count, seq: all[nearest]?.seq ?? seq };
    return {
      name,
      changes: all.slice(from, to).map((each) => ({
        seq: each.seq,
        time: each.time,
        value: shortenValue(each.value),
        before: shortenValue(each.before),
        lines: linesOf(each.writes),
      })),
      earlier: others(from - first, from - 1),
      later: others(end - to, to),
    };
  }
}

/** The moments of the test that is shown. Another test has other nodes with the same ids. */
function testAround(
  seq: number,
  { timeline }: History,
): { readonly from: number; readonly to: number } {
  return {
    from: timeline.chapters.findLast((chapter) => chapter.seq <= seq)?.seq ?? 0,
    to: timeline.chapters.find((chapter) => chapter.seq > seq)?.seq ?? Infinity,
  };
}

/** A loop that writes each item of a list is one line. */
function linesOf(
  writes: readonly VariableWrite[],
): VariableHistoryPage["changes"][number]["lines"] {
  const byLocation = new Map(writes.map(({ file, line }) => [`${file}:${line}`, { file, line }]));
  return [...byLocation.values()].slice(-shownLines);
}

function shortenValue(value: string | null): string | null {
  return value === null ? null : shortened(value, valueLength);
}
