import assert from "node:assert/strict";
import { test } from "node:test";
import { History } from "../../../../src/run/history/index.ts";
import {
  explainRunAsMarkdown,
  maxExplanationChars,
} from "../../../../src/features/go-lab/vscode/run-explanation.ts";
import type { ClusterHappening, NodeHappening, TraceEvent } from "../../../../src/trace/index.ts";
import { diagnosis, undiagnosed } from "../../../support/diagnoses.ts";
import { findingOf } from "../../../support/findings.ts";

type Line = NodeHappening & { readonly node: string };

/** A recorded test with some `elections`. After them n2 votes for both n1 and n0 in one term. */
function recorded(elections = 0): History {
  const history = new History();
  const take = (happening: Line | (ClusterHappening & { readonly node: null })): TraceEvent => {
    const event: TraceEvent = {
      ...happening,
      seq: history.count,
      time: history.count * 10,
    };
    history.take(event);
    return event;
  };
  const members = ["n0", "n1", "n2"];
  take({ node: null, kind: "testBegan", name: "TestReElection3A" });
  for (const node of members) take({ node, kind: "appeared", members });
  for (let term = 1; term <= elections; term++) {
    take({ node: "n0", kind: "termChanged", term });
    take({ node: "n0", kind: "roleChanged", role: "candidate", term });
    take({ node: "n0", kind: "roleChanged", role: "leader", term });
  }
  const term = elections + 1;
  const ask = (id: number, from: string) => {
    const message = { kind: "RequestVote", from, to: "n2", term, lastLogIndex: 0, lastLogTerm: 0 };
    const fields = [["Term", String(term)] as const, ["Candidate_Id", from.slice(1)] as const];
    const original = { method: "Raft.RequestVote", fields };
    take({
      node: from,
      kind: "sent",
      id,
      message: { ...message, kind: "RequestVote" },
      arrival: null,
      original,
    });
    return take({ node: "n2", kind: "received", id });
  };
  const first = ask(1, "n1");
  take({ node: "n2", kind: "voted", candidate: "n1", term });
  const second = ask(2, "n0");
  const at = take({ node: "n2", kind: "voted", candidate: "n0", term });
  const text = `n2 votes for n1 and for n0 in term ${term}.`;
  history.addFinding(findingOf("one-vote-per-term", text, at, [first, second]));
  take({ node: null, kind: "testEnded", outcome: "failed", text: "expected one *leader*" });
  return history;
}

const explain = (history: History) =>
  explainRunAsMarkdown({ history, members: [], title: "TestReElection3A" });

test("an explanation names the test, its verdict, the broken rule, and the student's own fields", () => {
  const text = explain(recorded());
  assert.match(text, /^# TestReElection3A\n/);
  assert.match(text, /The test TestReElection3A failed after 0\.\d s\./);
  assert(text.includes("> expected one \\*leader\\*"), text);
  assert.match(text, /votes for node 1 and for node 0 in term 1\. \(Raft paper §5\.2\)/);
  assert.match(text, /- Raft\.RequestVote, node 1 → node 2, .*: Term 1, Candidate_Id 1\n/);
  assert.match(text, /No leader had been elected by then\./);
  assert.match(text, /The last events before this moment\n\n- .*\n/);
});

test("a diagnosis is explained with its line, and before the tester's complaint", () => {
  const history = recorded();
  const diagnoses = [{ ...diagnosis, seq: history.count - 1 }, undiagnosed];
  const text = explainRunAsMarkdown({ history, members: [], title: "A lab", diagnoses });
  assert.deepEqual(text.split("\n\n").slice(2, 9), [
    "**What is wrong:** node 2 votes twice. (Raft paper §5.2)",
    "It happened at least 4 more times.",
    "- probably at raft.go:12, in RequestVote",
    "The test ended with:",
    "> expected one leader",
    "**1 more test failed**",
    "- TestBackup3B failed, and the cause is not known.",
  ]);
  assert.match(text, /- Raft\.RequestVote, node 1 → node 2/);
});

test("if the cause is not known, an explanation says so and blames no finding", () => {
  const explained = { history: recorded(), members: [], title: "", diagnoses: [undiagnosed] };
  const text = explainRunAsMarkdown(explained);
  assert.match(text, /\*\*The cause is not known\.\*\*\n\n- at the end, node 1 is down\n/);
  assert.doesNotMatch(text, /What is wrong/);
});

test("one line is enough to say that the tester cuts off a node", () => {
  const history = new History();
  const members = ["n0", "n1", "n2", "n3"];
  for (const node of members) {
    history.take({ seq: history.count, time: 0, node, kind: "appeared", members });
  }
  for (const [from, to] of [0, 1, 3].flatMap(
    (other) =>
      [
        [2, other],
        [other, 2],
      ] as const,
  )) {
    const link = { from: `n${from}`, to: `n${to}`, action: "tester" };
    history.take({ seq: history.count, time: 10, node: null, kind: "linkCut", ...link });
  }
  const links = explain(history).match(/^- .*[Ll]ink.*$/gm);
  assert.deepEqual(links, ["- 0.010 s: The links to and from node 2 are cut"]);
});

test("the explanation of a long run fits into a question, and keeps the events that matter", () => {
  const text = explain(recorded(2000));
  assert(text.length <= maxExplanationChars, `${text.length}`);
  assert.match(text, /Raft\.RequestVote, node 0 → node 2/);
  assert.match(text, /node 0 in term 2000, elected at/);
});

test("the explanation of a run without a finding or a verdict tells how the run ends", () => {
  const history = new History();
  history.take({
    seq: 0,
    time: 0,
    node: null,
    kind: "linkCut",
    from: "n1",
    to: "n2",
    action: "a",
  });
  const text = explain(history);
  assert.match(text, /No broken rule was found in this run\./);
  assert.match(text, /The link from n1 to n2 is cut/);
});
