import assert from "node:assert/strict";
import { test } from "node:test";
import { commitsAgree } from "../../../../src/rules/checks/commits-agree.ts";
import { findingsOf, n1, n2, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(commitsAgree, ...lines);
}

test("two entries committed at one index are found, with who committed the first", () => {
  const starts = [n1.starts({ log: "1 1:x" }), n2.starts({ log: "1 2:y" })];
  assert.deepEqual(findings(...starts, n1.commits(1), n1.commits(2), n2.commits(2)), [
    {
      text: "n2 committed “y” of term 2 at index 2, where n1 committed “x” of term 1.",
      at: 4,
      because: [3],
    },
  ]);
});

test("two commands of one index and term are found as well", () => {
  const starts = [n1.starts({ log: "1 1:x" }), n2.starts({ log: "1 1:y" })];
  assert.deepEqual(
    findings(...starts, n1.commits(2), n2.commits(2)).map(({ text }) => text),
    ["n2 committed “y” of term 1 at index 2, where n1 committed “x” of term 1."],
  );
});

test("the first difference is named, though the last commit of both showed it", () => {
  const starts = [n1.starts({ log: "1 1:x 1:y" }), n2.starts({ log: "1 2:x 2:y" })];
  assert.deepEqual(
    findings(...starts, n1.commits(3), n2.commits(3)).map(({ text }) => text),
    ["n2 committed “x” of term 2 at index 2, where n1 committed “x” of term 1."],
  );
});

test("a commit that goes further than the cluster is compared up to where the cluster was", () => {
  const starts = [n1.starts({ log: "1 1:x" }), n2.starts({ log: "1 2:y 2:z" })];
  assert.deepEqual(findings(...starts, n1.commits(2), n2.commits(3)), [
    {
      text: "n2 committed “y” of term 2 at index 2, where n1 committed “x” of term 1.",
      at: 3,
      because: [2],
    },
  ]);
});

test("logs may differ behind what is committed, and nodes commit at their own pace", () => {
  assert.deepEqual(
    findings(
      n1.starts({ log: "1 1:x 1:y" }),
      n2.starts({ log: "1 1:x 2:z" }),
      n1.commits(2),
      n2.commits(1),
      n2.commits(3),
      n1.truncates(3),
      n1.appends(3, "2:z"),
      n1.commits(3),
    ),
    [],
  );
});

test("what was committed before the trace began is not compared (§7)", () => {
  const disk = { snapshot: { index: 3, term: 1 } };
  const starts = [n1.starts({ ...disk, log: "2" }), n2.starts({ log: "1 1 1 2" })];
  assert.deepEqual(findings(...starts, n1.commits(4), n2.commits(2), n2.commits(4)), []);
});
