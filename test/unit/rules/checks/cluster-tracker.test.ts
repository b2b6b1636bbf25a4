import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  append,
  entryAt,
  lastIndex,
  logAfter,
  logOf,
  slice,
  truncateFrom,
} from "../../../../src/raft/index.ts";
import { hasLostEntries, lastAgreedIndex } from "../../../../src/rules/checks/agreement.ts";
import { firstIndexChangedByRestart } from "../../../../src/rules/checks/tracked-node.ts";
import { ClusterTracker } from "../../../../src/rules/checks/cluster-tracker.ts";
import { entriesOf, n1, n2, trace, type Line } from "./traces.ts";

function after(...lines: readonly Line[]): ClusterTracker {
  const tracker = new ClusterTracker();
  for (const event of trace(...lines)) tracker.take(event);
  return tracker;
}

function durableTerms(tracker: ClusterTracker): string {
  const log = tracker.nodes.get("n1")?.durable.log ?? logOf([]);
  return slice(log, 1)
    .map(({ term }) => term)
    .join(" ");
}

function durableVote(tracker: ClusterTracker): string | null | undefined {
  return tracker.nodes.get("n1")?.durable.votedFor;
}

test("entries are durable once saved confirms the saving that carried them, and not before", () => {
  const first = [n1.starts({ log: "1" }), n1.saving(2, "1 1"), n1.saving(3, "2")];
  assert.equal(durableTerms(after(...first)), "1");
  assert.equal(durableTerms(after(...first, n1.saved(1, 3, 1))), "1 1 1");
  const second = [n1.saving(4, "3"), n1.saved(1, 3, 1), n1.saved(2, 3, 2)];
  assert.equal(durableTerms(after(...first, ...second)), "1 1 2");
  assert.equal(durableTerms(after(...first, ...second, n1.saved(3, 4, 3))), "1 1 2 3");
});

test("what a disk is given past a gap is no log", () => {
  assert.equal(
    durableTerms(after(n1.starts({ log: "1" }), n1.saving(3, "1"), n1.saved(1, 3, 1))),
    "1",
  );
});

test("saved confirms nothing that the trace did not see on its way to the disk", () => {
  const appended = [n1.starts(), n1.appends(1, "1 1 1"), n1.entersTerm(2), n1.votes("n2", 2)];
  assert.equal(durableTerms(after(...appended, n1.saved(2, 2, 1))), "");
  assert.equal(durableVote(after(...appended, n1.saved(2))), null);
  const voted = [...appended, n1.savingVote(2, "n2")];
  assert.equal(durableVote(after(...voted)), null);
  assert.equal(durableVote(after(...voted, n1.saved(2))), "n2");
});

test("a crash takes nothing that is durable, and a start tells what the disk holds", () => {
  const saved = [n1.starts(), n1.saving(1, "1 1"), n1.saved(1, 2, 1), n1.saving(3, "1")];
  assert.equal(durableTerms(after(...saved, n1.crashes())), "1 1");
  assert.equal(durableTerms(after(...saved, n1.crashes(), n1.starts({ log: "1 1 1" }))), "1 1 1");
});

test("an entry is committed by the first that commits it", () => {
  const log = "1 1:x 1:y";
  const tracker = after(
    n1.starts({ term: 1, log }),
    n2.starts({ term: 2, log }),
    n1.commits(1),
    n2.commits(1),
    n2.commits(3),
    n1.commits(2),
  );
  assert.deepEqual(slice(tracker.committed, 1), entriesOf(log));
  assert.deepEqual(
    [1, 2, 3, 4].map((index) => tracker.commitOf(index)?.event.seq),
    [2, 4, 4, undefined],
  );
  assert.deepEqual(
    tracker.commits.map(({ node, term, index }) => ({ node, term, index })),
    [
      { node: "n1", term: 1, index: 1 },
      { node: "n2", term: 2, index: 3 },
    ],
  );
});

test("a commit past the end of what is known of a log commits nothing", () => {
  const tracker = after(n1.starts({ log: "1" }), n1.commits(1), n1.commits(3));
  assert.equal(tracker.newCommit, undefined);
  assert.equal(tracker.commits.length, 1);
});

test("a snapshot stands for what the cluster is known to have committed, and hides the rest (§7)", () => {
  const cluster = [n1.starts({ log: "1:x 1:y" }), n1.commits(1)];
  const log = (...lines: readonly Line[]) => after(...lines).nodes.get("n2")?.log;
  const known = log(...cluster, n2.starts({ snapshot: { index: 1, term: 1 }, log: "2" }));
  assert.deepEqual(known, logOf(entriesOf("1:x 2")));
  const unknown = log(...cluster, n2.starts({ snapshot: { index: 3, term: 1 }, log: "2" }));
  assert.deepEqual([unknown?.start, lastIndex(unknown ?? logOf([]))], [3, 4]);
});

test("what a snapshot stood for before the trace begins is committed, and what follows it is not", () => {
  const disk = { snapshot: { index: 3, term: 1 }, logStart: 1, log: "1 1 2" };
  const tracker = after(n1.starts(disk));
  assert.deepEqual(tracker.committed, append(logAfter(1, 1), entriesOf("1 1")));
  assert.equal(tracker.commitOf(3), undefined, "nobody in the trace did it");
  assert.equal(lastIndex(after(n1.starts(disk), n1.commits(4)).committed), 4);
});

test("what happens between nodes is about none of them", () => {
  const tracker = after(n1.starts(), n1.entersTerm(2));
  assert.deepEqual([tracker.before?.currentTerm, tracker.now?.currentTerm], [0, 2]);
  tracker.take({ seq: 2, time: 2, node: null, kind: "paused", action: "a1" });
  assert.deepEqual([tracker.before, tracker.now], [undefined, undefined]);
});
test("the last agreement of two logs is found as by looking at each entry", async () => {
  const terms = fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 80 });
  await fc.assert(
    fc.property(terms, terms, terms, (common, one, other) => {
      // Log Matching: after the first difference no entry is the same.
      const left = logOf(entriesOf([...common, ...one].join(" ")));
      const later = other.map((term) => term + 10);
      const right = logOf(entriesOf([...common, ...later].join(" ")));
      let agreed = 0;
      while (agreed < Math.min(lastIndex(left), lastIndex(right))) {
        if (entryAt(left, agreed + 1)?.term !== entryAt(right, agreed + 1)?.term) break;
        agreed++;
      }
      assert.equal(lastAgreedIndex(left, right), agreed);
    }),
  );
});

test("what a snapshot stands for is taken to be as in the other log, unless they differ at its end", () => {
  const log = logOf(entriesOf("1 1 2 2"));
  assert.equal(lastAgreedIndex(log, append(logAfter(3, 2), entriesOf("2 3"))), 4);
  assert.equal(lastAgreedIndex(append(logAfter(3, 2), entriesOf("3")), log), 3);
  assert.equal(lastAgreedIndex(log, logAfter(3, 3)), 2);
  assert.equal(lastAgreedIndex(log, logAfter(9, 3)), 4);
});

test("a log has lost what another entry stands for, but not what a snapshot does", () => {
  const log = logOf(entriesOf("1 1 2"));
  assert(!hasLostEntries(log, log, 3));
  assert(hasLostEntries(logOf(entriesOf("1 1")), log, 3));
  assert(hasLostEntries(logOf(entriesOf("1 1 3")), log, 3));
  assert(hasLostEntries(logAfter(3, 3), log, 3));
  assert(!hasLostEntries(logAfter(4, 3), log, 3));
});

test("where a node starts with a part of the log that it had, only what is different is new", () => {
  const tracker = after(n1.starts({ log: "1 1:x 1:y" }));
  const before = tracker.nodes.get("n1");
  const kept = truncateFrom(before?.log ?? logOf([]), 3);
  assert.equal(firstIndexChangedByRestart(before, kept), 3);
  assert.equal(firstIndexChangedByRestart(before, append(kept, entriesOf("2:z 2"))), 3);
  assert.equal(firstIndexChangedByRestart(undefined, append(logAfter(4, 1), entriesOf("1 1"))), 5);
});

test("of many committed entries the old ones are forgotten, also in the logs of those that hold them", () => {
  const log = "1:a 1:b 1:c 1:d 1:e";
  const tracker = new ClusterTracker(undefined, 2);
  const lines = [
    n1.starts({ term: 1, log }),
    n2.starts({ term: 2, log: "1:a 2:x 2:y 2:z" }),
    ...[1, 2, 3, 4, 5].map((index) => n1.commits(index)),
  ];
  for (const event of trace(...lines)) tracker.take(event);
  assert.equal(tracker.forgotten, 3);
  assert.deepEqual(slice(tracker.committed, 1), entriesOf("1:d 1:e"));
  assert.deepEqual(
    [3, 4, 5].map((index) => tracker.commitOf(index)?.event.seq),
    [undefined, 5, 6],
  );
  const { log: held, durable } = tracker.nodes.get("n1") ?? {};
  assert.deepEqual([held?.start, durable?.log.start], [3, 3]);
  // n2 has another entry there, so nothing is known about the entries before it, and they are kept.
  assert.equal(tracker.nodes.get("n2")?.log.start, 0);
});

test("long entries are forgotten after 4 million characters, but never in the commit that brings them", () => {
  const log = `1:${"a".repeat(1_000_000)} `.repeat(10);
  const tracker = new ClusterTracker();
  const commits = [5, 8, 9, 10].map((index) => n1.commits(index));
  const forgotten = trace(n1.starts({ term: 1, log }), ...commits).map((event) => {
    tracker.take(event);
    return tracker.forgotten;
  });
  assert.deepEqual(forgotten, [0, 0, 0, 5, 5]);
});

test("the start of a node loses its entries when they are forgotten, but still tells how many there were", () => {
  const tracker = new ClusterTracker(undefined, 2);
  const disk = { term: 2, log: "1:a 1:b 1:c 1:d 2:e" };
  const events = trace(n1.starts(disk), n2.starts(disk), n1.commits(4), n1.commits(5));
  for (const event of events.slice(0, -1)) tracker.take(event);
  assert.equal(tracker.nodes.get("n2")?.started, events[1]);

  for (const event of events.slice(-1)) tracker.take(event);
  const node = tracker.nodes.get("n2");
  assert(node !== undefined);
  const saved = { currentTerm: 2, votedFor: null, log: logAfter(5, 2) };
  assert.deepEqual(node.started, { ...events[1], saved });
  const holders = Object.entries(node).filter(([, value]) => value === events[1]);
  assert.deepEqual(holders, []);
});
