import assert from "node:assert/strict";
import { test } from "node:test";
import {
  columnsThatFit,
  commandWidths,
  placeColumns,
} from "../../../../../src/views/panel/log-table/columns.ts";
import type { LogTableCell } from "../../../../../src/views/panel/log-table/model.ts";
import { logTableShape } from "../../../../../src/views/panel/log-table/shape.ts";

const full = logTableShape(5, { isNarrow: false, isLow: false });

function cell(command: string, term = 1): LogTableCell {
  const known = { isApplied: false, isSaved: true, isBroken: false };
  return { kind: "committed", term, command, ...known };
}

/** What each column shows in a log table of this width, with as many entries as fit. */
function shown(width: number, commands: readonly string[], chosen: number | null = null): string {
  const fitting = commands.slice(-columnsThatFit(full, width));
  const columns = fitting.map((command) => [cell(command)]);
  const wanted = commandWidths(columns, full, width);
  const { hasCommand } = placeColumns(full, width, wanted, chosen);
  return fitting.map((command, at) => (hasCommand[at] === true ? command : "-")).join(" ");
}

test("columns and the one that nextIndex points at fit into the width, at every size", () => {
  for (const nodes of [1, 5, 9, 10, 25, 31, 32, 50]) {
    for (const isNarrow of [true, false]) {
      for (let width = isNarrow ? 290 : 420; width < 1700; width += 37) {
        for (const isLow of [true, false]) {
          const shape = logTableShape(nodes, { isNarrow, isLow });
          const count = columnsThatFit(shape, width);
          const wanted = Array.from({ length: count }, (_, at) => 30 + ((at * 17) % 70));
          const { lefts, widths } = placeColumns(shape, width, wanted, count >> 1);
          const end = (lefts.at(-1) ?? 0) + (widths.at(-1) ?? 0);
          assert(end + shape.right <= width + 0.001, `${nodes} nodes at ${width}: ${end}`);
        }
      }
    }
  }
});

test("a short log shows what every entry says", () => {
  assert.equal(shown(560, ["no-op", "x=1", "x=2", "y=7"]), "no-op x=1 x=2 y=7");
});

test("of a long log the newest entries say what they are, those before them their terms", () => {
  const long = Array.from({ length: 60 }, (_, at) => `x=${at % 10}`);
  const told = shown(800, long).split(" ");
  assert(told.length >= 16, "older entries are still in sight");
  assert.deepEqual(told.slice(-10), long.slice(-10));
  assert.equal(told[0], "-");
});

test("beside the cluster in a window of 1000 pixels, ten short entries say what they are", () => {
  const ten = Array.from({ length: 10 }, (_, at) => `x=${at}`);
  assert.equal(shown(560, ten), ten.join(" "));
});

test("an older entry that is chosen says what it is, too", () => {
  const long = Array.from({ length: 60 }, () => "x=1");
  assert.equal(shown(800, long)[0], "-");
  assert.equal(shown(800, long, 0).split(" ")[0], "x=1");
});

test("a column is as wide as the longest of its commands, up to a limit", () => {
  const widthOf = (...commands: readonly string[]) =>
    commandWidths([commands.map((command) => cell(command))], full, 900)[0] ?? 0;
  assert(widthOf("x=1", "x=100") > widthOf("x=1"));
  assert.equal(widthOf("x".repeat(100)), widthOf("x".repeat(400)));
});

test("a long command is cut only where there is no room for it", () => {
  const long = `name="${"x".repeat(20)}"`;
  const widthAmong = (count: number) =>
    commandWidths(
      Array.from({ length: count }, () => [cell(long)]),
      full,
      620,
    )[0] ?? 0;
  const whole = long.length * 6.6;
  assert(widthAmong(2) > whole);
  assert(widthAmong(5) < whole);
  assert.equal(widthAmong(5), widthAmong(9));
});

test("rows too low for words show terms alone", () => {
  const low = logTableShape(25, { isNarrow: false, isLow: false });
  const { hasCommand } = placeColumns(low, 900, [40, 40, 40]);
  assert.deepEqual(hasCommand, [false, false, false]);
});
