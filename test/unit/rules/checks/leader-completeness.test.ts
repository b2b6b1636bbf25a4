import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderCompleteness } from "../../../../src/rules/checks/leader-completeness.ts";
import { findingsOf, n1, n2, n3, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(leaderCompleteness, ...lines);
}

test("a leader without an entry that was committed before is found", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 1, log: "1 1:x" }),
      n2.starts({ term: 1, log: "1" }),
      n1.leads(1),
      n1.commits(1),
      n1.commits(2),
      n2.entersTerm(2),
      n2.leads(2),
    ),
    [
      {
        text: "n2 was elected in term 2 without entry 2, which n1 committed in term 1.",
        at: 6,
        because: [4],
      },
    ],
  );
});

test("a commit is found that a later leader, elected before it, does not have", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 1, log: "1 1:x" }),
      n2.starts({ term: 1, log: "1" }),
      n1.leads(1),
      n2.entersTerm(2),
      n2.leads(2),
      n1.commits(2),
    ),
    [
      {
        text: "n2 was elected in term 2 without entry 2, which n1 committed in term 1.",
        at: 5,
        because: [4],
      },
    ],
  );
});

test("another entry in the place of the committed one is as bad as none", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 2, log: "1 2:x" }),
      n2.starts({ term: 2, log: "1 1:y" }),
      n1.leads(2),
      n1.commits(2),
      n2.entersTerm(3),
      n2.leads(3),
    ).map(({ because }) => because),
    [[3]],
  );
});

test("a leader needs no entry that was not committed", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 1, log: "1 1:x" }),
      n2.starts({ term: 1, log: "1" }),
      n1.leads(1),
      n1.commits(1),
      n2.entersTerm(2),
      n2.leads(2),
    ),
    [],
  );
});

test("a late leader of an old term owes nothing to what a newer term committed", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 5, log: "1 5:x" }),
      n2.starts({ term: 4, log: "1" }),
      n1.leads(5),
      n1.commits(2),
      n2.leads(4),
    ),
    [],
  );
});

test("two leaders of one term are for another check: neither owes the other anything", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 2, log: "1 2:x" }),
      n2.starts({ term: 2, log: "1" }),
      n1.leads(2),
      n1.commits(2),
      n2.leads(2),
    ),
    [],
  );
});

test("an entry is owed to the first earlier term that committed it, whoever did so before", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 4, log: "1 1:x" }),
      n2.starts({ term: 3, log: "1 1:x 1:y" }),
      n3.starts({ term: 4 }),
      n1.commits(1),
      n2.commits(3),
      n3.leads(4),
    ),
    [
      {
        text: "n3 was elected in term 4 without entry 1, which n2 committed in term 3.",
        at: 5,
        because: [4],
      },
    ],
  );
});

test("a late commit is compared with the last sixteen elections, for a long run has many", () => {
  const terms = Array.from({ length: 20 }, (_, i) => i + 2);
  const elections = terms.map((term) => n2.leads(term));
  const starts = [n1.starts({ term: 1, log: "1" }), n2.starts({ term: 1 }), n1.leads(1)];
  const texts = findings(...starts, ...elections, n1.commits(1)).map(({ text }) => text);
  assert.equal(texts.length, 16);
  assert.match(texts[0] ?? "", /^n2 was elected in term 6 /);
});
