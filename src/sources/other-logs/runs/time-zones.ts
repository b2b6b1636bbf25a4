import type { Millis, Term } from "../../../raft/index.ts";
import type { NodeStatement } from "./node-statement.ts";

// A host may print its local time without an offset. The nodes of a cluster print their lines about one election at
// the same moment. So a zone shows in lines that coincide only after a shift by whole quarter hours.

export const quarterHour: Millis = 900_000;
/** Times are compared in steps of this length. */
const tick: Millis = 500;
const shifts = Array.from({ length: 191 }, (_, at) => (at - 95) * quarterHour);
/** Lines within this time are of one event. */
const oneEvent: Millis = 3_000;
/** At most so many times of a node are compared. */
const maxCompared = 100;

/** The times at which nodes print, in whole ticks, each with the term of its last line. */
type Times = Map<Millis, Term | null>;

/**
 * How far each clock is ahead of the commonest zone. `contradiction` names a node that may be in another one.
 * `areWhole` is false for one of many Raft groups, in which nodes may well print at different times.
 */
export function* inferTimeZoneOffsets(
  clocks: readonly (readonly NodeStatement[])[],
  areWhole: boolean,
) {
  const all = clocks.map((lines, clock) => ({ clock, own: timesOf(lines) }));
  const known: Times = new Map();
  const found = new Map<number, Millis | "unsure" | null>();
  // The node with the most events is first. One that shares no event with it gets a second try.
  all.sort((one, other) => other.own.size - one.own.size);
  for (const { clock, own } of [...all, ...all]) {
    if (typeof found.get(clock) === "number") continue;
    const shift = known.size === 0 ? 0 : shiftOf(own, known, areWhole);
    found.set(clock, shift);
    if (typeof shift === "number") for (const [time, term] of own) known.set(time - shift, term);
    yield;
  }
  // Of zones with as many nodes, the one with the earliest times is taken for right.
  const sure = [...found.values()].filter((shift) => typeof shift === "number");
  const [[commonest] = [0]] = [...Map.groupBy(sure, (shift) => shift)].toSorted(
    ([one, some], [other, more]) => more.length - some.length || one - other,
  );
  const zones = clocks.map((_, clock) => found.get(clock));
  const at = clocks[zones.indexOf("unsure")]?.[0];
  const text = "one log does not overlap the others in time, and may be in another time zone";
  return {
    zones: zones.map((shift) => (typeof shift === "number" ? shift - commonest : 0)),
    contradiction: at && { at, text },
  };
}

/** A student's nodes run on one host, and print too many lines for a moment to prove anything. */
function timesOf(lines: readonly NodeStatement[]): Times {
  const times: Times = new Map();
  const reported = new Map<string, Term | null>();
  for (const { time, said, isGuess } of lines) {
    const term = "term" in said ? said.term : null;
    if (said.kind === "follows" || said.kind === "leads" || said.kind === "names") reported.clear();
    // A node without a leader tries and complains again and again, whatever the others do.
    const isRepeat =
      reported.get(said.kind) === term && !("leader" in said && said.leader !== null);
    if (time === null || isGuess || isRepeat) continue;
    reported.set(said.kind, term);
    // A clock of whole seconds leaves the tick open.
    for (let late = 0; late < (time % 1000 === 0 ? 1000 : tick); late += tick)
      times.set(time - (time % tick) + late, term);
  }
  return times;
}

/** The shift after which a node's events coincide with the known ones; null if the lines say nothing about it. */
function shiftOf(own: Times, known: Times, areWhole: boolean): Millis | "unsure" | null {
  const sample = [...own].filter((_, at) => at % Math.ceil(own.size / maxCompared) === 0);
  const eventsAt = (shift: Millis, others = known): number => {
    let [events, last] = [0, -Infinity];
    for (const [time, term] of sample) {
      const coincides = [-1, 0, 1].some((near) => {
        const other = others.get(time - shift + near * tick);
        return other === null || Math.abs((other ?? NaN) - (term ?? other ?? NaN)) <= 1;
      });
      if (coincides && Math.abs(time - last) > oneEvent) [events, last] = [events + 1, time];
    }
    return events;
  };
  const [all, asPrinted] = [eventsAt(0, own), eventsAt(0)];
  if (8 * asPrinted >= all) return all === 0 ? null : 0;
  const counts = shifts.map((shift) => eventsAt(shift));
  const [best = 0, second = 0] = counts.toSorted((one, other) => other - one);
  const shift = shifts[counts.indexOf(best)] ?? 0;
  const standsOut = best > 0 && best >= 2 * second;
  const [ofOwn, ofKnown] = [middleOf(own), middleOf(known)];
  const distance = ofOwn.middle - ofKnown.middle;
  const isApart = areWhole && Math.abs(distance) > ofOwn.reach + ofKnown.reach + quarterHour / 2;
  // A follower of Nomad or Vault is silent in most elections, so one common event may be all that there is.
  const isEnough = shift === 0 || (best > 1 && 8 * best >= all) || (isApart && all > 1);
  if (standsOut && isEnough) return shift;
  const reach = Math.max(ofOwn.reach, ofKnown.reach, oneEvent);
  return isApart && shifts.some((each) => Math.abs(distance - each) <= reach) ? "unsure" : null;
}

function middleOf(times: Times): { readonly middle: Millis; readonly reach: Millis } {
  let [from, to] = [Infinity, -Infinity];
  for (const time of times.keys()) [from, to] = [Math.min(from, time), Math.max(to, time)];
  return { middle: (from + to) / 2, reach: (to - from) / 2 };
}
