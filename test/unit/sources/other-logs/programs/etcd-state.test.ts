import assert from "node:assert/strict";
import { test } from "node:test";
import { readStatement } from "../../../../../src/sources/other-logs/programs/read-line.ts";

function stateIn(sentence: string) {
  const line = `{"level":"info","ts":"2025-03-02T10:15:04.101Z","logger":"raft","msg":"${sentence}"}`;
  const { said } = readStatement(line, 0, line.length) ?? assert.fail("the line is not read");
  return "state" in said ? said.state : undefined;
}

test("a start shows the node's log and what it has committed and applied", () => {
  assert.deepEqual(
    stateIn(
      "newRaft a1 [peers: [a1,b2], term: 4, commit: 90, applied: 80, lastindex: 91, lastterm: 3]",
    ),
    { term: 4, logEnd: { index: 91, term: 3 }, commitIndex: 90, lastApplied: 80 },
  );
});

test("a response to a candidate shows the ends of both logs", () => {
  for (const response of ["cast MsgVote for", "rejected MsgVote from"]) {
    assert.deepEqual(
      stateIn(
        `a1 [logterm: 5, index: 990, vote: 0] ${response} c3 [logterm: 4, index: 995] at term 6`,
      ),
      { term: 6, logEnd: { index: 990, term: 5 }, candidateLogEnd: { index: 995, term: 4 } },
    );
  }
});

test("a change of role shows no state", () => {
  assert.equal(stateIn("a1 became leader at term 5"), undefined);
});
