import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { ClientSessions } from "../../../../../src/cluster/index.ts";
import { submit, untilAborted } from "../../../../../src/run/index.ts";
import type {
  ClientOperation,
  ClientOutcome,
} from "../../../../../src/features/own-nodes/index.ts";
import { elect, memoryNodes, type MemoryNodes, type MemoryOptions } from "./memory-nodes.ts";

const forever = new AbortController().signal;

/** Nodes that a leads. A node for which `answer` has no outcome stays silent. */
async function answering(
  context: TestContext,
  respond: (node: number, operation: ClientOperation) => ClientOutcome | undefined,
  limits: MemoryOptions["limits"] = {},
) {
  const asked: [number, ClientOperation][] = [];
  const nodes = await memoryNodes(context, {
    limits,
    async perform(node, operation, signal) {
      asked.push([node, operation]);
      return (
        respond(node, operation) ??
        (await untilAborted(signal).then(() => ({ kind: "unknown" }) as const))
      );
    },
  });
  await elect(nodes);
  return { ...nodes, asked };
}

function submitTo({ run, perform }: MemoryNodes, node: string | null, command: string) {
  const sessions = new ClientSessions(
    () => "client",
    () => 0,
  );
  const target = { watch: run.watch, history: run.history, sessions, perform };
  return submit(target, { node, command, signal: forever, timeoutMillis: 60_000 });
}

test("a submission goes to the leader as a key and a text", async (context) => {
  const nodes = await answering(context, () => ({ kind: "ok" }));
  assert.deepEqual(await submitTo(nodes, null, '{"city": "Z\\u00fcrich"}'), {
    kind: "confirmed",
    node: "a",
  });
  await submitTo(nodes, null, '{"x": 7}');
  assert.deepEqual(nodes.asked, [
    [0, { kind: "write", key: "city", value: "Zürich" }],
    [0, { kind: "write", key: "x", value: "7" }],
  ]);
});

test("a read follows a redirect, and returns the value as JSON", async (context) => {
  const nodes = await answering(context, (node) =>
    node === 0 ? { kind: "ok", value: "Bern" } : { kind: "refused", leader: 0 },
  );
  assert.deepEqual(await nodes.perform({ kind: "read", node: "c", name: "city" }), {
    kind: "answered",
    node: "a",
    answer: { kind: "confirmed", value: '"Bern"' },
  });
  assert.deepEqual(
    nodes.eventsOf("answered").map(({ node }) => node),
    ["c", "a"],
  );
});

test("redirects end in a circle, and at a node that is down", async (context) => {
  const nodes = await answering(context, (node) => ({ kind: "refused", leader: 1 - node }));
  assert.deepEqual(await submitTo(nodes, "a", '{"x": 1}'), {
    kind: "notLeader",
    node: "b",
    leaderId: "a",
  });
  await nodes.perform({ kind: "crash", node: "b" });
  assert.deepEqual(await submitTo(nodes, "a", '{"x": 1}'), {
    kind: "notLeader",
    node: "a",
    leaderId: "b",
  });
  assert.equal(nodes.asked.length, 3);
});

test("a write without a response is not sent again, because the nodes would store it twice", async (context) => {
  const nodes = await answering(context, () => undefined, { responseTimeoutMillis: 1 });
  assert.deepEqual(await submitTo(nodes, null, '{"x": 1}'), { kind: "unknown", node: "a" });
  assert.equal(nodes.asked.length, 1);
});

test("a crash ends the wait for the node's response", async (context) => {
  const nodes = await answering(context, () => undefined);
  const read = { kind: "read", key: "x" } as const;
  const outcome = nodes.control.ask("a", read, forever);
  await nodes.perform({ kind: "crash", node: "a" });
  assert.deepEqual(await outcome, { kind: "unknown" });
  assert.deepEqual(await nodes.control.ask("a", read, forever), { kind: "refused" });
});

test("clients take exactly one key", async (context) => {
  const nodes = await answering(context, () => ({ kind: "ok" }));
  const refused = { kind: "refused", reason: { kind: "notOneKey" } };
  assert.deepEqual(await nodes.perform({ kind: "read", node: null, name: null }), refused);
  assert.deepEqual(await submitTo(nodes, null, '{"x": 1, "y": 2}'), refused);
  assert.deepEqual(nodes.asked, []);
});

test("without a client, submit and read are not offered", async (context) => {
  const nodes = await memoryNodes(context);
  assert.equal(nodes.run.description.offered?.includes("submit"), false);
  assert.deepEqual(await nodes.perform({ kind: "read", node: "a", name: "x" }), {
    kind: "refused",
    reason: { kind: "noClient" },
  });
});

test("a stale response to a user's read is a finding of the run", async (context) => {
  const nodes = await answering(context, () => ({ kind: "ok", value: "1" }));
  await submitTo(nodes, null, '{"x": 1}');
  await submitTo(nodes, null, '{"x": 2}');
  await nodes.perform({ kind: "read", node: "b", name: "x" });
  const { clients } = await nodes.stop();
  assert.equal(clients.verdict, "broken");
  assert.deepEqual(
    nodes.run.history.findings.map(({ rule }) => rule),
    ["answers-are-linearizable"],
  );
});
