import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import type {
  PartWithAnswer,
  Question,
} from "../../../../../src/features/teaching/questions/index.ts";
import type {
  AnswerOption,
  Board,
  BoardNode,
  BoardSpot,
} from "../../../../../src/features/teaching/pages/practice/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { longTest } from "../../../../support/long-test.ts";
import { firstQuestions } from "./first-questions.ts";
import { wholeProof } from "./whole-proof.ts";

// The questions about votes and requests: election, reply and repair.

const kinds = ["election", "reply", "repair"] as const;
type Kind = (typeof kinds)[number];

const termsOf = ({ log }: BoardNode) => log.map(({ term }) => term);

function nodeOn({ nodes }: Board, id: string | undefined): BoardNode {
  return nodes.find((node) => node.id === id) ?? assert.fail(`${id} is not on the board`);
}

function markedNode(part: PartWithAnswer | undefined): string {
  const [spot] = part?.marked ?? [];
  return spot?.kind === "node" ? spot.node : assert.fail("the part marks no node");
}

function isOnBoard(spot: BoardSpot, { nodes, messages }: Board): boolean {
  if (spot.kind === "message") return messages.some(({ key }) => key === spot.key);
  const index = "index" in spot ? spot.index : 0;
  return nodes.some(
    ({ id, log }) => (spot.kind === "index" || id === spot.node) && index <= log.length,
  );
}

/** The board without its texts. */
function factsOf({ nodes, messages }: Board): string {
  return JSON.stringify([
    nodes.map((node) => [
      node.id,
      node.isUp,
      node.role,
      node.currentTerm,
      node.votedFor,
      termsOf(node),
    ]),
    messages.map(({ kind, from, to, term, entries }) => [kind, from, to, term, entries]),
  ]);
}

function grouped<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item)) ?? [];
    group.push(item);
    groups.set(keyOf(item), group);
  }
  return groups;
}

/** The share of the most frequent value. */
function topShare(values: readonly unknown[]): number {
  return (
    Math.max(...[...grouped(values, String).values()].map(({ length }) => length)) / values.length
  );
}

const pinned: Record<Kind, string> = {
  election: "2825fbc44feb53f8",
  reply: "115003c32c4f60cc",
  repair: "b2219d54e2eb16fc",
};

for (const kind of kinds) {
  longTest(
    `${kind}: a seed gives the same question for ever, because stored answers are marked later`,
    () => {
      const hash = createHash("sha256");
      for (const { board, parts } of firstQuestions(kind)) {
        hash.update(factsOf(board));
        hash.update(
          JSON.stringify(
            parts.map(({ options, marked, right }) => [
              options.map(({ id }) => id),
              marked.filter((spot) => spot.kind === "node"),
              right,
            ]),
          ),
        );
      }
      assert.equal(hash.digest("hex").slice(0, 16), pinned[kind]);
    },
  );

  longTest(
    `${kind}: most boards are different, and on most a known mistake gives another answer`,
    () => {
      const all = firstQuestions(kind);
      assert(new Set(all.map(({ board }) => factsOf(board))).size > 800);
      assert(all.filter(({ parts }) => parts[0]?.mistakes.length !== 0).length > 750);
    },
  );

  longTest(
    `${kind}: the board is small, every option is on it, and every answer can be picked`,
    () => {
      for (const { board, parts } of firstQuestions(kind)) {
        assert(board.nodes.every(({ log }) => log.length <= 7));
        for (const { options, marked, picks, right, mistakes } of parts) {
          const ids = options.map(({ id }) => id);
          assert.equal(new Set(ids).size, ids.length);
          assert(
            [...marked, ...options.flatMap(({ at }) => at ?? [])].every((spot) =>
              isOnBoard(spot, board),
            ),
          );
          for (const picked of [right, ...mistakes.map((mistake) => mistake.picked)]) {
            assert(
              picked.length === 1 ||
                (picked.length > 1 && picks === "many" && !picked.includes("none")),
            );
            assert(picked.every((id) => ids.includes(id)));
          }
        }
      }
    },
  );

  longTest(`${kind}: the right answer is not told by its id, its position or its length`, () => {
    const parts = firstQuestions(kind).flatMap((question) => question.parts);
    const alike = grouped(parts, ({ prompt }) => prompt.replaceAll(/\d/g, ""));
    for (const [prompt, group] of alike) {
      const positionsOf = (order: (options: readonly AnswerOption[]) => readonly AnswerOption[]) =>
        group.map(({ options, right }) =>
          right.map((id) => order(options).findIndex((each) => each.id === id)),
        );
      const guesses = [
        group.map(({ right }) => right),
        positionsOf((options) => options),
        positionsOf((options) => options.toReversed()),
        positionsOf((options) =>
          options.toSorted((one, other) => one.label.length - other.label.length),
        ),
      ];
      for (const guess of guesses) assert(topShare(guess) < 0.42, `${prompt}: ${topShare(guess)}`);
    }
  });
}

/** The frames of the first proofs, each of which starts from its question's board and is short. */
function proofs(kind: Kind): readonly (Question & { boards: readonly Board[]; last: Board })[] {
  return firstQuestions(kind, caseCount(48)).map((question) => {
    const boards = wholeProof(question).frames.map(({ board }) => board);
    assert.deepEqual(boards[0], question.board);
    // A repair takes two frames for each request.
    assert(boards.length <= (kind === "repair" ? 11 : 8), `${boards.length} frames`);
    return { ...question, boards, last: boards.at(-1) ?? assert.fail() };
  });
}

void test("in the proof of an election, the right nodes vote, a loser fails and a winner leads", () => {
  for (const { parts, boards, last } of proofs("election")) {
    const [winners, voters] = parts.map(({ right }) => right);
    const candidate = markedNode(parts[1]);
    const voted = boards
      .findLast((board) => nodeOn(board, candidate).votedFor === candidate)
      ?.nodes.filter(({ id, votedFor }) => id !== candidate && votedFor === candidate);
    assert.deepEqual(
      voted?.map(({ id }) => id),
      voters?.filter((id) => id !== "none"),
    );
    for (const [board, wins] of [
      [boards[3], false],
      [last, true],
    ] as const) {
      const [node, ...others] = board?.nodes.filter(({ id, votedFor }) => votedFor === id) ?? [];
      assert.deepEqual(
        [node?.role, winners?.includes(node?.id ?? ""), others],
        [wins ? "leader" : "candidate", wins, []],
      );
    }
  }
});

void test("in the proof of a reply, the node gives the right reply, and its log has the right length", () => {
  for (const { board, parts, last } of proofs("reply")) {
    const [request, reply] = [board.messages, last.messages].map(([only, ...others]) => {
      assert.deepEqual(others, []);
      return only;
    });
    assert.deepEqual(parts[0]?.right, [`${reply?.success === true ? "yes" : "no"}:${reply?.term}`]);
    if (request?.kind !== "AppendEntries" || reply?.success !== true) continue;
    assert.deepEqual(parts[1]?.right, [String(nodeOn(last, request.to).log.length)]);
  }
});

void test("in the proof of a repair, the follower gets the leader's log and loses exactly the right entries", () => {
  for (const { board, parts, last } of proofs("repair")) {
    const id = markedNode(parts[1]);
    const [before, after] = [termsOf(nodeOn(board, id)), termsOf(nodeOn(last, id))];
    assert.deepEqual([after], board.nodes.filter(({ role }) => role === "leader").map(termsOf));
    const deleted = before.flatMap((term, at) => (after[at] === term ? [] : `${id}:${at + 1}`));
    assert.deepEqual(parts[1]?.right, deleted.length > 0 ? deleted : ["none"]);
    assert.deepEqual(parts[0]?.right, [String(before.length - deleted.length || "none")]);
  }
});

void test("the proof of a repair shows every request and every reply in a frame of its own", () => {
  for (const { boards } of proofs("repair")) {
    const shown = boards
      .slice(1)
      .map(({ messages }) => messages.map(({ success }) => success).join());
    const expected = shown.map((_, at) => (at % 2 === 0 ? "" : String(at === shown.length - 1)));
    assert.deepEqual([shown, shown.at(-1)], [expected, "true"]);
  }
});

/** The rules of Figure 2 that speak against the request, read from the board alone. */
function objectionsOn(board: Board): readonly string[] {
  const { kind, from, to, term, fields } = board.messages[0] ?? assert.fail();
  const field = (name: string) => Number(new Map(fields).get(name) ?? assert.fail(name));
  const receiver = nodeOn(board, to);
  const { currentTerm, votedFor } = receiver;
  const log = [0, ...termsOf(receiver)];
  const rules =
    kind === "RequestVote"
      ? {
          voted: term <= (currentTerm ?? 0) && votedFor !== null && votedFor !== from,
          log:
            ((log.at(-1) ?? 0) - field("lastLogTerm") || log.length - 1 - field("lastLogIndex")) >
            0,
        }
      : {
          "no-entry": field("prevLogIndex") >= log.length,
          "other-term":
            (log[field("prevLogIndex")] ?? field("prevLogTerm")) !== field("prevLogTerm"),
        };
  const all = { "old-term": field("term") < (currentTerm ?? 0), ...rules };
  return Object.entries(all).flatMap(([id, objects]) => (objects ? id : []));
}

longTest(
  "a request is refused by exactly one rule, which the board shows, and every rule occurs",
  () => {
    const seen = new Set<string>();
    for (const { board, parts } of firstQuestions("reply")) {
      const isRefused = parts[0]?.right[0]?.startsWith("no:") === true;
      const objections = objectionsOn(board);
      assert.deepEqual(objections, isRefused ? parts[1]?.right : []);
      seen.add(`${board.messages[0]?.kind} ${objections.join()}`);
    }
    assert.equal(seen.size, 8);
  },
);
