import assert from "node:assert/strict";
import { test } from "node:test";
import { onlyCommittedIsTold } from "../../../../src/rules/checks/only-committed-is-told.ts";
import { findingsOf, n1, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(onlyCommittedIsTold, ...lines);
}

const leading = [n1.starts({ term: 1, log: "1 1 1" }), n1.leads(1), n1.commits(2)];

test("a leader that tells of more than it has committed is found", () => {
  assert.deepEqual(findings(...leading, n1.replicates("n2", 1, { leaderCommit: 3 })), [
    {
      text: "n1 told n2 that the commit index is 3, but it has committed only up to 2.",
      at: 3,
      because: [2],
    },
  ]);
});

test("a leader may tell of all that it has committed, or of less", () => {
  const told = [2, 1, 0].map((leaderCommit) => n1.replicates("n2", 1, { leaderCommit }));
  assert.deepEqual(findings(...leading, ...told), []);
});
