import assert from "node:assert/strict";
import { test } from "node:test";
import {
  emptyView,
  termColourNumber,
  termColoursIn,
  termColoursOf,
  unstartedNodeView,
  type NodeView,
} from "../../../src/trace/index.ts";
import { log } from "../sources/live/logs.ts";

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

/** The colours of these terms. Each text has the terms of a node's log, and the node leads the last of them. */
function coloursWithLeaders(
  terms: readonly number[],
  logs: readonly string[],
  first: Partial<NodeView> = {},
) {
  const nodes = logs.map((text, at): [string, NodeView] => {
    const currentTerm = Number(text.split(" ").at(-1));
    const leader = {
      role: "leader",
      life: { kind: "running" },
      currentTerm,
      log: log(text),
    } as const;
    return [`n${at}`, { ...unstartedNodeView(`n${at}`), ...leader, ...(at === 0 && first) }];
  });
  const colours = termColoursIn({ ...emptyView, nodes: new Map(nodes) });
  return terms.map((term) => termColourNumber(term, colours));
}

test("a stale leader's term leaves its colour to a newer leader, until it no longer leads", () => {
  const [terms, logs] = [
    [1, 2, 3, 8],
    ["1 2", "1 2 3 8"],
  ];
  assert.deepEqual(coloursWithLeaders(terms, logs), [1, 4, 3, 2]);
  assert.deepEqual(coloursWithLeaders(terms, logs, { role: "follower" }), [1, 2, 3, 2]);
  assert.deepEqual(
    coloursWithLeaders(terms, logs, { life: unstartedNodeView("").life }),
    [1, 2, 3, 2],
  );
  assert.deepEqual(coloursWithLeaders([2, 9], ["1 2", "1 2 3 9"]), [2, 6]);
});

test("six leaders have six colours", () => {
  const terms = [2, 8, 14, 20, 26, 32];
  const colours = coloursWithLeaders(
    terms,
    terms.map((term) => `1 ${term}`),
  );
  assert.equal(new Set(colours).size, 6);
});
