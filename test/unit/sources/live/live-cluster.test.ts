import assert from "node:assert/strict";
import { mkdir, readdir, readlink, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { checks, Checker } from "../../../../src/rules/checks/index.ts";
import { connectClient } from "../../../support/connect-client.ts";
import { emptyView, leaderIn, Replay, viewAfter } from "../../../../src/trace/index.ts";
import { longTest } from "../../../support/long-test.ts";
import { assertSame, folderOf, Lab } from "./lab.ts";

for (const size of [1, 2, 3, 4, 5, 9]) {
  test(`a live cluster of ${size} stores on every node what it is given`, async (context) => {
    const lab = await Lab.open(context, await folderOf(context), { size });
    await lab.write('{"x": 1}');
    await lab.write('{"y": "two"}');
    await lab.agreed();
    // On a busy machine, an election may add a no-op at any time.
    assert.match(
      assertSame(await lab.files("log")).replaceAll(/^.*"command": \{\}\}\n/gm, ""),
      /"command": \{"x": 1\}\}\n[^]*\{"y": "two"\}\}\n$/,
    );
    assert.equal(assertSame(await lab.files("stateMachine")), '{"x": 1, "y": "two"}');
    assert.deepEqual(await lab.cluster.compareFiles(), []);
  });
}

test("the lab: the leader crashes, another is elected, and the first catches up", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 3 });
  for (const x of [1, 2, 3]) await lab.write(`{"x": ${x}}`);
  const first = await lab.leader();
  await lab.act({ kind: "crash", node: first }, "crashed");
  await lab.write('{"y": 4}');
  const second = await lab.leader();
  assert.notEqual(second, first);
  await lab.act({ kind: "restart", node: first }, "started");
  await lab.write('{"y": 5}');
  await lab.agreed();
  assertSame(await lab.files("log"));
  assert.equal(assertSame(await lab.files("stateMachine")), '{"x": 3, "y": 5}');
  for (const storage of await lab.files("storage")) {
    assert.match(storage, /^\{"term": \d+, "voted_for": (?:null|"127\.0\.0\.1:\d+")\}$/);
  }
  const nodeOutputs = (await lab.files("nodeOutput")).join("");
  const number = lab.cluster.members.findIndex(({ id }) => id === second) + 1;
  assert.match(nodeOutputs, new RegExp(`\\| leader    \\| LEADER IS NOW NODE ${number}\\n`));
  assert.match(nodeOutputs, /\| LEADER => None\n/);
  assert.match(nodeOutputs, /\| LEADER => 127\.0\.0\.1:\d+\n/);
  assert.match(nodeOutputs, /\| done writing y\n/);

  const checker = new Checker(checks);
  for (const event of lab.events) checker.take(event);
  assert.deepEqual(checker.findings, []);
});

for (const isExtended of [false, true]) {
  test(`the leadership goes to whom it is handed, ${isExtended ? "with" : "without"} pre-vote`, async (context) => {
    const extensions = { preVote: isExtended, checkQuorum: isExtended };
    const lab = await Lab.open(context, await folderOf(context), { size: 3, extensions });
    await lab.write('{"x": 1}');
    let to = "";
    // On a busy machine a transfer may take longer than an election timeout. Then we try again.
    for (let outcome = ""; outcome !== "steppedDown";) {
      const first = await lab.leader();
      to = lab.cluster.members.find(({ id }) => id !== first)?.id ?? "";
      const ended = await lab.act({ kind: "transfer", to }, "transferEnded");
      assert(ended.kind === "transferEnded" && ended.outcome.kind !== "noPeer");
      outcome = ended.outcome.kind;
    }
    await lab.until("the new leader", () => {
      const view = lab.events.reduce(viewAfter, emptyView);
      return leaderIn(view)?.id === to ? true : undefined;
    });
    await lab.write('{"x": 2}');
    await lab.agreed();
    assert.equal(assertSame(await lab.files("stateMachine")), '{"x": 2}');
    const asked = lab.events.filter((event) => {
      return event.kind === "sent" && event.message.kind === "PreVote";
    });
    assert.equal(asked.length > 0, isExtended);
    const checker = new Checker(checks);
    for (const event of lab.events) checker.take(event);
    assert.deepEqual(checker.findings, []);
  });
}

longTest(
  "with quick elections, followers are told that the process of their leader has ended",
  async (context) => {
    for (const quickElections of [true, false]) {
      const folder = join(await folderOf(context), String(quickElections));
      const lab = await Lab.open(context, folder, { size: 3, quickElections });
      await lab.write('{"x": 1}');
      await lab.agreed();
      const first = await lab.leader();
      await lab.act({ kind: "crash", node: first }, "crashed");
      await lab.write('{"x": 2}');
      const told = lab.events.filter((event) => event.kind === "disconnected");
      assert(told.every(({ from, node }) => from === first && node !== first));
      assert.equal(told.length > 0, quickElections);
    }
  },
);

test("a transfer to who leads, is down or is no member is told to come to nothing", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 3 });
  await lab.write('{"x": 1}');
  const leader = await lab.leader();
  const own = await lab.act({ kind: "transfer", to: leader }, "transferEnded");
  assert(own.kind === "transferEnded" && own.outcome.kind === "noPeer");
  const nobody = await lab.act({ kind: "transfer", to: "n9" });
  assert(nobody.kind === "refused" && nobody.reason.kind === "unknownNode");
  const down = lab.cluster.members.find(({ id }) => id !== leader)?.id ?? "";
  await lab.act({ kind: "crash", node: down }, "crashed");
  const refused = await lab.act({ kind: "transfer", to: down });
  assert(refused.kind === "refused" && refused.reason.kind === "notRunning");
});

test("what was written can be read at every node, and by name or whole (§8)", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 3 });
  await lab.write('{"x": 1}');
  await lab.write('{"y": [2]}');
  const read = async (node: string | null, name: string | null) => {
    // A read may be refused while the leader changes or on a busy machine. Then we ask again.
    for (;;) {
      const event = await lab.act({ kind: "read", node, name }, "answered");
      assert(event.kind === "answered");
      if (event.answer.kind === "read") return event.answer.value;
      assert.equal(event.answer.kind, "readRefused");
    }
  };
  for (const { id } of lab.cluster.members) {
    assert.equal(await read(id, "x"), "1");
    assert.equal(await read(id, null), '{"x": 1, "y": [2]}');
  }
  assert.equal(await read(null, "z"), null);
  const nobody = await lab.act({ kind: "read", node: "n9", name: "x" });
  assert(nobody.kind === "refused" && nobody.reason.kind === "unknownNode");
  const checker = new Checker(checks);
  for (const event of lab.events) checker.take(event);
  assert.deepEqual(checker.findings, []);
  await lab.cluster.settled();
  const nodeOutputs = (await lab.files("nodeOutput")).join("");
  assert.match(nodeOutputs, /\| is asked to read x\n/);
  assert.match(nodeOutputs, /\| done reading all values, as of entry \d+\n/);
});

test("the trace of a live cluster rebuilds the states of its nodes", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 3 });
  const first = await lab.leader();
  await lab.write('{"x": 1}');
  await lab.act({ kind: "crash", node: first });
  await lab.write('{"x": 2}');
  const replay = new Replay();
  for (const event of lab.events) replay.take(event);
  assert.equal(replay.states.size, 2);
  for (const [id, state] of replay.states) {
    const told = lab.events.findLast((event) => event.kind === "committed" && event.node === id);
    assert.equal(state.commitIndex, told?.kind === "committed" ? told.index : 0);
    assert.equal(state.currentTerm, [...replay.states.values()][0]?.currentTerm);
  }
});

test("what cannot be done is refused with the reason", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 1 });
  const reasons: string[] = [];
  const actions: readonly Parameters<Lab["act"]>[0][] = [
    { kind: "crash", node: "n7" },
    { kind: "restart", node: "n1" },
    { kind: "submit", node: null, command: "no JSON" },
    { kind: "submit", node: null, command: `{"x": "${"x".repeat(70_000)}"}` },
    { kind: "resume" },
    { kind: "setSpeed", speed: 1000 },
    { kind: "healLink", from: "n1", to: "n1" },
  ];
  for (const action of actions) {
    const event = await lab.act(action);
    assert.equal(event.kind, "refused");
    if (event.kind === "refused") reasons.push(event.reason.kind);
  }
  assert.deepEqual(reasons, [
    "unknownNode",
    "alreadyRunning",
    "badCommand",
    "tooLong",
    "notPaused",
    "badSpeed",
    "linkIsWhole",
  ]);
});

test("a client with the token writes over a socket, one without it does not come in", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 1 });
  await lab.leader();
  const port = lab.cluster.portOf("n1");
  assert(port !== null);
  const client = await connectClient({ port, token: lab.cluster.token });
  context.after(() => client.close());
  const { answer } = await client.request("mine", '{"a":1}');
  assert.equal(answer.kind, "committed");
  await lab.agreed();
  assert.equal(assertSame(await lab.files("stateMachine")), '{"a": 1}');
  const { answer: read } = await client.read("mine, read", "a");
  assert(read.kind === "read" ? read.value === "1" : read.kind === "readRefused", read.kind);
  const { answer: refused } = await client.request("bad", "[1, 2]");
  assert.equal(refused.kind === "refused" && refused.reason.kind, "badCommand");
  await assert.rejects(connectClient({ port, token: "x".repeat(32) }));
});

test("after closing, no socket, timer or file is left", async (context) => {
  const folder = await folderOf(context);
  const resources = (): readonly string[] =>
    process
      .getActiveResourcesInfo()
      .filter((name) => !name.startsWith("FSReq"))
      .toSorted();
  const before = resources();
  const lab = await Lab.open(context, folder, { size: 3, preset: "watch" });
  await lab.until("a message in flight", () => lab.events.find(({ kind }) => kind === "sent"));
  await lab.cluster.close();
  await new Promise((resolve) => setTimeout(resolve, 50));
  assert.deepEqual(resources(), before);
  assert(!(await readdir(folder)).includes(".running.json"));
  for (const name of await readdir("/proc/self/fd").catch(() => [])) {
    const target = await stat(`/proc/self/fd/${name}`).catch(() => undefined);
    for (const { id } of lab.cluster.members) {
      const own = await stat(lab.cluster.filesOf(id).wal);
      assert(target?.ino !== own.ino || target.dev !== own.dev, "a wal is still open");
    }
  }
});

test("a cluster that is closed while a node starts again leaves nothing open", async (context) => {
  const folder = await folderOf(context);
  const lab = await Lab.open(context, folder, { size: 3 });
  await lab.leader();
  await lab.act({ kind: "crash", node: "n2" }, "crashed");
  lab.cluster.act("back", { kind: "restart", node: "n2" });
  lab.cluster.act("late", { kind: "submit", node: null, command: '{"x": 1}' });
  await new Promise((resolve) => setImmediate(resolve));
  await lab.cluster.close();
  assert.equal(lab.cluster.portOf("n2"), null);
  assert(!(await readdir(folder)).includes(".running.json"));
  for (const name of await readdir("/proc/self/fd").catch(() => [])) {
    const target = await readlink(`/proc/self/fd/${name}`).catch(() => "");
    assert(!target.startsWith(folder), `${target} is still open`);
  }
  const refused = await lab.act({ kind: "pause" });
  assert.equal(refused.kind === "refused" && refused.reason.kind, "stopped");
});

test("a message to a node that has crashed does not stay in flight", async (context) => {
  const lab = await Lab.open(context, await folderOf(context), { size: 3 });
  const leader = await lab.leader();
  const other = lab.cluster.members.find(({ id }) => id !== leader)?.id ?? "";
  lab.cluster.act("down", { kind: "crash", node: other });
  await lab.act({ kind: "submit", node: leader, command: '{"x": 1}' }, "answered");
  await lab.until("an empty network", () => {
    const replay = new Replay();
    for (const event of lab.events) replay.take(event);
    const flying = [...replay.inFlight.values()].filter(({ message }) => message.to === other);
    return flying.length === 0 ? true : undefined;
  });
});

test("starting can be called off, and leaves nothing running", async (context) => {
  const folder = await folderOf(context);
  await mkdir(folder, { recursive: true });
  const controller = new AbortController();
  const opening = Lab.open(context, folder, { size: 9, signal: controller.signal });
  controller.abort();
  await assert.rejects(opening, { name: "AbortError" });
  await Lab.open(context, folder, { size: 9 });
});
