import assert from "node:assert/strict";
import { test } from "node:test";
import {
  countAssignmentsUpTo,
  countPrintsUpTo,
  excerptOf,
  History,
} from "../../../../src/run/history/index.ts";
import { VirtualRunBuilder } from "../../../support/virtual-run.ts";
import { historyOf } from "./runs.ts";

// The prints and the variables of a test in virtual time.

/** Node 0 counts to 1,000 in a variable, and prints each number before it assigns it. */
const events = (() => {
  const observer = new VirtualRunBuilder();
  observer.begin("TestCounting", 1);
  observer.assign("n0", { me: "0", count: "0" });
  for (let count = 1; count <= 1000; count++) {
    observer.wait(1);
    observer.print("n0", `${count}`);
    observer.assign("n0", { count: `${count}` });
  }
  return observer.events;
})();

/** The first moment at which the variable has this number. */
const momentOf = (count: number) => 3 + 2 * count;

function variablesAt(history: History, seq: number): unknown {
  return Object.fromEntries(history.moment(seq).view.nodes.get("n0")?.variables ?? []);
}

test("each moment has the variables and the prints of that moment, in whatever order it is asked for", () => {
  const history = historyOf(events);
  for (const count of [1000, 1, 700, 254, 255, 256, 999, 2]) {
    const seq = momentOf(count);
    assert.deepEqual(variablesAt(history, seq), { me: "0", count: `${count}` });
    assert.deepEqual(variablesAt(history, seq - 1), { me: "0", count: `${count - 1}` });
    const assignments = history.assignments.of("n0", "count");
    const last = assignments[countAssignmentsUpTo(assignments, seq) - 1];
    assert.deepEqual(last, {
      seq,
      time: count,
      value: `${count}`,
      before: `${count - 1}`,
      writes: [],
    });
    assert.equal(countPrintsUpTo(history.prints.all, seq - 1), count);
    assert.equal(countPrintsUpTo(history.prints.all, seq - 2), count - 1);
  }
});

test("old prints and changes are forgotten with their events, but no variable loses its value", () => {
  const history = historyOf(events, 600);
  const { seq } = history.start;
  assert(seq > 0);
  const kept = history.events(seq, history.count);
  const prints = kept.filter(({ kind }) => kind === "printed");
  assert.deepEqual([history.prints.all, history.prints.byNode.get("n0")], [prints, prints]);
  assert.equal(history.assignments.of("n0", "count").length, kept.length - prints.length);
  assert.deepEqual(history.assignments.of("n0", "me"), []);
  const excerpt = excerptOf(history, seq, []);
  const later = new History({ from: excerpt.from });
  for (const event of excerpt.events) later.take(event);
  assert.deepEqual(variablesAt(later, momentOf(900)), { me: "0", count: "900" });
});

test("a fork has the prints and the changes up to its moment", () => {
  const fork = historyOf(events).fork(momentOf(300));
  assert.equal(fork.prints.byNode.get("n0")?.length, 300);
  assert.equal(fork.assignments.of("n0", "count").length, 301);
});

test("a node that crashes keeps its last values, and has none when it comes back", () => {
  const observer = new VirtualRunBuilder();
  const members = observer.begin("TestCrash", 1);
  observer.assign("n0", { term: "3", votes: "2" });
  observer.assign("n0", { votes: null });
  observer.at("n0", { kind: "crashed", unsaved: 0, action: null }, { kind: "appeared", members });
  const history = historyOf(observer.events);
  assert.deepEqual(variablesAt(history, history.count - 1), { term: "3" });
  assert.deepEqual(variablesAt(history, history.count), {});
});
