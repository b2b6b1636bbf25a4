import assert from "node:assert/strict";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { NodeProcess } from "../../../../src/features/own-nodes/processes/index.ts";
import { openRaftosWire } from "../../../../src/features/own-nodes/wires/raftos/index.ts";
import { debianPython } from "../../../../tools/setup/python.mjs";
import { until } from "../../../support/until.ts";
import { FakeRouter, threeNodes } from "../unit/wires/fake-router.ts";

const folder = join(import.meta.dirname, "raftos-stand-in");

test("the shim sends the messages of an unchanged program through the router", async (t) => {
  const board = new FakeRouter();
  const wire = await openRaftosWire(threeNodes("{port}"), board);
  t.after(() => wire.close());
  const addresses = wire.nodes.map(({ address }) => address);
  const ports = addresses.map((address) => address.replace("127.0.0.1:", ""));
  const start = async (node: number, ...searchPath: readonly string[]) => {
    const added = wire.nodes[node]?.environment ?? {};
    const PYTHONPATH = [added["PYTHONPATH"], ...searchPath].join(delimiter);
    const words = [debianPython, "-B", "node.py", ports[node] ?? "", ports[1 - node] ?? ""];
    const lines: string[] = [];
    const process = new NodeProcess(
      { words, folder, environment: { ...added, PYTHONPATH } },
      { printed: (line) => lines.push(line) },
    );
    t.after(() => process.kill());
    wire.started(node, { write: () => false, onLine() {} });
    const printed = (beginning: string) =>
      until(`the line ${beginning}`, () => lines.find((line) => line.startsWith(beginning)));
    await printed("got ready");
    return { process, lines, printed };
  };
  const [a, b] = await Promise.all([start(0, join(folder, "site")), start(1)]);

  await t.test("the user's own sitecustomize still runs", () => {
    assert.equal(a.lines[0], "own sitecustomize");
    assert.equal(b.lines.length, 1);
  });

  a.process.write("large\nfail\nask\n");
  await until("two messages", () => board.passed[1]);

  await t.test("a message that is too large for UDP fails as it would without us", async () => {
    assert.equal(await a.printed("error"), "error Message too long");
    assert.deepEqual(board.routes, ["0>1 fail", "0>1 ask"]);
  });

  await t.test("values arrive exactly, also after the handler has failed", async () => {
    assert.deepEqual(board.passed[1]?.values, { long: 2 ** 64, odd: "nan" });
    board.deliver(0);
    board.deliver(1);
    assert.equal(await b.printed("got ask"), `got ask 18446744073709551617 nan ${addresses[0]}`);
    await b.printed("ValueError: a bug in the handler");
  });

  await t.test("a reply is tied to its request", async () => {
    const { name, replyTo } = await until("the reply", () => board.passed[2]);
    assert.deepEqual([name, replyTo], ["answer", 1]);
  });

  await t.test("the error of raftos at each applied entry takes one line", async () => {
    const before = b.lines.length;
    a.process.write("apply\n");
    await until("the message", () => board.passed[3]);
    board.deliver(3);
    await b.printed("AttributeError: module 'asyncio.futures'");
    assert.equal(b.lines.length, before + 1);
  });
});
