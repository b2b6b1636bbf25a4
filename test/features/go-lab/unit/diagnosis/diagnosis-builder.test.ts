import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, type RuleFoundIn } from "../../../../../src/rules/index.ts";
import { DiagnosisBuilder } from "../../../../../src/features/go-lab/diagnosis/diagnosis-builder.ts";
import { ExecutedLines } from "../../../../../src/features/go-lab/diagnosis/executed-lines.ts";
import { withObservedValues } from "../../../../../src/features/go-lab/diagnosis/observed-values.ts";
import { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";
import type {
  ClusterHappening,
  NodeHappening,
  TraceEvent,
} from "../../../../../src/trace/index.ts";
import {
  causeHeading,
  diagnosisTexts,
  earlierCauseLabel,
} from "../../../../../src/views/wording/index.ts";
import { parsedFiles } from "../../support/parsed-go.ts";

type Happening =
  | (NodeHappening & { readonly node: string })
  | (ClusterHappening & { readonly node: null });

const members = ["n0", "n1", "n2"];

/** A recording, which a test writes step by step. */
function recording(source = "", text = "no leader", lines?: ExecutedLines) {
  const diagnoses = new DiagnosisBuilder(
    new StudentCode(parsedFiles([["raft.go", source]])),
    undefined,
    lines,
  );
  let seq = 0;
  const take = (time: number, happening: Happening): TraceEvent => {
    const event = { ...happening, seq: seq++, time };
    diagnoses.take(event);
    return event;
  };
  return {
    take,
    begin: (time: number, name: string): void => {
      take(time, { node: null, kind: "testBegan", name });
      for (const node of members) take(time, { node, kind: "appeared", members });
    },
    reply: (time: number, node: string): TraceEvent => {
      const envelope = { from: node, to: "n0", term: 1 };
      const message = { kind: "RequestVoteReply", ...envelope, voteGranted: true } as const;
      return take(time, { node, kind: "sent", id: seq, message, arrival: null });
    },
    find: (at: TraceEvent, rule: RuleFoundIn<"observed"> = "one-vote-per-term") => {
      const cited = citeRule("observed", rule);
      return diagnoses.note({
        ...cited,
        certainty: "proved",
        text: `at ${at.time}`,
        parts: { fact: `at ${at.time}` },
        at,
        because: [],
      });
    },
    end: (time: number, outcome: "passed" | "failed"): void => {
      for (const node of members) take(time, { node, kind: "crashed", unsaved: 0, action: null });
      take(time, { node: null, kind: "testEnded", outcome, text });
    },
    list: (...failed: readonly string[]) => diagnoses.list(new Set(failed), () => "a race", true),
    listWithoutApplies: () => diagnoses.list(new Set(), () => "", false),
    ofBrokenRules: () => diagnoses.ofBrokenRules(),
  };
}

test("each failed test has one diagnosis, from its own findings, with their repeats", () => {
  const { begin, reply, find, end, list } = recording();
  begin(0, "TestPassed");
  find(reply(10, "n1"));
  end(20, "passed");
  begin(1000, "TestFailed");
  for (const time of [1500, 1900, 2300]) find(reply(time, "n2"));
  end(3000, "failed");
  const [diagnosis, ...others] = list();
  const { text, fact, node, seconds, repeats } = diagnosis?.cause ?? assert.fail();
  assert.deepEqual(
    [diagnosis?.test, diagnosis?.complaint, others],
    ["TestFailed", "no leader", []],
  );
  assert.deepEqual([text, fact, node, seconds, repeats], ["at 1500", "at 1500", 2, 0.5, 2]);
});

test("known fault: without recorded lines, as in real time, several senders are never suggested", () => {
  const { begin, reply } = recording();
  begin(0, "TestVotes");
  const possibleCauses = ["several-senders", "skips"].map((reason) => ({
    text: reason,
    reason,
    clues: [],
  }));
  const finding = {
    ...citeRule("observed", "applied-in-order"),
    certainty: "proved",
    text: "it applies entry 3 before entry 2",
    parts: { fact: "it applies entry 3 before entry 2", possibleCauses },
    node: 1,
    at: reply(10, "n1"),
    because: [],
  } as const;
  const { parts } = withObservedValues(
    finding,
    new ExecutedLines([]),
    new StudentCode(parsedFiles([])),
  );
  assert.deepEqual(
    parts?.possibleCauses?.map(({ reason }) => reason),
    ["skips"],
  );
});

test("a panic, a hang and a send out of order are called failures, and not mistakes", () => {
  for (const rule of ["no-panic", "no-deadlock", "applied-in-order"] as const) {
    const { begin, reply, find, end, list } = recording();
    begin(0, "TestVotes");
    find(reply(10, "n1"), rule);
    end(1000, "failed");
    const [diagnosis = assert.fail()] = list();
    assert.equal(causeHeading(diagnosis), "The failure:");
    assert.equal(earlierCauseLabel(diagnosis.cause ?? assert.fail()), "An earlier failure:");
  }
});

test("a broken rule is not said to have stopped a test, and is the first only if none came before", () => {
  const headings = (["failed", "passed"] as const).map((outcome) => {
    const { begin, reply, find, end, list, ofBrokenRules } = recording();
    begin(0, "TestVotes");
    find(reply(10, "n1"), "candidate-votes-for-itself");
    find(reply(900, "n1"));
    end(1000, outcome);
    const [diagnosis] = outcome === "failed" ? list() : ofBrokenRules();
    return causeHeading(diagnosis ?? assert.fail());
  });
  assert.deepEqual(headings, ["A mistake:", "The first mistake:"]);
});

test("without a cause, a diagnosis has the last events, but not the tester's shutdown", () => {
  const { take, begin, reply, end, list } = recording();
  begin(0, "TestFailed");
  take(300, { node: "n0", kind: "termChanged", term: 1 });
  take(300, { node: "n0", kind: "roleChanged", role: "leader", term: 1 });
  for (const other of ["n1", "n2"]) {
    take(500, { node: null, kind: "linkCut", from: "n0", to: other, action: "tester" });
    take(500, { node: null, kind: "linkCut", from: other, to: "n0", action: "tester" });
  }
  take(700, { node: "n2", kind: "crashed", unsaved: 0, action: null });
  reply(900, "n0");
  end(2000, "failed");
  assert.deepEqual(list()[0]?.lastEvents, [
    "at 0.30 s, node 0 becomes leader of term 1",
    "at 0.50 s, the network is split into {0} {1, 2}",
    "at 0.70 s, node 2 crashes",
    "at the end, node 0 was last seen as leader in term 1: last applied 0, last message sent at 0.90 s",
    "at the end, node 1 has never sent a request or a reply",
    "at the end, node 2 is down",
  ]);
});

test("a test that only Go has failed has a diagnosis, even if it was not recorded", () => {
  const { begin, end, list } = recording();
  begin(0, "TestRaced");
  end(20, "passed");
  assert.deepEqual(
    list("TestRaced", "TestUnrecorded").map((each) => [each.test, each.cause, each.complaint]),
    [
      ["TestRaced", null, "a race"],
      ["TestUnrecorded", null, "a race"],
    ],
  );
});

const comparesLengths = `func (n *Node) Vote(in *Ballot, out *Answer) {
	out.Granted = in.LastLogTerm >= term && in.LastLogIndex >= last
}`;

test("a mistake in the source gives a finding its function, but no line, and is called a guess", () => {
  const { begin, reply, find, end, list } = recording(comparesLengths);
  begin(0, "TestFailed");
  find(reply(10, "n1"), "up-to-date-log-gets-vote");
  end(20, "failed");
  const { text, places } = list()[0]?.cause ?? assert.fail();
  assert.match(text, /^at 10\. A guess from the source: Vote compares the lengths/);
  assert.deepEqual([places[0]?.line, places[0]?.precision], [1, "function"]);
});

test("a suspect that never ran is dropped", () => {
  const guessedAfter = (...firstRuns: readonly number[]) => {
    const statement = {
      file: "raft.go",
      function: "Vote",
      kind: "other",
      guard: undefined,
    } as const;
    const lines = new ExecutedLines([1, 2].map((line) => ({ ...statement, line, lastLine: line })));
    lines.takeRecord({ kind: "position", statement: 1, step: 1, firstRuns });
    const { begin, reply, find } = recording(comparesLengths, "", lines);
    begin(0, "TestFailed");
    return find(reply(10, "n1"), "up-to-date-log-gets-vote").places?.map(({ line }) => line);
  };
  assert.deepEqual([guessedAfter(0, 1), guessedAfter(0)], [[1], []]);
});

test("without a finding, a mistake is guessed only if it fits the tester's complaint", () => {
  const [fitting, other] = ["expected one leader, got none", "too many RPCs"].map((complaint) => {
    const { begin, end, list } = recording(comparesLengths, complaint);
    begin(0, "TestFailed");
    end(20, "failed");
    return list()[0]?.cause;
  });
  assert.match(fitting?.text ?? "", /^the recording does not show the cause, so this is a guess/);
  assert.deepEqual([fitting?.isHint, fitting?.places[0]?.line, other], [true, 1, null]);
  const guessed = { test: "", cause: fitting ?? null, seq: 0, complaint: "none", lastEvents: [] };
  assert.match(
    [causeHeading(guessed), ...diagnosisTexts(guessed)].join("\n"),
    /^The recording does not show the cause\.\nThe test ended with: none\nA guess from the source: Vote .*$/,
  );
});

test("the lines that a test has logged are not taken for the tester's complaint", () => {
  const reason = "config.go:9: too many RPCs\ntesting.go:4: race detected";
  const { begin, end, list } = recording("", `raft_test.go:5: round 1\nof 2\n${reason}`);
  begin(0, "TestFailed");
  end(20, "failed");
  assert.equal(list()[0]?.complaint, reason);
});

const countsLate = `func (n *Node) push(to int) {
	if out.Success {
		n.nextIndex[to] += len(in.Entries)
	}
}`;

/** The text of a finding that two nodes apply different commands, in a program with that mistake. */
function divergence({ hasSuccess = true, hasCause = false }): string {
  const { take, begin, reply, find } = recording(countsLate);
  begin(0, "TestFailed");
  const envelope = { from: "n1", to: "n0", term: 1 };
  const outcome = { success: true, matchIndex: 1 } as const;
  const message = { kind: "AppendEntriesReply", ...envelope, outcome } as const;
  if (hasSuccess) take(5, { node: "n1", kind: "sent", id: 1, message, arrival: null });
  if (hasCause) find(reply(10, "n1"), "vote-for-up-to-date-log");
  return find(reply(500, "n1"), "state-machine-safety").text;
}

test("code that handles a success is not suspected before any follower has said success", () => {
  assert.match(divergence({}), /A guess from the source: push /);
  assert.equal(divergence({ hasSuccess: false }), "at 500");
});

test("an effect gets no guess if the recording shows a cause", () => {
  assert.equal(divergence({ hasCause: true }), "at 500");
});

test("a Raft that has a leader and never applies is told so, whatever its messages look like", () => {
  const runWith = (...happenings: readonly Happening[]) => {
    const run = recording("", "config.go:539: one(100) failed to reach agreement");
    run.begin(0, "TestA");
    for (const each of happenings) run.take(100, each);
    run.reply(200, "n1");
    run.end(2000, "failed");
    return run;
  };
  const leads = { node: "n1", kind: "roleChanged", role: "leader", term: 1 } as const;
  const entries = [{ kind: "command", term: 1, command: "100" }] as const;
  const applies = { node: "n2", kind: "applied", first: 1, entries } as const;
  const [told] = runWith(leads).list();
  assert.match(told?.cause?.text ?? "", /no node sends an entry on applyCh/);
  assert.match(told?.lastEvents.join() ?? "", /node 1 was last seen as leader/);
  assert.equal(runWith().list()[0]?.cause, null);
  assert.equal(runWith(leads, applies).list()[0]?.cause, null);
  assert.equal(runWith(leads).listWithoutApplies()[0]?.cause, null);
});
