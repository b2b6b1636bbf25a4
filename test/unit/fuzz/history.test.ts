import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { Operation } from "../../../src/rules/linearizability/index.ts";
import { decodeHistory, encodeOperation } from "../../../tools/fuzz/index.ts";
import { generateSingleCopyHistory } from "../../support/single-copy.ts";

const get: Operation = {
  client: "a",
  op: "get",
  key: "x",
  value: null,
  call: 1,
  ret: 2.5,
  result: "1",
};
const line = '{"client":"a","op":"get","key":"x","value":null,"call":1,"ret":2.5,"result":"1"}';

/** The problems in a history, each as `line: text`. */
function problems(text: string): readonly string[] {
  return decodeHistory(text).problems.map((problem) => `${problem.line}: ${problem.text}`);
}

test("an operation is a line of JSON with all its members", () => {
  assert.equal(encodeOperation(get), line);
  assert.deepEqual(decodeHistory(line), { operations: [get], problems: [] });
});

test("what is written of a history is read back", () => {
  const ops = ["get", "put", "append", "cas"] as const;
  const load = { clients: 5, operations: 200, keys: 3, unknown: 0.2, ops };
  for (let seed = 1; seed <= 10; seed++) {
    const operations = generateSingleCopyHistory({ ...load, seed });
    const text = operations.map(encodeOperation).join("\n");
    assert.deepEqual(decodeHistory(text), { operations, problems: [] });
  }
});

test("blank lines and the line ends of Windows say nothing", () => {
  assert.deepEqual(decodeHistory(`\n${line}\r\n\n${line}\n`), {
    operations: [get, get],
    problems: [],
  });
});

test("a line that is no operation is told with its number, and the others are read", () => {
  assert.deepEqual(problems(`${line}\nx\n${line}\n{}`).length, 2);
  assert.deepEqual(decodeHistory(`${line}\nx\n${line}\n{}`).operations, [get, get]);
  assert.deepEqual(problems(`${line}\nx`), ["2: not JSON"]);
});

test("an operation that cannot be is a problem", () => {
  const bad: readonly (readonly [string, string, RegExp])[] = [
    ['"op":"get"', '"op":"delete"', /^1: op: /],
    ['"value":null', '"value":"1"', /^1: value: /],
    ['"client":"a",', "", /^1: client: /],
    ['"call":1', '"call":1,"node":"n1"', /^1: node: /],
    ['"call":1', '"call":"1"', /^1: call: /],
    ['"call":1', '"call":1e999', /^1: call: /],
    ['"call":1', '"call":3', /^1: ret: the answer comes before the call$/],
    ['"ret":2.5', '"ret":null', /^1: result: nobody can know it without a ret$/],
  ];
  for (const [from, to, expected] of bad) {
    assert.match(problems(line.replace(from, to)).join(), expected, to);
  }
  const cas = { ...get, op: "cas", value: { from: null, to: "1" } };
  assert.deepEqual(problems(JSON.stringify({ ...cas, result: null })), [
    "1: result: a cas has one",
  ]);
  assert.deepEqual(problems(JSON.stringify({ ...cas, result: null, ret: null })), []);
});

test("of very many problems the last says that there are more", () => {
  const all = problems("x\n".repeat(5000));
  assert.equal(all.length, 1000);
  assert.equal(all.at(-1), "1000: there are more problems");
});

test("no text makes the decoder throw", async () => {
  const text = fc.oneof(
    fc.string(),
    fc.json(),
    fc.object().map((value) => JSON.stringify({ ...get, ...value })),
  );
  await fc.assert(
    fc.property(fc.array(text), (lines) => {
      const { operations, problems: found } = decodeHistory(lines.join("\n"));
      assert(operations.length + found.length <= lines.join("\n").split("\n").length);
    }),
  );
});
