import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { rules } from "../../../../src/raft/index.ts";
import { runScenario } from "../../../../src/sources/scenario/index.ts";
import {
  puzzleText,
  scenarioIn,
  stableLeaderSteps,
  unreachableWinCondition,
  winningGames,
} from "./puzzles.ts";
import { failuresOf, problemsIn, text } from "./texts.ts";

test("a puzzle needs no shows, no by hand, no scene and no solution", () => {
  const lines =
    "story One.; story Two # three.; hint A; hint B; allow wake n1 deliver; win when stale read";
  const { shows, isByHand, steps, puzzle } = scenarioIn(puzzleText(lines));
  assert.deepEqual([shows, isByHand, steps], ["Win.", true, []]);
  assert.deepEqual(puzzle, {
    story: "One. Two # three.",
    goal: "Win.",
    hints: ["A", "B"],
    allowed: [
      { kind: "wake", nodes: ["n1"] },
      { kind: "deliver", nodes: null },
    ],
    conditions: [{ kind: "staleRead", line: 9 }],
    solution: [],
  });
});

const mistakes: readonly (readonly [lines: string, problem: string | RegExp])[] = [
  ["allow wake", "2:1 this goal has no condition: add a line that begins with win when"],
  [unreachableWinCondition, "2:1 the player has no moves: add a line like allow wake deliver"],
  [
    `goal Again.; allow wake; ${unreachableWinCondition}`,
    "4:1 there is already a line that begins with goal",
  ],
  [
    `hint; allow wake; ${unreachableWinCondition}`,
    "4:5 a sentence is expected here, but the line ends",
  ],
  [
    `allow wake; wake n1; hint Late.; ${unreachableWinCondition}`,
    "6:1 hint must come before the first step",
  ],
  [
    `allow wake n4; ${unreachableWinCondition}; solution; wake n1`,
    /^4:12 n1, n2 or n3 is expected here/,
  ],
  [
    `allow fly; ${unreachableWinCondition}`,
    /^4:7 wake, deliver, lose, repeat, crash, restart, sync, submit or read is/,
  ],
  [`allow submit x=1; ${unreachableWinCondition}`, /^4:14 a command like "x=1" is expected here/],
  [`allow read ${"x".repeat(41)}; ${unreachableWinCondition}`, /^4:12 .* at most 40 characters$/],
  [`allow wake wake; ${unreachableWinCondition}`, "4:12 a line has only one wake"],
  [
    `extensions preVote; allow wake; ${unreachableWinCondition}`,
    /^4:1 a puzzle has no extensions: time stands still/,
  ],
  [`node n1 timeout 1 s; allow wake; ${unreachableWinCondition}`, /^4:9 a puzzle has no timeout/],
  [
    `allow wake; isolate n1; ${unreachableWinCondition}`,
    /^5:1 the scene of a puzzle is set with wake, sync, /,
  ],
  [
    `allow wake; ${"wake n1; ".repeat(101)}${unreachableWinCondition}`,
    /^105:1 .* at most 100 steps in its scene$/,
  ],
  [
    `allow wake; submit 1000 commands; ${unreachableWinCondition}`,
    "5:1 a line of a scene submits at most 10 short commands",
  ],
  ["allow wake; win when peace", /^5:10 "two leaders in one term", .* but there is "peace"$/],
  ["allow wake; win when two leaders in a term", /^5:25 one or different is expected here/],
  ["allow wake; win when n2 voted n4", /^5:19 n1, n2 or n3 is expected here/],
  [
    `allow wake; partition n1; ${unreachableWinCondition}`,
    /^5:1 .*; to cut nodes off, lose their messages/,
  ],
  ["allow wake; win when election-safety", /^5:25 breaks is expected here/],
  ["allow wake; win when role leader on any up", "5:10 a condition cannot choose nodes with any"],
  [
    `allow wake; ${unreachableWinCondition}; wake n1`,
    /^6:1 the steps of the scene come before win/,
  ],
  [`allow wake; ${unreachableWinCondition}; solution`, "6:1 this solution has no moves"],
  [
    `allow wake; ${unreachableWinCondition}; solution; wake n1; ${unreachableWinCondition}`,
    "8:1 win must come before solution",
  ],
  [
    `allow wake; ${unreachableWinCondition}; solution; wake all`,
    /^7:6 n1, n2 or n3 is expected here/,
  ],
  [
    `allow wake n1; ${unreachableWinCondition}; solution;   wake n2`,
    "7:3 no line with allow offers this move to the player",
  ],
];

for (const [lines, problem] of mistakes) {
  test(`one mistake is reported in the puzzle: ${lines.slice(0, 70)}`, () => {
    const [first = "", ...more] = problemsIn(puzzleText(lines));
    if (typeof problem === "string") assert.equal(first, problem);
    else assert.match(first, problem);
    assert.deepEqual(more, []);
  });
}

test("the words of a puzzle need a goal", () => {
  assert.deepEqual(problemsIn(text("heal\nwin when stale read")), [
    "5:1 win is for puzzles, which have the heading: goal",
  ]);
});

test("the words of a puzzle are still free as names of nodes", () => {
  for (const name of ["goal", "story", "hint", "allow", "win", "solution", "voted"]) {
    assert.deepEqual(failuresOf(`let ${name} = n1\ncrash n2 ${name}\nrestart ${name}`), []);
  }
});

test("lose with a number loses only that message, and fails if it is not on its way", () => {
  const lost = "by hand\nwake n1\nwake n1\nsync n1\nlose n1 to n2 number 2";
  const voted = "deliver n1 to n2\nsync n2\ndeliver n2 to n1\nexpect role candidate on n1";
  assert.deepEqual(failuresOf(`${lost}\n${voted}`), []);
  assert.deepEqual(failuresOf(`${lost}\nlose n1 to n2 number 2`), [
    "9 no such message is on its way",
  ]);
});

function failuresOfPuzzle(lines: string): readonly string[] {
  const { failures, findings } = runScenario(scenarioIn(puzzleText(lines)));
  assert.deepEqual(findings, []);
  return failures.map((failure) => `${failure.line} ${failure.text}`);
}

test("a puzzle passes as a scenario if its solution wins with the last move, or if it has none", () => {
  const [puzzle, moves] = winningGames.oneTerm;
  assert.deepEqual(failuresOfPuzzle(puzzle), []);
  assert.deepEqual(failuresOfPuzzle(`${puzzle}; solution; ${moves}`), []);
  assert.deepEqual(failuresOfPuzzle(`${puzzle}; solution; ${moves}; wake n2`), [
    "14 the puzzle is already won",
  ]);
  assert.deepEqual(failuresOfPuzzle(`${puzzle}; solution; wake n1`), [
    "6 this is not true after the solution",
  ]);
  assert.deepEqual(failuresOfPuzzle(`${puzzle}; solution; deliver n1 to n2`), [
    "8 no such message is on its way",
  ]);
});

test("a puzzle fails if its scene wins it, or does not fit on the board", () => {
  assert.deepEqual(
    failuresOfPuzzle(`allow wake; ${stableLeaderSteps}; win when role leader on n1`),
    ["7 the puzzle is won before the first move"],
  );
  assert.deepEqual(failuresOfPuzzle(`node n1 log 1*31; allow wake; ${unreachableWinCondition}`), [
    "6 a puzzle begins with at most 30 entries in a log",
  ]);
  assert.match(
    failuresOfPuzzle(`allow wake; ${"wake n1; ".repeat(20)}${unreachableWinCondition}`).join(),
    /fewer than 40 waiting/,
  );
});

test("the puzzle in docs/scenarios.md is solved, and each phrase in its table wins a game of these tests", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../../docs/scenarios.md"), "utf8");
  const [, section = ""] = page.split("## Puzzles");
  const [, example = "", rest = ""] = section.split("```");
  const scenario = scenarioIn(example);
  assert.equal(scenario.puzzle?.solution.length, 4);
  assert.deepEqual(runScenario(scenario).failures, []);

  const [, table = ""] = rest.split("| condition");
  const phrases = [...table.matchAll(/^\| `([a-z ]+)`/gm)].map(([, phrase]) => phrase);
  assert.equal(phrases.length, 7);
  const played = Object.values(winningGames).map(([puzzle]) => puzzle);
  assert.deepEqual(
    phrases.filter((phrase) => !played.some((each) => each.endsWith(`win when ${phrase}`))),
    [],
  );
});

test("docs/scenarios.md names each rule that can be left out", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../../docs/scenarios.md"), "utf8");
  const [, section = ""] = page.split("## Without a rule");
  const [table = ""] = section.split("## Puzzles");
  assert.deepEqual(
    Array.from(table.matchAll(/^\| `([a-z-]+)`/gm), ([, id]) => id),
    rules.map(({ id }) => id),
  );
});
