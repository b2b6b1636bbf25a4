import assert from "node:assert/strict";
import { mock, test, type TestContext } from "node:test";
import type { PanelUpdate } from "../../../../../src/views/panel/index.ts";
import {
  PanelPump,
  type PumpedSession,
} from "../../../../../src/views/presenter/panel/panel-pump.ts";

/** A page that takes updates, a session that has some, and a clock that the test moves. */
function pumped(t: TestContext) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const state = {
    now: 0,
    isVisible: true,
    isUnattended: false,
    pending: 0,
    isPlaying: false,
    isLive: false,
    hasEvents: false,
    ticks: [] as number[],
    posted: [] as { at: number; update: PanelUpdate }[],
    hasSession: true,
    isBroken: false,
    failures: 0,
    /** While this is true, the page does not take the updates that were posted. */
    isSlow: false,
    release: () => {},
  };
  const session: PumpedSession = {
    get runs() {
      return state.isPlaying || state.isLive;
    },
    get isPlaying() {
      return state.isPlaying;
    },
    tick: (millis) => void state.ticks.push(millis),
    nextUpdate() {
      if (state.isBroken) throw new Error("broken");
      if (state.pending === 0) return undefined;
      state.pending = 0;
      return { kind: "changed", change: state.hasEvents ? { events: [] } : {} };
    },
  };
  const pump = new PanelPump({
    session: () => (state.hasSession ? session : undefined),
    closed: () => ({ kind: "closed", why: "noCluster" }),
    post: (update) => {
      state.posted.push({ at: state.now, update });
      if (!state.isSlow) return Promise.resolve(true);
      return new Promise<void>((resolve) => {
        state.release = resolve;
      });
    },
    isVisible: () => state.isVisible,
    isUnattended: () => state.isUnattended,
    failed: () => void state.failures++,
    now: () => state.now,
  });
  const pass = async (millis: number) => {
    for (let at = 0; at < millis; at++) {
      state.now++;
      t.mock.timers.tick(1);
      for (let turn = 0; turn < 4; turn++) await Promise.resolve();
    }
  };
  const happen = () => {
    state.pending++;
    pump.requestUpdate();
  };
  return { state, pump, pass, happen };
}

test("however much happens, there are at most thirty updates a second", async (t) => {
  const { state, pass, happen } = pumped(t);
  for (let at = 0; at < 1000; at++) {
    happen();
    await pass(1);
  }
  assert(state.posted.length >= 28 && state.posted.length <= 31, `${state.posted.length}`);
  for (const [at, { at: time }] of state.posted.entries()) {
    if (at > 0) assert(time - (state.posted[at - 1]?.at ?? 0) >= 33);
  }
});

test("an unattended page gets ten updates a second, and thirty when the user is back", async (t) => {
  const { state, pass, happen } = pumped(t);
  const updatesInASecond = async () => {
    for (let at = 0; at < 1000; at++) {
      happen();
      await pass(1);
    }
    return state.posted.splice(0).length;
  };
  state.isUnattended = true;
  assert.equal(await updatesInASecond(), 10);
  state.isUnattended = false;
  assert((await updatesInASecond()) >= 28);
});

test("a cluster with only heartbeats gets twenty updates a second, and thirty after an event", async (t) => {
  const { state, pass, happen } = pumped(t);
  const updatesIn = async (millis: number) => {
    for (let at = 0; at < millis; at += 10) {
      happen();
      await pass(10);
    }
    return state.posted.splice(0).length;
  };
  state.isLive = true;
  await updatesIn(400);
  assert.equal(await updatesIn(1000), 20);
  state.hasEvents = true;
  assert((await updatesIn(1000)) >= 28);
});

test("a first change after a rest is sent at once", async (t) => {
  const { state, pass, happen } = pumped(t);
  await pass(500);
  happen();
  await pass(2);
  assert.equal(state.posted.length, 1);
});

test("when nothing happens nothing is sent, and no timer runs", async (t) => {
  const { state, pass, happen } = pumped(t);
  happen();
  await pass(2000);
  assert.equal(state.posted.length, 1);
});

test("no update is sent before the page has taken the one before", async (t) => {
  const { state, pass, happen } = pumped(t);
  state.isSlow = true;
  happen();
  await pass(5);
  happen();
  await pass(500);
  assert.equal(state.posted.length, 1);
  state.release();
  await pass(40);
  assert.equal(state.posted.length, 2);
});

test("nothing is sent while nobody sees it, and everything once somebody does", async (t) => {
  const { state, pump, pass, happen } = pumped(t);
  state.isVisible = false;
  happen();
  await pass(200);
  assert.equal(state.posted.length, 0);
  state.isVisible = true;
  pump.reset();
  await pass(2);
  assert.equal(state.posted.length, 1);
});

test("a past that is played is sent on and on, by the time that passed", async (t) => {
  const { state, pump, pass } = pumped(t);
  state.isPlaying = true;
  pump.requestUpdate();
  await pass(1000);
  const sum = state.ticks.reduce((total, tick) => total + tick, 0);
  assert(state.ticks.length >= 28 && state.ticks.length <= 32, `${state.ticks.length} ticks`);
  assert(sum > 900 && sum <= 1000, `${sum} ms`);
  state.isPlaying = false;
  await pass(100);
  const { length } = state.ticks;
  await pass(500);
  assert.equal(state.ticks.length, length);
});

test("right after an event, the time of a live cluster is sent though nothing happens", async (t) => {
  const { state, pump, pass } = pumped(t);
  state.isLive = true;
  pump.requestUpdate();
  for (let at = 0; at < 300; at++) {
    state.pending = 1;
    await pass(1);
  }
  assert(state.posted.length >= 9 && state.posted.length <= 10, `${state.posted.length}`);
  assert.deepEqual(state.ticks, []);
  state.isLive = false;
  await pass(100);
  const { length } = state.posted;
  state.pending = 1;
  await pass(500);
  assert.equal(state.posted.length, length);
});

test("between the heartbeats of a cluster at rest, the time alone is sent four times a second", async (t) => {
  const { state, pump, pass } = pumped(t);
  state.isLive = true;
  pump.requestUpdate();
  await pass(400);
  for (let at = 0; at < 1000; at++) {
    state.pending = 1;
    await pass(1);
  }
  assert.equal(state.posted.length, 4);
});

test("that there is nothing to see is sent once, and again to a page that forgot", async (t) => {
  const { state, pump, pass } = pumped(t);
  state.hasSession = false;
  pump.requestUpdate();
  await pass(50);
  pump.requestUpdate();
  await pass(50);
  assert.deepEqual(
    state.posted.map(({ update }) => update.kind),
    ["closed"],
  );
  pump.reset();
  await pass(50);
  assert.equal(state.posted.length, 2);
});

test("a page that was closed before it took an update does not keep the next page waiting", async (t) => {
  const { state, pump, pass, happen } = pumped(t);
  state.isSlow = true;
  happen();
  await pass(50);
  pump.reset();
  happen();
  await pass(50);
  assert.equal(state.posted.length, 2);
});

test("a session that fails is reported once, and tried again by a page that begins anew", async (t) => {
  const { state, pump, pass, happen } = pumped(t);
  state.isBroken = true;
  for (let at = 0; at < 10; at++) {
    happen();
    await pass(50);
  }
  assert.equal(state.failures, 1);
  assert.equal(state.posted.length, 0);
  state.isBroken = false;
  pump.reset();
  await pass(50);
  assert.equal(state.posted.length, 1);
});

test("what is disposed of tells nothing more", async (t) => {
  const { state, pump, pass, happen } = pumped(t);
  happen();
  pump.dispose();
  await pass(100);
  happen();
  await pass(100);
  assert.equal(state.posted.length, 0);
});

test.after(() => mock.reset());
