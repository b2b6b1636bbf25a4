import type { Millis } from "../../../raft/index.ts";
import {
  shortScopeOf,
  undecidedTests,
  withNotes,
  withRun,
  withShortRuns,
  type LabCheck,
  type RunWay,
  type UnreadSeed,
} from "../../../rules/lab-check/index.ts";
import { seedIn } from "../request/seed.ts";
import type { LaneNews, LaneOutcome } from "./check-lane.ts";
import type { CheckOrder, CheckPlan } from "./check-plan.ts";
import type { SharedCheck } from "./shared-check.ts";

/** The dispatcher's end of the line to one lane. */
export interface LaneLine {
  /** Stops the lane when its run is no longer needed. */
  readonly signal: AbortSignal;
  /** Answers the next order, or null if the lane must end, or undefined if it goes on with its order. */
  hear(news: LaneNews): CheckOrder | null | undefined;
  /** The lane has ended, perhaps in the middle of an order. */
  close(): void;
}

interface Lane {
  readonly stop: AbortController;
  /** The seed that has failed, and that the lane now reads. */
  failed?: UnreadSeed | undefined;
  /** The test whose excused failure the lane now decides in real time. */
  deciding?: string | undefined;
}

/** The seeds that a check can run. It has no ways if only real time is used. */
interface Scope {
  readonly tests: readonly string[];
  readonly ways: readonly RunWay[];
}

/** The end of a check cuts one seed short in each lane. That is worth a note only if it has run longer than this. */
const usualMillis: Millis = 60_000;

/**
 * Gives the lanes their orders, and books what they report. It follows each failure to its end, before the plan's
 * runs and even after the time is over: a failed seed gets its diagnosis, and an excused one a run in real time.
 */
export class Dispatcher {
  readonly #shared: SharedCheck;
  readonly #plan: CheckPlan;
  readonly #lanes: Lane[] = [];
  readonly #unread: UnreadSeed[];
  /** The tests that may still get their one deciding run. */
  readonly #decidable: Set<string>;
  #isLate = false;

  constructor(shared: SharedCheck, plan: CheckPlan, { tests, ways }: Scope) {
    this.#shared = shared;
    this.#plan = plan;
    this.#unread = shared.check.unread.filter(({ test, way }) => {
      return tests.includes(test) && ways.includes(way);
    });
    this.#decidable = new Set(ways.length === 0 ? [] : tests);
  }

  connect(): LaneLine {
    const lane: Lane = { stop: new AbortController() };
    this.#lanes.push(lane);
    return {
      signal: lane.stop.signal,
      hear: (news) => this.#hear(lane, news),
      close: () => this.#leaveUnread(lane),
    };
  }

  /** The time is over. Only the lanes that follow a failure go on. */
  endTime(): void {
    this.#isLate = true;
    for (const { stop, failed, deciding } of this.#lanes) {
      if (failed === undefined && deciding === undefined) stop.abort();
    }
  }

  #hear(lane: Lane, news: LaneNews): CheckOrder | null | undefined {
    if (news.kind === "failed") {
      lane.failed ??= news.failed;
      return undefined;
    }
    if (news.kind !== "ready") this.#book(lane, news);
    lane.failed = undefined;
    lane.deciding = undefined;
    if (lane.stop.signal.aborted) return null;
    const owed = this.#orderToRead(lane) ?? this.#orderToDecide(lane);
    return owed ?? (this.#isLate ? null : (this.#plan.next(this.#shared.check) ?? null));
  }

  #book(lane: Lane, outcome: LaneOutcome): void {
    this.#plan.spend(outcome.test, outcome.millis);
    if (outcome.kind === "unended" && outcome.millis > usualMillis && lane.failed === undefined) {
      this.#shared.change((check) => withUnendedNote(check, outcome.seed));
    }
    if (outcome.kind === "void" || outcome.kind === "unended") return this.#leaveUnread(lane);
    const { failed } = lane;
    if (failed !== undefined) {
      this.#shared.change((check) => ({ ...check, unread: unreadBesides(failed, check) }));
    }
    if (outcome.kind === "ended")
      return this.#shared.change((check) => withRun(check, outcome.run));
    if (outcome.kind === "hunted")
      return this.#shared.change((check) => withShortRuns(check, outcome.runs));
    this.#plan.leaveVirtualTime(outcome.test);
    this.#shared.change((check) => withStuckNote(check, outcome.loop, outcome.seed));
  }

  #leaveUnread({ failed }: Lane): void {
    if (failed === undefined) return;
    this.#shared.change((check) => {
      return { ...check, unread: [...unreadBesides(failed, check), failed] };
    });
  }

  #orderToRead(lane: Lane): CheckOrder | undefined {
    lane.failed = this.#unread.shift();
    if (lane.failed === undefined) return undefined;
    const { test, way, seed } = lane.failed;
    const { number = 0, script } = seedIn(seed) ?? {};
    const short = script === undefined ? {} : { script, scope: shortScopeOf(this.#shared.check) };
    return { test, way, isRealTime: false, number, known: [], ...short };
  }

  #orderToDecide(lane: Lane): CheckOrder | undefined {
    const test = undecidedTests(this.#shared.check).find((name) => this.#decidable.has(name));
    if (test === undefined) return undefined;
    this.#decidable.delete(test);
    lane.deciding = test;
    return { test, way: "real", isRealTime: true, number: 0, known: [] };
  }
}

function unreadBesides({ seed }: UnreadSeed, { unread }: LabCheck): readonly UnreadSeed[] {
  return unread.filter((each) => each.seed !== seed);
}

function withUnendedNote(check: LabCheck, seed: string): LabCheck {
  return withNotes(check, [
    `Seed ${seed} had run for more than a minute when the check ended, so it has no result. Run it alone to see whether it ends.`,
  ]);
}

function withStuckNote(check: LabCheck, loop: string, seed: string): LabCheck {
  if (check.notes.some((note) => note.includes(loop))) return check;
  return withNotes(check, [
    `Virtual time stands still in seed ${seed}, because ${loop} never waits. Each test that meets this loop runs once in real time. Even if that passes, the loop may be endless in rare runs.`,
  ]);
}
