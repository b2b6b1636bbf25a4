import assert from "node:assert/strict";
import { test } from "node:test";
import {
  firstIndexAfterScroll,
  positionAfterKey,
} from "../../../../../src/views/panel/log-table/scrolling.ts";
import { cellLabel } from "../../../../../src/views/panel/log-table/labels.ts";
import { logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import { nodeWithEntries, picture } from "../pictures.ts";

const state = { first: null, last: 100, fit: 20 };
const size = { rows: 5, first: 81, last: 100, columns: 20 };

test("scrolling back from the end leaves it, and scrolling on again follows it", () => {
  assert.equal(firstIndexAfterScroll(state, -1), 80);
  assert.equal(firstIndexAfterScroll({ ...state, first: 80 }, 1), null);
});

test("scrolling stops at the first entry", () => {
  assert.equal(firstIndexAfterScroll({ ...state, first: 3 }, -10), 1);
});

test("logs that fit are always followed", () => {
  assert.equal(firstIndexAfterScroll({ first: null, last: 5, fit: 20 }, -3), null);
});

test("arrows go from cell to cell and from row to row, and up to the heads", () => {
  assert.deepEqual(positionAfterKey("ArrowRight", { row: 0, index: 90 }, size), {
    row: 0,
    index: 91,
  });
  assert.deepEqual(positionAfterKey("ArrowLeft", { row: 0, index: 90 }, size), {
    row: 0,
    index: 89,
  });
  assert.deepEqual(positionAfterKey("ArrowDown", { row: 4, index: 90 }, size), {
    row: 4,
    index: 90,
  });
  assert.deepEqual(positionAfterKey("ArrowUp", { row: 0, index: 90 }, size), {
    row: -1,
    index: 90,
  });
});

test("an arrow at the edge of the window goes on beyond it, and not beyond the logs", () => {
  assert.deepEqual(positionAfterKey("ArrowLeft", { row: 0, index: 81 }, size), {
    row: 0,
    index: 80,
  });
  assert.deepEqual(positionAfterKey("ArrowRight", { row: 0, index: 100 }, size), {
    row: 0,
    index: 100,
  });
});

test("before the first entry stands the label of the row, and above the labels there is no head", () => {
  const start = { ...size, first: 1 };
  assert.deepEqual(positionAfterKey("ArrowLeft", { row: 2, index: 1 }, start), {
    row: 2,
    index: null,
  });
  assert.deepEqual(positionAfterKey("ArrowUp", { row: 0, index: null }, start), {
    row: 0,
    index: null,
  });
});

test("a key that means nothing here is left to others", () => {
  assert.equal(positionAfterKey("a", { row: 0, index: 90 }, size), null);
});

test("with empty logs the keys reach the labels only", () => {
  const empty = { rows: 5, first: 1, last: 0, columns: 0 };
  assert.deepEqual(positionAfterKey("ArrowDown", { row: 0, index: null }, empty), {
    row: 1,
    index: null,
  });
  assert.equal(positionAfterKey("ArrowRight", { row: 0, index: null }, empty), null);
  assert.equal(positionAfterKey("End", { row: 0, index: null }, empty), null);
});

test("a cell is named by index, term, node and status", () => {
  const nodes = [nodeWithEntries("n1", 14, 12, { savedIndex: 12 }), nodeWithEntries("n2", 13, 12)];
  const logTable = {
    first: 13,
    last: 14,
    rows: { n1: [3, 3], n2: [3] },
    commands: ["x=1", "x=2"],
    others: [],
  };
  const model = logTableModel(picture(nodes, { logTable }));
  const [row, other] = model.rows;
  assert(row !== undefined && other !== undefined);
  const label = cellLabel(model, row, 0, { name: "n1" });
  assert.equal(label, "index 13, x=1, term 3, on n1: uncommitted, not durable");
  assert.equal(cellLabel(model, other, 1, { name: "n2" }), "index 14, on n2: missing");
});
