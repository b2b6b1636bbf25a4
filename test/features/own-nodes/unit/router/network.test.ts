import assert from "node:assert/strict";
import { test } from "node:test";
import type { Action } from "../../../../../src/cluster/index.ts";
import { until } from "../../../../support/until.ts";
import { elect, memoryNodes } from "./memory-nodes.ts";

const hour = 3_600_000;

function linkFault(millis: number, loss = 0): Action {
  return { kind: "disturb", from: null, to: null, delay: { min: millis, max: millis }, loss };
}

test("a message arrives before it is read, and keeps the router's id in the trace", async (context) => {
  const nodes = await memoryNodes(context);
  const sent = nodes.heartbeat("a", "b");
  assert.equal(sent.fate, "arrived");
  assert.deepEqual(nodes.eventsOf("sent"), []);
  await nodes.settled();
  const reported = [...nodes.eventsOf("sent"), ...nodes.eventsOf("received")];
  assert.deepEqual(
    reported.map(({ node, id }) => [node, id]),
    [
      ["a", sent.id],
      ["b", sent.id],
    ],
  );
});

test("a cut link loses messages in one direction, until it is healed", async (context) => {
  const nodes = await memoryNodes(context);
  assert.deepEqual(await nodes.perform({ kind: "cutLink", from: "a", to: "b" }), { kind: "done" });
  const sent = [nodes.heartbeat("a", "b"), nodes.heartbeat("b", "a"), nodes.heartbeat("a", "c")];
  await nodes.perform({ kind: "healLink", from: "a", to: "b" });
  sent.push(nodes.heartbeat("a", "b"));
  assert.deepEqual(
    sent.map(({ fate }) => fate),
    ["lost", "arrived", "arrived", "arrived"],
  );
  assert.deepEqual(
    nodes.eventsOf("dropped").map(({ reason }) => reason),
    ["cut"],
  );
});

test("a partition also loses the messages that are under way, and healAll ends it with the delay", async (context) => {
  const nodes = await memoryNodes(context);
  await nodes.perform(linkFault(5));
  const [across, within] = [nodes.heartbeat("a", "c"), nodes.heartbeat("a", "b")];
  await nodes.perform({ kind: "partition", groups: [["a", "b"]] });
  await until("both fates", () => (across.fate !== "open" && within.fate !== "open") || undefined);
  assert.deepEqual([across.fate, within.fate], ["lost", "arrived"]);
  await nodes.perform({ kind: "healAll" });
  assert.equal(nodes.heartbeat("a", "c").fate, "arrived");
});

test("the seed decides which messages are lost", async (context) => {
  const fatesBy = async (seed: number) => {
    const nodes = await memoryNodes(context, { seed });
    await nodes.perform(linkFault(0, 0.3));
    return Array.from({ length: 200 }, () => nodes.heartbeat("a", "b").fate);
  };
  const fates = await fatesBy(7);
  const lost = fates.filter((fate) => fate === "lost").length;
  assert(lost > 40 && lost < 80, `${lost} of 200 are lost`);
  assert.deepEqual(await fatesBy(7), fates);
  assert.notDeepEqual(await fatesBy(8), fates);
});

test("a user can drop or hold one delayed message", async (context) => {
  const nodes = await memoryNodes(context);
  await nodes.perform(linkFault(hour));
  const [dropped, held] = [nodes.heartbeat("a", "b"), nodes.heartbeat("a", "c")];
  await nodes.settled();
  assert.equal((await nodes.perform({ kind: "dropMessage", message: dropped.id })).kind, "done");
  assert.equal(
    (await nodes.perform({ kind: "holdMessage", message: held.id, millis: 500 })).kind,
    "done",
  );
  assert.deepEqual([dropped.fate, held.fate], ["lost", "open"]);
  const planned = nodes.eventsOf("sent").at(-1)?.arrival ?? 0;
  assert.equal(nodes.eventsOf("delayed")[0]?.arrival, planned + 500);
  assert.deepEqual(await nodes.perform({ kind: "dropMessage", message: dropped.id }), {
    kind: "refused",
    reason: { kind: "notInFlight", message: dropped.id },
  });
  await nodes.stop();
  assert.equal(held.fate, "lost");
});

test("without a delay, a user who wants to drop a message learns that it is too fast", async (context) => {
  const nodes = await memoryNodes(context);
  const { id: message } = nodes.heartbeat("a", "b");
  assert.deepEqual(await nodes.perform({ kind: "dropMessage", message }), {
    kind: "refused",
    reason: { kind: "tooFast" },
  });
});

test("a message that the wire cannot hand over is lost", async (context) => {
  const nodes = await memoryNodes(context);
  nodes.heartbeat("a", "b", 1, { deliver: () => false });
  await nodes.settled();
  assert.deepEqual(nodes.eventsOf("received"), []);
  assert.deepEqual(
    nodes.eventsOf("dropped").map(({ reason }) => reason),
    ["down"],
  );
});

test("huge messages are lost, and the user is told once", async (context) => {
  const nodes = await memoryNodes(context);
  const huge = () => nodes.heartbeat("a", "b", 1, { bytes: 5 * 2 ** 20 }).fate;
  assert.deepEqual([huge(), huge()], ["lost", "lost"]);
  assert.deepEqual(
    nodes.warnings.map(({ kind, node }) => [kind, node]),
    [["limit", "a"]],
  );
  assert.match(nodes.warnings[0]?.text ?? "", /more than 4 MB/);
});

for (const limits of [{ flights: 2 }, { flightBytes: 250 }]) {
  test(`messages beyond the limit ${Object.keys(limits).join()} are lost, until there is room again`, async (context) => {
    const nodes = await memoryNodes(context, { limits });
    await nodes.perform(linkFault(hour));
    const sent = [1, 2, 3].map(() => nodes.heartbeat("a", "b"));
    assert.deepEqual(
      sent.map(({ fate }) => fate),
      ["open", "open", "lost"],
    );
    assert.match(nodes.warnings[0]?.text ?? "", /Choose a shorter delay/);
    await nodes.settled();
    await nodes.perform({ kind: "dropMessage", message: sent[0]?.id ?? 0 });
    assert.equal(nodes.heartbeat("a", "b").fate, "open");
  });
}

test("a flood is delivered but not all read, and what follows the gap is shown and causes no finding", async (context) => {
  const nodes = await memoryNodes(context, { limits: { unread: 20 } });
  await elect(nodes);
  nodes.vote("a", "c", 2);
  nodes.heartbeat("c", "a", 2);
  const flood = Array.from({ length: 1000 }, () => nodes.heartbeat("c", "a", 2));
  // These votes are not read, so the next leader seems to have none.
  nodes.vote("c", "b", 3);
  assert(flood.every(({ fate }) => fate === "arrived"));
  await nodes.settled();
  const read = nodes.eventsOf("sent").length;
  assert(read < 20, `${read} messages were read`);
  nodes.heartbeat("b", "a", 3);
  const { messages, missing, warnings } = await nodes.stop();
  assert.equal(nodes.control.leader(), null);
  assert.equal(nodes.eventsOf("sent").length, read + 1);
  assert.deepEqual(nodes.run.history.findings, []);
  assert.equal(nodes.run.description.diagnoses?.[0]?.cause ?? null, null);
  assert.match(
    missing[0] ?? "",
    new RegExp(`did not read ${messages - read - 1}, so it cannot check`),
  );
  assert.equal(warnings[0]?.text, missing[0]);
});

test("an action that needs a node's help or its clock is refused, and the description says so", async (context) => {
  const nodes = await memoryNodes(context);
  const actions: Action[] = [
    { kind: "pause" },
    { kind: "setSpeed", speed: 2 },
    { kind: "addNode", as: "voter" },
    { kind: "removeNode", node: "a" },
    { kind: "transfer", to: "a" },
    { kind: "timeOut", node: "a" },
    { kind: "compact", node: "a" },
    { kind: "duplicateMessage", message: 1 },
  ];
  const refused = { kind: "refused", reason: { kind: "notOffered" } };
  for (const action of actions) {
    assert.deepEqual(await nodes.perform(action), refused);
    assert.equal(nodes.run.description.offered?.includes(action.kind), false);
  }
  assert.deepEqual(await nodes.perform({ kind: "crash", node: "a", midWrite: true }), refused);
  assert.deepEqual(await nodes.perform({ kind: "crash", node: "z" }), {
    kind: "refused",
    reason: { kind: "unknownNode", node: "z" },
  });
});

test("a call hangs on a cut link, until the link heals or its receiver dies", async (context) => {
  const nodes = await memoryNodes(context);
  await nodes.perform({ kind: "partition", groups: [["a"], ["b", "c"]] });
  const calls = ["b", "c"].map((to) => nodes.heartbeat("a", to, 1, { isOfCall: true }));
  const fates = () => calls.map(({ fate }) => fate).join();
  assert.equal(fates(), "open,open");
  await nodes.perform({ kind: "crash", node: "c" });
  assert.equal(fates(), "open,lost");
  assert.equal(nodes.heartbeat("a", "c", 1, { isOfCall: true }).fate, "lost");
  await nodes.perform({ kind: "healAll" });
  assert.equal(fates(), "lost,lost");
});

test("a kept request arrives again, and its sender gets no second reply", async (context) => {
  const nodes = await memoryNodes(context);
  const copies: number[] = [];
  const { id } = nodes.heartbeat("a", "b", 1, { repeat: (copy) => copies.push(copy) > 0 });
  assert.equal(nodes.control.keep(nodes.heartbeat("a", "b").id), undefined);
  assert.equal(nodes.control.keep(id)?.(), true);
  const replies = [id, ...copies].map((replyTo) => {
    return nodes.send("b", "a", "append_entries_ok", { term: 1, success: true }, { replyTo }).fate;
  });
  assert.deepEqual(replies, ["arrived", "lost"]);
});
