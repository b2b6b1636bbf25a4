import assert from "node:assert/strict";
import { once } from "node:events";
import { readdir } from "node:fs/promises";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { test, type TestContext } from "node:test";
import { openRaftosWire } from "../../../../../src/features/own-nodes/wires/raftos/index.ts";
import { until } from "../../../../support/until.ts";
import { FakeRouter, threeNodes } from "./fake-router.ts";

/** Three connections that play the shims of nodes on the ports 8000 to 8002. Nothing listens there. */
async function cluster(t: TestContext) {
  const board = new FakeRouter();
  const wire = await openRaftosWire(threeNodes("python", "lab.py"), board);
  t.after(() => wire.close());
  const link = (node: number, greeting: object = {}) => {
    const { RAFT_LAB_ROUTER_PORT: port, RAFT_LAB_NODE_TOKEN: token } =
      wire.nodes[node]?.environment ?? {};
    const socket = connect({ port: Number(port), host: "127.0.0.1", noDelay: true });
    const closed = new Promise((done) => socket.on("error", () => {}).on("close", done));
    const lines = createInterface(socket).on("error", () => {});
    const write = (line: object) => socket.write(`${JSON.stringify(line)}\n`);
    const send = (to: number, type: string, host = "127.0.0.1") =>
      write({ host, port: to, values: { type, term: 1 }, packed: "AAEC", replyTo: null });
    const next = async (): Promise<unknown> => {
      const [line] = await once(lines, "line", { signal: AbortSignal.timeout(60_000) });
      return JSON.parse(String(line));
    };
    /** Waits until the wire has read all that was sent: a message to the node itself comes back. */
    const settle = () => {
      send(8000 + node, "echo");
      return next();
    };
    write({ token, host: "0.0.0.0", port: 8000 + node, ...greeting });
    return { socket, closed, send, next, settle };
  };
  const start = async (node: number) => {
    wire.started(node, { write: () => false, onLine() {} });
    const shim = link(node);
    await shim.settle();
    return shim;
  };
  const [a, b] = await Promise.all([start(0), start(1), start(2)]);
  return { board, wire, link, start, a, b };
}

test("a message of raftos goes to the node that has registered its address", async (t) => {
  const { board, a, b } = await cluster(t);
  a.send(8001, "request_vote", "localhost");
  await a.settle();
  assert.deepEqual(board.routes, ["0>1 request_vote"]);
  assert.deepEqual(board.passed[0]?.values, { term: 1 });
  board.deliver(0);
  assert.deepEqual(await b.next(), { host: "127.0.0.1", port: 8000, message: 0, packed: "AAEC" });
});

test("messages to a crashed node are passed and lost, and arrive again after its restart", async (t) => {
  const { board, wire, start, a, b } = await cluster(t);
  wire.ended(1);
  await b.closed;
  a.send(8001, "append_entries");
  await a.settle();
  assert.deepEqual(board.routes, ["0>1 append_entries"]);
  assert(!board.deliver(0));
  await start(1);
  assert(board.deliver(0));
});

test("a connection without a node's token is closed, and nothing of it is passed", async (t) => {
  const { board, link, a } = await cluster(t);
  const other = link(0, { token: "another" });
  other.send(8001, "request_vote");
  await other.closed;
  await a.settle();
  assert.deepEqual(board.passed, []);
});

test("garbage, an unknown receiver and a second address each get a sentence", async (t) => {
  const { board, link, a } = await cluster(t);
  a.socket.write(`not JSON\n{"port": 8001}\n${"x".repeat(5_000_000)}\n`);
  a.send(8003, "request_vote");
  await until("four warnings", () => board.warnings[3]);
  await link(0, { port: 8009 }).closed;
  const topics = board.warnings.map(({ topic }) => topic);
  assert.deepEqual(topics, ["garbage", "garbage", "garbage", "receiver", "several"]);
  assert.match(board.warnings[3]?.sentence ?? "", /^node1 sent a message to “127\.0\.0\.1:8003”/);
  assert.deepEqual(board.passed, []);
});

test("nodes get free ports only if the setup passes addresses, and the shim is removed", async () => {
  const fixed = await openRaftosWire(threeNodes("lab.py", "{number}"), new FakeRouter());
  const passed = await openRaftosWire(threeNodes("lab.py", "{port}"), new FakeRouter());
  await Promise.all([fixed.close(), passed.close()]);
  assert.deepEqual(fixed.nodes[0]?.reaches, ["", "", ""]);
  assert.equal(new Set(passed.nodes.map(({ address }) => address)).size, 3);
  await assert.rejects(readdir(fixed.nodes[0]?.environment?.["PYTHONPATH"] ?? "."), /ENOENT/);
});
