import assert from "node:assert/strict";
import { test } from "node:test";
import { withShortTexts } from "../../../../../src/hosts/language-server/other-logs/shown-problems.ts";
import { lab } from "../../node-files/lab.ts";

/** The problems that the editor shows if these sentences follow a win in term 5. */
function problemsAfter(...sentences: readonly string[]) {
  const lines = ["became candidate term=5", "became leader term=5", ...sentences].map(
    (text, at) => `2027-01-01 10:00:0${at} [node1] INFO ${text}\n`,
  );
  const folder = lab({ "node1.log": lines.join("") });
  return withShortTexts(folder.allProblems(), folder.analysis()).get("node1.log") ?? [];
}

test("a falling term in guessed wording is a warning of one sentence, with its advice apart", () => {
  const problems = problemsAfter(
    "became follower term=3",
    "became candidate term=4",
    "became leader term=4",
  );
  assert.deepEqual(
    problems.map(({ severity, text, at }) => [severity, at.range.start.line, text]),
    [["warning", 2, "The term of node 1 seems to go back from 5 to 3."]],
  );
  assert.match(problems[0]?.because.at(-1)?.message ?? "", /raft-lines\.json/);
});

for (const [explanation, ...sentences] of [
  ["a restart", "started", "became follower term=3"],
  ["a new run", "became candidate term=1"],
  ["another group", "became follower term=3", "became follower term=6", "became follower term=4"],
  ["a quoted message", "became follower, received AppendEntries term=3"],
]) {
  test(`${explanation} may explain a falling term`, () =>
    assert.deepEqual(problemsAfter(...sentences), []));
}
