import assert from "node:assert/strict";
import { test } from "node:test";
import { rules } from "../../../../src/raft/index.ts";
import { Game } from "../../../../src/sources/scenario/index.ts";
import {
  isWonBy,
  levelOf,
  puzzleIds,
  type PuzzleId,
} from "../../../../src/teaching/puzzles/index.ts";
import { attemptAfter, endOf, solutionOf } from "./attempts.ts";

/** Where the rule saves the day in our solution. Null for the puzzles that keep every rule. */
const stops: Record<PuzzleId, readonly [moves: number, marked: string, instead: string] | null> = {
  "second-vote": [
    2,
    "node n2, message n2 n3 1",
    "node2 does not vote for node3, but keeps its first vote. node2 replies to node3: “No vote; I am in term 1”.",
  ],
  "two-leaders": null,
  "forgotten-vote": [
    1,
    "node n2",
    "node2 does not send this message to node1 yet: “You have my vote in term 1”.",
  ],
  "hasty-leader": [
    1,
    "entry n1 2",
    "node1 does not commit entry 2 yet. The client gets no answer yet.",
  ],
  "seat-sold-twice": [1, "node n3", "node3 does not become leader, but goes on waiting for votes."],
  "empty-handed-leader": [
    5,
    "node n2, message n2 n3 1",
    "node2 does not vote for node3. node2 replies to node3: “No vote; I am in term 2”.",
  ],
  "old-leader": [
    5,
    "entry n2 2, node n2, message n2 n1 3",
    "node2 keeps its entry 2. node2 replies to node1: “Rejected; I am in term 2”.",
  ],
  "wrong-history": [
    6,
    "node n1, message n1 n2 5",
    "node1 does not append entry 3. node1 replies to node2: “Rejected; I am in term 4”. The client gets no answer yet.",
  ],
  "late-request": [4, "entry n2 2", "node2 keeps its entry 2."],
  "stale-read": [
    8,
    "node n1, message n1 n2 5",
    "node1 sends a request to node2: “I still lead term 1”. The client gets no answer yet.",
  ],
  "majority-is-not-enough": null,
  "figure-8": [17, "entry n1 2", "node1 does not commit entry 2 yet."],
};

test("the puzzles rise from three moves to five nodes, and no two leave out the same rule", () => {
  const levels = puzzleIds.map(levelOf);
  const lengths = levels.map(({ puzzle }) => puzzle.solution.length);
  assert.equal(lengths[0], 3);
  assert(lengths.slice(0, -1).every((length) => length <= 10));
  assert.equal(levels.at(-1)?.size, 5);
  assert(levels.every(({ ignoring }) => ignoring.length <= 1));
  assert.equal(new Set(levels.flatMap(({ ignoring }) => ignoring)).size, 10);
});

for (const id of puzzleIds) {
  const level = levelOf(id);
  const solution = solutionOf(level);
  const stop = stops[id];

  test(`${id} has two sentences of story, three hints, and the names of the board`, () => {
    const { story, goal, hints } = level.puzzle;
    assert.equal(story.split(". ").length, 2);
    assert.equal(hints.length, 3);
    assert.notEqual(level.shows, goal);
    assert.doesNotMatch([story, goal, level.shows, ...hints].join(" "), /\bn\d/);
  });

  test(`${id} is won by offered moves, only with the last one, and not by doing nothing`, async () => {
    assert(!(await isWonBy(level, [])));
    const attempt = attemptAfter(level);
    for (const line of solution) {
      const { win, offers } = attempt.screen;
      assert.equal(win, null);
      assert(attempt.move(line), line);
      assert(
        offers.some((offer) => offer.line === attempt.lines.at(-1)),
        line,
      );
    }
    assert.equal(attempt.screen.win?.at(-1)?.text, level.shows);
    assert(await isWonBy(level, attempt.lines));
  });

  if (stop === null) {
    test(`${id} keeps every rule, no check finds anything, and the win says why`, async () => {
      const game = new Game(level);
      for (const line of solution) game.play(line);
      assert.deepEqual([level.ignoring, game.isWon, game.findings], [[], true, []]);
      assert.match(level.shows, /^No promise is broken/);
      assert.equal(await attemptAfter(level, solution).ruleBackFilm(), null);
    });
    continue;
  }

  test(`${id} is not won with its rule back in, and the film stops where the rule acts`, async () => {
    const game = new Game(level, { ignoring: [] });
    for (const line of solution) game.play(line);
    assert.deepEqual([game.sceneFailures, game.isWon, game.findings], [[], false, []]);
    const [moves, marked, instead] = stop;
    const rule = rules.find((each) => each.id === level.ignoring[0]);
    const film = await attemptAfter(level, solution).ruleBackFilm();
    const missed = "With this rule, your moves do not reach the goal.";
    const said = [instead, `The rule: ${rule?.says}`, missed];
    assert.deepEqual(endOf(film), { moves, marked, said });
    assert.equal(film?.conclusion[1]?.section, rule?.section);
  });
}

test("the way of the last hint wins the wrong history, too", () => {
  const moves =
    "wake n3; deliver n3 to n2; deliver n2 to n3; deliver n3 to n1 number 4; deliver n1 to n3; wake n3; deliver n3 to n1 number 5";
  assert(attemptAfter(levelOf("wrong-history"), moves).isWon);
});

test("Figure 8 can be won with crashes, as the paper tells it", () => {
  const moves = [
    "crash n1; wake n5; deliver n5 to n3; deliver n5 to n4; deliver n3 to n5; deliver n4 to n5",
    "crash n5; restart n1; wake n1; wake n1; deliver n1 to n2 number 4; deliver n1 to n3 number 4",
    "deliver n2 to n1; deliver n3 to n1; deliver n1 to n2 number 5; deliver n2 to n1",
    "deliver n1 to n3 number 5; deliver n3 to n1; deliver n1 to n3 number 6; deliver n3 to n1",
    "crash n1; restart n5; wake n5; wake n5; deliver n5 to n3 number 4; deliver n5 to n4 number 4",
    "deliver n3 to n5; deliver n4 to n5",
  ];
  assert(attemptAfter(levelOf("figure-8"), moves.join("; ")).isWon);
});
