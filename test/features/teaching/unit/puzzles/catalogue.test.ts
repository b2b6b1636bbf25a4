import assert from "node:assert/strict";
import { test } from "node:test";
import { rules } from "../../../../../src/raft/index.ts";
import { Game } from "../../../../../src/sources/scenario/index.ts";
import {
  builtInLevel,
  isWonBy,
  puzzleIds,
  type PuzzleId,
} from "../../../../../src/features/teaching/puzzles/index.ts";
import { attemptAfter, firstFilmStop, solutionOf } from "./attempts.ts";

/** Where the rule saves the day in our solution, and how it ends. Null for the puzzles that keep every rule. */
const stops: Record<
  PuzzleId,
  readonly [moves: number, marked: string, instead: string, ending: string] | null
> = {
  "second-vote": [
    2,
    "node n2, message n2 n3 1",
    "node2 does not vote for node3, but keeps its first vote. node2 replies to node3: “No vote in term 1: I voted for node1”.",
    "node3 does not win term 1. No term has two leaders.",
  ],
  "two-leaders": null,
  "forgotten-vote": [
    1,
    "node n2",
    "node2 does not send this message to node1 yet: “You have my vote in term 1”.",
    "node1 does not win term 1. node3 does not win term 1. No term has two leaders.",
  ],
  "hasty-leader": [
    1,
    "entry n1 2",
    "node1 does not commit entry 2 yet. The client gets no reply yet.",
    "node2 still wins term 2. No node commits entry 2 of term 1 (alice=100), so nothing that was committed is lost.",
  ],
  "seat-sold-twice": [
    1,
    "node n3",
    "node3 does not become leader, but keeps waiting for votes.",
    'node3 does not win term 1. No node commits entry 2 of term 1 (seat="bob"), so no node applies it.',
  ],
  "empty-handed-leader": [
    5,
    "node n2, message n2 n3 1",
    "node2 does not vote for node3. node2 replies to node3: “No vote in term 2: your log is behind”.",
    "node3 does not win term 2. The cluster keeps entry 2 of term 1 (alice=100): it is committed, and every later leader must have it.",
  ],
  "old-leader": [
    5,
    "entry n2 2, node n2, message n2 n1 3",
    "node2 keeps its entry 2 of term 2. node2 replies to node1: “Rejected: I am already in term 2”.",
    "The cluster keeps entry 3 of term 2 (price=20): it is committed, and every later leader must have it.",
  ],
  "wrong-history": [
    6,
    "node n1, message n1 n2 5",
    "node1 does not append entry 3. node1 replies to node2: “Rejected: my entry 2 is from term 1”. The client gets no reply yet.",
    "node2 still wins term 4. No node commits entry 2 of term 1 (alice=100), so no node applies it.",
  ],
  "late-request": [
    4,
    "entry n2 2",
    "node2 keeps its entry 2 of term 1.",
    "node3 does not win term 2. The cluster keeps entry 2 of term 1 (alice=100): it is committed, and every later leader must have it.",
  ],
  "stale-read": [
    8,
    "node n1, message n1 n2 5",
    "node1 sends a request to node2: “I still lead term 1”. The client gets no reply yet.",
    "node2 still wins term 2. No read returns an old value: the client keeps waiting for its reply.",
  ],
  "majority-is-not-enough": null,
  "figure-8": [
    17,
    "entry n1 2",
    "node1 does not commit entry 2 yet. The client gets no reply yet.",
    "node1 still wins term 4. node5 still wins term 5. No node commits entry 2 of term 2 (alice=100), so nothing that was committed is lost.",
  ],
};

test("the puzzles rise from three moves to five nodes, and no two leave out the same rule", () => {
  const levels = puzzleIds.map(builtInLevel);
  const lengths = levels.map(({ puzzle }) => puzzle.solution.length);
  assert.equal(lengths[0], 3);
  assert(lengths.slice(0, -1).every((length) => length <= 10));
  assert.equal(levels.at(-1)?.size, 5);
  assert(levels.every(({ ignoring }) => ignoring.length <= 1));
  assert.equal(new Set(levels.flatMap(({ ignoring }) => ignoring)).size, 10);
});

for (const id of puzzleIds) {
  const level = builtInLevel(id);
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
      const { win, deadEnd, offers } = attempt.screen;
      assert.deepEqual([win, deadEnd], [null, null]);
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
      assert.equal(await attemptAfter(level, solution).ruleRestoredFilm(), null);
    });
    continue;
  }

  test(`${id} is not won with its rule back in, and the film stops where the rule acts`, async () => {
    const game = new Game(level, { ignoring: [] });
    for (const line of solution) game.play(line);
    assert.deepEqual([game.setupFailures, game.isWon, game.findings], [[], false, []]);
    const [moves, marked, instead, ending] = stop;
    const rule = rules.find((each) => each.id === level.ignoring[0]);
    const film = await attemptAfter(level, solution).ruleRestoredFilm();
    const where =
      moves === solution.length
        ? "The rule makes the difference in your last move."
        : `The replay has stopped after ${moves} of your ${solution.length} moves, because the rule makes the difference here.`;
    const end = firstFilmStop(film);
    const said = [where, instead, `The rule: ${rule?.says}`, ending];
    assert.deepEqual({ ...end, said: end.said.slice(0, -1) }, { moves, marked, said });
    assert.match(end.said.at(-1) ?? "", /^With this rule, your moves do not reach the goal\./);
    assert.equal((film?.stop?.why ?? film?.conclusion)?.[2]?.section, rule?.section);
    assert.equal(film?.frames.length, solution.length + 1);
  });
}

test("the way of the last hint wins the wrong history, too", () => {
  const moves =
    "wake n3; deliver n3 to n2; deliver n2 to n3; deliver n3 to n1 number 4; deliver n1 to n3; wake n3; deliver n3 to n1 number 5";
  assert(attemptAfter(builtInLevel("wrong-history"), moves).isWon);
});

test("Figure 8 can be won with crashes, as the paper tells it", () => {
  const moves = [
    "crash n1; wake n5; deliver n5 to n3; deliver n5 to n4; deliver n3 to n5; deliver n4 to n5",
    "crash n5; restart n1; wake n1; wake n1; deliver n1 to n2 number 5; deliver n1 to n3 number 5",
    "deliver n2 to n1; deliver n3 to n1; deliver n1 to n2 number 6; deliver n2 to n1",
    "deliver n1 to n3 number 6; deliver n3 to n1; deliver n1 to n3 number 7; deliver n3 to n1",
    "crash n1; restart n5; wake n5; wake n5; deliver n5 to n3 number 4; deliver n5 to n4 number 4",
    "deliver n3 to n5; deliver n4 to n5",
  ];
  assert(attemptAfter(builtInLevel("figure-8"), moves.join("; ")).isWon);
});
