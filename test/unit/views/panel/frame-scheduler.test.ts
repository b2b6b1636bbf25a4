import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { FrameScheduler } from "../../../../src/views/panel/frame-scheduler.ts";

/** A screen with a frame every 16 ms, and a page on which something moves all the time. */
function moving(t: TestContext, costOf: (frame: number) => number) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const state = { now: 0, drawn: 0, moves: true, isHidden: false };
  const asked: (() => void)[] = [];
  const frames: FrameScheduler = new FrameScheduler(
    {
      now: () => state.now,
      isHidden: () => state.isHidden,
      nextFrame: (draw, painted) => asked.push(draw, painted),
    },
    () => {
      tick(costOf(state.drawn++));
      if (state.moves) frames.drawSoon();
    },
  );
  const tick = (millis: number) => {
    state.now += millis;
    t.mock.timers.tick(millis);
  };
  /** Lets time pass, and returns how many frames the page has drawn meanwhile. */
  const pass = (millis: number): number => {
    const [end, before] = [state.now + millis, state.drawn];
    while (state.now < end) {
      if (state.now % 16 === 0) for (const step of asked.splice(0)) step();
      tick(1);
    }
    return state.drawn - before;
  };
  frames.drawNext();
  pass(1600);
  return { state, frames, pass };
}

for (const [sentence, costOf, expected] of [
  ["a fast page draws every frame", () => 4, 60],
  ["a slow frame now and then causes no pause", (frame: number) => (frame % 5 === 0 ? 14 : 4), 60],
  ["a slow page draws every third frame", () => 12, 20],
  ["a very slow page still draws fifteen frames a second", () => 24, 15],
] as const) {
  test(sentence, (t) => assert.equal(moving(t, costOf).pass(960), expected));
}

test("a fast page pauses too if it is asked to", (t) => {
  const { frames, pass } = moving(t, () => 4);
  frames.minPauseMillis = 24;
  assert.equal(pass(960), 30);
});

test("a slow page responds to the user in the next frame", (t) => {
  const { frames, pass } = moving(t, () => 14);
  while (pass(1) === 0);
  frames.drawNext();
  assert.equal(pass(16), 1);
});

test("a change during a pause is drawn after it, once", (t) => {
  const { state, frames, pass } = moving(t, () => 14);
  state.moves = false;
  while (pass(1) === 0);
  frames.drawSoon();
  frames.drawSoon();
  assert.deepEqual([pass(24), pass(1000)], [0, 1]);
});

test("a hidden page draws nothing", (t) => {
  const { state, pass } = moving(t, () => 4);
  state.isHidden = true;
  pass(16);
  assert.equal(pass(1000), 0);
});
