import assert from "node:assert/strict";
import { History } from "../../../../../src/run/history/index.ts";
import type {
  ClockPicture,
  PanelUpdate,
  SourceInfo,
} from "../../../../../src/views/panel/index.ts";
import { DisplayClock } from "../../../../../src/views/panel/display-clock.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { simulateRun } from "../../../run/history/runs.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { guidedSource, liveSource, pausedSource } from "../../../../support/sources.ts";
import { longTest } from "../../../../support/long-test.ts";

// Tests the time that the page draws when the host and the page are each delayed now and then.
// The page draws the nodes as of the last update, so its time must not be later: a node may have
// crashed by then.

type Session = InstanceType<typeof PanelSession>;

/**
 * A host and a page that share one real clock. Updates come late, and the page draws a frame when
 * it has time.
 */
class Window {
  now = 0;
  readonly #random: RandomGenerator;
  readonly #session: Session;
  readonly #clock = new DisplayClock();
  #onTheirWay: { readonly at: number; readonly clock: ClockPicture }[] = [];
  #sent: ClockPicture | null = null;
  #ticked = 0;
  #last = Number.NEGATIVE_INFINITY;
  frames = 0;

  constructor(session: Session, random: RandomGenerator) {
    this.#session = session;
    this.#random = random;
  }

  /** Lets real time pass. Now and then something blocks everything for long. */
  pass(): void {
    const random = this.#random;
    this.now += random.happens(0.03) ? random.below(900) : 1 + random.below(40);
  }

  /** Looks for an update, as the pump does. */
  look(): void {
    const { now } = this;
    if (this.#session.isPlaying) this.#session.tick(Math.min(now - this.#ticked, 100));
    this.#ticked = now;
    const clock = clockIn(this.#session.nextUpdate());
    if (clock === undefined) return;
    const last = this.#onTheirWay.at(-1)?.at ?? 0;
    this.#onTheirWay.push({ at: Math.max(last, now + this.#random.below(80)), clock });
  }

  /** The page takes the updates that have arrived, and draws. */
  frame(where: string): void {
    const arrived = this.#onTheirWay.filter(({ at }) => at <= this.now);
    this.#onTheirWay = this.#onTheirWay.slice(arrived.length);
    for (const { clock } of arrived) {
      this.#sent = clock;
      this.#clock.sync(clock, this.now);
    }
    if (this.#sent === null) return;
    const time = this.#clock.at(this.now);
    assert(time <= this.#sent.time, `${where}: ${time} is drawn, ${this.#sent.time} is known`);
    assert(time >= this.#last, `${where}: ${time} is drawn after ${this.#last}`);
    if (!this.#sent.runs) assert.equal(time, this.#sent.time, `${where}: it stands elsewhere`);
    this.#last = time;
    this.frames++;
  }
}

function clockIn(update: PanelUpdate | undefined): ClockPicture | undefined {
  if (update?.kind === "changed") return update.change.clock;
  return update?.kind === "opened" || update?.kind === "moved" ? update.picture.clock : undefined;
}

longTest(
  "a past that is played is never drawn beyond what the nodes are known to have done, and never goes back",
  () => {
    for (let seed = 1; seed <= caseCount(12); seed++) {
      const { events, simulator } = simulateRun(seed, 100);
      const history = new History();
      for (const event of events) history.take(event);
      const source: SourceInfo = guidedSource(seed);
      const random = new RandomGenerator(seed);
      const speed = random.pick([0.05, 0.3, 1, 4]) ?? 1;
      const { members } = simulator;
      const session = new PanelSession({ history, members, source: () => source, speed });
      const window = new Window(session, random);
      session.seek(40);
      session.playOrPause();
      for (let turn = 0; turn < 300; turn++) {
        window.pass();
        if (random.happens(0.02) && session.isPast) session.playOrPause();
        if (random.happens(0.7)) window.look();
        window.frame(`seed ${seed}, turn ${turn}`);
      }
      assert(window.frames > 250);
    }
  },
);

longTest(
  "live, no time is drawn up to which the host does not know what happened, and none again",
  () => {
    for (let seed = 1; seed <= caseCount(12); seed++) {
      const { events, simulator } = simulateRun(seed, 100);
      const history = new History();
      const random = new RandomGenerator(seed);
      const cluster = { time: 0, paused: false };
      const session = new PanelSession({
        history,
        members: simulator.members,
        source: () => (cluster.paused ? pausedSource : liveSource),
        now: () => cluster.time,
      });
      const window = new Window(session, random);
      let taken = 0;
      for (let turn = 0; turn < 300; turn++) {
        const before = window.now;
        window.pass();
        // A cluster does not count the time for which its machine slept.
        if (!cluster.paused) cluster.time += Math.min(window.now - before, 500);
        for (; (events[taken]?.time ?? Infinity) <= cluster.time; taken++) {
          const event = events[taken];
          if (event !== undefined) history.take(event);
        }
        if (random.happens(0.02)) cluster.paused = !cluster.paused;
        if (random.happens(0.7)) window.look();
        window.frame(`seed ${seed}, turn ${turn}`);
      }
      assert(window.frames > 250);
    }
  },
);
