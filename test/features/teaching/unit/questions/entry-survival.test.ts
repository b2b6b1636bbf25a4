import assert from "node:assert/strict";
import { test } from "node:test";
import {
  electableNodesWithoutEntry,
  findGuardEntry,
} from "../../../../../src/features/teaching/questions/entry-survival.ts";

/** Logs and the entry are written as in the paper's figures, one digit for each term. */
function fateOf(entry: string, ...logs: readonly string[]): { rivals: string; guard: string } {
  const termsOf = (digits: string): number[] => Array.from(digits, Number);
  const nodes = logs.map((log, at) => ({ id: `n${at + 1}`, currentTerm: 9, log: termsOf(log) }));
  return {
    rivals: electableNodesWithoutEntry(termsOf(entry), nodes)
      .map(({ id }) => id)
      .join(" "),
    guard: findGuardEntry(termsOf(entry), nodes)?.join("") ?? "",
  };
}

void test("an old entry on a majority can be lost, as in Figure 8 (c)", () => {
  assert.deepEqual(fateOf("12", "124", "12", "12", "1", "13"), { rivals: "n5", guard: "" });
});

void test("a newer entry on a majority guards the old one, as in Figure 8 (e)", () => {
  assert.deepEqual(fateOf("12", "124", "124", "124", "1", "13"), { rivals: "", guard: "124" });
});

void test("an old entry on a majority guards itself if no log without it ends in a later term", () => {
  assert.deepEqual(fateOf("12", "124", "12", "111"), { rivals: "", guard: "12" });
});

void test("a node that lacks an entry is no rival if it cannot win", () => {
  assert.deepEqual(fateOf("123", "123", "12", "1"), { rivals: "n2", guard: "" });
});

void test("an entry that only a chain of leaders can lose has neither a rival nor a guard", () => {
  // n1 wins and cuts the log of n2 to 1 1 2. Then n4 wins with the votes of n2 and n5.
  assert.deepEqual(fateOf("11", "1124", "115", "115", "13", "1"), { rivals: "", guard: "" });
});
