import assert from "node:assert/strict";
import { test } from "node:test";
import { calledBy } from "../../../../src/commands/index.ts";
import { slice } from "../../../../src/raft/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { createHeadline } from "../../../../src/views/panel/cluster/headline.ts";
import { passUntil, press, withManualLab, type ManualLab } from "../manual-lab.ts";

/** A simulation of three nodes, of which only the leader runs. */
async function withLoneLeader(use: (user: Awaited<ReturnType<typeof userOf>>) => Promise<void>) {
  await withManualLab(1, async (lab) => use(await userOf(lab)));
}

async function userOf(lab: ManualLab) {
  await press(lab, "startSimulation", { size: 3, seed: 7, speed: 1, timing: "watch" });
  const { watch } = lab.lab.running ?? assert.fail();
  await passUntil(lab, () => leaderIn(watch.view) !== undefined);
  const leader = leaderIn(watch.view)?.id ?? assert.fail();
  for (const node of watch.view.nodes.keys())
    if (node !== leader) await press(lab, "crashNode", { node });
  const wait = async (millis: number) => {
    let hasPassed = false;
    setTimeout(() => (hasPassed = true), millis);
    await passUntil(lab, () => hasPassed);
  };
  /** The titles of the notifications of progress that are open, with their Cancel. */
  const progress = new Map<string, () => void>();
  lab.host.withProgress = (title, task) => {
    const cancelling = new AbortController();
    progress.set(title, () => cancelling.abort());
    return task(cancelling.signal, () => {}).finally(() => progress.delete(title));
  };
  return {
    ...lab,
    wait,
    progress,
    press: (command: string, argument?: object) => press(lab, command, argument),
    crashLeader: () => press(lab, "crashNode", { node: leader }),
    submit: (text: string) => lab.run("raftLab.submitEntry", { text }, calledBy("panel")),
    cancel: () => lab.panel.onMessage({ kind: "cancelEntries" }),
    headline: () => createHeadline(lab.panel.session?.opened().picture ?? assert.fail()),
    messages: () => lab.host.shown.filter(({ kind }) => kind === "message").map(({ text }) => text),
    async storedAfterRestart() {
      await press(lab, "restartNode", { all: true });
      await wait(10_000);
      const { log, commitIndex } = leaderIn(watch.view) ?? assert.fail("no leader");
      return slice(log, 1, commitIndex).flatMap((entry) =>
        entry.kind === "command" ? [entry.command] : [],
      );
    },
  };
}

test("a user's entries wait in the headline until a leader has them, and keep their order", () =>
  withLoneLeader(async (user) => {
    void user.submit("x=1");
    await user.wait(100);
    assert.equal(user.headline().waiting, undefined);
    await user.crashLeader();
    assert.equal(user.headline().waiting, "x=1 is waiting.");
    void user.submit("x=2");
    await user.press("restartNode", { node: "n1" });
    user.host.type("x=3");
    void user.run("raftLab.submitEntry");
    await user.wait(120_000);
    const { waiting, notes } = user.headline();
    assert.equal(waiting, "x=1 and 2 more are waiting.");
    assert.match(notes.join(" "), /With 1 of 3 nodes up, none can be elected/);
    assert.deepEqual([user.messages(), user.progress.size], [[], 0]);
    assert.deepEqual(await user.storedAfterRestart(), ['{"x": 1}', '{"x": 2}', '{"x": 3}']);
    assert.equal(user.headline().waiting, undefined);
  }));

test("a program's entry waits for ten seconds, and the headline does not offer to cancel it", () =>
  withLoneLeader(async (user) => {
    await user.crashLeader();
    const result = user.run("raftLab.submitEntry", "x=1");
    await user.wait(9900);
    assert.deepEqual([user.messages(), user.headline().waiting], [[], undefined]);
    await user.wait(200);
    assert.match(user.messages().join(), /^x=1 was not stored\. There is no leader\./);
    assert.deepEqual(await result, { refused: user.messages()[0] });
  }));

test("Cancel ends every waiting entry, and the headline says so", () =>
  withLoneLeader(async (user) => {
    await user.crashLeader();
    const results = Promise.all([user.submit("x=1"), user.submit("x=2")]);
    await user.wait(100);
    await user.cancel();
    assert.deepEqual(await results, [undefined, undefined]);
    const { waiting, notes } = user.headline();
    assert.equal(waiting, undefined);
    assert.equal(notes[0], "No leader has accepted x=2, so it is not stored.");
    assert.deepEqual(await user.storedAfterRestart(), []);
  }));

test("a late Cancel leaves an entry alone that a leader has got", () =>
  withLoneLeader(async (user) => {
    const result = user.submit("x=1");
    await user.wait(100);
    await user.cancel();
    await user.storedAfterRestart();
    assert.match(JSON.stringify(await result), /"index":2/);
  }));

test("Stop says what has become of each waiting entry", () =>
  withLoneLeader(async (user) => {
    void user.submit("x=1");
    await user.wait(100);
    await user.crashLeader();
    void user.submit("x=2");
    await user.wait(100);
    await user.press("stopCluster");
    await user.wait(100);
    assert.deepEqual(user.messages(), [
      "The cluster was stopped before the entry was confirmed. It may or may not be committed when you start the cluster again.",
      "Your entry was not stored: the cluster has stopped.",
    ]);
    assert.equal(user.headline().notes[0], "No leader has accepted x=2, so it is not stored.");
  }));

test("a notification shows a waiting entry only while the panel does not, and can cancel it", () =>
  withLoneLeader(async (user) => {
    await user.crashLeader();
    const result = user.submit("x=1");
    const title = "Submitting x=1: waiting for a leader";
    for (const isVisible of [false, true, false]) {
      Object.assign(user.panel, { isVisible });
      await user.wait(3100);
      assert.deepEqual([...user.progress.keys()], isVisible ? [] : [title]);
    }
    user.progress.get(title)?.();
    assert.equal(await result, undefined);
    assert.deepEqual([user.host.done, user.progress.size], [["x=1 was not stored."], 0]);
  }));

test("an entry waits in its own run, and Cancel in a branch does not reach it", () =>
  withLoneLeader(async (user) => {
    await user.crashLeader();
    void user.submit("x=1");
    await user.wait(100);
    await user.press("goOnFromHere");
    assert.equal(user.headline().waiting, undefined);
    await user.cancel();
    await user.press("closeSimulation");
    assert.equal(user.headline().waiting, "x=1 is waiting.");
    assert.deepEqual(await user.storedAfterRestart(), ['{"x": 1}']);
  }));
