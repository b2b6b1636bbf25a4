import { addToGroup, getOrInsert } from "../../../platform/index.ts";
import { describesRoleChange, suggestMeaning, valueLabelOf } from "./keyword-hints.ts";
import type { LineGroup, LogSample, SampledLine } from "./log-sample.ts";

/** Which values of a group's lines are a node or a term, by their positions; null if none is. */
export interface ValuePositions {
  readonly node: number | null;
  /** A second node, which the words before it call the leader. */
  readonly leader: number | null;
  readonly term: number | null;
  /** False if only the behaviour of the numbers suggests the term. */
  readonly isTermNamed: boolean;
}

/** No cluster in a lab has more nodes. */
const maxNodes = 12;

/** Finds the node and the term in the lines of each group, from the words before them and from their values. */
export function* findValuePositions(
  sample: LogSample,
): Generator<void, ReadonlyMap<LineGroup, ValuePositions>> {
  const groups = sample.groups.filter(({ lines }) => lines.length > 0);
  const pools = new Pools();
  for (const group of groups) yield pools.add(group);
  const nodes = new Set<string>();
  for (const group of groups) {
    const at = group.lines[0]?.values.findIndex((_, each) => pools.isFew(group, each)) ?? -1;
    if (at !== -1 && group.count > 1 && nodeScore(group, at) > 0) {
      for (const { values } of group.lines) nodes.add(values[at] ?? "");
    }
    yield;
  }
  const nodeAt = new Map<LineGroup, number | null>();
  for (const group of groups) yield void nodeAt.set(group, nodePosition(group, pools, nodes));
  const positions = new Map<LineGroup, ValuePositions>();
  for (const group of groups) {
    const node = nodeAt.get(group) ?? null;
    const free = positionsIn(group).filter((at) => at !== node);
    const labelled = (label: string) =>
      free.filter((at) => valueLabelOf(textAt(group, at)) === label);
    const numbers = (at: number) => group.lines.every(({ values }) => isCount(values[at]));
    const named = highest(group, labelled("term").filter(numbers));
    const leader = free.find((at) => isLeaderAt(group, at) && pools.isFew(group, at)) ?? null;
    const unnamed = [...labelled("none"), ...labelled("leader")].filter((at) => at !== leader);
    const term = named ?? unnamed.find((at) => numbers(at) && pools.isLikeTerm(group, at, nodeAt));
    yield void positions.set(group, {
      node,
      leader,
      term: term ?? null,
      isTermNamed: named !== null,
    });
  }
  return positions;
}

/** True in `new leader: 2` and in `S2 is the new leader`. In `becomes leader 2`, the number is no node. */
function isLeaderAt(group: LineGroup, at: number): boolean {
  const before = textAt(group, at);
  if (valueLabelOf(before) === "leader") return !describesRoleChange(before);
  return valueLabelOf(before) === "node" && suggestMeaning([textAt(group, at + 1)]) === "leads";
}

function nodePosition(group: LineGroup, pools: Pools, nodes: ReadonlySet<string>): number | null {
  const scored = positionsIn(group)
    .filter((at) => pools.isFew(group, at))
    .map((at) => {
      const isKnown = group.lines.every(({ values }) => nodes.has(values[at] ?? ""));
      return { at, score: nodeScore(group, at) + (isKnown ? 1 : -1) };
    })
    .filter(({ score }) => score > 0);
  return scored.toSorted((one, other) => other.score - one.score)[0]?.at ?? null;
}

/** A line names the node that prints it early, and often after a word such as `node`. */
function nodeScore(group: LineGroup, at: number): number {
  const label = valueLabelOf(textAt(group, at));
  if (label === "term" || label === "amount" || label === "other") return -9;
  if (/^ ?(?:votes|\/|票)/.test(textAt(group, at + 1))) return -9;
  const isInFront = at === 0 && textAt(group, 0).length <= 16;
  // `[VOTE-3]` and `LOG2` begin a line, too, but they are topics.
  if (label === "none" && /[A-Z]{3}-?$/.test(textAt(group, at))) return 0;
  return (label === "none" ? 0 : 2) + (isInFront ? 2 : 0) + (at === 0 ? 0.5 : 0);
}

/** A line may name the old term and the new one. The node is in the higher of them. */
function highest(group: LineGroup, positions: readonly number[]): number | null {
  const sum = (at: number) => group.lines.reduce((all, { values }) => all + Number(values[at]), 0);
  return positions.toSorted((one, other) => sum(other) - sum(one))[0] ?? null;
}

/**
 * A rare line shows too little of its values. So a value is classified together with those of all lines that
 * begin with the same text.
 */
class Pools {
  readonly #groups = new Map<string, LineGroup[]>();
  readonly #values = new Map<string, Set<string>>();
  readonly #courses = new Map<string, Course>();

  add(group: LineGroup): void {
    for (const at of positionsIn(group)) {
      const key = keyOf(group, at);
      addToGroup(this.#groups, key, group);
      const seen = getOrInsert(this.#values, key, () => new Set());
      for (const { values } of group.lines) if (seen.size <= maxNodes) seen.add(values[at] ?? "");
    }
  }

  /** True if the values may be the names of a cluster's nodes. */
  isFew(group: LineGroup, at: number): boolean {
    const own = new Set(group.lines.map(({ values }) => values[at] ?? ""));
    if (own.size > maxNodes || [...own].some((each) => notAName.test(each))) return false;
    if (valueLabelOf(textAt(group, at)) === "none" && this.#onlyRises(group, at)) return false;
    const pooled = this.#values.get(keyOf(group, at))?.size ?? 0;
    // Other lines that begin with a number must not hide a node that does.
    return pooled <= maxNodes || [...own].every((each) => /^\d$/.test(each));
  }

  /** Nodes take turns in a log. A number that many lines show, and that only rises, is not a node. */
  #onlyRises(group: LineGroup, at: number): boolean {
    const { rises, falls, lines } = this.#course(group, at, null);
    return lines >= 8 && rises >= 2 && falls === 0;
  }

  /** True if the number rises, and hardly ever falls for a node within a test. A node's id is no term. */
  isLikeTerm(group: LineGroup, at: number, nodeAt: NodePositions): boolean {
    const { rises, falls, isDense, isNode } = this.#course(group, at, nodeAt);
    return rises > 0 && falls * 4 <= rises && isDense && !isNode;
  }

  /** How a number changes: for each node if `nodeAt` is given, and else in each log. */
  #course(group: LineGroup, at: number, nodeAt: NodePositions | null): Course {
    const key = `${nodeAt === null} ${keyOf(group, at)}`;
    const known = this.#courses.get(key);
    if (known !== undefined) return known;
    const lines = (this.#groups.get(keyOf(group, at)) ?? []).flatMap((each) => each.lines);
    const last = new Map<string, number>();
    let [rises, falls] = [0, 0];
    for (const line of lines.toSorted((one, other) => one.line - other.line)) {
      const run = `${line.stream} ${line.test}`;
      const writer = `${run} ${valueAt(line, nodeAt?.get(line.group) ?? null)}`;
      const [now, before] = [Number(line.values[at]), last.get(writer)];
      if (before !== undefined && now < before) falls++;
      else if (now > (before ?? last.get(run) ?? now)) rises++;
      last.set(writer, now).set(run, now);
    }
    const isDense = new Set(lines.map(({ values }) => values[at])).size * 20 > spanOf(lines, at);
    const isNode = lines.every(
      (line) => line.values[at] === valueAt(line, nodeAt?.get(line.group) ?? null),
    );
    const course = { lines: lines.length, rises, falls, isDense, isNode };
    this.#courses.set(key, course);
    return course;
  }
}

type NodePositions = ReadonlyMap<LineGroup, number | null>;

interface Course {
  readonly lines: number;
  readonly rises: number;
  readonly falls: number;
  /** False for a clock, which rises, too, but in large steps. */
  readonly isDense: boolean;
  /** True if the number only repeats the node that prints the line. */
  readonly isNode: boolean;
}

/** A list, a negative number, a fraction, a time or a duration. */
const notAName = /^$|^-|^\d{1,20}\.\d{1,20}$|^\d\d:\d\d|^\d[\d.nµum]{0,45}s$|^\d{7}/;

function spanOf(lines: readonly SampledLine[], at: number): number {
  const numbers = lines.map(({ values }) => Number(values[at])).toSorted((a, b) => a - b);
  return (numbers.at(-1) ?? 0) - (numbers[0] ?? 0);
}

export function valueAt({ values }: SampledLine, at: number | null): string | null {
  return at === null ? null : (values[at] ?? null);
}

function isCount(value: string | undefined): boolean {
  return /^\d{1,9}$/.test(value ?? "");
}

function positionsIn({ texts }: LineGroup): readonly number[] {
  return texts.slice(1).map((_, at) => at);
}

function textAt({ texts }: LineGroup, at: number): string {
  return texts[at] ?? "";
}

function keyOf({ texts }: LineGroup, at: number): string {
  return texts.slice(0, at + 1).join("\n");
}
