import assert from "node:assert/strict";
import { test } from "node:test";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { outcomeOf, problemsIn, text } from "./texts.ts";

const ask = 'ask "Who?" n1 n2 "Nobody"';
const expect = "expect no leader";
const answer = 'answer "Nobody" because "No time has passed."';

test("a question, a caption, an invitation, a chapter, a drawing, a detail or a mark changes nothing in the run", () => {
  const runOf = (...steps: readonly string[]) => {
    const events: TraceEvent[] = [];
    return [outcomeOf(steps.join("\n"), (event) => events.push(event)), events];
  };
  assert.deepEqual(
    runOf(
      'chapter "One"',
      "draw roles logs",
      "detail votes",
      "mark n1 n2",
      'caption "Look."',
      'invite "Click."',
      ask,
      expect,
      answer,
      "run 300 ms",
    ),
    runOf(expect, "run 300 ms"),
  );
});

test("a scenario may ask several questions, one after another", () => {
  assert.deepEqual(problemsIn(text([ask, expect, answer, ask, expect, answer].join("\n"))), []);
});

const ten = Array.from({ length: 10 }, (_, at) => `"${at}"`).join(" ");

for (const [steps, problem] of [
  [["ask Who"], '4:5 a question in quotes is expected here, but there is "Who"'],
  [['ask " " n1 n2'], "4:5 this text must have 1 to 200 characters"],
  [[`ask "Who?" n1 "${"x".repeat(81)}"`], "4:15 this text must have 1 to 80 characters"],
  [['ask "Who?" n1'], "4:14 a node, or a choice in quotes is expected here, but the line ends"],
  [['ask "Who?" n1 n4'], '4:15 a node, or a choice in quotes is expected here, but there is "n4"'],
  [['ask "Who?" n1 n1'], "4:15 the question already has this choice"],
  [[`ask "Who?" ${ten}`], "4:48 a question has at most 9 choices"],
  [[ask, expect, 'answer "Nobody"'], "6:16 because is expected here, but the line ends"],
  [[ask, expect], "4:1 this ask has no answer"],
  [[expect, answer], "5:1 there is no ask before this answer"],
  [[ask, expect, answer, ask], "7:1 this ask has no answer"],
  [[ask, ask, expect, answer], "4:1 this ask has no answer"],
  [[ask, expect, answer, expect, answer], "8:1 there is no ask before this answer"],
  [
    [ask, expect, answer, 'ask "And now?" n1 n2', expect, answer],
    "9:1 this is not one of the choices in line 7",
  ],
  [[ask, "repeat 2", expect, answer, "end"], "7:1 answer cannot be inside a block"],
  [[ask, expect, 'answer n3 because "So."'], "6:1 this is not one of the choices in line 4"],
  [[ask, "run 1 s", answer], "6:1 the line before an answer must be an expect that shows it"],
  [
    [ask, "expect role leader on n2", 'answer n1 because "So."'],
    "6:1 the expect before this answer must be about n1 alone: … on n1",
  ],
] as const) {
  test(`a mistake in a question is told: ${problem}`, () => {
    assert.deepEqual(problemsIn(text(steps.join("\n"))), [problem]);
  });
}

const parts = "roles, timers, heartbeats, clients, logs or terms";

for (const [steps, problem] of [
  [["caption Look"], '4:9 a caption in quotes is expected here, but there is "Look"'],
  [[`caption "${"x".repeat(201)}"`], "4:9 this text must have 1 to 200 characters"],
  [["repeat 2", 'caption "Again."', "end"], "5:1 caption cannot be inside a block"],
  [["invite Click"], '4:8 a caption in quotes is expected here, but there is "Click"'],
  [["repeat 2", 'invite "Again."', "end"], "5:1 invite cannot be inside a block"],
  [["chapter One"], '4:9 a title in quotes is expected here, but there is "One"'],
  [[`chapter "${"x".repeat(31)}"`], "4:9 this text must have 1 to 30 characters"],
  [["repeat 2", 'chapter "Again"', "end"], "5:1 chapter cannot be inside a block"],
  [["draw"], `4:5 ${parts} is expected here, but the line ends`],
  [["draw roles votes"], `4:12 ${parts} is expected here, but there is "votes"`],
  [["repeat 2", "draw roles", "end"], "5:1 draw cannot be inside a block"],
  [["mark n1 n4"], '4:9 n1, n2 or n3 is expected here, but there is "n4"'],
  [["mark followers"], '4:6 n1, n2 or n3 is expected here, but there is "followers"'],
  [["let old = leader", "mark old"], '5:6 n1, n2 or n3 is expected here, but there is "old"'],
  [["repeat 2", "mark n1", "end"], "5:1 mark cannot be inside a block"],
] as const) {
  test(`a mistake in a line for the reader is told: ${problem}`, () => {
    assert.deepEqual(problemsIn(text(steps.join("\n"))), [problem]);
  });
}

test("draw has room for five nodes, and counts those that a step adds", () => {
  const problem = "4:1 draw has room for 5 nodes, and this scenario has 6";
  assert.deepEqual(problemsIn(text("draw roles", 5)), []);
  assert.deepEqual(problemsIn(text("draw roles", 6)), [problem]);
  assert.deepEqual(problemsIn(text("draw roles\nadd voter", 5)), [problem]);
});
