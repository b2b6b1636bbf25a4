import assert from "node:assert/strict";
import { test } from "node:test";
import { rules } from "../../../../../src/raft/index.ts";
import { Game } from "../../../../../src/sources/scenario/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import {
  createBoardFrame,
  describeWin,
  listMoveOffers,
  playFrame,
} from "../../../../../src/features/teaching/board/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import {
  gameAfter,
  puzzleText,
  scenarioIn,
  stableLeaderSteps,
  unreachableWinCondition,
  winningGames,
} from "../../../../unit/sources/scenario/puzzles.ts";
import { text } from "../../../../unit/sources/scenario/texts.ts";

const all = 'allow wake deliver lose repeat crash restart submit "x=1" as alice 1 read x';
const forbidden = "Raft forbids this, but the rule is left out.";

function effectsAfter(scene: string, moves: string): readonly string[] {
  const game = gameAfter(
    [all, scene, unreachableWinCondition].filter((part) => part !== "").join("; "),
    moves,
    {
      isQuick: true,
    },
  );
  return createBoardFrame(game).effects.map((each) => `${each.text} ${each.section}`.trim());
}

const submit = 'submit "x=1" to n1 as alice 1';
const exchange = "deliver n1 to n2; deliver n2 to n1";
const twoAsk = "wake n1; wake n3; deliver n1 to n2; deliver n3 to n2";
const conflict = "node n1 log 1 3; node n2 log 1 2; elect n1 by n3; lose n1 to n2 number 1";
const older =
  "messages of 1 entry; node n1 log 1; node n2 term 1; elect n1 by n2; deliver n1 to n2; deliver n2 to n1";

const effects: readonly (readonly [scene: string, moves: string, ...said: readonly string[]])[] = [
  ["", "wake n1", "node1 becomes a candidate in term 1 and votes for itself. §5.2"],
  ["", twoAsk, "node2 refuses: it has already voted for node1 in term 1. §5.2"],
  [
    "without one-vote-per-term",
    twoAsk,
    `node2 votes for node3, although it has already voted for node1 in term 1. ${forbidden} §5.2`,
  ],
  [
    "without one-vote-per-term; node n2 log 1 term 2 voted n3; node n1 term 1",
    "wake n1; deliver n1 to n2",
    "node2 refuses: its log has entries, and node1's is empty. §5.4.1",
  ],
  [
    "node n1 log 1 1 1 term 2; node n2 log 1 2",
    "wake n1; deliver n1 to n2",
    "node2 refuses: its log ends in term 2, and node1's only in term 1. §5.4.1",
  ],
  [
    "without up-to-date-log; node n1 log 1; node n2 log 1 1",
    "wake n1; deliver n1 to n2",
    `node2 votes for node1, although both logs end in term 1, and its own is longer than node1's. ${forbidden} §5.4.1`,
  ],
  [
    "",
    `wake n1; ${exchange}`,
    "node1 has the 2 votes that it needs, and becomes leader of term 1. §5.2",
    "node1 begins its term with an empty entry (a no-op) at index 1. §8",
  ],
  [
    stableLeaderSteps,
    "wake n2; deliver n2 to n1",
    "node1 learns of term 2 and steps down. §5.1",
    "node1 votes for node2 in term 2. §5.2",
  ],
  [
    stableLeaderSteps,
    `${submit}; ${exchange}`,
    "node1 commits entry 2: it is on 2 of 3 nodes. §5.3",
    "node1 tells alice that x=1 is committed. §5.3",
  ],
  [
    stableLeaderSteps,
    `${submit}; ${submit}`,
    "node1 recognises the retry, and does not append the command again. §8",
  ],
  [
    `without repeated-once; ${stableLeaderSteps}`,
    `${submit}; ${submit}`,
    `node1 appends the retry as entry 3, although its log has the command already. ${forbidden} §8`,
  ],
  [
    conflict,
    "deliver n1 to n2",
    "node2 rejects the message: its entry 2 is from term 2, and node1's is from term 3. §5.3",
  ],
  [
    conflict,
    `${exchange}; deliver n1 to n2`,
    "node2 deletes entry 2 of term 2, because node1's entry 2 is from term 3. §5.3",
    "node2 appends entries 2 and 3 of terms 3 and 4. §5.3",
  ],
  [
    `without previous-entry-matches; ${conflict}`,
    "deliver n1 to n2",
    `node2 accepts the message, although its entry 2 is from term 2, and node1's is from term 3. ${forbidden} §5.3`,
    "node2 appends entry 3. §5.3",
  ],
  [
    `without conflicts-are-replaced; ${conflict}`,
    `${exchange}; deliver n1 to n2`,
    `node2 keeps its entry 2 from term 2, although node1's is from term 3. ${forbidden} §5.3`,
    "node2 appends entry 3. §5.3",
  ],
  [
    `without only-conflicts-truncate; ${stableLeaderSteps}`,
    `${submit}; deliver n1 to n2; deliver n1 to n2 number 2`,
    `node2 deletes entry 2, although nothing conflicts. ${forbidden} Figure 2`,
  ],
  [
    older,
    exchange,
    "Entry 1 is on 2 of 3 nodes, but node1 does not commit it: it is from term 1, and node1 leads term 2. §5.4.2",
    "node1 sends entry 2 to node2. §5.3",
  ],
  [
    `without own-term-commits; ${older}`,
    exchange,
    `node1 commits entry 1 by counting its copies, although it is from term 1 and node1 leads term 2. ${forbidden} §5.4.2`,
    "node1 sends entry 2 to node2. §5.3",
  ],
  [
    stableLeaderSteps,
    "read x from n1",
    "Before node1 answers the read, a majority must confirm that it is still the leader. §8",
  ],
  [
    `without reads-confirm-the-leader; ${stableLeaderSteps}`,
    "read x from n1",
    `node1 answers the read without asking whether it is still the leader. ${forbidden} §8`,
    "node1 tells the client that x is not set. §8",
  ],
  [
    "allow sync n2",
    "wake n1; deliver n1 to n2",
    "node2 votes for node1 in term 1. §5.2",
    "node2 holds its message back until its disk has saved its state. Figure 2",
  ],
  [
    "allow sync n2",
    "wake n1; deliver n1 to n2; crash n2",
    "node2 is down, and has lost what was not on its disk yet. Figure 2",
  ],
  [
    "allow sync n2",
    "wake n1; deliver n1 to n2; crash n2; restart n2; crash n2",
    "node2 is down. Its disk has term 0, and no vote. Figure 2",
  ],
  [
    "node n2 log 1",
    `wake n3; wake n1; deliver n1 to n3; deliver n3 to n1 number 2`,
    "node1 has 1 of the 2 votes that it needs. §5.2",
  ],
];

const refusals: readonly (readonly [scene: string, moves: string, says: string])[] = [
  ["", twoAsk, "No vote in term 1: I voted for node1"],
  ["allow sync n2", `${twoAsk}; sync n2`, "No vote in term 1: I voted for node1"],
  ["", "wake n1; wake n2; deliver n1 to n2", "No vote in term 1: I voted for myself"],
  ["node n2 term 4", "wake n1; deliver n1 to n2", "No vote: I am already in term 4"],
  ["node n2 log 1", "wake n1; deliver n1 to n2", "No vote in term 1: your log is behind"],
  [conflict, "deliver n1 to n2", "Rejected: my entry 2 is from term 2"],
  [conflict, "wake n2; wake n2; wake n2; deliver n1 to n2", "Rejected: I am already in term 5"],
  ["node n1 log 1; elect n1 by n2", "deliver n1 to n2", "Rejected: I have no entry 1"],
];

for (const [scene, moves, says] of refusals) {
  test(`after ${moves}, the reply says: ${says}`, () => {
    const game = gameAfter(
      [all, scene, unreachableWinCondition].filter((part) => part !== "").join("; "),
      moves,
      {
        isQuick: true,
      },
    );
    assert.equal(createBoardFrame(game).board.messages.at(-1)?.says, says);
  });
}

for (const [scene, moves, ...said] of effects) {
  test(`a frame says: ${said[0]}`, () => assert.deepEqual(effectsAfter(scene, moves), said));
}

const won: Record<keyof typeof winningGames, string> = {
  vote: "node2 has voted for node1 in term 1.",
  oneTerm: "node1 and node3 are both leaders of term 1.",
  check: "node2 voted for node1 and for node3 in term 1.",
  differentTerms: "node1 leads term 1, and node2 leads term 2 at the same time.",
  lost: "A client was told that x=1 is committed as entry 2. But node2, the leader of term 2, does not have that entry.",
  overwritten:
    "A client was told that x=1 is committed as entry 2. But node1 has replaced it with an entry of term 2.",
  majority:
    "A majority of the nodes had stored entry 2 of term 2. But node2 has replaced it with an entry of term 3.",
  stale:
    "node1 answered that x is 1, although a client had been told before the read that x=2 is committed.",
  twice: "node1 has applied the one command x=1 twice: as entry 2 and as entry 3.",
  several: "node1 is a leader. On node1 and node2, the terms of the entries are 1.",
};

test("a win says what is true, and a game that is not won says nothing", () => {
  const said = Object.entries(winningGames).map(([name, [puzzle, moves]]) => {
    const sentences = describeWin(gameAfter(puzzle, moves, { isQuick: true })) ?? [];
    return [name, sentences.map((each) => each.text).join(" ")];
  });
  assert.deepEqual(Object.fromEntries(said), won);
  assert.equal(describeWin(gameAfter(winningGames.oneTerm[0])), null);
});

test("the board shows the disk of a node that is down, unsaved votes, messages and clients", () => {
  const game = gameAfter(
    `${all} sync n3; node n1 log 1; elect n1 by n2; talk n1 n2; ${unreachableWinCondition}`,
    `${submit}; crash n1; deliver n1 to n3 number 1`,
  );
  const { nodes, messages, requests } = createBoardFrame(game).board;
  const log = [
    { term: 1, text: "" },
    { term: 2, text: "no-op" },
    { term: 2, text: "x=1" },
  ];
  assert.deepEqual(nodes[0], {
    id: "n1",
    name: "node1",
    isUp: false,
    role: null,
    currentTerm: 2,
    votedFor: "n1",
    votes: [],
    log,
    commitIndex: null,
    note: "",
  });
  assert.equal(nodes[2]?.note, "vote not on disk yet");
  assert.deepEqual(
    messages.filter(({ isDelivered }) => !isDelivered).map(({ to, says }) => `${to} ${says}`),
    ["n3 Append entry 2 of term 2", "n2 Append entry 3 of term 2 (x=1)"],
  );
  assert.deepEqual(requests, [
    { asked: "alice submits x=1 to node1", response: "no reply: the node crashed" },
  ]);
});

test("a frame says why timers have stopped when the network is full", () => {
  const game = gameAfter(`allow wake lose; ${unreachableWinCondition}`);
  while (game.play("wake n1") === undefined);
  assert.match(createBoardFrame(game).effects.at(-1)?.text ?? "", /fewer than 40 messages/);
});

test("a film groups steps into one frame, and can show entries by their terms alone", () => {
  const game = new Game(scenarioIn(text("by hand\nlose all to all")));
  const shown = ["wake n1", { lines: ["talk n1 n2", "lose all to all"], caption: "An election" }];
  const frames = shown.map((frame) => playFrame(game, frame, { isTermsOnly: true }));
  assert.deepEqual(
    frames.map(({ move }) => move),
    ["Let node1's election timer run out", "An election"],
  );
  const last = frames.at(-1);
  assert.deepEqual(
    last?.effects.map((each) => each.text),
    [
      "node1 has the 2 votes that it needs, and becomes leader of term 1.",
      "node2 appends entry 1.",
      "node1 commits entry 1: it is on 2 of 3 nodes.",
    ],
  );
  assert.deepEqual([last.board.nodes[1]?.log, last.board.messages], [[{ term: 1, text: "" }], []]);
  assert.deepEqual(last.marked.at(-1), { kind: "entry", node: "n2", index: 1 });
  assert.throws(() => playFrame(game, "restart n1"), /restart n1/);
});

longTest(
  "in random games every offer is on the board, and every move has sentences that fit the replies",
  () => {
    const scenario = scenarioIn(
      puzzleText(
        `${all} sync n2; node n3 log 1 1; ${stableLeaderSteps.replace("n1 by", "n3 by")}; ${unreachableWinCondition}`,
      ),
    );
    for (const [seed, ignoring] of [[], [], [], ...rules.map(({ id }) => [id])].entries()) {
      const random = new RandomGenerator(seed);
      const game = new Game(scenario, { ignoring, isQuick: true });
      for (let count = 0; count < 50; count++) {
        const offers = listMoveOffers(game);
        const keys = createBoardFrame(game).board.messages.map(({ key }) => key);
        assert(
          offers.every(
            ({ at }) => at.kind === "node" || (at.kind === "message" && keys.includes(at.key)),
          ),
        );
        const newest = offers.filter(({ kind }) => kind === "deliver").slice(-3);
        const offer = random.pick(newest.length > 0 && random.happens(0.7) ? newest : offers);
        assert.equal(game.play(offer?.line ?? ""), undefined);
        const frame = createBoardFrame(game);
        const said = frame.effects.map((each) => each.text).join(" ");
        assert.equal(frame.move, offer?.description);
        assert(said !== "" && !/\{\d\}|\bn\d|undefined/.test(said), `${offer?.line}: ${said}`);
        if (ignoring.length === 0) assert(!said.includes(forbidden), said);
        const isSent = (key: string): boolean => !keys.includes(key) && offer?.kind !== "sync";
        const reply = frame.board.messages.find(
          ({ key, success }) => success !== null && isSent(key),
        );
        if (reply !== undefined) assert.equal(/refuses:|rejects/.test(said), !reply.success, said);
      }
    }
  },
);
