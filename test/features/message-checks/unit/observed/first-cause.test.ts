import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, type Finding, type RuleFoundIn } from "../../../../../src/rules/index.ts";
import {
  firstCause,
  groupRepeatedFindings,
  selectViolationCauses,
} from "../../../../../src/features/message-checks/observed/index.ts";

function found(rule: RuleFoundIn<"observed">, time: number, more: Partial<Finding> = {}): Finding {
  const at = { seq: time, time, node: null, kind: "testBegan", name: "" } as const;
  return { ...citeRule("observed", rule), certainty: "proved", text: "", at, because: [], ...more };
}

const likely = { certainty: "likely" } as const;
const noRestarts = new Map<number, number>();

test("the first cause is the earliest finding", () => {
  const first = found("conflict-is-removed", 1000);
  assert.equal(firstCause([found("one-vote-per-term", 5000), first], noRestarts), first);
});

test("of findings at the same moment, the cause is the one that leads to the other", () => {
  const cause = found("conflict-is-removed", 1010);
  assert.equal(firstCause([found("log-matching", 1000), cause], noRestarts), cause);
});

test("a hint is the cause of a later finding that can only be an effect", () => {
  const hint = found("leader-commits-own-term", 1000, likely);
  const effect = found("state-machine-safety", 3000);
  assert.equal(firstCause([hint, effect], noRestarts), hint);
  assert.equal(
    firstCause([effect, { ...hint, at: found("log-matching", 9000).at }], noRestarts),
    undefined,
  );
  const proved = found("conflict-is-removed", 2000);
  assert.equal(firstCause([hint, proved, effect], noRestarts), proved);
});

test("a vote that was not saved is a cause only if its node restarts afterwards", () => {
  const unsaved = found("vote-is-saved", 1000, { node: 1 });
  const hint = found("refusal-has-reason", 9000, likely);
  const causeWith = (node: number, time: number) =>
    firstCause([unsaved, hint], new Map([[node, time]]));
  assert.equal(causeWith(1, 2000), unsaved);
  assert.equal(causeWith(1, 500), hint);
  assert.equal(causeWith(2, 2000), hint);
});

test("a vote that was not saved does not explain why a leader commits nothing", () => {
  const unsaved = found("vote-is-saved", 1000, { node: 1 });
  const stall = found("majority-commits", 9000, likely);
  const restarts = new Map([[1, 2000]]);
  assert.equal(firstCause([unsaved, stall], restarts), stall);
  assert.equal(firstCause([unsaved, found("one-vote-per-term", 3000), stall], restarts), unsaved);
});

test("a panic is the cause, unless its node has just broken its log and then reads outside it", () => {
  const clues = [{ kind: "line", file: "raft.go", line: 1 }] as const;
  const panic = found("no-panic", 5000, { node: 1, clues, panic: "index out of range [2]" });
  const race = found("no-data-race", 5000, { clues });
  const causeWith = (node: number, time: number) =>
    firstCause([found("conflict-is-removed", time, { node }), panic, race], noRestarts)?.rule;
  assert.equal(causeWith(1, 4900), "conflict-is-removed");
  assert.equal(causeWith(2, 4900), "no-panic");
  assert.equal(causeWith(1, 1000), "no-panic");
});

test("a hint that a node has dropped entries explains its panic, too", () => {
  const clues = [{ kind: "line", file: "raft.go", line: 1 }] as const;
  const panic = found("no-panic", 5000, { node: 1, clues, panic: "index out of range [2]" });
  const dropped = found("log-is-what-was-accepted", 4900, { ...likely, node: 1 });
  assert.equal(firstCause([dropped, panic], noRestarts), dropped);
});

test("a log that one node has cut explains why another node reads beyond the end of its log", () => {
  const clues = [{ kind: "line", file: "raft.go", line: 1 }] as const;
  const cut = found("log-is-what-was-accepted", 4600, { ...likely, node: 2 });
  const causeOf = (text: string) =>
    firstCause([cut, found("no-panic", 5000, { node: 1, clues, panic: text })], noRestarts)?.rule;
  assert.equal(causeOf("index out of range [6] with length 4"), cut.rule);
  assert.equal(causeOf("index out of range [-1]"), "no-panic");
});

test("slow elections do not explain a log that could not be repaired long before them", () => {
  const elections = [
    found("newer-term-is-adopted", 7000, likely),
    found("elections-are-apart", 9000, likely),
  ];
  const causeWith = (time: number) =>
    firstCause([...elections, found("next-index-finds-match", time, likely)], noRestarts)?.rule;
  assert.equal(causeWith(2000), "next-index-finds-match");
  assert.equal(causeWith(6500), "newer-term-is-adopted");
});

test("if nothing unsafe has happened, a hint about progress comes before one about safety", () => {
  const stall = found("next-index-finds-match", 9000, likely);
  assert.equal(
    firstCause([found("leader-commits-own-term", 1000, likely), stall], noRestarts),
    stall,
  );
});

const inStack = { clues: [{ kind: "line", file: "raft.go", line: 1 }], node: 1 } as const;

test("no finding hides the deadlock that has ended the test", () => {
  const deadlock = found("no-deadlock", 5000, inStack);
  const before = [
    found("no-data-race", 100, inStack),
    found("snapshot-is-newer", 4900, { node: 1 }),
  ];
  assert.equal(firstCause([...before, deadlock], noRestarts), deadlock);
});

test("an old snapshot explains a bad index, but a wrong vote does not, and neither explains another panic", () => {
  const [stale, vote] = [
    found("snapshot-is-newer", 4900, { node: 1 }),
    found("one-vote-per-term", 4900, { node: 1 }),
  ];
  const panic = found("no-panic", 5000, { ...inStack, panic: "Invalid index -1" });
  const other = { ...panic, panic: "unlock of unlocked mutex", text: "it panics in lastIndex" };
  assert.equal(firstCause([stale, panic], noRestarts), stale);
  assert.equal(firstCause([vote, panic], noRestarts), panic);
  assert.equal(firstCause([stale, other], noRestarts), other);
});

test("a hint about safety does not explain why the nodes make no progress", () => {
  const ofSafety = found("leader-commits-own-term", 1000, likely);
  assert.equal(firstCause([ofSafety], noRestarts), undefined);
});

test("neither two commands at one index nor how far a command came is a cause", () => {
  assert.equal(firstCause([found("state-machine-safety", 1000)], noRestarts), undefined);
  assert.equal(firstCause([found("command-is-agreed-on", 1000, likely)], noRestarts), undefined);
});

test("findings of one rule are repeats unless they are at different lines", () => {
  const at = (line: number) => {
    const location = { file: "raft.go", line, precision: "exact", function: "", code: "" } as const;
    return found("log-matching", line, { places: [location] });
  };
  const findings = [at(1), at(2), at(1), found("one-vote-per-term", 1), at(1)];
  assert.deepEqual(
    groupRepeatedFindings(findings).map(({ first, repeats }) => [findings.indexOf(first), repeats]),
    [
      [0, 2],
      [1, 0],
      [3, 0],
    ],
  );
});

test("a commit of an old term does not explain why a cluster stands still, even if it is proved", () => {
  const unsafe = found("leader-commits-own-term", 1000);
  const stall = found("majority-commits", 5000, likely);
  assert.equal(firstCause([unsafe, stall], noRestarts), stall);
  assert.equal(firstCause([unsafe], noRestarts), undefined);
  assert.equal(firstCause([unsafe, found("state-machine-safety", 3000)], noRestarts), unsafe);
});

test("a cleared vote explains two leaders, but not two commands under one leader", () => {
  const cleared = found("vote-is-kept", 1000, likely);
  assert.equal(
    selectViolationCauses("twoLeaders", [found("conflict-is-removed", 500), cleared], noRestarts)
      .cause,
    cleared,
  );
  assert.equal(
    selectViolationCauses("twoCommands", [cleared, found("state-machine-safety", 2000)], noRestarts)
      .cause,
    undefined,
  );
});

test("an unsaved vote is the cause of a second vote only after its node's restart", () => {
  const findings = [
    found("vote-is-saved", 1000, { node: 1 }),
    found("one-vote-per-term", 1050, { node: 1 }),
  ];
  const ruleWith = (node: number) =>
    selectViolationCauses("twoLeaders", findings, new Map([[node, 1000]])).cause?.rule;
  assert.deepEqual([ruleWith(1), ruleWith(2)], ["vote-is-saved", "one-vote-per-term"]);
});

test("an old tail behind a snapshot is not the cause of a violation", () => {
  const causeWith = (method: string) =>
    selectViolationCauses(
      "twoCommands",
      [{ ...found("conflict-is-removed", 500), method }],
      noRestarts,
    ).cause?.method;
  assert.deepEqual(["AppendEntries", "InstallSnapshot"].map(causeWith), [
    "AppendEntries",
    undefined,
  ]);
});
