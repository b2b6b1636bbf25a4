import assert from "node:assert/strict";
import { test } from "node:test";
import { copiedText } from "../../../../src/views/node-output/copied-text.ts";
import {
  decodeNodeOutputRequest,
  type NodeOutputRequest,
} from "../../../../src/views/node-output/decode-request.ts";
import {
  arrangementFor,
  nodeOutputModelAfter,
  readArrangement,
} from "../../../../src/views/node-output/model.ts";
import type {
  NodeOutputMetadata,
  NumberedLine,
} from "../../../../src/views/node-output/protocol.ts";

const metadata: NodeOutputMetadata = {
  nodes: [{ id: "n1", name: "node1", address: "127.0.0.1:8000", what: "leader", term: 2 }],
  moment: null,
  closeMillis: 300,
  hasEarlier: false,
  hasLater: false,
  hasFiles: true,
  termColours: {},
};

function line(at: number): NumberedLine {
  const said = { role: "leader", text: "LEADER IS NOW NODE 1", sign: "leads" } as const;
  return { at, seq: at, time: 1250, node: "n1", term: 2, ...said };
}

test("the page may ask for what it knows, and for nothing else", () => {
  const asked: readonly NodeOutputRequest[] = [
    { kind: "ready" },
    { kind: "travel", seq: 7 },
    { kind: "newest" },
    { kind: "look", at: 0 },
    { kind: "open", node: "n1" },
    { kind: "run", command: "startCluster" },
  ];
  for (const request of asked) assert.deepEqual(decodeNodeOutputRequest(request), request);
  for (const raw of [
    undefined,
    null,
    "ready",
    {},
    { kind: "travel" },
    { kind: "travel", seq: -1 },
    { kind: "travel", seq: 1.5 },
    { kind: "travel", seq: "7" },
    { kind: "look", at: Number.NaN },
    { kind: "open", node: 1 },
    { kind: "open", node: "n".repeat(201) },
    { kind: "run", command: "crashNode" },
    { kind: "run", command: "workbench.action.quit" },
  ]) {
    assert.equal(decodeNodeOutputRequest(raw), undefined, JSON.stringify(raw));
  }
});

test("lines that follow come to those that are there; other lines replace them", () => {
  const opened = { kind: "opened", metadata, before: [] } as const;
  const first = nodeOutputModelAfter({ kind: "loading" }, { ...opened, lines: [line(0)] });
  const second = nodeOutputModelAfter(first, { kind: "changed", metadata, lines: [line(1)] });
  const third = nodeOutputModelAfter(second, { ...opened, lines: [line(9)] });
  const numbers = [first, second, third].map((model) =>
    model.kind === "open" ? model.lines.map(({ at }) => at) : null,
  );
  assert.deepEqual(numbers, [[0], [0, 1], [9]]);
});

test("the nodes' outputs stand side by side where each can be read, unless the user has chosen", () => {
  assert.equal(arrangementFor(null, 3, 1440), "columns");
  assert.equal(arrangementFor(null, 3, 400), "merged");
  assert.equal(arrangementFor(null, 5, 1000), "merged");
  assert.equal(arrangementFor(null, 9, 1440), "merged");
  assert.equal(arrangementFor("columns", 9, 400), "columns");
  assert.equal(arrangementFor("merged", 3, 1440), "merged");
});

test("what was chosen is known after the window was loaded anew; what is not understood is not", () => {
  assert.equal(readArrangement({ arrangement: "merged" }), "merged");
  assert.equal(readArrangement({ arrangement: null }), null);
  for (const raw of [undefined, null, 1, {}, { arrangement: "rows" }]) {
    assert.equal(readArrangement(raw), null);
  }
});

test("a line that is copied tells on its own when, where and in which term it happened", () => {
  assert.equal(
    copiedText([line(0), line(1)], () => "node1"),
    [
      "1.250 | node1 | term 2 | leader    | LEADER IS NOW NODE 1",
      "1.250 | node1 | term 2 | leader    | LEADER IS NOW NODE 1",
    ].join("\n"),
  );
});
