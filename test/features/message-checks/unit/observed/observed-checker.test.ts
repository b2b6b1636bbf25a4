import assert from "node:assert/strict";
import { test } from "node:test";
import type { AssumptionStrength, Finding } from "../../../../../src/rules/index.ts";
import {
  joinCoverage,
  ObservedChecker,
  observedDetectors,
  type Coverage,
  type FactSubject,
  type UntimedFact,
} from "../../../../../src/features/message-checks/observed/index.ts";
import { reportedCoverage } from "../../../../../src/features/go-lab/diagnosis/seed-verdict.ts";
import { answeredCall, heartbeat, vote } from "./facts.ts";

const began: readonly UntimedFact[] = [
  { kind: "testBegan", name: "TestVotes" },
  ...[0, 1, 2].map((node) => ({ kind: "appeared", node, members: 3 }) as const),
];
const ended = {
  kind: "testEnded",
  name: "TestVotes",
  hasFailed: false,
  text: "",
  complaints: [],
} as const;
const twoVotes = [...vote(0, 2, 1, true), ...vote(1, 2, 1, true)];
const election = [...vote(0, 2, 1, true), ...heartbeat(0, 2, 1)];

function flag(strength: AssumptionStrength, isRevised = false): UntimedFact {
  const [text, advice] = ["Ok means yes.", 'Write "voteGranted": "Ok".'];
  return { kind: "read", assumption: { name: "voteGranted", strength, text, advice }, isRevised };
}

function unread(subject: FactSubject, name = "Ask"): UntimedFact {
  const message = { name, text: `${name} was not read.`, example: "{}", mayBe: [subject] };
  return { kind: "unread", message };
}

/** A number among the facts lets so many milliseconds pass. */
function checked(...facts: readonly (UntimedFact | number)[]) {
  const findings: Finding[] = [];
  const checker = new ObservedChecker(
    (finding) => findings.push(finding),
    () => undefined,
  );
  let time = 0;
  for (const [seq, fact] of [...began, ...facts].entries()) {
    if (typeof fact === "number") time += fact;
    else checker.take({ time, ...fact }, { seq, time, node: null, kind: "testBegan", name: "" });
  }
  const told = () => findings.map(({ rule, certainty }) => `${certainty} ${rule}`);
  return { checker, findings, told, coverage: checker.coverage };
}

function whyNot({ unjudged }: Coverage, rule = "one-vote-per-term"): string | undefined {
  return unjudged.find(({ rules }) => rules.some((each) => each === rule))?.text;
}

const [error, hint] = [["proved one-vote-per-term"], ["likely one-vote-per-term"]];

test("a given or confirmed assumption allows an error at once", () => {
  for (const strength of ["given", "confirmed"] as const) {
    assert.deepEqual(checked(flag(strength), ...twoVotes).told(), error);
  }
});

test("a finding on a guess waits, and becomes an error when the guess is confirmed", () => {
  assert.deepEqual(checked(flag("guessed"), ...twoVotes).told(), []);
  assert.deepEqual(checked(flag("guessed"), ...twoVotes, flag("confirmed")).told(), error);
});

test("a guess that stays one gives a hint that shows it", () => {
  const { told, findings, coverage } = checked(flag("guessed"), ...twoVotes, ended);
  assert.deepEqual(told(), hint);
  assert.match(findings[0]?.text ?? "", /depends on a guess: Ok means yes\. Write "voteGranted"/);
  assert.equal(coverage.guesses[0]?.text, "Ok means yes.");
});

test("the hint comes while the test goes on, and also if the test never ends", () => {
  assert.deepEqual(checked(flag("guessed"), ...twoVotes, 3000, ...vote(0, 1, 1)).told(), hint);
  const { checker, told } = checked(flag("guessed"), ...twoVotes);
  checker.end();
  assert.deepEqual(told(), hint);
});

test("a revised assumption drops what waits, and its rules are checked again only in the next test", () => {
  const first = [flag("guessed"), ...twoVotes, flag("confirmed", true), ended];
  assert.deepEqual(checked(...first).told(), []);
  const { told, coverage } = checked(...first, ...began, ...twoVotes);
  assert.deepEqual(told(), error);
  assert.match(whyNot(coverage) ?? "", /changed how it interprets/);
});

test("a missing assumption stops the rules that need it, and no other", () => {
  const leaders = [...heartbeat(0, 2, 1), ...heartbeat(1, 2, 1)];
  const { told, coverage } = checked(flag("missing"), ...twoVotes, ...leaders, ended);
  assert.deepEqual(told(), ["proved election-safety"]);
  assert.equal(whyNot(coverage), "Ok means yes.");
  assert(coverage.judged.includes("election-safety"));
});

test("an unread message excuses what follows it in its test, if the rule can miss it", () => {
  assert.deepEqual(checked(unread("RequestVote"), ...twoVotes, ended).told(), []);
  assert.deepEqual(checked(unread("saved"), ...twoVotes).told(), error);
  assert.deepEqual(checked(unread("RequestVote"), ended, ...began, ...twoVotes).told(), error);
  const late = [flag("guessed"), ...twoVotes, unread("RequestVote"), flag("confirmed")];
  assert.deepEqual(checked(...late).told(), error);
});

test("unread messages are counted by name, and names without end together", () => {
  const many = Array.from({ length: 30 }, (_, id) => unread("otherMessage", `Key${id}`));
  const { coverage } = checked(unread("RequestVote"), unread("RequestVote"), ...many, ended);
  const counts = coverage.unread.map(({ name, count }) => `${count} ${name}`);
  assert.deepEqual([counts[0], counts[7], counts.slice(8)], ["2 Ask", "1 Key6", ["23 …"]]);
  assert.equal(whyNot(coverage), "Ask was not read.");
});

test("after a cut no message leads to a finding, and no rule counts as checked", () => {
  const cut = { kind: "cut", why: { text: "Full." } } as const;
  const { told, coverage } = checked(...election, cut, ...vote(1, 2, 1, true), ended);
  assert.deepEqual([told(), coverage.judged, coverage.idle], [[], [], []]);
  assert.equal(whyNot(coverage), "Full.");
});

test("a rule that has lost some values checks the rest, but does not count as checked", () => {
  const gap = { text: "Some flags.", mayBe: [], assumptions: ["voteGranted"] } as const;
  const { told, coverage } = checked({ kind: "leftOut", gap }, ...twoVotes);
  assert.deepEqual([told(), whyNot(coverage)], [error, "Some flags."]);
});

test("a rule counts as checked only if its occasion has come", () => {
  const { coverage } = checked(...election, ended);
  const { tests, requests, elections, votes, leaderships, commits } = coverage.exercised;
  assert.deepEqual([tests, requests, elections, votes, leaderships, commits], [1, 2, 1, 1, 1, 0]);
  assert(coverage.judged.includes("leader-elected-by-quorum"));
  const idle = ["quorum-holds-committed", "vote-is-saved", "majority-commits", "no-data-race"];
  for (const rule of idle)
    assert(
      coverage.idle.some((each) => each === rule),
      rule,
    );
  const withoutVariables = observedDetectors.filter(({ needs }) => needs.variables === undefined);
  assert.equal(
    coverage.judged.length + coverage.idle.length,
    new Set(withoutVariables.map(({ id }) => id)).size,
  );
});

test("a rule that could not be checked in one run counts as not checked in all of them together", () => {
  const runs = [checked(...election, ended), checked(unread("RequestVote"), ...election, ended)];
  const all = joinCoverage(runs.map(({ coverage }) => coverage));
  assert.deepEqual([all.exercised.elections, whyNot(all)], [2, "Ask was not read."]);
  assert(!all.judged.includes("one-vote-per-term"));
});

test("a saved log without indexes matters only once its node accepts entries", () => {
  const saved = { kind: "saved", node: 2, state: { numbers: [1, 0] } } as const;
  const positions = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  const entries = [{ kind: "noOp", term: 1 }] as const;
  const copy = answeredCall(0, 2, { kind: "AppendEntries", term: 1, entries, ...positions }, true);
  assert.deepEqual(checked(saved, ...election).coverage.unjudged, []);
  const { coverage } = checked(saved, ...election, ...copy);
  assert.match(whyNot(coverage, "entries-are-saved") ?? "", /at which index it begins/);
});

test("under harsh faults, the rules about progress are listed as not checked", () => {
  const all = {
    ...checked().coverage,
    judged: ["election-safety", "majority-commits"],
    idle: ["log-matching", "messages-are-few"],
  } as const;
  assert.deepEqual(reportedCoverage(all, "own"), all);
  const harsh = reportedCoverage(all, "harsh");
  assert.deepEqual([harsh.judged, harsh.idle], [["election-safety"], ["log-matching"]]);
  assert.match(whyNot(harsh, "majority-commits") ?? "", /harsh faults/);
  assert.match(whyNot(harsh, "messages-are-few") ?? "", /harsh faults/);
});

test("a finding that waits is not lost when the next test begins without an end", () => {
  assert.deepEqual(checked(flag("guessed"), ...twoVotes, ...began).told(), hint);
});

test("a rule whose finding was withheld does not count as checked", () => {
  const facts = [flag("missing"), ...twoVotes, flag("confirmed"), ended];
  const { told, coverage } = checked(...facts);
  assert.deepEqual([told(), whyNot(coverage)], [[], "Ok means yes."]);
});
