import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DisplayClock,
  maxAheadMillis,
  renderDelayMillis,
} from "../../../../src/views/panel/display-clock.ts";
import type { ClockPicture } from "../../../../src/views/panel/protocol/protocol.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";

const clockAt = (time: number, more: Partial<ClockPicture> = {}): ClockPicture => ({
  position: "live",
  time,
  seq: 0,
  count: 0,
  end: time,
  runs: true,
  speed: 1,
  ...more,
});

test("time goes on between two updates, a little behind the host", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(1000), 0);
  assert.equal(clock.at(10), 1010 - renderDelayMillis);
  assert.equal(clock.at(45), 1045 - renderDelayMillis);
});

test("at half the speed half as much time passes", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(1000, { speed: 0.5 }), 0);
  assert.equal(clock.at(renderDelayMillis - 20), 990);
});

test("time waits where the host has told no more: a node may have crashed by then", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(1000), 0);
  assert.equal(clock.at(500), 1000);
  clock.sync(clockAt(1600), 600);
  assert.equal(clock.at(600), 1600 - renderDelayMillis);
});

test("at rest, time goes on for a while without an update, and a pause shows its exact time", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(1000), 0);
  assert.equal(clock.at(250, true), 1250 - renderDelayMillis);
  assert.equal(clock.at(5000, true), 1000 + maxAheadMillis);
  clock.sync(clockAt(1100, { runs: false }), 5001);
  assert.equal(clock.at(5002), 1100);
});

test("time does not go back when it is paused, nor when it goes on", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(1000), 0);
  const running = clock.at(55);
  clock.sync(clockAt(1020, { runs: false }), 60);
  assert(clock.at(61) >= running);
  assert.equal(clock.at(61), 1020);
  clock.sync(clockAt(1020), 500);
  assert.equal(clock.at(501), 1020);
});

test("a clock that stands shows the time it was told", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(1000, { runs: false }), 0);
  assert.equal(clock.at(500), 1000);
});

test("time never goes back while it runs, however late updates come", () => {
  for (let seed = 1; seed <= 50; seed++) {
    const random = new RandomGenerator(seed);
    const clock = new DisplayClock();
    let [now, known, last] = [0, 0, Number.NEGATIVE_INFINITY];
    clock.sync(clockAt(0), 0);
    for (let turn = 0; turn < 300; turn++) {
      now += random.below(60);
      // Updates from the host come late, some later than others, but always in their order.
      if (random.happens(0.4)) {
        known = Math.max(known, now - random.below(120));
        clock.sync(clockAt(known), now);
      }
      const shown = clock.at(now);
      assert(shown >= last, `seed ${seed}: ${shown} after ${last}`);
      last = shown;
    }
  }
});

test("what is shown stays near the host's time, however updates jitter", () => {
  for (let seed = 1; seed <= 50; seed++) {
    const random = new RandomGenerator(seed);
    const clock = new DisplayClock();
    for (let now = 0; now < 20_000; now += 33) {
      clock.sync(clockAt(now - random.below(30)), now);
      const off = now - clock.at(now);
      assert(off >= renderDelayMillis - 31 && off < renderDelayMillis + 60, `seed ${seed}: ${off}`);
    }
  }
});

test("a jump into the past is followed at once", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(9000), 0);
  clock.at(100);
  clock.sync(clockAt(2000, { position: "past", runs: false }), 200);
  assert.equal(clock.at(210), 2000);
  clock.sync(clockAt(9300), 300);
  assert.equal(clock.at(300), 9300 - renderDelayMillis);
});

test("played backwards to an earlier past it goes there", () => {
  const clock = new DisplayClock();
  clock.sync(clockAt(5000, { position: "past", runs: true }), 0);
  clock.at(100);
  clock.sync(clockAt(1000, { position: "past", runs: true }), 200);
  assert.equal(clock.at(200), 1000 - renderDelayMillis);
});
