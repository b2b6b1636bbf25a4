import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClientOperation, ClientOutcome } from "../../../../../src/features/own-nodes/wire.ts";
import { openMaelstromWire } from "../../../../../src/features/own-nodes/wires/maelstrom/index.ts";
import { FakeRouter, threeNodes } from "./fake-router.ts";

const line = (src: string, dest: string, body: object) => JSON.stringify({ src, dest, body });

/** Three nodes that have answered init. A test prints for them, and reads their stdin. */
async function cluster() {
  const board = new FakeRouter();
  const wire = await openMaelstromWire(threeNodes("raft"), board);
  const start = (node: number) => {
    const process = { stdin: [] as string[], print: (_line: string): void => {} };
    wire.started(node, {
      write: (text) => process.stdin.push(text) > 0,
      onLine: (listener) => void (process.print = listener),
    });
    return process;
  };
  const ready = (node: number) => {
    const process = start(node);
    process.print(line(`n${node}`, "c0", { type: "init_ok", in_reply_to: 1 }));
    process.stdin.length = 0;
    return process;
  };
  const [n0, n1, n2] = [ready(0), ready(1), ready(2)];
  /** Asks n0, and returns the outcome and the request that n0 has got. */
  const ask = (operation: ClientOperation, signal = new AbortController().signal) => {
    assert(wire.client !== undefined);
    const outcome = wire.client.perform(0, operation, signal);
    const request: { src: string; body: { msg_id: number } } = JSON.parse(n0.stdin.at(-1) ?? "");
    const respond = (body: object, by = n0) =>
      by.print(line("n0", request.src, { ...body, in_reply_to: request.body.msg_id }));
    return { outcome, request, respond };
  };
  return { board, wire, start, n0, n1, n2, ask };
}

const write = { kind: "write", key: "1", value: "7" } as const;
const read = { kind: "read", key: "1" } as const;

test("a Maelstrom node gets init, and nothing else until it has answered", async () => {
  const { board, wire, start, n0 } = await cluster();
  wire.ended(1);
  n0.print(line("n0", "n1", { type: "ping" }));
  assert(!board.deliver(0));
  const again = start(1);
  assert(!board.deliver(0));
  const early = await wire.client?.perform(1, read, new AbortController().signal);
  assert.equal(early?.kind, "refused");
  const init = { type: "init", msg_id: 1, node_id: "n1", node_ids: ["n0", "n1", "n2"] };
  assert.deepEqual(again.stdin, [`{"id":4,${line("c0", "n1", init).slice(1)}\n`]);
  again.print(line("n1", "c0", { type: "init_ok", in_reply_to: 1 }));
  assert(board.deliver(0));
  assert.deepEqual(board.warnings, []);
});

test("a line arrives as it was printed, with an id, and only when the router delivers it", async () => {
  const { board, n0, n2 } = await cluster();
  const text = `{"src": "n0", "dest": "n2", "body": {"type": "poll", "msg_id": 4, "term": 2, "nonce": 9007199254740993}}`;
  n0.print(`${text}\r`);
  assert.deepEqual(board.routes, ["0>2 poll"]);
  assert.deepEqual(board.passed[0]?.values, { term: 2, nonce: 2 ** 53 });
  assert.deepEqual(n2.stdin, []);
  board.deliver(0);
  assert.deepEqual(n2.stdin, [`{"id":3,${text.slice(1)}\n`]);
});

test("in_reply_to ties a reply to its request, unless two requests have that id", async () => {
  const { board, n0, n1, n2 } = await cluster();
  n0.print(line("n0", "n1", { type: "poll", msg_id: 5 }));
  n2.print(line("n2", "n1", { type: "poll", msg_id: 5 }));
  n0.print(line("n0", "n1", { type: "poll", msg_id: 6 }));
  n0.print(line("n0", "n1", { type: "poll", msg_id: 6 }));
  for (const id of [0, 1, 2, 3]) board.deliver(id);
  n1.print(line("n1", "n2", { type: "poll_ok", in_reply_to: 5 }));
  n1.print(line("n1", "n0", { type: "poll_ok", in_reply_to: 5 }));
  n1.print(line("n1", "n0", { type: "poll_ok", in_reply_to: 6 }));
  n1.print(line("n1", "n0", { type: "poll_ok", in_reply_to: 99 }));
  const ties = board.passed.slice(4).map(({ replyTo }) => replyTo);
  assert.deepEqual(ties, [1, 0, undefined, undefined]);
});

test("of many requests without a reply, only the newest are remembered", async () => {
  const { board, n0, n1 } = await cluster();
  for (let id = 0; id < 9000; id++) {
    n0.print(line("n0", "n1", { type: "poll", msg_id: id }));
    board.deliver(id);
  }
  for (const id of [0, 5000]) n1.print(line("n1", "n0", { type: "poll_ok", in_reply_to: id }));
  const ties = board.passed.slice(9000).map(({ replyTo }) => replyTo);
  assert.deepEqual(ties, [undefined, 5000]);
});

test("several messages on one line are all carried, whatever their strings hold", async () => {
  const { board, n0, n1 } = await cluster();
  const first = line("n0", "n1", { type: "a", text: '}}"{\\' });
  n0.print(`${first}${line("n0", "n2", { type: "b" })} ${line("n0", "n1", { type: "c" })}`);
  n0.print("");
  assert.deepEqual(board.routes, ["0>1 a", "0>2 b", "0>1 c"]);
  board.deliver(0);
  assert.deepEqual(n1.stdin, [`{"id":3,${first.slice(1)}\n`]);
  assert.deepEqual(board.warnings, []);
});

test("a body between nodes may have any form, and is named by what it has", async () => {
  const { board, n0, n1 } = await cluster();
  const bodies = [
    { rpc: "poll", term: 2, msg_id: 1 },
    { type: 3, term: 2 },
    { Poll: { term: 2 } },
    ["poll", 2],
    { term: 2, message: "no leader" },
    { message: "too old", term: 3 },
    { term: 2 },
  ];
  for (const body of bodies) n0.print(line("n0", "n1", body));
  const names = board.passed.map(({ name }) => name);
  assert.deepEqual(names.slice(0, 4), ["poll", "type 3", "Poll", "untyped"]);
  assert.match(names[4] ?? "", /^untyped \d+$/);
  assert.equal(names[5], names[4]);
  assert.notEqual(names[6], names[4]);
  assert.deepEqual(
    board.passed.map(({ values }) => values),
    [{ term: 2 }, { term: 2 }, { term: 2 }, ...bodies.slice(3)],
  );
  for (const id of bodies.keys()) board.deliver(id);
  assert.deepEqual(
    n1.stdin.map((text): unknown => JSON.parse(text).body),
    bodies,
  );
  assert.deepEqual(board.warnings, []);
});

test("what is no message becomes node output, with a sentence", async () => {
  const { board, n1 } = await cluster();
  const garbage = [
    "became leader",
    "[1, 2]",
    "null",
    '{"dest": "n0"}',
    '{"dest": 3, "body": {"type": "a"}}',
    '{"dest": "n0", "body": {"type": "a"',
    "{".repeat(100_000),
  ];
  for (const each of garbage) n1.print(each);
  n1.print(`${line("n1", "n0", { type: "a" })}done`);
  assert.deepEqual(board.printed, [...garbage, "done"]);
  assert.deepEqual(board.routes, ["1>0 a"]);
  assert.match(board.warnings[0]?.sentence ?? "", /^n1 printed “became leader” to stdout/);
  assert(board.warnings.every(({ sentence }) => sentence.length < 300));
});

test("a line to an unknown receiver gets a sentence, and goes nowhere", async () => {
  const { board, n0 } = await cluster();
  n0.print(line("n0", "n7", { type: "a" }));
  assert.deepEqual(
    board.warnings.map(({ sentence }) => sentence),
    ["n0 sent a message to “n7”, which is neither a node nor a client. The nodes are n0, n1, n2."],
  );
  assert.deepEqual([board.passed, board.printed], [[], []]);
});

test("a request to a service of Maelstrom gets an error, and the user a sentence", async () => {
  const { board, n0 } = await cluster();
  n0.print(line("n0", "lin-kv", { type: "read", key: 1, msg_id: 3 }));
  assert.match(board.warnings[0]?.sentence ?? "", /service lin-kv\. Raft Lab has no such/);
  assert.match(
    n0.stdin.join(""),
    /^\{"id":3,"src":"lin-kv".*"type":"error","in_reply_to":3,"code":10/,
  );
});

test("a line to the node itself skips the router, and an ended process is not heard", async () => {
  const { board, wire, n0 } = await cluster();
  n0.print(line("n0", "n0", { type: "tick" }));
  assert.equal(n0.stdin.length, 1);
  wire.ended(0);
  n0.print(line("n0", "n1", { type: "late" }));
  assert.deepEqual(board.passed, []);
});

test("a Maelstrom client sends integers as numbers, and other texts as strings", async () => {
  const { ask } = await cluster();
  assert.deepEqual(ask(write).request.body, { type: "write", key: 1, value: 7, msg_id: 1 });
  const { body } = ask({ kind: "write", key: "x", value: "007" }).request;
  assert.deepEqual(body, { type: "write", key: "x", value: "007", msg_id: 2 });
});

test("only an error that promises it counts as an operation that has not happened", async () => {
  const { ask } = await cluster();
  const error = (code: unknown) => ({ type: "error", code });
  const cases: readonly (readonly [ClientOperation, object, ClientOutcome])[] = [
    [{ kind: "write", key: "1", from: "2", value: "3" }, { type: "cas_ok" }, { kind: "ok" }],
    [
      { kind: "write", key: "1", from: "2", value: "3" },
      { type: "error", code: 22 },
      { kind: "differs" },
    ],
    [write, { type: "write_ok" }, { kind: "ok" }],
    [read, { type: "read_ok", value: 7 }, { kind: "ok", value: "7" }],
    [read, { type: "read_ok", value: "a" }, { kind: "ok", value: "a" }],
    [read, { type: "read_ok", value: null }, { kind: "ok", value: null }],
    [read, error(20), { kind: "ok", value: null }],
    [write, error(20), { kind: "refused", reply: "answered with error 20." }],
    [write, error(22), { kind: "refused", reply: "answered with error 22." }],
    [write, error(11), { kind: "refused", reply: "answered with error 11." }],
    [write, error(0), { kind: "unknown", reply: "answered with error 0." }],
    [write, error(13), { kind: "unknown", reply: "answered with error 13." }],
    [write, error(1000), { kind: "unknown", reply: "answered with error 1000." }],
    [write, error("11"), { kind: "unknown", reply: "answered with an error." }],
    [write, { type: "read_ok" }, { kind: "unknown", reply: "answered “read_ok”." }],
  ];
  for (const [operation, body, expected] of cases) {
    const { outcome, respond } = ask(operation);
    respond(body);
    assert.deepEqual(await outcome, expected);
  }
});

test("a forwarded request goes through the router, and its receiver may respond", async () => {
  const { board, n0, n2, ask } = await cluster();
  const { outcome, request, respond } = ask(write);
  n0.print(line(request.src, "n2", request.body));
  assert.deepEqual(board.routes, ["0>2 write"]);
  respond({ type: "write_ok" }, n2);
  assert.deepEqual(await outcome, { kind: "ok" });
});

test("a client that got no response never asks again, and its late response is ignored", async () => {
  const { wire, ask } = await cluster();
  const timeout = new AbortController();
  const first = ask(write, timeout.signal);
  timeout.abort();
  assert.equal((await first.outcome).kind, "unknown");
  const second = ask(write);
  assert.notEqual(second.request.src, first.request.src);
  first.respond({ type: "write_ok" });
  await wire.close();
  assert.equal((await second.outcome).kind, "unknown");
});

test("a client's message has an id, and a node that forwards it whole adds no second one", async () => {
  const { board, n0, n1, ask } = await cluster();
  ask(write);
  const forwarded = (n0.stdin[0] ?? "").replace('"dest":"n0"', '"dest":"n1"');
  assert.match(forwarded, /^\{"id":3,"src":"c1"/);
  n0.print(forwarded.trim());
  board.deliver(0);
  assert.deepEqual(n1.stdin, [forwarded]);
});

test("JSON that is too deep gets a sentence with the limit", async () => {
  const { board, n0 } = await cluster();
  const inner: unknown = JSON.parse(`${"[".repeat(70)}${"]".repeat(70)}`);
  n0.print(line("n0", "n1", { type: "wrapped", inner }));
  assert.match(board.warnings[0]?.sentence ?? "", /its JSON is nested deeper than 64 levels/);
  assert.deepEqual(board.passed, []);
});
