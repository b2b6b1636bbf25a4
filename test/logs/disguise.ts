import { runSeed } from "../../tools/fuzz/index.ts";
import type { Millis, Term } from "../../src/raft/index.ts";
import { RandomGenerator } from "../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";
import {
  dialects,
  sparseDialects,
  WrittenLog,
  type Dialect,
  type WrittenLine,
} from "./dialects.ts";

/** The logs of a correct cluster with something missing, and what really happened. */
export interface DisguisedLogs {
  readonly dialect: string;
  /** What was done to the lines, such as `leads dropped`. */
  readonly damage: string;
  readonly layout: Layout;
  /** Each text has one line. */
  readonly files: ReadonlyMap<string, readonly WrittenLine[]>;
  readonly size: number;
  /** In the order of their terms. */
  readonly leaderships: readonly TrueLeadership[];
  /** The time of the first candidate of each term. */
  readonly elections: ReadonlyMap<Term, Millis>;
}

export interface TrueLeadership {
  readonly node: number;
  readonly term: Term;
  readonly from: Millis;
  /** Infinite if the node leads when the run ends. */
  to: Millis;
  hasCrashed: boolean;
  /** When each follower has last answered it in its term. */
  readonly heard: Map<string, Millis>;
}

const layouts = ["one file", "two parts", "a file for each node", "files joined"] as const;
type Layout = (typeof layouts)[number];

const damageKinds = [
  "whole",
  "dropped",
  "dropped",
  "reworded",
  "reworded",
  "head",
  "tail",
  "middle",
];

/** Draws a run, and writes it in a dialect. Then one form of line is dropped or reworded, or a file is cut. */
export function disguisedLogs(seed: number): DisguisedLogs {
  const random = new RandomGenerator(seed ^ 0xd15c);
  const dialect = drawnFrom([...dialects, ...sparseDialects], random);
  const { lines, ...truth } = runWithChanges(dialect, random);
  const [damage, layout] = [drawnFrom(damageKinds, random), drawnFrom(layouts, random)];
  const ofElections = lines.map(({ happened }) => happened).filter((each) => !("index" in each));
  const form = drawnFrom([...new Set(ofElections.map(({ kind }) => kind))], random);
  const isOfForm = damage === "dropped" || damage === "reworded";
  const changed = lines.flatMap((line) => {
    if (!isOfForm || line.happened.kind !== form) return line;
    return damage === "dropped" ? [] : { ...line, text: reworded(line.text) };
  });
  const isByNode = layout === "a file for each node" || layout === "files joined";
  const parts = [...Map.groupBy(changed, ({ node }) => (isByNode ? node : 0)).values()];
  const victim = random.below(parts.length);
  const kept = parts.map((part, at) => (at === victim ? cut(part, damage, random) : part));
  return {
    ...truth,
    dialect: dialect.name,
    damage: isOfForm ? `${form} ${damage}` : damage,
    layout,
    files: filesOf(
      kept.map((part) => part.flatMap(singleLines)),
      layout,
    ),
  };
}

export function textOfLines(lines: readonly WrittenLine[]): string {
  return lines.map(({ text }) => `${text}\n`).join("");
}

function drawnFrom<T>(choices: readonly T[], random: RandomGenerator): T {
  const choice = random.pick(choices);
  if (choice === undefined) throw new Error("there is nothing to draw from");
  return choice;
}

/** Draws runs until one has at least three nodes and three leaderships. */
function runWithChanges(dialect: Dialect, random: RandomGenerator) {
  for (;;) {
    const log = new WrittenLog(dialect);
    const leaderships: TrueLeadership[] = [];
    const elections = new Map<Term, Millis>();
    const terms = new Map<unknown, Term>();
    const take = (event: TraceEvent) => {
      log.take(event);
      if (event.kind === "sent" && event.message.kind === "AppendEntriesReply") {
        const { from, to, term } = event.message;
        const led = leaderships.findLast((each) => each.term === term);
        // A response may wait for the disk while its node goes on to a later term.
        const isCurrent = (terms.get(from) ?? 0) <= term;
        if (isCurrent && led?.node === Number(to.slice(1)) - 1) led.heard.set(from, event.time);
      }
      const { kind, time } = event;
      if (kind !== "roleChanged" && kind !== "crashed" && kind !== "failed") return;
      const node = Number(event.node?.slice(1)) - 1;
      const led = leaderships.find((each) => each.node === node && each.to === Infinity);
      if (led !== undefined) Object.assign(led, { to: time, hasCrashed: kind !== "roleChanged" });
      if (event.kind !== "roleChanged") return;
      const { role, term } = event;
      terms.set(event.node, term);
      if (role === "candidate" && !elections.has(term)) elections.set(term, time);
      if (role !== "leader") return;
      leaderships.push({
        node,
        term,
        from: time,
        to: Infinity,
        hasCrashed: false,
        heard: new Map(),
      });
    };
    const { size } = runSeed(random.seed(), take, { isFixed: true, checks: [] });
    if (size < 3 || leaderships.length < 3) continue;
    leaderships.sort((one, other) => one.term - other.term);
    return { lines: log.lines, size, leaderships, elections };
  }
}

/** The line keeps its nouns and numbers, but gets a verb that no reader knows. MongoDB's gets another id. */
function reworded(text: string): string {
  const verbs =
    /\b(?:has a majority|bec[oa]mes?|entering|Switching|Completed transition|starts|grants|votes|cast|granting|detected|received|sending|sends)\b|->/gi;
  return text.replaceAll(verbs, "glorps").replaceAll('"id":', '"id":9');
}

/** Cuts out between a tenth and a half of the lines. */
function cut(
  lines: readonly WrittenLine[],
  where: string,
  random: RandomGenerator,
): readonly WrittenLine[] {
  const count = Math.ceil(lines.length * (0.1 + 0.4 * random.next()));
  const rest = lines.length - count;
  const start = { head: 0, tail: rest, middle: random.below(rest + 1) }[where];
  return start === undefined ? lines : lines.toSpliced(start, count);
}

function singleLines(line: WrittenLine): readonly WrittenLine[] {
  return line.text.split("\n").map((text) => ({ ...line, text }));
}

function filesOf(
  parts: readonly (readonly WrittenLine[])[],
  layout: Layout,
): DisguisedLogs["files"] {
  if (layout === "a file for each node") {
    return new Map(parts.map((part) => [`host-${"abcdefghi"[part[0]?.node ?? 8]}.log`, part]));
  }
  const all = parts.flat();
  if (layout !== "two parts") return new Map([["out.log", all]]);
  const half = all.length >> 1;
  return new Map([
    ["out.log.1", all.slice(0, half)],
    ["out.log", all.slice(half)],
  ]);
}
