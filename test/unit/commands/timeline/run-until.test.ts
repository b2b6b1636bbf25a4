import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { startSimulation } from "../../../../src/commands/simulation/start-simulation.ts";
import { runUntil } from "../../../../src/commands/timeline/run-until.ts";
import { scriptedContext } from "../scripted-host.ts";

// Tests Run Until. In the past it moves to the next moment at which something happens. Live, it
// lets the cluster run until it happens.

/** A simulated cluster that runs fast, and a panel that shows it. */
async function simulated(context: TestContext) {
  const commandContext = scriptedContext(context);
  const { host, lab, panel } = commandContext;
  await startSimulation({ size: 3, seed: 7, speed: 100 }, commandContext);
  const { running } = lab;
  const { session } = panel;
  assert(session !== undefined && running !== undefined);
  const until = (raw?: unknown): Promise<unknown> => runUntil(raw, commandContext);
  const reached = async (raw: unknown): Promise<number> => {
    const answer = await until(raw);
    assert(
      typeof answer === "object" && answer !== null && "seq" in answer,
      JSON.stringify(answer),
    );
    return Number(answer.seq);
  };
  const refused = async (raw: unknown): Promise<unknown> => {
    const answer = await until(raw);
    assert(
      typeof answer === "object" && answer !== null && "refused" in answer,
      JSON.stringify(answer),
    );
    return answer.refused;
  };
  return { lab, running, session, host, until, reached, refused };
}

test("a cluster goes on until it happens, and pauses itself there", async (context) => {
  const { running, session, reached } = await simulated(context);
  const seq = await reached({ until: "leader" });
  const event = running.history.eventBefore(seq);
  assert(event?.kind === "roleChanged" && event.role === "leader");
  assert.equal(running.watch.view.paused, true);
  assert.equal(session.isPast, false);
  // The cluster stopped at the right place: the step came to its end, and nothing else happened.
  const since = running.history.events(seq, running.history.count);
  assert.deepEqual(new Set(since.map(({ node }) => node)), new Set([event.node, null]));
});

test("a cluster that is paused is left so when the user host it off", async (context) => {
  const { running, until, host } = await simulated(context);
  await running.perform({ kind: "pause" }, new AbortController().signal);
  host.isImpatient = true;
  assert.equal(await until({ until: "finding" }), undefined);
  assert.equal(running.watch.view.paused, true);
  assert.deepEqual(host.shown, []);
});

test("a new wait takes the place of the one before", async (context) => {
  const { running, until, reached } = await simulated(context);
  const never = new AbortController().signal;
  await running.perform({ kind: "pause" }, never);
  const first = until({ until: "finding" });
  await running.watch.until(({ paused }) => !paused, AbortSignal.timeout(20_000));
  // The cluster runs meanwhile, so the new wait is for an event that only this test can cause.
  const second = reached({ until: "crash" });
  assert.equal(await first, undefined);
  await running.watch.until(({ paused }) => !paused, AbortSignal.timeout(20_000));
  await running.perform({ kind: "crash", node: "n1" }, never);
  assert.equal(running.history.eventBefore(await second)?.kind, "crashed");
});

test("in the past one goes to where it next happened, and the cluster is left alone", async (context) => {
  const { running, session, reached } = await simulated(context);
  const first = await reached({ until: "commit", index: 1 });
  session.seek(0);
  const found = await reached({ until: "leader" });
  assert(found < first);
  assert.deepEqual([session.seq, session.isPast, session.isPlaying], [found, true, false]);
  assert.equal(running.watch.view.paused, true);
});

test("by hand the past is played to that moment", async (context) => {
  const { session, until, reached, host } = await simulated(context);
  await reached({ until: "leader" });
  session.seek(3);
  // Chooses the second item of the list, "A node becomes the leader".
  host.press(1);
  const answer = await until();
  assert.deepEqual(host.shown.at(-1)?.choices.slice(0, 2), [
    "A node becomes a candidate",
    "A node becomes the leader",
  ]);
  assert.equal(session.isPlaying, true);
  session.tick(60_000);
  assert.equal(session.isPlaying, false);
  assert.deepEqual(answer, { seq: session.seq, time: session.timeAt(session.seq) });
});

test("what does not come about is told", async (context) => {
  const { lab, running, refused } = await simulated(context);
  const waiting = refused({ until: "finding" });
  await running.perform({ kind: "pause" }, new AbortController().signal);
  assert.match(
    String(await waiting),
    /^The cluster was paused before this happened: a rule is broken/,
  );
  const again = refused({ until: "finding" });
  await running.watch.until(({ paused }) => !paused, AbortSignal.timeout(20_000));
  await lab.stop();
  assert.match(String(await again), /^The cluster was stopped before this happened/);
  assert.match(String(await refused({ until: "finding" })), /^This does not happen in the rest/);
});

test("what cannot be waited for is refused, with what could be", async (context) => {
  const { reached, refused } = await simulated(context);
  assert.match(
    String(await refused({ until: "rain" })),
    /^Run Until can wait for one of these: election, /,
  );
  assert.match(String(await refused({ until: "term" })), /^Which term\?/);
  assert.match(String(await refused({ until: "role", node: "node9" })), /^Which node\?/);
  await reached({ until: "leader" });
  assert.match(
    String(await refused({ until: "term", term: 1 })),
    /^This has already happened: term 1/,
  );
});
