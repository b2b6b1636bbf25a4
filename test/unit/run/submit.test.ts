import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { ActionOutcome } from "../../../src/run/outcomes.ts";
import { submit, type SubmitRequest, type SubmitResult } from "../../../src/run/submit.ts";
import { RunWatcher } from "../../../src/run/run-watcher.ts";
import { ClientSessions } from "../../../src/cluster/index.ts";
import { emptyLog, paperTiming, type NodeId } from "../../../src/raft/index.ts";
import type { NodeHappening } from "../../../src/trace/index.ts";

/** A cluster of three that gives these responses to submissions, one after the other. */
function cluster(...outcomes: (ActionOutcome | "silence")[]) {
  const watch = new RunWatcher(() => {});
  const asked: (NodeId | null)[] = [];
  const marks: string[] = [];
  let names = 0;
  let seq = 0;
  const happen = (node: string, happening: NodeHappening) =>
    watch.take({ seq: seq++, time: seq, node, ...happening });
  const members = ["n1", "n2", "n3"];
  const saved = { currentTerm: 0, votedFor: null, log: emptyLog };
  for (const node of members) {
    happen(node, { kind: "started", members, timing: paperTiming, seed: 1, saved, action: null });
  }
  const sessions = new ClientSessions(
    () => `c${++names}`,
    () => 0,
  );
  const lead = (node: string, term = 1) => {
    happen(node, { kind: "termChanged", term });
    happen(node, { kind: "roleChanged", role: "leader", term });
  };
  const give = (submission: Partial<SubmitRequest>): Promise<SubmitResult> =>
    submit(
      {
        watch,
        sessions,
        perform: (action, signal) => {
          assert(action.kind === "submit");
          asked.push(action.node);
          marks.push(`${action.session?.client} ${action.session?.sequence}`);
          const outcome = outcomes.shift() ?? { kind: "stopped" };
          if (outcome !== "silence") return Promise.resolve(outcome);
          return new Promise((resolve) => {
            signal.addEventListener("abort", () => resolve({ kind: "nothingYet" }));
          });
        },
      },
      {
        node: null,
        command: '{"x": 1}',
        signal: new AbortController().signal,
        timeoutMillis: 5000,
        ...submission,
      },
    );
  return { watch, asked, marks, lead, give, seq: () => seq++ };
}

const committed: ActionOutcome = {
  kind: "answered",
  node: "n2",
  answer: { kind: "committed", index: 2, term: 1 },
};
const notLeader: ActionOutcome = {
  kind: "answered",
  node: "n2",
  answer: { kind: "notLeader", leaderId: "n1" },
};

test("the leader takes the entry and tells where it stands", async () => {
  const { lead, give, asked } = cluster(committed);
  lead("n2");
  assert.deepEqual(await give({}), { kind: "committed", node: "n2", index: 2, term: 1 });
  assert.deepEqual(asked, [null]);
});

test("without a leader nothing is submitted until there is one", async () => {
  const { lead, give, asked } = cluster(committed);
  const given = give({});
  await new Promise((wake) => setTimeout(wake, 20));
  assert.deepEqual(asked, []);
  lead("n2");
  assert.equal((await given).kind, "committed");
});

test("when no leader comes, that is said in the end", async () => {
  const { give, asked } = cluster(committed);
  assert.deepEqual(await give({ timeoutMillis: 20 }), { kind: "noLeader" });
  assert.deepEqual(asked, []);
});

test("while time stands still nobody waits for a leader", async () => {
  const { watch, give, seq } = cluster(committed);
  watch.take({ seq: seq(), time: 9, node: null, kind: "paused", action: "a" });
  assert.deepEqual(await give({}), { kind: "noLeaderWhilePaused" });
});

for (const change of [{ kind: "paused" }, { kind: "speedSet", speed: 0.1 }] as const) {
  test(`an entry that waits for a leader outlasts its timeout after the event ${change.kind}`, async (context) => {
    context.mock.timers.enable({ apis: ["setTimeout"] });
    const { watch, lead, give, seq } = cluster(committed);
    const given = give({ timeoutMillis: 60_000 });
    watch.take({ seq: seq(), time: 9, node: null, action: "a", ...change });
    await setImmediate();
    context.mock.timers.tick(120_000);
    await setImmediate();
    lead("n2");
    assert.equal((await given).kind, "committed");
  });
}

test("after a pause, the timeout goes on", async () => {
  const { watch, give, seq } = cluster(committed);
  const given = give({ timeoutMillis: 20 });
  watch.take({ seq: seq(), time: 9, node: null, kind: "paused", action: "a" });
  await setImmediate();
  watch.take({ seq: seq(), time: 9, node: null, kind: "resumed", action: "b" });
  assert.deepEqual(await given, { kind: "noLeader" });
});

test("an entry whose leader crashes during a pause waits for the next leader", async () => {
  const { watch, lead, give, seq } = cluster({ kind: "unanswered", node: "n1" }, committed);
  lead("n1");
  const given = give({});
  watch.take({ seq: seq(), time: 9, node: null, kind: "paused", action: "a" });
  watch.take({ seq: seq(), time: 9, node: "n1", kind: "crashed", unsaved: 0, action: null });
  await setImmediate();
  lead("n2", 2);
  assert.equal((await given).kind, "committed");
});

test("who has stopped leading has not taken the entry, so it is given to the next", async () => {
  const refused: ActionOutcome = { kind: "refused", reason: { kind: "noLeader" } };
  const { lead, give, asked } = cluster(notLeader, refused, committed);
  lead("n2");
  assert.equal((await give({})).kind, "committed");
  assert.deepEqual(asked, [null, null, null]);
});

test("a chosen leader that refuses an entry during a transfer is busy", async () => {
  const { lead, give } = cluster({
    kind: "answered",
    node: "n2",
    answer: { kind: "notLeader", leaderId: null },
  });
  lead("n2");
  assert.deepEqual(await give({ node: "n2" }), { kind: "busy" });
});

test("a node that was chosen and does not lead names the leader, and is not asked again", async () => {
  const { lead, give, asked } = cluster(notLeader);
  lead("n1");
  const submitted = await give({ node: "n2" });
  assert.deepEqual(submitted, { kind: "notLeader", node: "n2", leaderId: "n1" });
  assert.deepEqual(asked, ["n2"]);
});

test("what a node may have taken is asked for once more, with the same session", async () => {
  for (const outcome of [
    { kind: "unanswered", node: "n2" },
    { kind: "answered", node: "n2", answer: { kind: "superseded", index: 2 } },
    { kind: "answered", node: "n2", answer: { kind: "busy" } },
    { kind: "nothingYet" },
  ] satisfies ActionOutcome[]) {
    const { lead, give, marks } = cluster(outcome, committed);
    lead("n2");
    assert.equal((await give({})).kind, "committed");
    assert.deepEqual(marks, ["c1 1", "c1 1"]);
  }
});

test("a leader that refuses an entry for longer than the timeout ends a program's wait, but not a user's", async () => {
  const busy: ActionOutcome = { kind: "answered", node: "n2", answer: { kind: "busy" } };
  for (const waitsUntilCancelled of [false, true]) {
    const { lead, give } = cluster(busy, busy, committed);
    lead("n2");
    const { kind } = await give({ timeoutMillis: 50, waitsUntilCancelled });
    assert.equal(kind, waitsUntilCancelled ? "committed" : "busy");
  }
});

test("when a chosen node stops with the entry in its hands, whoever leads is asked", async () => {
  const { lead, give, asked } = cluster({ kind: "unanswered", node: "n2" }, committed);
  lead("n1");
  assert.equal((await give({ node: "n2" })).kind, "committed");
  assert.deepEqual(asked, ["n2", null]);
});

test("when nobody comes to lead after that, it is said that the entry may be committed yet", async () => {
  const { watch, lead, give, seq } = cluster({ kind: "unanswered", node: "n2" });
  lead("n2");
  const given = give({ timeoutMillis: 20 });
  const stopped = { kind: "crashed", unsaved: 0, action: null } as const;
  watch.take({ seq: seq(), time: 9, node: "n2", ...stopped });
  assert.deepEqual(await given, { kind: "unanswered", node: "n2" });
});

test("a leader that is silent is not waited for once another one leads", async () => {
  const { lead, give, marks } = cluster("silence", committed);
  lead("n1");
  const given = give({});
  await new Promise((wake) => setTimeout(wake, 5));
  assert.equal(marks.length, 1);
  lead("n2", 2);
  assert.deepEqual(await given, { kind: "committed", node: "n2", index: 2, term: 1 });
  assert.deepEqual(marks, ["c1 1", "c1 1"]);
});

test("each command after the first is the next of its session, and two at a time are of two", async () => {
  const { lead, give, marks } = cluster(committed, committed, committed, committed);
  lead("n2");
  await give({});
  await give({});
  await Promise.all([give({}), give({})]);
  assert.deepEqual(marks, ["c1 1", "c1 2", "c1 3", "c2 1"]);
});

test("a session that was forgotten is replaced, unless a node may have taken the command", async () => {
  const expired = { kind: "sessionExpired", time: 7 } as const;
  const first = cluster({ kind: "answered", node: "n2", answer: expired }, committed);
  first.lead("n2");
  assert.equal((await first.give({})).kind, "committed");
  assert.deepEqual(first.marks, ["c1 1", "c2 1"]);

  const unanswered: ActionOutcome = { kind: "unanswered", node: "n1" };
  const second = cluster(unanswered, { kind: "answered", node: "n2", answer: expired });
  second.lead("n2");
  assert.deepEqual(await second.give({}), unanswered);
});

test("who stops the cluster hears that the entry may be there", async () => {
  const { lead, give } = cluster({ kind: "stopped" });
  lead("n2");
  assert.deepEqual(await give({}), { kind: "stopped" });
});

test("a cluster that is stopped while there is no leader has not taken the entry", async () => {
  const { watch, give, asked } = cluster(committed);
  const given = give({});
  watch.end();
  assert.deepEqual(await given, { kind: "stoppedUnsent" });
  assert.deepEqual(asked, []);
});

test("a wait for a leader that is cancelled submits nothing", async () => {
  const { give, asked } = cluster(committed);
  const cancelling = new AbortController();
  const given = give({ signal: cancelling.signal });
  cancelling.abort();
  assert.deepEqual(await given, { kind: "cancelled" });
  assert.deepEqual(asked, []);
});
