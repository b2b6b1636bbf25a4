import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkSummary,
  differenceLineNumber,
  type FormattedDifference,
} from "../../../../src/commands/cluster/check-summary.ts";
import { differenceText } from "../../../../src/commands/cluster/difference-text.ts";
import type { Difference } from "../../../../src/sources/live/index.ts";

const format = { nameOf: (id: string) => id.replace("n", "node") };

/** A difference in a file of the second node. */
function formatted(ending: string, difference: Difference, firstEntry = 1): FormattedDifference {
  const text = differenceText(difference, format);
  const file = `127.0.0.1_8001.${ending}`;
  return { node: "n2", file, text, line: differenceLineNumber(difference), firstEntry };
}

function summary(findings: readonly string[], ...differences: readonly FormattedDifference[]) {
  const { severity, text, offers } = checkSummary(
    { findings, differences, events: 451, nodes: 3 },
    format,
  );
  return { severity, text, labels: offers.map(({ label }) => label), offers };
}

const edited = formatted("log", { kind: "otherLine", line: 3 });

test("a check that finds nothing says what it has looked at", () => {
  const { severity, text, labels } = summary([]);
  assert.equal(text, "No rule was broken in 451 events, and the files of 3 nodes agree.");
  assert.deepEqual([severity, labels], ["information", []]);
});

test("an edited log is told with its file and line, and a button that goes there", () => {
  const { severity, text, labels, offers } = summary([], edited);
  assert.equal(
    text,
    "node2: 127.0.0.1_8001.log is not what the node wrote: see line 3. No rule was broken in 451 events.",
  );
  assert.deepEqual([severity, labels], ["warning", ["Open Line 3", "Show Output"]]);
  assert.equal(offers[0]?.command, "raftLab.openReplicatedLog");
  assert.deepEqual(offers[0].argument, { node: "n2", index: 3 });
});

test("a log that begins after entry 9 is opened at the entry that stands in the line", () => {
  const { labels, offers } = summary([], formatted("log", { kind: "otherLine", line: 3 }, 10));
  assert.equal(labels[0], "Open Line 3");
  assert.deepEqual(offers[0]?.argument, { node: "n2", index: 12 });
});

test("of several files the first is named, and how many others there are", () => {
  const vote = formatted("storage", { kind: "otherVote", term: 2, votedFor: null });
  const { text, labels } = summary([], vote, edited, edited);
  assert.match(
    text,
    /^node2: 127\.0\.0\.1_8001\.storage should contain term 2 and no vote\. \(And 2 /,
  );
  assert.deepEqual(labels, ["Show Output"]);
});

test("a broken rule comes before any file", () => {
  const { severity, text } = summary(["node1 and node3 lead in term 2."], edited);
  assert.equal(severity, "error");
  assert.equal(text, "A rule of Raft is broken: node1 and node3 lead in term 2. (And 1 more.)");
});

test("a damaged wal is an error, for its node does not start again", () => {
  const { severity, text } = summary([], formatted("wal", { kind: "damaged", line: 5 }));
  assert.equal(severity, "error");
  assert.match(text, /^node2: 127\.0\.0\.1_8001\.wal is damaged at line 5\. /);
});

test("a file that is gone cannot be opened", () => {
  const { text, labels } = summary([], formatted("log", { kind: "gone" }));
  assert.match(text, /^node2: 127\.0\.0\.1_8001\.log is missing\. No rule was broken/);
  assert.deepEqual(labels, ["Show Output"]);
});
