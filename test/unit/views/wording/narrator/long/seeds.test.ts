import assert from "node:assert/strict";
import { runSeed } from "../../../../../../tools/fuzz/index.ts";
import {
  lastIndex,
  RaftNode,
  termAt,
  type Effect,
  type Input,
  type Message,
  type Millis,
  type RaftState,
  type RuleId,
} from "../../../../../../src/raft/index.ts";
import {
  clockOf,
  inputOf,
  observeStateChanges,
  Replay,
} from "../../../../../../src/trace/index.ts";
import { explainStep } from "../../../../../../src/views/wording/narrator/long/explain-step.ts";
import type { Explanation } from "../../../../../../src/views/wording/narrator/long/explanation.ts";
import { caseCount } from "../../../../../support/case-count.ts";
import { longTest } from "../../../../../support/long-test.ts";

// Compares the explanations of every step of whole runs with what the nodes did.

/**
 * Some seeds, which are run once for all tests. In the first one, a node that has left asks for
 * votes.
 */
const firstSeed = 13;
const seedCount = caseCount(36);

interface Seen {
  readonly before: RaftState;
  readonly input: Input;
  readonly after: RaftState;
  readonly now: Millis;
  readonly explanations: readonly Explanation[];
  /** The location of the step, for the message of a failure. */
  readonly where: string;
}

/** Calls `look` with every step of every node of a seed, and its explanation. */
function watch(seed: number, look: (seen: Seen) => void): void {
  const replay = new Replay();
  runSeed(seed, (event) => {
    const input = inputOf(event, (id) => replay.message(id));
    const before = event.node === null ? undefined : replay.stateOf(event.node);
    replay.take(event);
    const after = event.node === null ? undefined : replay.stateOf(event.node);
    if (input === undefined || before === undefined || after === undefined) return;
    const where = `event ${event.seq}; repeat with: npm run seeds -- 1 --seed ${seed}`;
    const explanations = explainStep({ before, input, after, now: clockOf(event) });
    look({ before, input, after, now: clockOf(event), explanations, where });
  });
}

/** The same step again, by a node that ignores these rules. */
function stepOf({ before, input, now }: Seen, ignoring: readonly RuleId[] = []) {
  const node = RaftNode.at({ ...before, ignoring });
  const effects = node.step(input, now);
  return { state: node.state, replies: effects.flatMap(replyIn) };
}

function replyIn(effect: Effect): readonly Message[] {
  return effect.kind === "send" && effect.message.kind.endsWith("Reply") ? [effect.message] : [];
}

function rulesOf({ explanations }: Seen): readonly RuleId[] {
  return explanations.flatMap(({ rule }) => (rule === null ? [] : [rule]));
}

/** Checks that the text is one sentence, and has no missing values in it. */
function checkText({ text }: Explanation, where: string): void {
  assert.match(text, /^[A-Zn].*[^.]\.$/, where);
  assert.doesNotMatch(text, /undefined|null|NaN|Infinity|\[object|  /, where);
}

interface Steps {
  /** The steps that changed something important. */
  readonly decisive: Seen[];
  /** The steps in which a request of this kind arrived. */
  readonly votes: (Seen & { readonly message: Of<"RequestVote"> })[];
  readonly entries: (Seen & { readonly message: Of<"AppendEntries"> })[];
}

type Of<Kind extends Message["kind"]> = Extract<Message, { readonly kind: Kind }>;

let known: Steps | undefined;

function steps(): Steps {
  if (known !== undefined) return known;
  const found: Steps = { decisive: [], votes: [], entries: [] };
  for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
    watch(seed, (seen) => {
      const { before, after, input, explanations, where } = seen;
      for (const explanation of explanations) checkText(explanation, where);
      if (observeStateChanges(before, after).some(({ kind }) => decisive.has(kind)))
        found.decisive.push(seen);
      const message = input.kind === "receive" ? input.message : undefined;
      if (message?.kind === "RequestVote") found.votes.push({ ...seen, message });
      if (message?.kind === "AppendEntries") found.entries.push({ ...seen, message });
    });
  }
  return (known = found);
}

const decisive: ReadonlySet<string> = new Set([
  "termChanged",
  "voted",
  "roleChanged",
  "committed",
  "truncated",
]);

function isVoteGiven(replies: readonly Message[]): boolean {
  return replies.some((reply) => reply.kind === "RequestVoteReply" && reply.voteGranted);
}

longTest("the trace gives back every kind of input as the node had it", () => {
  const kinds = new Set<Input["kind"]>();
  for (let seed = 1; seed <= 60 && kinds.size < 9; seed++) {
    watch(seed, (seen) => {
      kinds.add(seen.input.kind);
      assert.deepEqual(stepOf(seen).state, seen.after, seen.where);
    });
  }
  assert.equal(kinds.size, 9, [...kinds].join(", "));
});

longTest(
  "a step without an explanation changes no term, vote, role or commit index, and removes nothing",
  () => {
    const changes = steps().decisive;
    assert(changes.length > 1000, `only ${changes.length} changes`);
    for (const { explanations, where } of changes) assert(explanations.length > 0, where);
  },
);

longTest(
  "a vote is said to be given if it is, and a request to get no reply if it gets none",
  () => {
    const counts = { given: 0, silent: 0 };
    for (const seen of steps().votes) {
      const { replies } = stepOf(seen);
      const says = (what: string) => seen.explanations.some(({ text }) => text.includes(what));
      assert.equal(says(` votes for ${seen.message.from} `), isVoteGiven(replies), seen.where);
      assert.equal(
        says(` ignores ${seen.message.from}'s request `),
        replies.length === 0,
        seen.where,
      );
      if (isVoteGiven(replies)) counts.given++;
      if (replies.length === 0) counts.silent++;
    }
    assert(counts.given > 50 && counts.silent > 0, JSON.stringify(counts));
  },
);

longTest(
  "a vote is refused for the reasons that are told: without them all, and no fewer, it is given",
  () => {
    let refused = 0;
    for (const seen of steps().votes) {
      const { replies } = stepOf(seen);
      if (replies.length === 0 || isVoteGiven(replies)) continue;
      refused++;
      const cited = rulesOf(seen).filter((rule) => rule !== "newer-terms-are-adopted");
      assert(cited.length > 0, `no reason at ${seen.where}`);
      if (cited.includes("old-terms-are-refused")) {
        assert(cited.length === 1 && seen.message.term < seen.before.currentTerm, seen.where);
        continue;
      }
      assert(isVoteGiven(stepOf(seen, cited).replies), `${cited.join(", ")} at ${seen.where}`);
      for (const rule of cited) {
        const others = cited.filter((each) => each !== rule);
        assert(!isVoteGiven(stepOf(seen, others).replies), `${rule} at ${seen.where}`);
      }
    }
    assert(refused > 50, `only ${refused} refusals`);
  },
);

longTest("entries are refused for the one reason that is told", () => {
  const counts = { old: 0, missing: 0, other: 0 };
  for (const seen of steps().entries) {
    const { before, message, explanations, where } = seen;
    const [reply] = stepOf(seen).replies;
    const [refusal, ...more] = explanations.filter(({ text }) => text.includes(" rejects "));
    const isRefused = reply?.kind === "AppendEntriesReply" && !reply.outcome.success;
    assert.equal(refusal !== undefined, isRefused, where);
    assert.equal(more.length, 0, where);
    if (refusal === undefined) continue;
    if (refusal.rule === "old-terms-are-refused") {
      counts.old++;
      assert(message.term < before.currentTerm, where);
    } else if (refusal.text.includes("lacks")) {
      counts.missing++;
      assert(lastIndex(before.log) < message.prevLogIndex, where);
    } else {
      counts.other++;
      const term = termAt(before.log, message.prevLogIndex);
      assert(term !== undefined && term !== message.prevLogTerm, where);
    }
  }
  assert(counts.old > 0 && counts.missing > 0, JSON.stringify(counts));
});
