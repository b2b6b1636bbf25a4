import assert from "node:assert/strict";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { test, type TestContext } from "node:test";
import type { ClientOperation } from "../../../../../src/features/own-nodes/wire.ts";
import { openUdpWire } from "../../../../../src/features/own-nodes/wires/udp/index.ts";
import { until } from "../../../../support/until.ts";
import { FakeRouter, threeNodes } from "./fake-router.ts";

/** Three sockets that play the nodes 0000 to 0002, and have said hello. */
async function cluster(t: TestContext) {
  const board = new FakeRouter();
  const wire = await openUdpWire(threeNodes("kvstore"), board);
  t.after(() => wire.close());
  const socketFor = (node: number) => {
    const [port, src] = wire.nodes[node]?.words ?? [];
    const socket = createSocket("udp4").bind(0, "127.0.0.1");
    t.after(() => void socket.close());
    const got: string[] = [];
    socket.on("message", (bytes) => got.push(bytes.toString()));
    const sendText = (text: string | Buffer) => socket.send(text, Number(port), "127.0.0.1");
    const send = (dst: string, type: string, fields: object = {}) =>
      sendText(JSON.stringify({ src, dst, leader: "FFFF", type, ...fields }));
    const next = async () => {
      if (got.length === 0) await once(socket, "message", { signal: AbortSignal.timeout(60_000) });
      return got.shift() ?? "";
    };
    /** Waits until the wire has read all that was sent: a message to the node itself comes back. */
    const settle = async () => {
      send(src ?? "", "echo");
      assert.match(await next(), /"echo"/);
    };
    return { sendText, send, next, settle, got };
  };
  const start = async (node: number) => {
    wire.started(node, { write: () => false, onLine() {} });
    const process = socketFor(node);
    process.send("FFFF", "hello");
    await process.settle();
    return process;
  };
  const [a, b, c] = await Promise.all([start(0), start(1), start(2)]);
  const perform = (operation: ClientOperation) => {
    assert(wire.client !== undefined);
    return wire.client.perform(0, operation, t.signal);
  };
  /** Asks 0000, and returns the outcome and the request that 0000 has got. */
  const ask = async (operation: ClientOperation) => {
    const outcome = perform(operation);
    const request: { src: string; MID: string } = JSON.parse(await a.next());
    const respond = (type: string, fields: object = {}, by = a) => {
      by.send(request.src, type, { MID: request.MID, ...fields });
      return outcome;
    };
    return { request, respond };
  };
  return { board, wire, socketFor, start, a, b, c, perform, ask };
}

const write = { kind: "write", key: "k", value: "7" } as const;
const read = { kind: "read", key: "k" } as const;

test("a UDP node gets its port and the ids as arguments, unless its command places them", async (t) => {
  const { wire } = await cluster(t);
  const [port, ...ids] = wire.nodes[1]?.words ?? [];
  assert.equal(wire.nodes[1]?.address, `127.0.0.1:${port}`);
  assert.deepEqual(ids, ["0001", "0000", "0002"]);
  const placed = await openUdpWire(threeNodes("raft", "--port={port}"), new FakeRouter());
  await placed.close();
  assert.deepEqual(placed.nodes[0]?.words, []);
});

test("a datagram arrives as it was sent, and only when the router delivers it", async (t) => {
  const { board, a, c } = await cluster(t);
  const text = `{"src": "0000", "dst": "0002", "leader": "FFFF", "type": "poll", "term": 1.0}`;
  a.sendText(text);
  await a.settle();
  await c.settle();
  assert.deepEqual(board.routes, ["0>2 poll"]);
  assert.deepEqual(board.passed[0]?.values, { leader: "FFFF", term: 1 });
  board.deliver(0);
  assert.equal(await c.next(), text);
});

test("a datagram to FFFF is passed once for each other node", async (t) => {
  const { board, b } = await cluster(t);
  b.send("FFFF", "poll");
  await b.settle();
  assert.deepEqual(board.routes, ["1>0 poll", "1>2 poll"]);
});

test("a datagram that is no message, or has an unknown receiver, gets a sentence", async (t) => {
  const { board, a } = await cluster(t);
  for (const text of ["{'dst': '0001'}", "", "[]", '{"dst": 1, "type": "a"}']) a.sendText(text);
  a.sendText(Buffer.from([0xff, 0, 0xfe]));
  a.send("0009", "poll");
  await a.settle();
  const topics = board.warnings.map(({ topic }) => topic);
  assert.deepEqual(topics, [...Array.from({ length: 5 }, () => "garbage"), "receiver"]);
  assert.match(board.warnings[0]?.sentence ?? "", /^0000 sent “\{'dst': '0001'\}”, and that is/);
  assert.deepEqual(board.passed, []);
});

test("another socket can neither speak for a node nor get its messages", async (t) => {
  const { board, socketFor, a, b } = await cluster(t);
  const other = socketFor(0);
  other.send("FFFF", "hello");
  other.send("0001", "poll");
  await until("two warnings", () => board.warnings[1]);
  b.send("0000", "real");
  await b.settle();
  assert.deepEqual(board.routes, ["1>0 real"]);
  board.deliver(0);
  assert.match(await a.next(), /"real"/);
  assert.deepEqual(other.got, []);
});

test("after a restart only the new process counts, from its hello on", async (t) => {
  const { board, wire, start, a, b, perform } = await cluster(t);
  b.send("0000", "poll");
  await b.settle();
  wire.ended(0);
  assert(!board.deliver(0));
  assert.equal((await perform(read)).kind, "refused");
  const again = await start(0);
  a.send("0001", "late");
  await again.settle();
  assert(board.deliver(0));
  assert.match(await again.next(), /"poll"/);
  assert.deepEqual([board.routes, board.warnings], [["1>0 poll"], []]);
});

test("a client of the course puts and gets, and an empty value means none", async (t) => {
  const { ask } = await cluster(t);
  const put = await ask(write);
  const { src, MID } = put.request;
  const envelope = { src, dst: "0000", leader: "FFFF", MID };
  assert.deepEqual(put.request, { ...envelope, type: "put", key: "k", value: "7" });
  assert.match(src, /^[\dA-F]{4}$/);
  assert.deepEqual(await put.respond("ok"), { kind: "ok" });
  const respondToRead = async (fields: object) => (await ask(read)).respond("ok", fields);
  assert.deepEqual(await respondToRead({ value: "7" }), { kind: "ok", value: "7" });
  for (const value of ["", [], null, -1]) {
    assert.deepEqual(await respondToRead({ value }), { kind: "ok", value: null });
  }
  assert.equal((await respondToRead({})).kind, "unknown");
});

test("a follower's redirect refuses a write, and names the leader", async (t) => {
  const { ask } = await cluster(t);
  const outcome = await (await ask(write)).respond("redirect", { leader: "0002" });
  const reply = "answered “redirect”.";
  assert.deepEqual(outcome, { kind: "refused", leader: 2, reply });
});

test("a write may still happen after fail, or after a redirect by a node that has led", async (t) => {
  const { a, b, ask } = await cluster(t);
  assert.equal((await (await ask(write)).respond("fail")).kind, "unknown");
  assert.equal((await (await ask(read)).respond("fail")).kind, "refused");
  assert.equal((await (await ask(write)).respond("redirect", {}, b)).kind, "unknown");

  const beforeLeading = await ask(write);
  a.send("0001", "beat", { leader: "0000" });
  await a.settle();
  const whileLeading = await ask(write);
  assert.equal((await whileLeading.respond("redirect", { leader: "0001" })).kind, "unknown");
  assert.equal((await beforeLeading.respond("redirect", { leader: "0001" })).kind, "unknown");
});

test("a write that the course's protocol cannot carry is refused", async (t) => {
  const { perform } = await cluster(t);
  for (const value of ["", "x".repeat(70_000)]) {
    assert.equal((await perform({ ...write, value })).kind, "refused");
  }
});
