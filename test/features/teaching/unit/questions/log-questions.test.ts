import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import type { Question } from "../../../../../src/features/teaching/questions/index.ts";
import type {
  Board,
  BoardFrame,
  BoardSpot,
} from "../../../../../src/features/teaching/pages/practice/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { firstQuestions } from "./first-questions.ts";
import { wholeProof } from "./whole-proof.ts";

const kinds = ["together", "safe", "lost"] as const;

/** Each log as one digit for each term. */
function logsOf({ nodes }: Board): readonly string[] {
  return nodes.map(({ log }) => log.map(({ term }) => term).join(""));
}

function filmOf(question: Question): { frames: readonly BoardFrame[]; end: Board } {
  const { frames } = wholeProof(question);
  const end = frames.at(-1)?.board;
  assert.ok(end !== undefined && frames.length <= 10, `${frames.length} frames`);
  return { frames, end };
}

longTest("boards are varied, no fixed guess pays, and a seed keeps its question", () => {
  const hashes = kinds.map((kind) => {
    const questions = firstQuestions(kind, 300);
    assert.ok(new Set(questions.map(({ board }) => logsOf(board).join())).size > 250, kind);
    const answers = questions.map(({ parts }) => parts.map(({ right }) => right).join(";"));
    const commonest = Math.max(
      ...answers.map((one) => answers.filter((other) => other === one).length),
    );
    assert.ok(commonest < (kind === "together" ? 170 : 95), `${kind}: ${commonest} of 300`);
    const keys = questions.map(({ board, parts }) => [
      logsOf(board),
      board.nodes.map(({ role, currentTerm }) => [role, currentTerm]),
      board.nodes.map(({ note }) => note.split(" ").at(-1)),
      parts.map(({ options, marked, right }) => [options.map(({ id }) => id), marked, right]),
    ]);
    return createHash("sha256").update(JSON.stringify(keys)).digest("hex").slice(0, 12);
  });
  // Stored answers are marked by these questions. Never renew the hashes after a release.
  assert.deepEqual(hashes, ["133e379af696", "4947e34d0bf1", "c73f85cc2810"]);
});

longTest("the length of the longest log does not tell whether logs can occur together", () => {
  const questions = firstQuestions("together", 300);
  const answersFor = (length: number) =>
    questions
      .filter(({ board }) => Math.max(...board.nodes.map(({ log }) => log.length)) === length)
      .map(({ parts }) => parts[0]?.right[0]);
  assert.deepEqual(answersFor(2), []);
  for (const answers of [3, 4, 5].map(answersFor)) {
    const share = answers.filter((answer) => answer === "yes").length / answers.length;
    assert.ok(share > 0.25 && share < 0.75, `${share} of ${answers.length}`);
  }
});

longTest("on most boards, the safe entries are not just the committed ones", () => {
  const differing = firstQuestions("safe", 300).filter(
    ({ parts: [committed, safe] }) => committed?.right.join() !== safe?.right.join(),
  );
  assert.ok(differing.length > 150, `${differing.length} of 300`);
});

longTest("a film that does not begin with the question's logs says so", () => {
  for (const question of kinds.flatMap((kind) => firstQuestions(kind, 6))) {
    const [first] = filmOf(question).frames;
    assert.ok(first !== undefined);
    if (logsOf(first.board).join() === logsOf(question.board).join()) continue;
    assert.match(first.effects[0]?.text ?? "", /^This run begins /);
  }
});

longTest("real nodes reach the logs that can occur together, and refuse the others", () => {
  for (const question of firstQuestions("together", 30)) {
    const { frames, end } = filmOf(question);
    if (question.parts[0]?.right[0] === "yes") {
      assert.deepEqual(logsOf(end), logsOf(question.board));
      continue;
    }
    const messages = frames.flatMap(({ board }) => board.messages);
    const replies = messages.filter(({ kind }) => kind === "AppendEntriesReply");
    assert.deepEqual(
      replies.map(({ success }) => success),
      [false],
    );
  }
});

longTest("a real leader commits the committed entries, and only the safe ones survive", () => {
  for (const question of firstQuestions("safe", 20)) {
    const { frames, end } = filmOf(question);
    const [committed, safe] = question.parts.map(({ right }) => {
      return right.filter((id) => id !== "none").length;
    });
    const logs = logsOf(question.board);
    const leader = question.board.nodes.findIndex(({ role }) => role === "leader");
    const asked = frames.findLast(({ board }) => board.nodes[leader]?.role === "leader")?.board;
    assert.ok(asked !== undefined);
    assert.deepEqual(logsOf(asked), logs);
    assert.deepEqual(
      asked.nodes.map(({ currentTerm, note }) => [currentTerm, note]),
      question.board.nodes.map(({ currentTerm, note }) => [currentTerm, note]),
    );
    assert.equal(asked.nodes[leader]?.commitIndex, committed);
    const kept = question.board.nodes[leader]?.log.filter(({ term }, at) =>
      end.nodes.some(({ log }) => log[at]?.term === term),
    );
    assert.equal(kept?.length, safe);
  }
});

longTest("a real rival overwrites the entry that can be lost, and is refused otherwise", () => {
  for (const question of firstQuestions("lost", 20)) {
    const { frames, end } = filmOf(question);
    const { right = [], marked: [spot] = [] } = question.parts[0] ?? {};
    assert.ok(spot?.kind === "entry");
    const logs = logsOf(question.board);
    assert.deepEqual(frames[0] && logsOf(frames[0].board), logs);
    const leader = end.nodes.find(({ role }) => role === "leader");
    assert.equal(leader?.id ?? "none", right[0]);
    const at = spot.index - 1;
    const term = question.board.nodes.find(({ id }) => id === spot.node)?.log[at]?.term;
    const isKept = end.nodes.some(({ log }) => log[at]?.term === term);
    assert.equal(isKept, right[0] === "none");
    for (const { board, marked } of frames) {
      const holders = board.nodes.filter(({ log }) => log[at]?.term === term);
      assert.deepEqual(
        marked.filter(({ kind }) => kind === "entry"),
        holders.map(({ id }): BoardSpot => ({ kind: "entry", node: id, index: spot.index })),
      );
    }
    const kindsShown = frames.map(({ board }) => board.messages[0]?.kind).filter(Boolean);
    assert.deepEqual(kindsShown, isKept ? [] : ["RequestVote", "AppendEntries"]);
  }
});
