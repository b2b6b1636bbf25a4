import assert from "node:assert/strict";
import { test } from "node:test";
import { termColourNumber, termColoursOf } from "../../../src/trace/index.ts";

/** The colours of the first log's terms. */
function coloursOf(...logs: readonly (readonly number[])[]): readonly number[] {
  const colours = termColoursOf(logs);
  return (logs[0] ?? []).map((term) => termColourNumber(term, colours));
}

test("a term keeps its default colour unless the term before it has that colour", () => {
  assert.deepEqual(coloursOf([1, 2, 6, 7, 9]), [1, 2, 6, 1, 3]);
  assert.deepEqual(coloursOf([1, 7, 8]), [1, 4, 2]);
  assert.deepEqual(coloursOf([1, 7, 10]), [1, 4, 1]);
});

test("neighbours differ in every log of terms up to 14, and no later entry changes a colour", () => {
  const all = Array.from({ length: 14 }, (_, at) => at + 1);
  for (let chosen = 0; chosen < 2 ** all.length; chosen++) {
    const terms = all.filter((_, at) => (chosen >> at) & 1);
    const colours = coloursOf(terms);
    assert(
      colours.every((colour, at) => colour !== colours[at - 1]),
      terms.join(),
    );
    assert.deepEqual(coloursOf(terms.slice(0, -1)), colours.slice(0, -1));
  }
});

test("a log that begins after a snapshot takes its colours from the longer logs", () => {
  assert.deepEqual(coloursOf([7, 10], [1, 7]), [4, 1]);
});
