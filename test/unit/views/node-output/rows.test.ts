import assert from "node:assert/strict";
import { test } from "node:test";
import type { NumberedLine } from "../../../../src/views/node-output/protocol.ts";
import { mergedRows, sideBySideRows, type Row } from "../../../../src/views/node-output/rows.ts";

/** Lines, each written as `time node text`. The text decides what the line stands for. */
function lines(...texts: readonly string[]): readonly NumberedLine[] {
  return texts.map((each, at) => {
    const [time = "", node = "", ...words] = each.split(" ");
    const text = words.join(" ");
    const sign = text === "crashed" ? "down" : text === "stands" ? "election" : null;
    const role = sign === "election" ? "candidate" : "follower";
    return { at, seq: at, time: Number(time), node, term: 1, role, text, sign };
  });
}

const columns = { nodes: ["n1", "n2", "n3"], closeMillis: 300, before: [] };

/** Writes each row as `time: text, text | text | text`. An empty cell is `·`. */
function drawn(rows: readonly Row[]): readonly string[] {
  return rows.map(({ time, cells }) => {
    const texts = cells.map(
      ({ lines: output }) => output.map(({ line }) => line.text).join(", ") || "·",
    );
    return `${time ?? ""}: ${texts.join(" | ")}`;
  });
}

test("what happens within a short time stands at the same height", () => {
  const output = lines("0 n1 a", "10 n1 b", "100 n2 c", "250 n3 d", "400 n2 e", "5000 n1 f");
  assert.deepEqual(drawn(sideBySideRows(output, columns)), [
    "0: a, b | c | d",
    "400: · | e | ·",
    "5000: f | · | ·",
  ]);
});

test("a crash and an election begin a new height, beside their time", () => {
  const output = lines(
    "0 n1 a",
    "0 n1 b",
    "200 n1 crashed",
    "210 n3 c",
    "350 n2 stands",
    "360 n3 d",
  );
  assert.deepEqual(drawn(sideBySideRows(output, columns)), [
    "0: a, b | · | ·",
    "200: crashed | · | c",
    "350: · | stands | d",
  ]);
});

test("nodes that crash together stand side by side", () => {
  const output = lines("0 n1 crashed", "2 n2 crashed", "4 n3 crashed");
  assert.deepEqual(drawn(sideBySideRows(output, columns)), ["0: crashed | crashed | crashed"]);
});

test("every line stands in a row once, and in each column they keep their order", () => {
  const output = lines(
    ...Array.from({ length: 300 }, (_, at) => `${at * 37} n${(at % 7) % 3 || 3} line ${at}`),
  );
  const rows = sideBySideRows(output, columns);
  for (const node of columns.nodes) {
    const column = rows.flatMap(({ cells }) => cells.filter((cell) => cell.node === node));
    assert.deepEqual(
      column.flatMap((cell) => cell.lines.map(({ line }) => line.at)),
      output.filter((line) => line.node === node).map(({ at }) => at),
    );
  }
  assert.equal(new Set(rows.map(({ key }) => key)).size, rows.length);
});

test("a column goes on to show what its node is where it says nothing", () => {
  const [before] = lines("0 n2 stands");
  assert(before);
  const output = lines("10 n1 crashed", "900 n3 a", "1800 n3 b");
  const rows = sideBySideRows(output, { ...columns, before: [before] });
  assert.deepEqual(
    rows.map(({ cells }) => cells.map(({ lane }) => lane?.what ?? null)),
    [
      ["down", "candidate", null],
      ["down", "candidate", "follower"],
      ["down", "candidate", "follower"],
    ],
  );
});

test("a node that crashed is down until it starts, whatever is told of it", () => {
  const output = lines(
    "0 n1 crashed",
    "0 n1 never answered the request to write x",
    "900 n2 a",
    "1800 n1 up",
  );
  const all = output.map((line) =>
    line.text === "up" ? { ...line, sign: "started" as const } : line,
  );
  const what = sideBySideRows(all, columns).map(({ cells }) => cells[0]?.lane?.what);
  assert.deepEqual(what, ["down", "down", "follower"]);
});

test("a term is named at its first line in a column", () => {
  const terms = [3, 4, 4];
  const output = lines("0 n1 a", "0 n1 b", "0 n1 c");
  const [row] = sideBySideRows(
    output.map((line, at) => ({ ...line, term: terms[at] ?? 0 })),
    columns,
  );
  assert.deepEqual(
    row?.cells[0]?.lines.map(({ isNewTerm }) => isNewTerm),
    [true, true, false],
  );
});

test("merged, each line has a row, and a time is told once", () => {
  const output = lines("0 n1 a", "0 n1 b", "5 n2 c");
  assert.deepEqual(drawn(mergedRows(output, columns)), ["0: a", ": b", "5: c"]);
});
