import type { Millis } from "../../../raft/index.ts";
import type { PastRun } from "./past-runs.ts";
import type { VirtualNotice } from "../request/search.ts";

/** Says whether a seed has given the same run as before, or where it first differs. */
export function replayNotice(before: PastRun | undefined, now: PastRun): VirtualNotice {
  const [old, own] = [checkpointsIn(before?.schedule ?? ""), checkpointsIn(now.schedule)];
  if (before === undefined || old.length === 0 || own.length === 0) {
    return {
      about: "firstRun",
      text: "There is no earlier run of this seed to compare this run with.",
    };
  }
  const earlier = before.hasFailed ? "the one that failed" : "the last one of this seed";
  const span = firstDifference(old, own);
  if (span !== undefined) {
    const [from, to] = [secondsText(span.from), secondsText(span.to)];
    const when =
      from !== to
        ? `between ${from} and ${to} s`
        : to === "0"
          ? "at its very beginning"
          : `at ${to} s`;
    const causes =
      "A print does not change the run, unless it takes a lock or draws a random number. Any other edit may change it.";
    return { about: "otherRun", text: `This run first differs from ${earlier} ${when}. ${causes}` };
  }
  if (before.hasFailed === now.hasFailed) {
    return { about: "sameRun", text: `This is the same run as ${earlier}.` };
  }
  const text = `The goroutines ran in the same order as in ${earlier}, but the result differs.`;
  return { about: "otherRun", text };
}

/** How long the run with this schedule has taken, in virtual time. */
export function scheduleDurationMillis(schedule: string): Millis {
  return checkpointsIn(schedule).at(-1)?.time ?? 0;
}

/** The fingerprint of all turns up to a moment. The program writes about ten in a virtual second. */
interface Checkpoint {
  readonly time: Millis;
  readonly fingerprint: string;
}

function checkpointsIn(schedule: string): readonly Checkpoint[] {
  return [...schedule.matchAll(/^(\d{1,15}) ([\da-f]{16})$/gm)].map(
    ([, time, fingerprint = ""]) => {
      return { time: Number(time), fingerprint };
    },
  );
}

/** The runs are the same up to `from`, and differ by `to`. Undefined if they are the same to the end. */
function firstDifference(one: readonly Checkpoint[], other: readonly Checkpoint[]) {
  const longer = one.length > other.length ? one : other;
  const at = longer.findIndex((_, index) => one[index]?.fingerprint !== other[index]?.fingerprint);
  if (at === -1) return undefined;
  const from = longer[at - 1]?.time ?? 0;
  const to = Math.min(...[one[at], other[at]].flatMap((each) => each?.time ?? []));
  return { from, to };
}

function secondsText(time: Millis): string {
  return String(Math.round(time / 10) / 100);
}
