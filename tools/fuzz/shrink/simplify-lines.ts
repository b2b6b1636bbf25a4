import type { NodeId } from "../../../src/raft/index.ts";
import { mergeLines, union, type ScenarioLine } from "./line.ts";

/** Whether a scenario with these lines still fails in the same way. */
export type FailurePredicate = (lines: readonly ScenarioLine[]) => boolean;

type Lines = readonly ScenarioLine[];

/** Other ways to write the lines that begin at `at`, the shortest first. */
type Rewriting = (lines: Lines, at: number) => Iterable<Lines>;

/** The maximum number of lines that one `elect` or `talk` can replace. */
const maxReplacedLines = 24;

const rewritings: readonly Rewriting[] = [leftOut, elections, plain, together, conversations];

/** Rewrites a scenario with fewer and simpler lines, as long as it still fails in the same way. */
export function simplifyLines(lines: Lines, isTrue: FailurePredicate): Lines {
  let best = lines;
  for (let before: Lines = []; before !== best;) {
    before = best;
    for (const rewriting of rewritings) best = rewritten(best, rewriting, isTrue);
  }
  return best;
}

function rewritten(lines: Lines, rewriting: Rewriting, isTrue: FailurePredicate): Lines {
  let best = lines;
  for (let at = 0; at < best.length;) {
    const next = [...rewriting(best, at)].find(isTrue);
    if (next === undefined) at++;
    else best = next;
  }
  return best;
}

function* leftOut(lines: Lines, at: number): Generator<Lines> {
  yield lines.toSpliced(at, 1);
}

/**
 * Delivers all messages instead of one, finishes all writes instead of the oldest, and submits a
 * command without a session.
 */
function* plain(lines: Lines, at: number): Generator<Lines> {
  const line = lines[at];
  if (line?.verb === "deliver" && line.number !== null) {
    yield lines.with(at, { ...line, number: null });
  }
  if (line?.verb === "once") yield lines.with(at, { ...line, verb: "sync" });
  if (line?.verb === "submit" && line.as !== null) yield lines.with(at, { ...line, as: null });
}

/**
 * Joins two lines that do the same to different nodes, at the position of the first or of the second.
 */
function* together(lines: Lines, at: number): Generator<Lines> {
  const line = lines[at];
  if (line === undefined) return;
  for (const [offset, other] of lines.slice(at + 1, at + maxReplacedLines).entries()) {
    const both = mergeLines(line, other);
    if (both === undefined) continue;
    const second = at + 1 + offset;
    yield lines.toSpliced(second, 1).with(at, both);
    yield lines.with(second, both).toSpliced(at, 1);
  }
}

function* elections(lines: Lines, at: number): Generator<Lines> {
  const line = lines[at];
  if (line?.verb !== "wake") return;
  for (const node of line.nodes) {
    for (let end = Math.min(lines.length, at + maxReplacedLines); end > at + 2; end--) {
      const voters = lines
        .slice(at, end)
        .flatMap((each) => (each.verb === "deliver" && each.to.includes(node) ? each.from : []));
      if (voters.length === 0) return;
      const elect = { verb: "elect", node, by: union(voters, []) } as const;
      yield lines.toSpliced(at, end - at, elect);
    }
  }
}

/**
 * Replaces several lines with one `talk`: the nodes send each other messages until they are silent.
 */
function* conversations(lines: Lines, at: number): Generator<Lines> {
  const rest = lines.slice(at, at + maxReplacedLines);
  const isTalk = rest.findIndex(({ verb }) => !["deliver", "sync", "once", "talk"].includes(verb));
  for (let end = isTalk === -1 ? rest.length : isTalk; end > 1; end--) {
    const nodes = rest.slice(0, end).reduce<readonly NodeId[]>((all, line) => {
      if (line.verb === "deliver") return union(all, union(line.from, line.to));
      return "nodes" in line ? union(all, line.nodes) : all;
    }, []);
    yield lines.toSpliced(at, end, { verb: "talk", nodes: nodes.toSorted() });
  }
}
