import type { Millis } from "../../../raft/index.ts";
import { reorderToleranceMillis } from "../lines/timestamps.ts";
import { statementsPerStep, termOf, type NodeStatement } from "./node-statement.ts";
import { sortedByTime } from "./sorted-by-time.ts";

type Statements = readonly NodeStatement[];

/** Puts the statements of several logs in order: by time if they have a common clock, and else by term. */
export function* mergeLogsInOrder(logs: readonly Statements[]): Generator<void, Statements> {
  if (logs.length < 2) return logs[0] ?? [];
  const hasClock = haveCommonClock(logs);
  const isTimed = hasClock && logs.every(isFullyTimed);
  const hasFractions = logs.some((log) => log.some(({ time }) => (time ?? 0) % 1000 !== 0));
  if (isTimed && hasFractions) return yield* sortedByTime(logs.flat());
  const placed: { readonly time: number; readonly statement: NodeStatement }[] = [];
  for (const log of logs) {
    // A line without a time or a term stays behind the line before it.
    let [time, position] = [firstTime(log) ?? 0, 0];
    for (const statement of log) {
      const [next, own] = [
        orderPreservingTime(time, statement.time),
        positionByTerm(statement) || position,
      ];
      [time, position] = [next, hasClock && next !== time ? own : Math.max(position, own)];
      // A clock of whole seconds does not show what came first. This grows with the term, and stays within the second.
      const fraction = isTimed ? (999 * position) / (position + 10_000) : 0;
      const sorted = { time: hasClock ? time + fraction : position, statement };
      if (placed.push(sorted) % statementsPerStep === 0) yield;
    }
  }
  return (yield* sortedByTime(placed)).map(({ statement }) => statement);
}

function isFullyTimed(log: Statements): boolean {
  return log.every(({ time }, at) => orderPreservingTime(log[at - 1]?.time ?? 0, time) === time);
}

/** etcd 3.4 prints whole seconds in some lines, and fractions in others. Such a line keeps its position. */
export function orderPreservingTime(before: Millis, time: Millis | null): Millis {
  return time === null || time === Math.floor(before / 1000) * 1000 ? before : time;
}

/**
 * True if the times of these logs can be compared. They cannot if a log has none, if only some have a date, or
 * if a clock begins again with each start of its process.
 */
export function haveCommonClock(logs: readonly Statements[]): boolean {
  const firsts = logs.map(firstTime);
  if (firsts.includes(null)) return false;
  const dated = logs.filter((log) => hasDate(log)).length;
  return dated === logs.length || (dated === 0 && !logs.some(timeGoesBackwards));
}

/** No program runs for a year without a date in its lines. */
const year: Millis = 365 * 86_400_000;

export function hasDate(log: Statements): boolean {
  return (firstTime(log) ?? 0) > year;
}

/**
 * The lines of each node, if a log is the logs of its nodes one after the other, as from `cat`. Else the log itself.
 *
 * A log is split wherever the time jumps backwards or a different node starts up:
 *
 *     12:00:09 n1 became leader at term 2
 *     12:00:01 n2 became follower at term 0
 */
export function splitConcatenatedNodes(log: Statements): readonly Statements[] {
  const nodes = new Set<string>();
  const areInBlocks = log.every(
    ({ node }, at) => node === log[at - 1]?.node || nodes.size < nodes.add(node).size,
  );
  if (!areInBlocks || nodes.size < 2) return [log];
  const logs = [...Map.groupBy(log, ({ node }) => node).values()];
  return (firstTime(log) === null ? termsGoBack(logs) : timeGoesBackwards(log)) ? logs : [log];
}

/**
 * The lines of each node, if a log has those of several containers or hosts. Else the log itself. A clock that goes
 * back in the lines of one node shows several runs, whose order must stay.
 */
export function splitBySource(log: Statements): readonly Statements[] {
  const logs = hasSeveralSources(log) ? [...Map.groupBy(log, ({ node }) => node).values()] : [log];
  return logs.length > 1 && logs.some(timeGoesBackwards) ? [log] : logs;
}

function hasSeveralSources([first]: Statements): boolean {
  const all = first?.log.statements ?? [];
  const one = all.find(({ statement }) => statement.source !== "")?.statement.source;
  return all.some(({ statement: { source } }) => source !== "" && source !== one);
}

/** True if one of these logs begins several terms before the end of the log before it. */
function termsGoBack(logs: readonly Statements[]): boolean {
  const terms = logs.map((log) => log.flatMap((each) => termOf(each) ?? []));
  return terms.some(([first = Infinity], at) => first + 1 < (terms[at - 1]?.at(-1) ?? 0));
}

function firstTime(log: Statements): Millis | null {
  return log.find(({ time }) => time !== null)?.time ?? null;
}

export function timeGoesBackwards(log: Statements): boolean {
  let last = -Infinity;
  for (const { time } of log) {
    if (time !== null && time < last - reorderToleranceMillis) return true;
    last = time ?? last;
  }
  return false;
}

/** In each term, candidates stand, then nodes vote, then one wins, and then the others hear of it. */
function positionByTerm(statement: NodeStatement): number {
  const { said } = statement;
  const isOfOther = said.kind === "counts" || said.kind === "knowsLeader";
  const term = termOf(statement) ?? (isOfOther ? said.term : null);
  if (term === null) return 0;
  const isBeforeVote = said.kind === "follows" && said.leader === undefined;
  const step = isBeforeVote ? 1 : (steps.get(said.kind) ?? 4);
  return 5 * term + step;
}

const steps: ReadonlyMap<string, number> = new Map([
  ["stands", 0],
  ["votes", 1],
  ["refuses", 1],
  ["counts", 2],
  ["isRefused", 2],
  ["leads", 3],
]);
