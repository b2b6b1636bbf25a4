import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { Finding, IndexVariable } from "../../../../../src/rules/index.ts";
import { DiagnosisBuilder } from "../../../../../src/features/go-lab/diagnosis/diagnosis-builder.ts";
import { GroupRecordRouter } from "../../../../../src/features/go-lab/records/group-record-router.ts";
import { IndexNormalizer } from "../../../../../src/features/message-checks/translation/index-normalizer.ts";
import type { RawInsight } from "../../../../../src/features/go-lab/records/insight-records.ts";
import { QuotedVariables } from "../../../../../src/features/go-lab/diagnosis/quoted-variables.ts";
import { RecordingReader } from "../../../../../src/features/go-lab/recording/recording-reader.ts";
import {
  RecordDecoder,
  type RawRecord,
} from "../../../../../src/features/go-lab/records/records.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import { TraceWriter } from "../../../../../src/features/message-checks/translation/trace-writer.ts";
import type { EventOf, TraceEvent } from "../../../../../src/trace/index.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

/** `TestBasicAgree2B` in test/features/go-lab/recorder/lab, with nodes that do not save their entries. */
const records = [
  ...new RecordDecoder().take(
    await readFile(
      join(import.meta.dirname, "../../../../fixtures/recordings/entries-not-saved.bin"),
    ),
  ),
];

const code = new StudentCode(
  parsedFiles([
    ["raft.go", "package raft\nconst (\nFollower = iota\nCandidate\nLeader\n)\nfunc f() {\n}"],
    ["util.go", "package raft\nfunc DPrintf(f string, a ...any) {\n}\nfunc note(s string) {\n}"],
    ["log.go", "package raft\nfunc (rf *Raft) debug(text string) {\n}"],
  ]),
);

/** The position in the recording at which each node has applied an entry. */
const late = records.findLastIndex(({ kind }) => kind === "applied") - 3;

/** Reads the recording with more records before the one at `position`. */
function read(position: number, ...added: readonly RawInsight[]) {
  const events: TraceEvent[] = [];
  const findings: Finding[] = [];
  const reader = new RecordingReader({
    onEvent: (event) => events.push(event),
    onFinding: (finding) => findings.push(finding),
    verdictOf: () => "",
    source: { raft: code, all: code, tests: "raft" },
  });
  const { process, micros } = records.at(Math.max(position - 1, 0)) ?? assert.fail();
  const stamped = added.map((each): RawRecord => ({ ...each, process, micros }));
  for (const record of records.toSpliced(position, 0, ...stamped)) reader.takeRecord(record);
  reader.end(null);
  return { events, findings, missing: reader.missing };
}

function print(text: string, ...lines: readonly string[]): RawInsight & { kind: "printed" } {
  const callers = lines.map((each) => {
    const [file = "", line] = each.split(":");
    return { file, line: Number(line) };
  });
  return { kind: "printed", node: 1, isLeftOver: false, text, callers };
}

function printed(record: RawInsight, position = late) {
  return read(position, record).events.find((event) => event.kind === "printed");
}

function changed(node: number, values: Readonly<Record<string, string>>): RawInsight {
  const list = Object.entries(values).map(([name, text]) => ({ name, type: "", text }));
  return { kind: "changed", node, values: list };
}

test("a print has the line of the first caller that does more than pass its text on", () => {
  const locationOf = (...lines: readonly string[]) => {
    const event = printed(print("x", ...lines));
    return `${event?.file}:${event?.line}`;
  };
  assert.equal(locationOf("raft/util.go:2", "raft/log.go:2", "raft/raft.go:7"), "raft.go:7");
  assert.equal(locationOf("logger/out.go:9", "raft/raft.go:7"), "raft.go:7");
  assert.equal(locationOf("raft/util.go:4", "raft/raft.go:7"), "util.go:4");
  assert.equal(locationOf("raft/config.go:40", "raft/test_test.go:9"), "config.go:40");
  assert.equal(locationOf("tester1/config.go:4", "raft/test.go:9"), "../tester1/config.go:4");
  assert.equal(locationOf("raft/util.go:2"), "util.go:2");
});

test("a print loses its colours, its date and its last newline, and an empty one is left out", () => {
  const text = "2026/01/01 00:00:01.000345 \u001b[31mS1\u001b[0m votes\n  twice\n";
  assert.equal(printed(print(text, "raft/raft.go:7"))?.text, "S1 votes\n  twice");
  assert.equal(printed(print("\n", "raft/raft.go:7")), undefined);
});

test("a print belongs to its node or to the cluster, and only to a test that is running", () => {
  const own = print("x", "raft/raft.go:7");
  assert.equal(printed(own)?.node, "n1");
  assert.equal(printed({ ...own, node: null })?.node, null);
  assert.equal(printed(own)?.isLeftOver, undefined);
  assert.equal(printed({ ...own, isLeftOver: true })?.isLeftOver, true);
  assert.equal(printed(own, records.length), undefined);
});

test("variables have the student's constants, and an empty text removes one", () => {
  const { events } = read(late, changed(1, { state: "1", me: "1", old: "" }));
  const event = events.find((each) => each.kind === "variablesChanged");
  assert.deepEqual(Object.fromEntries(event?.changes ?? []), {
    state: "Candidate",
    me: "1",
    old: null,
  });
  assert.equal(event?.indexShift, 0);
});

/** The node that leads in the recording. */
const leader = Number(
  read(0)
    .events.findLast(({ kind }) => kind === "roleChanged")
    ?.node?.slice(1),
);

/** The terms, roles and commit indexes of the leader from its first variables on. */
function toldAfter(...added: readonly RawInsight[]): readonly string[] {
  const own = read(late, ...added).events.filter(({ node }) => node === `n${leader}`);
  return own.slice(own.findIndex(({ kind }) => kind === "variablesChanged")).flatMap((event) => {
    if (event.kind === "termChanged") return [`term ${event.term}`];
    if (event.kind === "committed") return [`commit ${event.index}`];
    return event.kind === "roleChanged" ? [event.role] : [];
  });
}

test("the variables give the role and the term, which no message has shown", () => {
  const told = toldAfter(changed(leader, { state: "0", currentTerm: "7" }));
  assert.deepEqual(told.slice(0, 2), ["term 7", "follower"]);
});

test("a role that was read stays, although the node's heartbeats are still sent", () => {
  const early = records.findIndex(({ kind }) => kind === "applied");
  const { events } = read(early, changed(leader, { state: "0", currentTerm: "1" }));
  const last = events.findLast(({ kind, node }) => kind === "roleChanged" && node === `n${leader}`);
  assert.equal(last?.kind === "roleChanged" && last.role, "follower");
});

test("the variables give the commit index, also one that goes back", () => {
  const told = toldAfter(changed(leader, { commitIndex: "9" }));
  assert.equal(told[0], "commit 9");
  assert.equal(toldAfter(changed(leader, { commitIndex: "1" }))[0], "commit 1");
});

test("a commitIndex counts only once we know how the program counts", () => {
  const counting = new IndexNormalizer();
  const route = { from: 0, to: 1, method: "Append" };
  assert.equal(counting.commitIndexOf(3), undefined);
  counting.count(route, { kind: "RequestVote", term: 1, lastLogIndex: -1, lastLogTerm: 0 });
  const empty = { prevLogIndex: -1, prevLogTerm: 0, entries: [], leaderCommit: -1 };
  counting.count(route, { kind: "AppendEntries", term: 1, ...empty });
  assert.deepEqual([counting.commitIndexOf(-1), counting.commitIndexOf(3)], [0, 4]);
  assert.equal(counting.commonShift, 1);
});

test("absurd variables and prints change no finding", () => {
  const absurd = { state: "2", currentTerm: "1", commitIndex: "99", nextIndex: "[0, 0, 0]" };
  const added = [0, 1, 2].flatMap((node) => [changed(node, absurd), print("x", "raft/raft.go:7")]);
  const textsOf = ({ findings }: ReturnType<typeof read>) =>
    findings.map(({ text, at }) => `${at.kind} ${at.time} ${text}`);
  const plain = textsOf(read(0));
  assert(plain.length > 0);
  const early = records.findIndex(({ kind }) => kind === "call");
  for (const position of [early, late]) assert.deepEqual(textsOf(read(position, ...added)), plain);
});

test("a print is never the event at which a rule finds something", () => {
  const writer = new TraceWriter(() => {});
  writer.take({ kind: "testBegan", time: 0, name: "T" });
  writer.show({ kind: "printed", node: 0, isLeftOver: false, text: "x", file: "", line: 1 }, 5);
  assert.deepEqual([writer.last?.kind, writer.lastTime], ["testBegan", 5]);
});

test("a limit that is reached is said, and no variable keeps an old value after it", () => {
  const { events, missing } = read(
    late,
    changed(1, { me: "1" }),
    { kind: "limit", of: "prints", count: 200_000 },
    { kind: "limit", of: "changes", count: 1234 },
  );
  assert.deepEqual(missing, [
    "The run shows only the first 200,000 prints. The output has them all.",
    "The run shows only the first 1,234 changes of your variables, and no variables after them.",
  ]);
  const last = events.findLast((event) => event.kind === "variablesChanged");
  assert.deepEqual(last?.changes, [["me", null]]);
});

test("in a lab on top of Raft, a life that is over still prints, but has no variables", () => {
  const groups = new GroupRecordRouter("", false);
  const take = (happening: RawInsight | Extract<RawRecord, { kind: "member" | "control" }>) =>
    groups.take({ ...happening, process: 1, micros: 0 }).map((each) => each.happening);
  const stamp = { process: 1, micros: 0 };
  take({ ...stamp, kind: "control", method: "Connect", values: ["end", "server"] });
  for (const life of [1, 2]) {
    take({ ...stamp, kind: "member", life, node: 0, isEmpty: true, ends: ["end"] });
  }
  const own = print("x", "raft/raft.go:7");
  assert.deepEqual(take(own), [{ ...own, ...stamp, node: 0, isLeftOver: true }]);
  assert.deepEqual(take(changed(1, { me: "0" })), []);
  assert.deepEqual(take(changed(2, { me: "0" })), [{ ...changed(0, { me: "0" }), ...stamp }]);
});

const ofLeader = { job: "Leader", next: "[1, 5, 7]", matchIndex: "[0, 4, 0]", commitIndex: "4" };

function variablesAt(seq: number, values: Readonly<Record<string, string>>): TraceEvent {
  return { kind: "variablesChanged", seq, time: 0, node: "n0", changes: Object.entries(values) };
}

const request: EventOf<"sent"> = {
  kind: "sent",
  seq: 5,
  time: 0,
  node: "n0",
  id: 1,
  arrival: null,
  message: { kind: "TimeoutNow", from: "n0", to: "n2", term: 1 },
};

function findingAbout(text: string, ...variables: readonly IndexVariable[]): Finding {
  const rule = { rule: "next-index-finds-match", code: "", section: "" } as const;
  const clues = [{ kind: "commit", variables }] as const;
  return { ...rule, certainty: "proved", text, at: request, because: [], clues };
}

test("a quote leaves out the number that the finding's line has set", () => {
  const quoted = new QuotedVariables();
  quoted.take(variablesAt(1, ofLeader));
  const did = { kind: "wrote", name: "commitIndex", value: "4" } as const;
  const places = [
    { file: "raft.go", line: 7, precision: "exact", function: "commit", code: "", did },
  ] as const;
  assert.equal(
    quoted.about({ ...findingAbout("", "commitIndex", "matchIndex"), places }),
    "Just before that, on node 0, matchIndex was [0, 4, 0]",
  );
  assert.equal(quoted.about({ ...findingAbout("", "commitIndex"), places }), undefined);
  quoted.take(variablesAt(2, { matchIndex: "[0, 4, 4]" }));
  assert.equal(
    quoted.about({ ...findingAbout("", "matchIndex"), places }),
    undefined,
    "it is newer than the write",
  );
});

test("a quote leaves out what the replying handler has set, and what the fact says", () => {
  const quoted = new QuotedVariables();
  quoted.take(variablesAt(1, ofLeader));
  quoted.take({ ...variablesAt(2, { commitIndex: "5" }), step: 30 });
  const finding = findingAbout("", "commitIndex");
  const message = {
    kind: "RequestVoteReply",
    from: "n0",
    to: "n2",
    term: 1,
    voteGranted: true,
  } as const;
  const quoteIn = (step: number) => quoted.about({ ...finding, at: { ...request, message, step } });
  assert.deepEqual([30, 31].map(quoteIn), [
    undefined,
    "Just before that, on node 0, commitIndex was 5",
  ]);
  assert.equal(quoted.about({ ...finding, parts: { fact: "its commitIndex is 5" } }), undefined);
});

test("a quote leaves out the index that is being applied, and an index that has moved during a stall", () => {
  const quoted = new QuotedVariables();
  quoted.take(variablesAt(1, { lastApplied: "3" }));
  const finding = findingAbout("", "lastApplied");
  const isQuotedAt = (first: number) => {
    const at = { kind: "applied", seq: 5, time: 0, node: "n0", first, entries: [] } as const;
    return quoted.about({ ...finding, node: 0, at }) !== undefined;
  };
  assert.deepEqual([3, 7].map(isQuotedAt), [false, true]);
  quoted.take(variablesAt(9, { lastApplied: "4" }));
  assert.equal(quoted.about(finding), undefined);
});

test("a quote has the variables that a finding is about, as they were at its moment", () => {
  const quoted = new QuotedVariables();
  quoted.take(variablesAt(1, ofLeader));
  quoted.take(variablesAt(9, { next: "[1, 1, 1]", job: "Follower" }));
  assert.equal(
    quoted.about(findingAbout("it must lower nextIndex", "nextIndex")),
    "Just before that, on node 0, next for node 2 was 7",
  );
  assert.equal(
    quoted.about(findingAbout("", "commitIndex", "matchIndex", "lastApplied")),
    "Just before that, on node 0, matchIndex was [0, 4, 0] and commitIndex was 4",
  );
  const message = { kind: "TimeoutNow", from: "n1", to: "n0", term: 1 } as const;
  assert.equal(
    quoted.about({
      ...findingAbout("", "nextIndex"),
      node: 0,
      at: { ...request, node: "n1", message },
    }),
    "Just before that, on node 0, next for node 1 was 5",
  );
  assert.equal(quoted.about(findingAbout("it votes twice")), undefined);
  assert.equal(quoted.about({ ...findingAbout("", "nextIndex"), node: 1 }), undefined);
  // The lists of a follower mean nothing.
  const later = { ...findingAbout("", "nextIndex"), at: { ...request, seq: 10 } };
  assert.equal(quoted.about(later), undefined);
});

test("a diagnosis quotes the variables at its cause, or else those of the leader at the end", () => {
  const diagnosed = (finding?: Finding) => {
    const diagnoses = new DiagnosisBuilder(code);
    const cluster = { time: 0, node: null } as const;
    diagnoses.take({ ...cluster, seq: 0, kind: "testBegan", name: "T" });
    diagnoses.take(variablesAt(1, ofLeader));
    diagnoses.take(request);
    if (finding !== undefined) assert.equal(diagnoses.note(finding).text, finding.text);
    diagnoses.take({ ...cluster, seq: 6, kind: "testEnded", outcome: "failed", text: "" });
    return diagnoses.list(new Set(), () => "", true)[0];
  };
  assert.equal(
    diagnosed(findingAbout("it must lower nextIndex", "nextIndex"))?.cause?.text,
    "it must lower nextIndex. Just before that, on node 0, next for node 2 was 7",
  );
  assert.equal(
    diagnosed()?.lastEvents.at(-1),
    "at the end, on node 0, next was [1, 5, 7], matchIndex was [0, 4, 0] and commitIndex was 4",
  );
});

test("the variables exclude a possible cause, and its location with it", () => {
  const causeIf = (text: string, isReached: boolean) => ({
    text,
    clues: [{ kind: "reply", method: text } as const],
    premises: [{ variable: "matchIndex", index: 4, isReached } as const],
  });
  const possibleCauses = [causeIf("high", true), causeIf("miscounted", false)];
  const finding = {
    ...findingAbout("seen. Perhaps high, or miscounted"),
    node: 0,
    parts: { fact: "seen", possibleCauses },
    clues: possibleCauses.flatMap(({ clues }) => clues),
  };
  const narrowed = (matchIndex: string, counting: { indexShift?: number }, currentTerm = "1") => {
    const quoted = new QuotedVariables();
    quoted.take({ ...variablesAt(1, { ...ofLeader, currentTerm, matchIndex }), ...counting });
    const { text, clues = [] } = quoted.narrowed(finding);
    return [text, ...clues.flatMap((clue) => ("method" in clue ? clue.method : []))];
  };
  assert.deepEqual(narrowed("[0, 4, 0]", { indexShift: 0 }), ["seen: high", "high"]);
  assert.deepEqual(narrowed("[0, 3, 0]", { indexShift: 1 }), ["seen: high", "high"]);
  assert.deepEqual(narrowed("[4, 3, 0]", { indexShift: 0 }), ["seen: miscounted", "miscounted"]);
  const undecided = [finding.text, "high", "miscounted"];
  assert.deepEqual(narrowed("[0, 4, 0]", {}), undecided);
  assert.deepEqual(narrowed("[0, 4, 0]", { indexShift: 0 }, "2"), undecided);
  const unused = new QuotedVariables((name) => name !== "matchIndex");
  const untouched = variablesAt(1, { ...ofLeader, currentTerm: "1", matchIndex: "[0, 0, 0]" });
  const shifted = { ...untouched, indexShift: 0 };
  unused.take(shifted);
  assert.equal(unused.narrowed(finding).text, finding.text);

  const matched = (seq: number, matchIndex: string) => {
    return { ...variablesAt(seq, { ...ofLeader, currentTerm: "1", matchIndex }), indexShift: 0 };
  };
  const after = (...events: readonly TraceEvent[]) => {
    const quoted = new QuotedVariables();
    for (const event of events) quoted.take(event);
    const at = { ...finding.at, seq: 50 };
    return quoted.narrowed({ ...finding, rule: "quorum-holds-committed", at }).text;
  };
  // Neither a later success nor an earlier life says what the leader knew when it committed.
  assert.equal(after(matched(1, "[0, 3, 0]"), matched(60, "[0, 4, 0]")), "seen: miscounted");
  const restart = { seq: 2, time: 2, node: "n0", kind: "appeared", members: [] } as const;
  assert.equal(
    after(matched(1, "[0, 4, 0]"), restart, matched(3, "[0, 3, 0]")),
    "seen: miscounted",
  );
});
