import assert from "node:assert/strict";
import { test } from "node:test";
import {
  RaftNode,
  rules,
  simpleConfiguration,
  type Input,
  type Message,
  type RaftState,
  type RuleId,
} from "../../../../../../src/raft/index.ts";
import type { Explanation } from "../../../../../../src/views/wording/narrator/long/explanation.ts";
import {
  acknowledgement,
  append,
  appendRequest,
  candidate,
  follower,
  leader,
  members,
  now,
  saved,
  settledLeader,
  voteReply,
  voteRequest,
} from "../../../../raft/cases.ts";
import { stepAndExplain } from "./step-and-explain.ts";

// Tests that an explanation names the rule of src/raft/rules.ts that decided a step, and the rule
// that a node ignored in it.

interface Case {
  readonly node: RaftNode;
  readonly input: Input;
  readonly at?: number;
}

/** The driver itself follows the rule for repeated commands, before the node gets anything. */
type ShownRule = Exclude<RuleId, "repeated-once">;

const request = (previous: string, added: string, term: number) =>
  received(appendRequest(previous, added, { from: "B", term, leaderCommit: 0 }));

/** For each rule a step that would be different without it. The last lines are exceptions. */
const cases: Readonly<Record<ShownRule, () => Case>> = {
  "one-vote-per-term": () => ({
    node: follower("1", 2, { votedFor: "C" }),
    input: received(voteRequest("B", 2, "1")),
  }),
  "majority-elects": () => ({
    node: candidate("1", 2, { members: members(5) }),
    input: received(voteReply("B", 2)),
  }),
  "up-to-date-log": () => ({
    node: follower("1 2", 2),
    input: received(voteRequest("B", 2, "1")),
  }),
  "old-terms-are-refused": () => ({ node: follower("1", 3), input: request("1", "2", 2) }),
  "newer-terms-are-adopted": () => ({ node: follower("1", 1), input: request("1", "2", 2) }),
  "previous-entry-matches": () => ({ node: follower("1 1", 2), input: request("1 2", "2", 2) }),
  "conflicts-are-replaced": () => ({ node: follower("1 1", 2), input: request("1", "2", 2) }),
  "only-conflicts-truncate": () => ({ node: follower("1 1 1", 1), input: request("1", "1", 1) }),
  "majority-commits": () => {
    const node = settledLeader("1", 2, { members: members(5) });
    node.step({ kind: "propose", commands: [{ command: "x" }] }, now);
    saved(node);
    return { node, input: received(acknowledgement("B", 2, 3)) };
  },
  "own-term-commits": () => ({
    node: leader("1 1", 2),
    input: received(acknowledgement("B", 2, 2)),
  }),
  "no-op-first": () => {
    const node = candidate("1", 2);
    saved(node);
    return { node, input: received(voteReply("B", 2)) };
  },
  "both-configurations-agree": () => ({
    node: settledLeader("1", 2),
    input: { kind: "changeMembership", add: [], remove: ["C"], as: "voters" },
  }),
  "who-has-left-is-ignored": () => {
    const node = follower("1", 1);
    append(node, "1", "");
    return { node, input: received(voteRequest("X", 2, "1")) };
  },
  "old-snapshots-are-ignored": () => ({
    node: follower("1 1 1", 1, { commitIndex: 3 }),
    input: received(snapshot),
  }),
  "reads-confirm-the-leader": () => ({
    node: settledLeader("1", 2),
    input: { kind: "read", ids: ["a"] },
  }),
  "reads-wait-for-own-term": () => ({
    node: leader("1", 2),
    input: { kind: "read", ids: ["a"] },
  }),
  // Random timeouts show their use only over many elections, and the disk works outside the node.
  "random-timeouts": () => {
    const node = candidate("1", 2);
    return { node, input: { kind: "wake" }, at: node.state.electionDeadline };
  },
  "save-before-answering": () => ({
    node: candidate("1", 2),
    input: { kind: "saved", currentTerm: 2, index: 1, term: 1 },
  }),
};

const snapshot: Message = {
  kind: "InstallSnapshot",
  from: "B",
  to: "A",
  term: 1,
  lastIncludedIndex: 2,
  lastIncludedTerm: 1,
  configuration: simpleConfiguration(members(3)),
  offset: 0,
  data: "",
  done: true,
};

function received(message: Message): Input {
  return { kind: "receive", message };
}

function explainedWith(id: ShownRule, change: Partial<RaftState>): readonly Explanation[] {
  const { node, input, at } = cases[id]();
  return stepAndExplain(RaftNode.at({ ...node.state, ...change }), input, at);
}

const shown = rules.flatMap(({ id }) => (id === "repeated-once" ? [] : [id]));

for (const id of shown) {
  test(`a step that it decides names ${id}`, () => {
    const named = explainedWith(id, {}).find(({ rule }) => rule === id);
    assert(named !== undefined);
    assert.equal(named.section, rules.find((rule) => rule.id === id)?.section);
  });
}

const outside: readonly RuleId[] = ["random-timeouts", "save-before-answering"];

for (const id of shown.filter((each) => !outside.includes(each))) {
  test(`a node that does without ${id} is said to`, () => {
    const said = (ignoring: readonly RuleId[]) =>
      explainedWith(id, { ignoring })
        .filter(({ text }) => text.includes("leaves out a rule"))
        .map(({ rule }) => rule);
    assert.deepEqual(said([id]), [id]);
    assert.deepEqual(said(["repeated-once"]), [], "which changes nothing here");
  });
}
