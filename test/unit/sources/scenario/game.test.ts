import assert from "node:assert/strict";
import { test } from "node:test";
import { lastIndex, rules } from "../../../../src/raft/index.ts";
import { Game, gameLimits, serializeMove } from "../../../../src/sources/scenario/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import { longTest } from "../../../support/long-test.ts";
import {
  gameAfter,
  linesOf,
  puzzleText,
  scenarioIn,
  stableLeaderSteps,
  unreachableWinCondition,
  winningGames,
} from "./puzzles.ts";
import { text } from "./texts.ts";

function offered(game: Game): readonly string[] {
  return game.moves().map(serializeMove);
}

for (const [name, [puzzle, moves]] of Object.entries(winningGames)) {
  test(`the puzzle "${name}" is won by its last move, and not before`, () => {
    // A move after a win is refused, so `gameAfter` shows that no earlier move has won.
    const game = gameAfter(puzzle, moves, { isQuick: true });
    assert(game.isWon);
    assert.deepEqual([offered(game), game.play("wake n1")?.kind], [[], "won"]);
  });

  if (!puzzle.startsWith("without")) continue;
  test(`the same moves do not win "${name}" with the rule back in`, () => {
    const game = new Game(scenarioIn(puzzleText(puzzle)), { ignoring: [] });
    for (const move of linesOf(moves)) game.play(move);
    assert.deepEqual([game.isWon, game.findings], [false, []]);
  });
}

test("a deposed leader that lacks a confirmed command has not lost it", () => {
  const scene = `${stableLeaderSteps}; elect n2 by n3; submit "x=1" to n2; talk n2 n3`;
  const game = gameAfter(`allow wake; ${scene}; win when confirmed command lost`);
  assert.deepEqual([game.requests[0]?.answer?.kind, game.isWon], ["committed", false]);
});

test("a read that returns the confirmed value is not stale, even from a deposed leader", () => {
  const [puzzle, moves] = winningGames.stale;
  assert(!gameAfter(puzzle.replace("x=2", "y=2"), moves).isWon);
  assert(!gameAfter(puzzle.replace("x=2", "x=1"), moves).isWon);
});

test("an entry that only a minority had does not count as a majority's", () => {
  const [puzzle, moves] = winningGames.majority;
  assert(!gameAfter(puzzle.replace("n1 log 1 2", "n1 log 1"), moves).isWon);
});

test("only the moves that the puzzle allows and that do something are offered", () => {
  const allow = 'allow wake n2 crash restart lose to n3 deliver; allow submit "x=1" read x';
  assert.deepEqual(
    offered(
      gameAfter(`${allow}; ${stableLeaderSteps}; ${unreachableWinCondition}`, "wake n2; crash n3"),
    ),
    [
      'submit "x=1" to n1',
      "read x from n1",
      "crash n1",
      "wake n2",
      "crash n2",
      "restart n3",
      "deliver n2 to n1 number 3",
      "lose n2 to n3 number 1",
    ],
  );
});

test("a message waits while its receiver is down, and arrives after the restart", () => {
  const game = gameAfter(
    `allow wake deliver crash restart; ${unreachableWinCondition}`,
    "wake n1; crash n2; crash n1",
  );
  assert.deepEqual(game.play("deliver n1 to n2"), { kind: "impossible", text: "n2 is down" });
  assert.equal(game.nodes[0]?.disk.votedFor, "n1");
  game.play("restart n2");
  assert.equal(game.play("deliver n1 to n2"), undefined);
  assert.equal(game.nodes[1]?.state?.votedFor, "n1");
});

test("a client waits for ever, however often timers run out", () => {
  const timers = Array.from({ length: 8 }, () => "wake n1; wake n3").join("; ");
  const game = gameAfter(
    `allow wake deliver read x submit "x=1"; ${stableLeaderSteps}; ${unreachableWinCondition}`,
    `read x from n1; submit "x=1" to n1; ${timers}`,
  );
  assert.deepEqual(
    game.requests.map(({ answer }) => answer),
    [null, null],
  );
  assert.equal(game.nodes[1]?.state?.currentTerm, 1);
  for (const move of ["deliver n1 to n2 number 3", "deliver n2 to n1"]) game.play(move);
  assert.equal(game.requests[0]?.answer?.kind, "read");
});

test("heartbeats bring a follower the entry whose message was lost", () => {
  const exchange = "deliver n1 to n2; deliver n2 to n1";
  const game = gameAfter(
    `allow wake deliver lose submit "x=1"; ${stableLeaderSteps}; ${unreachableWinCondition}`,
    `submit "x=1" to n1; lose n1 to n2; wake n1; ${exchange}; ${exchange}`,
  );
  assert.equal(game.requests[0]?.answer?.kind, "committed");
});

test("only a disk that the puzzle names waits for sync, and a crash loses its write", () => {
  const puzzle = `allow wake deliver crash sync n2; ${unreachableWinCondition}`;
  const game = gameAfter(puzzle, "wake n1; deliver n1 to n2");
  assert.deepEqual(
    game.nodes.map(({ isWriting }) => isWriting),
    [false, true, false],
  );
  assert.equal(game.play("deliver n2 to n1")?.kind, "impossible");
  game.play("crash n2");
  assert.equal(game.nodes[1]?.disk.votedFor, null);
  gameAfter(puzzle, "wake n1; deliver n1 to n2; sync n2; deliver n2 to n1");
});

test("a request arrives again only if the puzzle allows repeat, and never after it was lost", () => {
  const moves = "wake n1; deliver n1 to n2; lose n1 to n3";
  const again = "deliver n1 to n2 number 1";
  assert.equal(
    gameAfter(`allow wake deliver lose; ${unreachableWinCondition}`, moves).play(again)?.kind,
    "impossible",
  );
  const game = gameAfter(
    `allow wake deliver lose repeat; ${unreachableWinCondition}`,
    `${moves}; ${again}`,
  );
  assert.equal(game.last?.envelope?.fate, "delivered");
  assert.equal(game.play("deliver n1 to n3 number 1")?.kind, "impossible");
  assert.match(
    game.play("deliver n2 to n1")?.text ?? "",
    /add number 1 \(.*\) or number 2 \(.*\)$/,
  );
});

test("a move that means no message, or several, is told which messages wait on that link", () => {
  const game = gameAfter(
    `allow deliver wake; elect n1 by n2; ${unreachableWinCondition}`,
    "deliver n1 to n2",
  );
  const waiting =
    "number 1 (RequestVote of term 1) or number 2 (AppendEntries of term 1 with entry 1)";
  assert.deepEqual(
    ["deliver n1 to n3", "deliver n1 to n3 number 3"].map((line) => game.play(line)?.text),
    [
      `several messages from n1 to n3 are waiting: add ${waiting}`,
      `no such message is on its way, only ${waiting}`,
    ],
  );
});

test("a split vote is won by the votes of the current term, and not by an earlier one", () => {
  const puzzle = "allow wake deliver; win when n2 voted n1; win when n3 voted n3";
  assert.equal(gameAfter(puzzle, "wake n1; deliver n1 to n2; wake n3").isWon, true);
  assert.equal(gameAfter(puzzle, "wake n1; wake n3; deliver n3 to n2").isWon, false);
  assert.equal(gameAfter(puzzle, "wake n1; deliver n1 to n2; wake n2; wake n3").isWon, false);
});

test("a command without a client is submitted once", () => {
  const game = gameAfter(
    `allow submit "x=1"; ${stableLeaderSteps}; ${unreachableWinCondition}`,
    'submit "x=1" to n1',
  );
  assert.deepEqual(offered(game), []);
});

test("a line that is no possible move changes nothing", () => {
  const game = gameAfter(
    `allow wake deliver submit "x=1"; ${stableLeaderSteps}; ${unreachableWinCondition}`,
  );
  const { key } = game;
  const refused = {
    unreadable: [
      "",
      "# wake n1",
      "wake all",
      "wake n4",
      "wake n1 n2",
      'wake n1 "',
      "talk all",
      "constructor",
      "deliver n1 to n1",
      "wake n1\nwake n2",
      "x".repeat(1e6),
    ],
    notAllowed: ["crash n1", 'submit "x=2" to n1', 'submit "x=1" to n1 as bob 1', "read x from n1"],
    impossible: ['submit "x=1" to n2', "deliver n1 to n2", "deliver n1 to n2 number 99999"],
  };
  for (const [kind, lines] of Object.entries(refused)) {
    for (const line of lines) assert.equal(game.play(line)?.kind, kind, line.slice(0, 40));
  }
  assert.deepEqual([game.key, game.made], [key, []]);
});

test("too many waiting messages stop the timers until one is gone", () => {
  const game = gameAfter(`allow wake lose; ${unreachableWinCondition}`);
  while (game.play("wake n1") === undefined);
  assert.deepEqual([game.envelopes.length, game.isCrowded], [gameLimits.waiting, true]);
  assert.equal(game.play("wake n2")?.kind, "tooManyMessages");
  game.play("lose n1 to n2 number 7");
  assert.equal(game.play("wake n2"), undefined);
});

test("a game ends after its greatest number of moves", () => {
  const game = gameAfter(`allow crash restart; ${unreachableWinCondition}`, "", { isQuick: true });
  while (game.play(game.made.length % 2 === 0 ? "crash n1" : "restart n1") === undefined);
  assert.deepEqual(
    [game.made.length, game.play("crash n2")?.kind],
    [gameLimits.moves, "tooManyMoves"],
  );
});

test("the key does not depend on the order of independent moves, but on what a disk holds back", () => {
  const keyAfter = (moves: string) =>
    gameAfter(`allow wake deliver sync n2; ${unreachableWinCondition}`, moves).key;
  const both = "wake n1; wake n3; deliver n1 to n2";
  assert.equal(keyAfter(both), keyAfter("wake n3; wake n1; deliver n1 to n2"));
  assert.notEqual(keyAfter(both), keyAfter("wake n1; wake n3; deliver n3 to n2"));
  assert.notEqual(keyAfter(both), keyAfter(`${both}; sync n2`));
});

test("a scene that needs the left-out rule fails with the rule back in", () => {
  const scene = "node n2 log 1; node n3 log 1; elect n1 by n2";
  const scenario = scenarioIn(
    puzzleText(`without up-to-date-log; allow wake; ${scene}; ${unreachableWinCondition}`),
  );
  const failures = new Game(scenario, { ignoring: [] }).setupFailures;
  assert.deepEqual(
    failures.map((each) => `${each.line} ${each.text}`),
    ["8 n1 does not win"],
  );
});

test("a scenario without a goal takes any command and whole steps, and a node can start with a vote", () => {
  const game = new Game(scenarioIn(text("by hand\nnode n2 term 1 voted n3\nwake n1")));
  game.play("deliver n1 to n2");
  game.play("deliver n2 to n1");
  assert.equal(game.nodes[0]?.state?.role.kind, "candidate");
  assert.equal(game.direct("elect n1 by n2"), undefined);
  assert.equal(game.play('submit "y=7" to n1'), undefined);
  assert.equal(game.direct("talk all"), undefined);
  assert.deepEqual(
    game.nodes.map(({ disk }) => lastIndex(disk.log)),
    [2, 2, 2],
  );
  assert.equal(game.direct("run 1 s")?.kind, "notAllowed");
});

longTest(
  "in random games every offered move does something, no node fails, and Raft is never beaten",
  () => {
    const allow =
      'allow wake deliver lose repeat crash restart sync n2 submit "x=1" read x; allow submit "x=2" as bob 1';
    const violations = [
      "two leaders in one term",
      "confirmed command lost",
      "confirmed command overwritten",
      "stale read",
      "command applied twice",
    ];
    const scenario = scenarioIn(
      puzzleText(
        [allow, stableLeaderSteps, ...violations.map((violation) => `win when ${violation}`)].join(
          "; ",
        ),
      ),
    );
    const leftOut = [...rules.map(({ id }) => [id]), ...rules.map(() => [])];
    for (const [seed, ignoring] of leftOut.entries()) {
      const random = new RandomGenerator(seed);
      const game = new Game(scenario, { ignoring });
      for (let count = 0; count < 80; count++) {
        const moves = game.moves();
        const waiting = moves.filter((move) => move.kind === "deliver").slice(-3);
        const move = random.pick(waiting.length > 0 && random.happens(0.7) ? waiting : moves);
        assert(move !== undefined);
        assert.equal(game.play(serializeMove(move)), undefined);
        const kinds = game.last?.events.map(({ kind }) => kind) ?? [];
        assert(
          kinds.length > 0 && !kinds.includes("failed") && !kinds.includes("refused"),
          `${seed}`,
        );
        if (ignoring.length === 0)
          assert.deepEqual([game.unmet.length, game.findings], [violations.length, []]);
      }
    }
  },
);
