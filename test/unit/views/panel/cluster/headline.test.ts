import assert from "node:assert/strict";
import { test } from "node:test";
import { simpleConfiguration } from "../../../../../src/raft/index.ts";
import {
  nodeLabel,
  remainingTimer,
  roundedMillis,
  shownRoleText,
  timerText,
} from "../../../../../src/views/panel/cluster/node-status.ts";
import type { NodePicture } from "../../../../../src/views/panel/protocol/protocol.ts";
import {
  createHeadline,
  currentEventText,
  headlineText,
} from "../../../../../src/views/panel/cluster/headline.ts";
import { diagnosis } from "../../../../support/diagnoses.ts";
import { stoppedSource } from "../../../../support/sources.ts";
import { node, nodeWithEntries, picture, wholeHeadline } from "../pictures.ts";

const sentence = (nodes: readonly NodePicture[]) => wholeHeadline(picture(nodes));
const leading = { role: "leader", currentTerm: 4 } as const;

test("it says who leads, what is committed and what can still be lost", () => {
  const nodes = [
    nodeWithEntries("n1", 14, 12, leading),
    ...["n2", "n3", "n4", "n5"].map((id) => nodeWithEntries(id, 14, 12)),
  ];
  assert.equal(
    sentence(nodes),
    "node1 leads term 4. Uncommitted entries: 2 waiting. The cluster can survive 2 crashes. Committed up to index 12.",
  );
});

test("it names who is down and who lags", () => {
  const nodes = [
    nodeWithEntries("n1", 14, 12, leading),
    nodeWithEntries("n2", 14, 12, { life: "crashed" }),
    nodeWithEntries("n3", 8, 8),
  ];
  assert.equal(
    sentence(nodes),
    "node1 leads term 4. Uncommitted entries: 2 waiting. node2 is down. One more crash can stop all commits. node3 is 6 entries behind. Committed up to index 12.",
  );
});

test("it shows two sentences, of which the event of a past moment is one", () => {
  const shown = picture([
    nodeWithEntries("n1", 14, 12, leading),
    nodeWithEntries("n2", 14, 12, { life: "crashed" }),
    nodeWithEntries("n3", 8, 8),
  ]);
  const notes = ["Uncommitted entries: 2 waiting.", "node2 is down."];
  assert.deepEqual(createHeadline(shown).notes, notes);
  const event = { seq: 6, time: 0, icon: "crash", text: "node2 crashed", section: "" } as const;
  const clock = { ...shown.clock, position: "past" } as const;
  assert.deepEqual(createHeadline({ ...shown, event, clock }).notes, notes.slice(0, 1));
});

test("of many that lag it says how many", () => {
  const lagging = ["n2", "n3", "n4", "n5"].map((id) => nodeWithEntries(id, 1, 1));
  assert.match(
    sentence([nodeWithEntries("n1", 9, 9, leading), ...lagging]),
    /The logs of 4 nodes lag behind\. Committed up to index 9\.$/,
  );
});

test("without a majority it says that nothing can commit", () => {
  const nodes = [
    nodeWithEntries("n1", 3, 2, leading),
    nodeWithEntries("n2", 3, 2, { life: "crashed" }),
    nodeWithEntries("n3", 3, 2, { life: "failed" }),
  ];
  assert.equal(
    sentence(nodes),
    "node1 leads term 4. The leader has no majority. Uncommitted entries: 1 waiting. node2 and node3 are down. Without a majority, nothing can be committed. Committed up to index 2.",
  );
});

test("the smaller side of a partition is no reserve", () => {
  const nodes = [
    nodeWithEntries("n1", 3, 3, leading),
    ...["n2", "n3"].map((id) => nodeWithEntries(id, 3, 3)),
  ];
  const cutLinks = ["n1", "n2"].flatMap((id) => [
    { from: id, to: "n3" },
    { from: "n3", to: id },
  ]);
  assert.equal(
    wholeHeadline(picture(nodes, { cutLinks })),
    "node1 leads term 4. One crash can stop all commits. Committed up to index 3.",
  );
});

test("what is still on its way is no lag, and a cut link is named as its reason", () => {
  const nodes = [
    nodeWithEntries("n1", 14, 12, leading),
    nodeWithEntries("n2", 12, 11),
    nodeWithEntries("n3", 8, 8),
  ];
  const cutLinks = [{ from: "n3", to: "n1" }];
  assert.equal(
    wholeHeadline(picture(nodes, { cutLinks })),
    "node1 leads term 4. Uncommitted entries: 2 waiting. One crash can stop all commits. node3 is 6 entries behind and cannot reach node1. Committed up to index 12.",
  );
});

test("a finding comes first, once it has happened, and of several the one that shows now", () => {
  const finding = {
    check: "leader-completeness",
    text: "n3 leads term 4 without entry 3.",
    details: "",
    section: "§5.4",
    seq: 7,
    because: [],
  };
  const failed = { ...finding, check: "scenario", text: "Line 9: “run 1 s”.", seq: 9 };
  const at = (seq: number) => {
    const shown = picture([node("n1")], { findings: [finding, failed] });
    const clock = { ...shown.clock, seq };
    return headlineText(createHeadline({ ...shown, clock }));
  };
  assert.match(
    at(7),
    /^The rule “leader completeness” is broken\. n3 leads term 4 without entry 3\. No leader/,
  );
  assert.match(at(6), /^No leader/);
  assert.match(at(8), /^The rule “leader completeness” is broken/);
  // At the moment of the next finding, the sentence tells that finding.
  assert.match(at(9), /^The scenario fails\. Line 9: “run 1 s”\. No leader/);
  assert.match(at(10), /^The rule “leader completeness” is broken/);
});

test("the sentence about a student's program names no rule by its id", () => {
  const { check, text } = diagnosis.cause ?? assert.fail();
  const finding = { check, text, details: "", section: "", seq: 0, because: [] };
  const shown = picture([node("n1")], { findings: [finding] });
  const observed = { ...shown, source: { ...shown.source, isObserved: true } };
  assert.match(
    headlineText(createHeadline(observed)),
    /^A rule of Raft is broken\. node 2 votes twice\./,
  );
});

test("an event is told beside the sentence, unless that is what the sentence tells", () => {
  // A finding in a recording has no period at its end.
  for (const text of ["node1 has no entry 3.", "node 1 has no entry 3"]) {
    const event = { seq: 6, time: 0, icon: "finding", text, section: "" } as const;
    const finding = { check: "log-matching", text, details: "", section: "", seq: 6, because: [] };
    const shown = { ...picture([node("n1")]), event };
    const at = (seq: number) => {
      const moment = { ...shown, findings: [finding], clock: { ...shown.clock, seq } };
      return currentEventText(moment, createHeadline(moment));
    };
    assert.equal(at(5), text);
    assert.equal(at(6), null);
  }
});

test("of a cluster that has stopped it says so, but not of its past", () => {
  const shown = picture([node("n1")], { source: stoppedSource });
  const past = { ...shown, clock: { ...shown.clock, position: "past" } } as const;
  assert.match(headlineText(createHeadline(shown)), /^The cluster has stopped\./);
  assert.match(headlineText(createHeadline(past)), /^No leader\./);
});

test("in an election it counts the votes of the newest term", () => {
  const ballots = { n1: "granted", n2: "granted", n3: "none" } as const;
  const nodes = [
    node("n1", { role: "candidate", currentTerm: 5, ballots }),
    node("n2", { currentTerm: 5 }),
    node("n3", { role: "candidate", currentTerm: 4, ballots: { n3: "granted" } }),
  ];
  assert.equal(
    sentence(nodes),
    "No leader. node1 is a candidate in term 5 with 2 of 2 required votes.",
  );
});

test("with several candidates it counts the votes of each", () => {
  const nodes = [
    node("n1", { role: "candidate", currentTerm: 5, ballots: { n1: "granted" } }),
    node("n2", { role: "candidate", currentTerm: 5, ballots: { n2: "none" } }),
    node("n3"),
  ];
  assert.equal(
    sentence(nodes),
    "No leader. node1 and node2 are candidates in term 5 with 1 and 0 of 2 required votes.",
  );
  const second = node("n2", { role: "candidate", currentTerm: 5, ballots: { n2: "granted" } });
  assert.equal(
    sentence(nodes.with(1, second)),
    "No leader. node1 and node2 are candidates in term 5 with 1 of 2 required votes each.",
  );
});

test("before anyone stands it says what will happen", () => {
  assert.equal(
    sentence([node("n1"), node("n2"), node("n3")]),
    "No leader. The first voter to time out asks for votes.",
  );
});

test("with too few nodes it says how many an election needs", () => {
  assert.equal(
    sentence([node("n1"), node("n2", { life: "crashed" }), node("n3", { life: "crashed" })]),
    "No leader. With 1 of 3 nodes up, none can be elected: a majority is 2. node2 and node3 are down.",
  );
});

test("a leader of an older term is told to be stale", () => {
  const nodes = [
    nodeWithEntries("n1", 2, 1, { role: "leader", currentTerm: 3 }),
    nodeWithEntries("n2", 2, 1, leading),
    nodeWithEntries("n3", 2, 1, { currentTerm: 4 }),
  ];
  assert.match(sentence(nodes), /node1 is a stale leader of term 3\./);
  assert.equal(shownRoleText(nodes[0] ?? node("n1"), picture(nodes)), "stale leader");
});

test("a leader with a majority is not stale, though a node that was cut off is in a newer term", () => {
  const nodes = [
    nodeWithEntries("n1", 2, 1, { role: "leader", currentTerm: 3 }),
    nodeWithEntries("n2", 2, 1, { currentTerm: 3 }),
    nodeWithEntries("n3", 2, 1, { role: "candidate", currentTerm: 30 }),
  ];
  const [first = node("n1")] = nodes;
  assert.equal(shownRoleText(first, picture(nodes)), "leader");
  const later = nodes.map((each) => (each.id === "n2" ? { ...each, currentTerm: 30 } : each));
  assert.equal(shownRoleText(first, picture(later)), "stale leader");
});

test("a timer is a part of the longest timeout, a leader's of its heartbeat", () => {
  const whole = picture([]);
  assert.deepEqual(remainingTimer(node("n1", { electionDeadline: 1200 }), whole, 700), {
    part: 0.5,
    millis: 500,
  });
  const leader = node("n1", { ...leading, electionDeadline: null, heartbeatDeadline: 750 });
  assert.deepEqual(remainingTimer(leader, whole, 700), { part: 0.5, millis: 50 });
  assert.equal(remainingTimer(node("n1", { life: "crashed" }), whole, 0), null);
  assert.deepEqual(remainingTimer(node("n1", { electionDeadline: 100 }), whole, 700), {
    part: 0,
    millis: 0,
  });
  assert.equal(roundedMillis(234), "240 ms");
  assert.equal(roundedMillis(2340), "2.3 s");
});

test("a screen reader hears what a node is", () => {
  const nodes = [nodeWithEntries("n1", 14, 12, leading)];
  assert.equal(
    nodeLabel(nodes[0] ?? node("n1"), picture(nodes)),
    "node1, leader, term 4, log up to 14, committed up to 12",
  );
});

const voters = (ids: string, outgoing = "", learners = "") => ({
  voters: ids.split(" "),
  outgoing: outgoing === "" ? [] : outgoing.split(" "),
  learners: learners === "" ? [] : learners.split(" "),
});

test("§6: what can be lost is counted by the configuration, and learners are told", () => {
  const configuration = voters("n1 n2 n3", "", "n4 n5");
  const nodes = [
    nodeWithEntries("n1", 3, 3, { ...leading, configuration }),
    ...["n2", "n3", "n4", "n5"].map((id) => nodeWithEntries(id, 3, 3)),
  ];
  assert.equal(
    sentence(nodes),
    "node1 leads term 4. The cluster can survive 1 crash. node4 and node5 are learners. Committed up to index 3.",
  );
  const whole = picture(nodes);
  const roles = nodes.map((each) => shownRoleText(each, whole));
  assert.deepEqual(roles, ["leader", "follower", "follower", "learner", "learner"]);
});

test("§6: while two configurations are joint a majority of each is needed, and that is said", () => {
  const configuration = voters("n1 n2 n3 n4 n5", "n1 n2 n3");
  const nodes = [
    nodeWithEntries("n1", 3, 3, { ...leading, configuration }),
    nodeWithEntries("n2", 3, 3),
    nodeWithEntries("n3", 3, 3, { life: "crashed" }),
    nodeWithEntries("n4", 3, 3),
    nodeWithEntries("n5", 3, 3),
  ];
  assert.match(
    sentence(nodes),
    /The membership is changing: majorities of both the old and the new members are needed\. node3 is down\. One more crash can stop all commits\./,
  );
  const lost = nodes.map((each) =>
    each.id === "n4" ? each : { ...each, life: "crashed" as const },
  );
  const left = lost.map((each) => ({ ...each, configuration }));
  assert.match(sentence(left), /With 1 of 5 nodes up, none can be elected: a majority is 3\./);
  const old = left.map((each) => ({
    ...each,
    life: /n[145]/.test(each.id) ? ("running" as const) : ("crashed" as const),
    role: "follower" as const,
  }));
  assert.match(sentence(old), /With 1 of 3 old voters up, none can be elected: a majority is 2\./);
});

test("§6: the votes of a candidate are counted by its own configuration, of both while it is joint", () => {
  const configuration = voters("n1 n4 n5", "n1 n2 n3");
  const ballots = { n1: "granted", n2: "granted", n3: "none", n4: "refused", n5: "none" } as const;
  const candidate = node("n1", { role: "candidate", currentTerm: 4, ballots, configuration });
  const others = ["n2", "n3", "n4", "n5"].map((id) => node(id, { configuration }));
  const whole = picture([candidate, ...others]);
  assert.equal(shownRoleText(candidate, whole, { showsVotes: false }), "candidate");
  assert.equal(shownRoleText(candidate, whole), "candidate · 1/2 and 2/2 votes");
  assert.match(
    headlineText(createHeadline(whole)),
    /with 1 of 2 required votes from the new members and 2 of 2 from the old\./,
  );
});

test("a node that nobody has taken in is no member, and counts for nothing", () => {
  const configuration = voters("n1 n2 n3");
  const nodes = [
    nodeWithEntries("n1", 3, 3, { ...leading, configuration }),
    ...["n2", "n3", "n4"].map((id) => nodeWithEntries(id, 3, 3)),
  ];
  assert.equal(
    sentence(nodes),
    "node1 leads term 4. The cluster can survive 1 crash. Committed up to index 3.",
  );
  const [, , , late = node("n4")] = nodes;
  assert.equal(shownRoleText(late, picture(nodes)), "not a member");
});

test("what a node kept in memory is lost with it, what is on its disk is told as that", () => {
  const nodes = [nodeWithEntries("n1", 1, 1, { life: "crashed", currentTerm: 4 })];
  const [down] = nodes;
  assert(down !== undefined);
  assert.equal(nodeLabel(down, picture(nodes)), "node1, crashed, on disk: term 4, log up to 1");
  assert.equal(timerText(down, picture(nodes), 0), "keeps log up to 1");
  assert.equal(
    timerText(nodeWithEntries("n1", 2, 2, { life: "crashed" }), picture(nodes), 0),
    "keeps log up to 2",
  );
});

test("no sentence begins with a number, which would read as a fraction", () => {
  const many = (changes: Partial<NodePicture>) =>
    ["n2", "n3", "n4", "n5"].map((id) => nodeWithEntries(id, 3, 3, changes));
  const leader = nodeWithEntries("n1", 4, 3, leading);
  const down = sentence([leader, ...many({ life: "crashed" })]);
  const electing = sentence([nodeWithEntries("n1", 3, 3), ...many({ role: "candidate" })]);
  assert.match(down, /In all, 4 nodes are down/);
  assert.match(electing, /has 4 candidates/);
  for (const text of [down, electing]) assert.doesNotMatch(text, /\. \d/);
});

test("what an earlier leader has committed counts, but what a later one has is not this leader's entry", () => {
  const withDown = (lastLogTerm: number) =>
    sentence([
      nodeWithEntries("n1", 3, 1, leading),
      nodeWithEntries("n2", 3, 3, { life: "crashed", lastLogTerm }),
    ]);
  assert.match(withDown(3), / Committed up to index 3\./);
  assert.match(withDown(5), /Committed up to index 3\./);
});

test("a candidate without ballots shows no count, and a stale leader does not decide who is a member", () => {
  const having = (...ids: readonly string[]) => ({ configuration: simpleConfiguration(ids) });
  const nodes = [
    nodeWithEntries("n1", 2, 2, { ...leading, ...having("n1", "n2") }),
    nodeWithEntries("n2", 5, 5, {
      role: "candidate",
      currentTerm: 5,
      ballots: null,
      ...having("n1", "n2", "n3"),
    }),
    nodeWithEntries("n3", 5, 5, { currentTerm: 5, ...having("n1", "n2", "n3") }),
  ];
  const roles = nodes.slice(1).map((each) => shownRoleText(each, picture(nodes)));
  assert.deepEqual(roles, ["candidate", "follower"]);
});
