import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { slice, type Entry, type RaftState } from "../../../../src/raft/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/random-generator.ts";
import type { ReplayRecipe } from "../../../../src/sources/simulator/recipe.ts";
import { Simulator } from "../../../../src/sources/simulator/simulator.ts";
import { leaderIn, type TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import {
  notificationOracles,
  type NodesAt,
  type Told,
} from "../../../support/claims/notification-oracles.ts";
import { scriptedContext, ScriptedHost } from "../scripted-host.ts";
import { longTest } from "../../../support/long-test.ts";

const tickMillis = 20;

interface Notification extends Pick<Told, "text" | "node" | "command"> {
  /** The numbers of events at the request, and at the notification. */
  readonly from: number;
  readonly to: number;
}

/** A random user makes requests and causes faults while the panel is hidden. In the end they repair everything. */
async function play(seed: number, tick: () => void) {
  // A hook of the test would keep every seed's run in memory.
  const ends: (() => Promise<void>)[] = [];
  const { run, lab, panel, commands } = scriptedContext({ after: (end) => ends.push(end) });
  Object.assign(panel, { isVisible: false });
  const wait = async (millis: number) => {
    for (let passed = 0; passed < millis; passed += tickMillis) {
      tick();
      await setImmediate();
    }
  };
  const settings = { size: 5, seed, speed: 5, timing: "watch", isUnreliable: seed % 2 === 1 };
  await Promise.all([run("raftLab.startSimulation", settings), wait(1500)]);
  const { history, cluster } = lab.running ?? assert.fail("no cluster runs");
  const random = new RandomGenerator(seed);
  const anyone = () => random.pick(cluster.members)?.id ?? "";
  const leader = () => leaderIn(history.view)?.id ?? anyone();
  const notifications: Notification[] = [];
  const request = (
    name: string,
    raw: { node?: string; [field: string]: unknown },
    command?: string,
  ) => {
    const from = history.count;
    const note = (text: string) =>
      void notifications.push({ text, node: raw.node, command, from, to: history.count });
    const host = Object.assign(new ScriptedHost(), {
      notify: (_severity: string, text: string) => note(text),
      showDoneStatus: note,
    });
    // Only a program's client gives up.
    const caller = raw.node === undefined && from % 2 === 0 ? "program" : "sideBar";
    void commands.get(`raftLab.${name}`)?.(raw, { host, lab, panel, caller });
  };
  const fault = (name: string, raw: unknown) => void run(`raftLab.${name}`, raw);
  const submit = (at: number, to: { node?: string }) =>
    request("submitEntry", { ...to, text: `x=${at}` }, `{"x": ${at}}`);
  const isUp = (node: string) => history.view.nodes.get(node)?.life.kind === "running";
  const ifUp = (node: string, act: (to: { node: string }) => void) => isUp(node) && act({ node });
  const moves: readonly ((at: number) => unknown)[] = [
    (at) => submit(at, {}),
    (at) => ifUp(leader(), (to) => submit(at, to)),
    (at) => ifUp(anyone(), (to) => submit(at, to)),
    () => ifUp(anyone(), (to) => request("readValue", { ...to, name: "x" })),
    () => ifUp(anyone(), (to) => request("transferLeadership", to)),
    () =>
      cluster.members.length > 3 && request("removeNode", { node: anyone(), isConfirmed: true }),
    () => cluster.members.length < 5 && fault("addNode", random.pick(["voter", "learner"])),
    () => fault("isolateNode", leader()),
    () => fault(random.happens(0.5) ? "crashNode" : "crashMidWrite", leader()),
    () => fault("timeOutNode", anyone()),
    () => fault("healEverything", {}),
    () => fault("restartNode", { all: true }),
  ];
  for (let at = 0; at < 120; at++) {
    random.pick(moves)?.(at);
    await wait(random.pick([1, 1, 3, 10, 60].map((ticks) => ticks * tickMillis)) ?? 0);
    // A long outage lets the clients give up.
    if (at === 100) await wait(11_000);
  }
  fault("healEverything", {});
  fault("restartNode", { all: true });
  await wait(8000);
  const played = { notifications: [...notifications], recipe: cluster.recipe ?? assert.fail() };
  for (const end of ends) await end();
  return played;
}

/** Repeats the run in a simulator of its own, and looks into its nodes after each step. */
function truthOf(recipe: ReplayRecipe) {
  const simulator = new Simulator(recipe.options);
  const events: TraceEvent[] = [];
  const moments: NodesAt[] = [];
  const committed = new Map<number, Entry>();
  simulator.subscribe((event) => events.push(event));
  const look = () => {
    const states = new Map<string, RaftState>();
    for (const { id } of simulator.members) {
      const state = simulator.stateOf(id);
      if (state === undefined) continue;
      states.set(id, state);
      for (const entry of slice(state.log, committed.size + 1, state.commitIndex))
        committed.set(committed.size + 1, entry);
    }
    moments.push({ seq: simulator.eventCount, states, commitIndex: committed.size });
  };
  for (const { id, action, time, steps } of recipe.actions) {
    simulator.runUntil(Infinity, () => (look(), simulator.steps >= steps));
    simulator.actAt(time, id, action);
    look();
  }
  simulator.runUntil(Infinity, () => (look(), simulator.eventCount >= recipe.events));
  return { events, moments, committed };
}

longTest("what a notification says about the fate of a request is true", async (context) => {
  let time = 0;
  context.mock.timers.enable({ apis: ["setTimeout"] });
  Object.defineProperty(performance, "now", { value: () => time, configurable: true });
  context.after(() => Reflect.deleteProperty(performance, "now"));
  const tick = () => {
    time += tickMillis;
    context.mock.timers.tick(tickMillis);
  };
  const unsaid = new Set(notificationOracles.map(([claim]) => claim));
  const faults = new Map<string, string>();
  const count = Number(process.env["RAFT_LAB_SEEDS"] ?? caseCount(72));
  for (let seed = 0; seed < count; seed++) {
    const { notifications, recipe } = await play(seed, tick);
    const { events, moments, committed } = truthOf(recipe);
    for (const { from, to, ...notification } of notifications) {
      const { text } = notification;
      const first = moments.findLastIndex(({ seq }) => seq <= from);
      const during = moments.slice(first, moments.findLastIndex(({ seq }) => seq <= to) + 1);
      const now = during.at(-1) ?? assert.fail("no moment");
      const told = { ...notification, during, now, committed, events: events.slice(from, to) };
      const claims = notificationOracles.filter(([claim]) => claim.test(text));
      if (claims.length === 0) faults.set(text.replaceAll(/\d+/g, ""), `no oracle: ${text}`);
      for (const [claim, oracle] of claims) {
        const isTrue = oracle(told);
        if (isTrue !== undefined) unsaid.delete(claim);
        if (isTrue === false) faults.set(claim.source, `seed ${seed}, ${claim}: ${text}`);
      }
    }
  }
  assert.deepEqual([...faults.values(), ...[...unsaid].map((claim) => `never said: ${claim}`)], []);
});
