import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finding } from "../../../../../../src/rules/index.ts";
import {
  ObservedChecker,
  type Call,
  type UntimedFact,
  type Reply,
  type Request,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { findingsIn, heartbeat, vote } from "../facts.ts";
import { requestVote } from "../timeline.ts";

type Append = Extract<Request, { readonly kind: "AppendEntries" }>;

/** `terms` are those of the entries. Unless `fields` say otherwise, they are the first of the log. */
function append(
  [from, to]: readonly [number, number],
  term: number,
  terms: readonly number[],
  fields: Partial<Append> = {},
  reply: { readonly isGranted: boolean | undefined } = { isGranted: true },
): readonly UntimedFact[] {
  const entries = terms.map((each) => ({ kind: "noOp", term: each }) as const);
  const start = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  const request = { kind: "AppendEntries", term, entries, ...start, ...fields } as const;
  const call: Call = { from, to, method: "Append", request, reply: { term, ...reply } };
  return (["called", "arrived", "answered"] as const).map((kind) => ({ kind, call }));
}

function found(rule: Finding["rule"], ...facts: readonly (readonly UntimedFact[])[]) {
  return findingsIn(facts.flat(), "").filter((finding) => finding.rule === rule);
}

test("a leader that commits an entry of an older term by counting is led to its commit code", () => {
  const [hint] = found(
    "leader-commits-own-term",
    append([0, 1], 2, [1]),
    append([0, 2], 2, [1], { leaderCommit: 1 }),
  );
  assert.deepEqual([hint?.node, hint?.clues?.[0]?.kind], [0, "commit"]);
});

test("the old commit is an error if the replies show the counting, and some node may lack the entry", () => {
  const counted = append([0, 1], 2, [1]);
  const commit = append([0, 2], 2, [1], { leaderCommit: 1 });
  const certaintyOf = (...before: readonly (readonly UntimedFact[])[]) =>
    found("leader-commits-own-term", ...before, commit).map(({ certainty }) => certainty);
  assert.deepEqual(certaintyOf(counted), ["proved"]);
  assert.deepEqual(certaintyOf(counted, append([0, 2], 2, [1])), ["likely"]);
  assert.deepEqual(certaintyOf(), ["likely"]);
});

test("a leader may name an old entry that an earlier leader could commit, or that its own entry covers", () => {
  const naming = append([0, 2], 2, [1], { leaderCommit: 1 });
  for (const before of [append([0, 1], 1, [1]), append([0, 1], 2, [1, 2])]) {
    assert.deepEqual(found("leader-commits-own-term", before, naming), []);
  }
});

test("a commit needs a majority, but is not checked if a node has taken entries that we cannot place", () => {
  const commit = append([0, 2], 1, [1], { leaderCommit: 1 });
  const refused = append([0, 1], 1, [1], {}, { isGranted: false });
  assert.equal(found("quorum-holds-committed", refused, commit)[0]?.node, 0);
  const unplaced = append([0, 1], 1, [1], { prevLogIndex: undefined });
  const unread = append([0, 1], 1, [1], {}, { isGranted: undefined });
  for (const before of [unplaced, unread]) {
    assert.deepEqual(found("quorum-holds-committed", before, commit), []);
  }
});

test("a late vote for the node that already leads the term breaks no rule", () => {
  const rulesIn = (...facts: readonly (readonly UntimedFact[])[]) =>
    findingsIn(facts.flat(), "")
      .map(({ rule }) => rule)
      .filter((rule) => rule?.includes("vote"));
  const elected = [...vote(0, 2, 1, true), ...vote(1, 0, 1).slice(0, 1)];
  assert.deepEqual(rulesIn(elected, append([0, 1], 1, [1]), vote(0, 1, 1, true)), []);
  assert.deepEqual(rulesIn(elected, vote(0, 1, 1, true)), ["candidate-votes-for-itself"]);
  const ofRival = vote(2, 1, 1, true);
  assert.deepEqual(rulesIn(ofRival, heartbeat(0, 1, 1), vote(0, 1, 1, true)), []);
  assert.deepEqual(rulesIn(ofRival, vote(0, 1, 1, true)), ["one-vote-per-term"]);
});

test("a leader without a majority is told what it seems to have counted", () => {
  const [asked, ...late] = vote(0, 1, 1, true);
  assert(asked !== undefined);
  const again = vote(0, 2, 2).slice(0, 1);
  for (const [facts, reason, method] of [
    [vote(0, 1, 2), /Perhaps it counts 1 refusal/, "RequestVote"],
    [[asked, ...again, ...late], /1 late vote of an earlier term/, "RequestVote"],
    [again, /a majority of 3 nodes is 2$/, "RequestVote"],
    [vote(2, 0, 2), /has not asked for votes in this term\. .* the same lock/, "AppendEntries"],
    [
      vote(0, 1, 1, false, 2),
      /has not asked for votes in this term\. .* the same lock/,
      "AppendEntries",
    ],
    [
      vote(0, 1, 1, true),
      /has not asked for votes in this term: .* raised its term/,
      "RequestVote",
    ],
    [vote(1, 2, 1, true), /has not asked for votes in this term$/, "AppendEntries"],
  ] as const) {
    const [finding] = found("leader-elected-by-quorum", facts, heartbeat(0, 1, 2));
    assert.match(finding?.text ?? "", reason);
    const clue = finding?.clues?.[0];
    assert.deepEqual([finding?.node, clue && "method" in clue && clue.method], [0, method]);
  }
});

test("requests with the term 0 lack their term, unless that term has had an election", () => {
  const said = (one: number, other: number) => {
    const votes = [...vote(0, 2, one, true), ...vote(1, 2, other, true)];
    const sent = [...heartbeat(0, 1, 0), ...heartbeat(1, 0, 0)];
    const facts = [...votes, ...sent.filter(({ kind }) => kind === "called")];
    return findingsIn(facts, "one(7) failed to reach agreement").map(({ text }) => text);
  };
  assert.deepEqual(said(1, 2), [
    "node 0 sends AppendEntries with the term 0, but it is in term 1. The request must carry its currentTerm",
  ]);
  assert.match(said(0, 0).join(), /nodes 0 and 1 both lead term 0/);
});

test("a leader is not checked if we have seen no request for a vote", () => {
  assert.deepEqual(found("leader-elected-by-quorum", heartbeat(0, 1, 1)), []);
});

test("a restarted node that accepts an older term has forgotten its own, unless its reply names it", () => {
  const restart: readonly UntimedFact[] = [
    ...heartbeat(0, 1, 5),
    { kind: "saved", node: 1, state: { numbers: [] } },
    { kind: "crashed", node: 1 },
    { kind: "appeared", node: 1, members: 3 },
  ];
  const rulesAfter = (told: number) => {
    return findingsIn([...restart, ...vote(2, 1, 3, true, told)], "").map(({ rule }) => rule);
  };
  assert.deepEqual(rulesAfter(3), ["terms-never-go-back"]);
  assert.deepEqual(rulesAfter(5), ["old-terms-are-refused"]);
});

test("a command that the nodes hold at different indexes is not said to be on a majority", () => {
  const texts: string[] = [];
  const logOf = (node: number) => ({
    lastIndex: node,
    entryAt: (index: number) => {
      return { kind: "command", term: 1, command: index === node ? "7" : "6" } as const;
    },
  });
  const rules = new ObservedChecker(({ text }) => texts.push(text), logOf);
  const event = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const complaints = [{ kind: "noAgreement", command: "7" }] as const;
  rules.take({ kind: "appeared", time: 0, node: 0, members: 3 }, event);
  rules.take(
    { kind: "testEnded", time: 0, name: "", hasFailed: true, text: "", complaints },
    event,
  );
  assert.match(texts.join(), /the command 7 is entry 2 on node 2 only/);
});

/** Node 0 asks for a vote. `asked` ends with the reply, and `heard` hands it to node 0 unless it is lost. */
function ballot(
  to: number,
  term: number,
  reply: Partial<Reply>,
  { isOk = true, isMessage = false } = {},
) {
  const call: Call = { from: 0, to, method: "RequestVote", request: requestVote(term) };
  call.reply = { term, isGranted: undefined, ...reply, ...(isMessage && { mayGrant: [call] }) };
  call.returned = { time: 0, isOk };
  const asked = (["called", "arrived", "answered"] as const).map((kind) => ({ kind, call }));
  const heard = [{ kind: "returned", call }] as const;
  return { asked, heard, all: [...asked, ...heard] };
}

const granted = { isGranted: true };
const fiveNodes = [{ kind: "appeared", node: 4, members: 5 }] as const;
const unanswered = ballot(2, 2, {}).asked.slice(0, 1);
const waiting = ballot(1, 1, {}, { isMessage: true }).all;
const late = ballot(3, 1, granted);
const tooFew = /a majority of \d nodes is \d$/;

/** In each case node 0 then sends a heartbeat in term 2. */
const elections = [
  ["one vote and its own are a majority of three", [ballot(1, 2, granted).all], /^$/],
  [
    "a vote whose reply is lost does not count",
    [ballot(1, 2, granted, { isOk: false }).all],
    tooFew,
  ],
  ["a reply that we cannot read may be a vote", [ballot(1, 2, {}).all], /^$/],
  ["a vote of the present term is no late vote", [fiveNodes, ballot(1, 2, granted).all], tooFew],
  [
    "a late refusal is no late vote",
    [late.asked, unanswered, ballot(1, 1, { isGranted: false }).heard],
    tooFew,
  ],
  [
    "a late vote that completes an old majority brings that whole count",
    [fiveNodes, ballot(1, 1, granted).all, late.asked, unanswered, late.heard],
    /2 late votes/,
  ],
  [
    "a vote that came as a message may have waited until the next election",
    [waiting, unanswered],
    /1 late vote/,
  ],
  [
    "a vote that has made its candidate lead has not waited",
    [waiting, heartbeat(0, 1, 1), unanswered],
    tooFew,
  ],
  [
    "a vote that came as the result of a call has not waited",
    [ballot(1, 1, granted).all, unanswered],
    tooFew,
  ],
  [
    "a reply without a readable term may have raised the candidate's term",
    [ballot(1, 1, { ...granted, term: undefined }).all],
    /has not asked for votes in this term$/,
  ],
] as const;

for (const [name, facts, expected] of elections) {
  test(name, () => {
    const findings = found("leader-elected-by-quorum", ...facts, heartbeat(0, 1, 2));
    assert.match(findings.map(({ text }) => text).join(), expected);
  });
}
