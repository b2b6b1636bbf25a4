import assert from "node:assert/strict";
import { test } from "node:test";
import { ClusterClock } from "../../../../src/sources/live/cluster-clock.ts";
import { until } from "../../../support/until.ts";
import { longTest } from "../../../support/long-test.ts";

function sleep(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, millis));
}

/** Blocks the whole process, as if the machine slept. */
function block(millis: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis);
}

function clockFor(context: { after(act: () => void): void }): ClusterClock {
  const clock = new ClusterClock();
  context.after(() => clock.close());
  return clock;
}

test("what is due comes in order, none of it before its time", async (context) => {
  const clock = clockFor(context);
  const seen: { due: number; at: number }[] = [];
  for (const due of [30, 10, 20, 10]) clock.at(due, () => seen.push({ due, at: clock.now }));
  await sleep(100);
  assert.deepEqual(
    seen.map(({ due }) => due),
    [10, 10, 20, 30],
  );
  for (const { due, at } of seen) assert(at >= due, `${due} came at ${at}`);
});

test("what is due is done with the first timer, though timers go off a little early", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let real = 1000;
  t.mock.method(performance, "now", () => real);
  const clock = clockFor(t);
  const seen: number[] = [];
  clock.at(10.5, () => seen.push(clock.now));
  real += 10;
  t.mock.timers.tick(11);
  assert.deepEqual(seen, [10.5]);
  assert.equal(clock.read(), 10.5);
  real += 1;
  assert.equal(clock.read(), 11);
});

test("many turns before an appointment share one timer, and the appointment is kept", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  t.mock.method(performance, "now", () => 1000);
  const timers = t.mock.method(globalThis, "setTimeout");
  const clock = clockFor(t);
  const seen: number[] = [];
  clock.at(100, () => seen.push(clock.now));
  for (let turn = 0; turn < 5; turn++) await new Promise<void>((done) => clock.soon(done));
  const count = timers.mock.callCount();
  timers.mock.restore();
  t.mock.timers.tick(100);
  assert.deepEqual([count, seen], [1, [100]]);
});

test("time stands still within a turn", async (context) => {
  const clock = clockFor(context);
  const times: number[] = [];
  await new Promise<void>((resolve) =>
    clock.soon(() => {
      times.push(clock.now);
      block(20);
      clock.act(() => times.push(clock.now));
      resolve();
    }),
  );
  assert.equal(times[0], times[1]);
});

test("while it is paused nothing is due, but what a user does is done", async (context) => {
  const clock = clockFor(context);
  let due = 0;
  clock.at(10, () => due++);
  clock.pause();
  const { now } = clock;
  await sleep(50);
  let done = 0;
  clock.act(() => done++);
  assert.deepEqual([due, done, clock.now], [0, 1, now]);
  clock.resume();
  await until("what is due", () => due === 1 || undefined);
});

longTest("a gap in which the machine slept does not count", async (context) => {
  const clock = clockFor(context);
  let due = 0;
  const next = (): void => {
    due++;
    clock.at(clock.now + 20, next);
  };
  next();
  await sleep(100);
  const before = clock.now;
  block(1500);
  await sleep(30);
  assert(clock.now - before < 700, `${clock.now - before} ms passed in a sleep of 1500`);
  const count = due;
  await sleep(200);
  assert(due > count, "the clock stood still after it");
});

longTest("a frame that comes right after a sleep does not hide the sleep", async (context) => {
  const clock = clockFor(context);
  clock.at(20, () => {});
  const before = clock.now;
  block(1500);
  clock.soon(() => {});
  await sleep(30);
  assert(clock.now - before < 700, `${clock.now - before} ms passed`);
});

test("at twice the speed twice as much time passes", async (context) => {
  const clock = clockFor(context);
  const before = performance.now();
  clock.act(() => clock.setSpeed(2));
  const [from, start] = [clock.now, performance.now()];
  await sleep(50);
  const end = performance.now();
  const passed = clock.read() - from;
  // However busy the machine is, the time that passed on the clock lies between two measurements of
  // real time.
  const [min, max] = [2 * (end - start) - 0.01, 2 * (performance.now() - before) + 0.01];
  assert(passed >= min && passed <= max, `${passed} is not from ${min} to ${max}`);
});

test("a turn ends before it keeps the process from its other work, and the rest comes later", async (context) => {
  const clock = clockFor(context);
  const done: number[] = [];
  let others = 0;
  for (let i = 0; i < 20; i++) {
    clock.soon(() => {
      block(2);
      done.push(i);
    });
  }
  while (done.length < 20) {
    others++;
    await new Promise((resolve) => setImmediate(resolve));
  }
  assert(others > 3, `the others had ${others} turns`);
});

test("once it is closed nothing is due any more", async (context) => {
  const clock = clockFor(context);
  let due = 0;
  clock.at(5, () => due++);
  clock.close();
  clock.soon(() => due++);
  clock.act(() => due++);
  await sleep(30);
  assert.equal(due, 0);
});

test("whoever reads the clock knows that nothing more happens before that time", async (context) => {
  const clock = clockFor(context);
  const times: number[] = [];
  const reads: number[] = [];
  for (let due = 1; due <= 40; due += 3) {
    clock.at(due, () => {
      times.push(clock.now);
      assert.equal(clock.read(), clock.now, "time stands still within a turn");
    });
  }
  while (times.length < 14) {
    reads.push(clock.read());
    const { length } = times;
    await sleep(1);
    for (const time of times.slice(length)) assert(time >= (reads.at(-1) ?? 0));
  }
  assert.deepEqual(
    reads,
    reads.toSorted((one, other) => one - other),
  );
  assert((reads.at(-1) ?? 0) > 0);
  clock.pause();
  const paused = clock.read();
  block(5);
  assert.equal(clock.read(), paused);
});
