import { shortened } from "../../../../cluster/index.ts";
import type { Millis } from "../../../../raft/index.ts";
import {
  countPrintsUpTo,
  firstIndexAfter,
  type History,
  type PrintEvent,
} from "../../../../run/history/index.ts";
import {
  allPrintsFilter,
  type PrintFilter,
  type PrintLine,
  type PrintMarks,
  type PrintsPicture,
} from "../../../panel/index.ts";
import type { FormatContext } from "../../../wording/sentences/index.ts";

/** How many prints before and after the moment have a line of their own. */
const printsOnlyWindow = { before: 60, after: 40 };
const interleavedWindow = { before: 5, after: 3 };
/** Farther from the moment, more prints than this between two events are folded into one line. */
const maxUnfolded = 2;
/** The greatest number of marks in one row of the timeline. */
const [marksInRun, marksInLane] = [300, 120];
const [lineLength, markLength] = [1000, 80];

/** The list of events into which the prints go. */
export interface ListedEvents {
  /** The moments of its lines, oldest first. */
  readonly moments: readonly number[];
  /** The moment at which the list ends. */
  readonly end: number;
}

/** The prints that one panel shows. However many there are, it gets only those that it has room for. */
export class PrintFeed {
  readonly #history: History;
  readonly #format: FormatContext;
  #filter = allPrintsFilter;
  /** The prints that match the choice, among the events up to the moment `searched`. */
  #matches: { readonly prints: PrintEvent[]; searched: number } = { prints: [], searched: 0 };
  #lanes: { readonly from: Millis; readonly to: Millis } | null = null;
  #marks: { readonly key: string; readonly marks: PrintMarks } | null = null;

  constructor(history: History, format: FormatContext) {
    this.#history = history;
    this.#format = format;
  }

  setFilter(choice: PrintFilter): void {
    this.#filter = choice;
    this.#matches = { prints: [], searched: 0 };
  }

  /** Names the part of the run that the lanes of the timeline show. */
  setLaneRange(from: Millis, to: Millis): void {
    this.#lanes = { from, to };
  }

  /** The prints around the moment `seq`. */
  picture(seq: number, events: ListedEvents): PrintsPicture {
    const choice = this.#filter;
    const prints = this.#filteredPrints();
    const now = countPrintsUpTo(prints, seq);
    const lines = choice.isAlone
      ? prints
          .slice(Math.max(0, now - printsOnlyWindow.before), now + printsOnlyWindow.after)
          .map((print) => printLine(print, this.#format))
      : this.#linesBetweenEvents(events, prints, now);
    return { count: this.#history.prints.all.length, choice, lines };
  }

  /** Null if nothing was printed. */
  marks(): PrintMarks | null {
    const { prints, start, end } = this.#history;
    const last = prints.all.at(-1);
    if (last === undefined) return null;
    const lanes = this.#lanes;
    const key = `${start.seq} ${last.seq} ${lanes?.from} ${lanes?.to}`;
    if (this.#marks?.key === key) return this.#marks.marks;
    const times = bucketByTime(prints.all, start.time, end, marksInRun).map(
      ({ first }) => first.time,
    );
    const inLanes = [...prints.byNode].flatMap(([node, own]) =>
      (lanes === null ? [] : bucketByTime(own, lanes.from, lanes.to, marksInLane)).map(
        ({ first: { seq, time, text }, count }) => {
          return { node, seq: seq + 1, time, text: shortened(text, markLength), count };
        },
      ),
    );
    this.#marks = { key, marks: { times, inLanes } };
    return this.#marks.marks;
  }

  /** The lines for the prints between the events. `now` of the prints have been printed at the moment. */
  #linesBetweenEvents(
    events: ListedEvents,
    prints: readonly PrintEvent[],
    now: number,
  ): PrintsPicture["lines"] {
    // A filter hides most events, so the prints that the user looks for have room.
    const { before, after } = this.#filter.filter === "" ? interleavedWindow : printsOnlyWindow;
    const [first, last] = [
      countPrintsUpTo(prints, events.moments[0] ?? 0),
      countPrintsUpTo(prints, events.end),
    ];
    const [nearFrom, nearTo] = [now - before, now + after];
    const cuts = [
      first,
      last,
      nearFrom,
      nearTo,
      ...events.moments.map((at) => countPrintsUpTo(prints, at)),
    ]
      .filter((cut) => cut >= first && cut <= last)
      .toSorted((one, other) => one - other);
    return cuts.flatMap((from, at): PrintsPicture["lines"] => {
      const to = cuts[at + 1] ?? from;
      const newest = prints[to - 1];
      const isNear = from >= nearFrom && to <= nearTo;
      if (newest === undefined || isNear || to - from <= maxUnfolded) {
        return prints.slice(from, to).map((print) => printLine(print, this.#format));
      }
      return [{ kind: "folded", seq: newest.seq + 1, time: newest.time, count: to - from }];
    });
  }

  #filteredPrints(): readonly PrintEvent[] {
    const { prints, start, count } = this.#history;
    const { node, filter } = this.#filter;
    const all = node === null ? prints.all : (prints.byNode.get(node) ?? []);
    const wanted = filter.trim().toLowerCase();
    if (wanted === "") return all;
    const matches = this.#matches;
    const named = [...prints.byNode.keys()].find((id) =>
      [id, this.#format.nameOf(id).toLowerCase()].includes(wanted),
    );
    const isMatch = ({ node: by, text, file, line }: PrintEvent) =>
      named === undefined ? `${text} ${file}:${line}`.toLowerCase().includes(wanted) : by === named;
    for (const print of all.slice(countPrintsUpTo(all, matches.searched))) {
      if (isMatch(print)) matches.prints.push(print);
    }
    matches.searched = count;
    matches.prints.splice(0, countPrintsUpTo(matches.prints, start.seq));
    return matches.prints;
  }
}

export function printLine(print: PrintEvent, { nameOf }: FormatContext): PrintLine {
  const { seq, time, node, text, file, line, isLeftOver = false } = print;
  const by = node === null ? null : nameOf(node);
  const shown = shortened(text, lineLength);
  return { kind: "print", seq: seq + 1, time, by, isLeftOver, text: shown, file, line };
}

/** Divides the prints between two times into about `max` groups at most. */
function bucketByTime(
  prints: readonly PrintEvent[],
  from: Millis,
  to: Millis,
  max: number,
): readonly { readonly first: PrintEvent; readonly count: number }[] {
  const length = Math.max(0, to - from) / max;
  const found = [];
  for (let at = firstIndexAfter(prints, ({ time }) => time >= from); ;) {
    const first = prints[at];
    if (first === undefined || first.time > to) return found;
    const next = Math.max(
      at + 1,
      firstIndexAfter(prints, ({ time }) => time > first.time + length),
    );
    found.push({ first, count: next - at });
    at = next;
  }
}
