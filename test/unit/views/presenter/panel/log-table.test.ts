import assert from "node:assert/strict";
import { test } from "node:test";
import { logTablePicture } from "../../../../../src/views/presenter/panel/log-table.ts";
import {
  append,
  logAfter,
  logOf,
  paperTiming,
  type Entry,
  type Log,
} from "../../../../../src/raft/index.ts";
import { initialMoment, viewAfter, type Moment } from "../../../../../src/trace/index.ts";

// Tests what the log table shows of entries that a snapshot has replaced.

const entries = [1, 1, 2, 2, 3].map((term, at): Entry => {
  return { kind: "command", term, command: `{"x": ${at + 1}}` };
});
const whole = logOf(entries);
const cut = append(logAfter(3, 2), entries.slice(3));

/** A moment at which nodes have just started with these logs. All entries are committed. */
function momentOf(logs: readonly Log[]): Moment {
  let { view } = initialMoment;
  for (const [at, log] of logs.entries()) {
    const saved = { currentTerm: 3, votedFor: null, log };
    const started = { kind: "started", members: [], timing: paperTiming, seed: 1, saved } as const;
    const stamp = { seq: at, time: 0, node: `n${at + 1}`, action: null };
    view = viewAfter(view, { ...started, ...stamp });
    view = viewAfter(view, { kind: "committed", index: 5, ...stamp });
  }
  return { ...initialMoment, view };
}

function rowsOf(logs: readonly Log[], first = 1) {
  const members = logs.map((_, at) => ({ id: `n${at + 1}`, name: "", address: "" }));
  const format = { nameOf: (id: string) => id };
  const picture = logTablePicture(momentOf(logs), members, { first, columns: 9 }, format);
  return { rows: Object.values(picture.rows), commands: picture.commands };
}

test("a node that has a snapshot holds the entries that others still show", () => {
  const { rows, commands } = rowsOf([cut, whole]);
  assert.deepEqual(rows, [
    [1, 1, 2, 2, 3],
    [1, 1, 2, 2, 3],
  ]);
  assert.deepEqual(commands, ["x=1", "x=2", "x=3", "x=4", "x=5"]);
});

test("an entry that only snapshots hold has its place, and no term", () => {
  const { rows, commands } = rowsOf([cut, cut], 2);
  assert.deepEqual(rows, [
    [null, null, 2, 3],
    [null, null, 2, 3],
  ]);
  assert.deepEqual(commands, ["", "", "x=4", "x=5"]);
});

test("the cell of a configuration counts its nodes", () => {
  const changes = [
    { voters: ["n1"], outgoing: [], learners: ["n2"] },
    { voters: ["n1", "n2"], outgoing: ["n1"], learners: [] },
    { voters: ["n1", "n2"], outgoing: [], learners: [] },
  ].map((configuration): Entry => ({ kind: "configuration", term: 3, configuration }));
  assert.deepEqual(rowsOf([append(whole, changes)], 6).commands, [
    "1 learner",
    "1→2 voters",
    "2 voters",
  ]);
});
