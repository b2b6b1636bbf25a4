import assert from "node:assert/strict";
import { test } from "node:test";
import { layOutColumns, maxColumns } from "../../../../../src/views/panel/log-table/columns.ts";
import { logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import {
  logTableDimensions,
  logTableHeight,
} from "../../../../../src/views/panel/log-table/dimensions.ts";
import type { DivergentCommand } from "../../../../../src/views/panel/protocol/protocol.ts";
import { nodeWithEntries, picture } from "../pictures.ts";

const measure = (text: string) => text.length * 7;

/** The columns of two logs with these commands, in this much room. */
function placed(
  room: number,
  commands: readonly string[],
  first: number | null = null,
  others: readonly DivergentCommand[] = [],
) {
  const [last, terms] = [commands.length, commands.map(() => 1)];
  const logTable = { first: 1, last, rows: { n1: terms, n2: terms }, commands, others };
  const nodes = ["n1", "n2"].map((id) => nodeWithEntries(id, last, last));
  const options = { left: 0, right: room, first, measure };
  const { model, lefts, widths } = layOutColumns(
    logTableModel(picture(nodes, { logTable })),
    options,
  );
  return { indexes: model.columns.map(({ index }) => index), widths, end: lefts.at(-1) ?? 0 };
}

const forty = Array.from({ length: 40 }, (_, at) => `x=${at % 10}`);

test("at every width the columns fit, the newest is among them, and the host is asked for enough", () => {
  const mixed = Array.from({ length: 90 }, (_, at) => "x".repeat((at * 17) % 40));
  for (const commands of [mixed, mixed.map(() => "no-op")]) {
    for (let room = 60; room < 1700; room += 37) {
      const { indexes, end } = placed(room, commands);
      assert(end <= room && indexes.length <= maxColumns(room), `${room} pixels`);
      assert.equal(indexes.at(-1), 90);
    }
  }
});

test("a no-op is narrow however much room there is, and commands keep their width", () => {
  const log = ["no-op", "x=1", "no-op", "x=2"];
  assert.deepEqual(placed(400, log).widths, [27, 56, 27, 56]);
  assert.deepEqual(placed(170, log).widths, [27, 56, 27, 56]);
});

test("a long log shows its end, with whole commands", () => {
  assert.deepEqual(placed(180, forty), { indexes: [38, 39, 40], widths: [56, 56, 56], end: 168 });
});

test("seven short entries with their terms fit into 400 pixels", () => {
  assert.equal(placed(400, forty).indexes.length, 7);
});

test("scrolled back, the table begins at that index, but leaves no room empty", () => {
  assert.deepEqual(placed(180, forty, 5).indexes, [5, 6, 7]);
  assert.deepEqual(placed(180, forty, 39).indexes, [38, 39, 40]);
});

test("a column is as wide as the longest of its commands, up to a limit", () => {
  const widthWith = (command: string) =>
    placed(900, ["x=1"], null, [{ node: "n2", index: 1, command }]).end;
  assert(widthWith("x=100") > widthWith("x=2"));
  assert.equal(widthWith("x".repeat(100)), widthWith("x".repeat(400)));
});

test("a long command is cut only where there is no room for it", () => {
  const long = `name="${"x".repeat(20)}"`;
  const widthAmong = (length: number) =>
    placed(
      500,
      Array.from({ length }, () => long),
    ).widths[0] ?? 0;
  assert(widthAmong(2) > measure(long));
  assert(widthAmong(5) < measure(long));
  assert.equal(widthAmong(9), widthAmong(20));
});

/** The term that each column in sight shows, or `·`. Each log is the list of its terms. */
function denseTerms(
  room: number,
  logs: readonly (readonly number[])[],
  noOpAt = 0,
  first: number | null = null,
) {
  const last = Math.max(...logs.map(({ length }) => length));
  const commands = forty
    .slice(0, last)
    .map((command, at) => (at + 1 === noOpAt ? "no-op" : command));
  const rows = Object.fromEntries(logs.map((terms, at) => [`n${at + 1}`, terms]));
  const nodes = logs.map(({ length }, at) => nodeWithEntries(`n${at + 1}`, length, 1));
  const model = logTableModel(
    picture(nodes, { logTable: { first: 1, last, rows, commands, others: [] } }),
  );
  const columns = layOutColumns(model, { left: 0, right: room, first, measure, isDense: true });
  assert((columns.lefts.at(-1) ?? 0) <= room);
  return columns.showsTerms.map((isShown) => (isShown ? "t" : "·")).join("");
}

test("dense cells leave out a term that repeats, but the first column in sight keeps it", () => {
  const log = forty.map(() => 1);
  assert.equal(denseTerms(173, [log, log]), "t····");
  assert.equal(denseTerms(172, [log, log]), "t···");
  assert.equal(denseTerms(173, [log, log], 0, 7), "t····");
});

test("a new term, a no-op and a column with two terms keep their terms in dense cells", () => {
  assert.equal(denseTerms(400, [[1, 1, 2, 2]]), "t·t·");
  assert.equal(denseTerms(400, [[1, 1, 1, 1]], 3), "t·t·");
  assert.equal(
    denseTerms(400, [
      [1, 1, 1, 1],
      [1, 1, 2, 2],
    ]),
    "t·tt",
  );
  assert.equal(
    denseTerms(400, [
      [1, 1, 1, 1],
      [1, 1],
    ]),
    "t···",
  );
});

test("nine low rows need at most 200 pixels in all", () => {
  assert(logTableHeight(logTableDimensions({ rowSize: "low" }), 9) <= 200);
});

test("in a narrow table, long commands are cut to a few letters, but not the newest", () => {
  const { widths } = placed(400, Array(20).fill("x".repeat(30)));
  assert.deepEqual(widths, [80, 80, 80, 145]);
});

test("the newest command takes no room from the last four columns, nor from a log that is whole", () => {
  const long = (count: number) => Array(count).fill("x".repeat(30));
  assert.deepEqual(placed(330, long(20)).widths, [80, 80, 80, 90]);
  assert.deepEqual(placed(250, long(20)).widths, [80, 80, 90]);
  assert.deepEqual(placed(420, long(5)).widths, [80, 80, 80, 80, 100]);
  assert.deepEqual(placed(450, long(4)).widths, [110, 110, 110, 120]);
});
