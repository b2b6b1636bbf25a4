import assert from "node:assert/strict";
import { test } from "node:test";
import {
  isCompacted,
  logTableModel,
  type LogTableModel,
} from "../../../../../src/views/panel/log-table/model.ts";
import type { NodePicture } from "../../../../../src/views/panel/protocol/protocol.ts";
import { commitBrackets } from "../../../../../src/views/panel/log-table/brackets.ts";
import {
  rowNotes,
  stateMachineValueTexts,
} from "../../../../../src/views/panel/log-table/labels.ts";
import { node as pictured, picture } from "../pictures.ts";

// A log is written as its terms, one digit each. After it come other facts about the node.

const sign = {
  committed: "#",
  uncommitted: "u",
  conflicting: "!",
  missing: "-",
  replaced: "s",
  onDisk: "d",
} as const;

test("an entry of the leader's log is committed up to the newest commitIndex, and not beyond", () => {
  const model = logTableOf({ n1: leads("111", 2), n2: follows("111", 1), n3: follows("11", 0) });
  assert.deepEqual(cells(model), { n1: "##u", n2: "##u", n3: "##-" });
  assert.equal(model.commitIndex, 2);
});

test("an entry of another term than the leader's is a conflict, however old", () => {
  const model = logTableOf({
    n1: leads("1133", 3, 3),
    n2: follows("1122", 2),
    n3: follows("112", 2),
  });
  assert.deepEqual(cells(model), { n1: "###u", n2: "##!!", n3: "##!-" });
  assert.deepEqual(
    model.columns.map(({ copies }) => copies),
    [3, 3, 1, 1],
  );
});

test("what stands beyond the end of the leader's log is neither committed nor a conflict yet", () => {
  const model = logTableOf({ n1: leads("11", 2, 3), n2: follows("112", 2) });
  assert.deepEqual(cells(model), { n1: "##-", n2: "##u" });
  assert.equal(model.columns[2]?.term, null);
  assert.equal(model.columns[2]?.copies, 0);
});

test("each node's cell says what that node has: where logs conflict, two commands", () => {
  const nodes = [node("n1", leads("13", 2, 3)), node("n2", follows("12", 1))];
  const others = [{ node: "n2", index: 2, command: "x=9" }];
  const logTable = { first: 1, last: 2, rows: { n1: [1, 3], n2: [1, 2] }, others };
  const model = logTableModel(
    picture(nodes, { logTable: { ...logTable, commands: ["no-op", "x=1"] } }),
  );
  assert.deepEqual(
    model.rows.map(({ cells: row }) => row.map(({ command }) => command)),
    [
      ["no-op", "x=1"],
      ["no-op", "x=9"],
    ],
  );
});

test("an entry that only snapshots hold is committed, and on every node that has it", () => {
  const nodes = [node("n1", leads("123", 2, 3)), node("n2", follows("12", 2))];
  const logTable = { first: 1, last: 3, rows: { n1: [null, 2, 3], n2: [null, 2] } };
  const model = logTableModel(
    picture(nodes, { logTable: { ...logTable, commands: ["", "x=1", "x=2"], others: [] } }),
  );
  assert.deepEqual(cells(model), { n1: "s#u", n2: "s#-" });
  const [first] = model.columns;
  assert.deepEqual([first?.term, first?.copies, first?.isCommitted], [null, 2, true]);
  const window = { ...logTable, commands: [], others: [] };
  assert.deepEqual([isCompacted(window, 1), isCompacted(window, 2)], [true, false]);
});

test("on a node that is down committed entries are on disk, and nothing is applied", () => {
  const model = logTableOf({ n1: leads("111", 2), n2: { ...follows("111", 2), life: "crashed" } });
  assert.deepEqual(cells(model), { n1: "##u", n2: "ddu" });
  const down = model.rows.find(({ key }) => key === "n2");
  assert(down?.cells.every(({ isApplied }) => !isApplied));
});

test("entries after savedIndex are not durable", () => {
  const model = logTableOf({ n1: { ...leads("111", 0), savedIndex: 2 } });
  assert.deepEqual(
    model.rows[0]?.cells.map(({ isSaved }) => isSaved),
    [true, true, false],
  );
});

test("a majority of copies of an older term does not commit: the column is locked (§5.4.2)", () => {
  const model = logTableOf({
    n1: leads("12", 1, 3),
    n2: follows("12", 1),
    n3: follows("1", 1),
  });
  assert.deepEqual(
    model.columns.map(({ isWaiting }) => isWaiting),
    [false, true],
  );
});

test("an entry of the leader's own term on a majority is not locked", () => {
  const model = logTableOf({ n1: leads("13", 1, 3), n2: follows("13", 1), n3: follows("1", 1) });
  assert.equal(model.columns[1]?.isWaiting, false);
});

test("a committed entry that the leader's log has otherwise is a finding where it stands", () => {
  const model = logTableOf({ n1: leads("13", 2, 3), n2: follows("12", 2), n3: follows("12", 1) });
  assert.deepEqual(
    model.rows.map(({ cells: row }) => row[1]?.isBroken),
    [false, true, false],
  );
  assert.equal(model.columns[1]?.isBroken, true);
  assert.equal(model.columns[0]?.isBroken, false);
});

test("a leader that others have outlived counts for nothing, so its log breaks no promise", () => {
  const nodes = [
    node("n1", leads("112", 2, 2)),
    node("n2", { ...follows("113", 3), currentTerm: 3, life: "crashed" }),
    node("n3", { ...follows("113", 3), currentTerm: 3, life: "crashed" }),
  ];
  assert.equal(picture(nodes).facts.reference, "n2");
});

test("without a leader the most up-to-date log counts: newest term first, then length", () => {
  const nodes = [
    node("n1", follows("1111", 0)),
    node("n2", follows("112", 0)),
    node("n3", follows("1122", 0)),
  ];
  assert.equal(picture(nodes).facts.reference, "n3");
});

test("a follower's row has the leader's nextIndex and matchIndex for it", () => {
  const n1 = { ...leads("111", 1), peers: { n2: { nextIndex: 3, matchIndex: 2 } } };
  const { rows } = logTableOf({ n1, n2: follows("11", 1) });
  assert.deepEqual(
    rows.map(({ nextIndex, matchIndex }) => [nextIndex, matchIndex]),
    [
      [null, null],
      [3, 2],
    ],
  );
});

test("below the entries stands 'committed' or the number of copies", () => {
  const model = logTableOf({ n1: leads("11222", 3), n2: follows("1122", 3), n3: follows("11", 2) });
  assert.deepEqual(brackets(commitBrackets, model), ["1-3 committed", "4-4 2 of 3", "5-5 1 of 3"]);
});

test("a stale leader's entry never stands over 'committed'", () => {
  const model = logTableOf({ n1: leads("111", 2), n2: leads("1122", 4), n3: follows("1122", 4) });
  assert.deepEqual(brackets(commitBrackets, model), [
    "1-2 committed",
    "3-3 logs differ",
    "4-4 committed",
  ]);
});

test("where copies of one term have different commands, none is shown as committed", () => {
  const nodes = [node("n1", follows("11", 2)), node("n2", follows("11", 2))];
  const others = [{ node: "n2", index: 2, command: "x=9" }];
  const rows = { n1: [1, 1], n2: [1, 1] };
  const logTable = { first: 1, last: 2, rows, commands: ["no-op", "x=1"], others };
  const model = logTableModel(picture(nodes, { logTable }));
  assert.deepEqual(cells(model), { n1: "#!", n2: "#!" });
  assert.deepEqual(brackets(commitBrackets, model), ["1-1 committed", "2-2 logs differ"]);
});

test("the text below says why a majority does not commit an entry, and that a committed one was lost", () => {
  const waiting = logTableOf({ n1: leads("12", 1, 3), n2: follows("12", 1), n3: follows("1", 1) });
  assert.equal(brackets(commitBrackets, waiting)[1], "2-2 2 of 3, but of an old term");
  const broken = logTableOf({ n1: leads("13", 2, 3), n2: follows("12", 2) });
  assert.equal(brackets(commitBrackets, broken)[1], "2-2 a committed entry was lost");
});

test("a row says that its node is down, and that it is behind if it lacks a committed entry", () => {
  const { rows } = logTableOf({
    n1: leads("1111", 3),
    n2: follows("111", 3),
    n3: follows("11", 2),
    n4: { ...follows("1", 1), life: "crashed" },
    n5: { ...follows("1111", 3), life: "crashed" },
    n6: { ...follows("111", 3), life: "crashed" },
  });
  assert.deepEqual(
    rows.map((row) => rowNotes(row)[0] ?? ""),
    ["", "", "2 behind", "crashed, 3 behind", "crashed", "crashed, 1 behind"],
  );
});

test("values keep their order, and with little room the newest stays", () => {
  const texts = (isComplete: boolean, ...all: readonly string[]) =>
    stateMachineValueTexts({ texts: all, isComplete });
  assert.deepEqual(texts(true, "y: 2", "x: 1"), ["x: 1, y: 2", "y: 2 …"]);
  assert.deepEqual(
    [texts(true), texts(false), texts(false, "x: 1")],
    [["empty"], ["…"], ["x: 1 …"]],
  );
});

test("a window in the middle of the logs has columns for its own indexes", () => {
  const model = logTableOf({ n1: leads("11122", 5, 2), n2: follows("11122", 4) }, 3);
  assert.deepEqual(
    model.columns.map(({ index }) => index),
    [3, 4, 5],
  );
  assert.deepEqual(cells(model), { n1: "###", n2: "###" });
});

test("of many nodes those whose logs end alike share a row; leader, candidates and the down keep theirs", () => {
  const many: Record<string, Partial<NodePicture> & { readonly log: string }> = {
    n1: leads("1111", 3),
  };
  for (let at = 2; at <= 38; at++) many[`n${at}`] = follows("1111", 2);
  many["n39"] = follows("111", 2);
  many["n40"] = { ...follows("11", 2), life: "crashed" };
  const model = logTableOf(many);
  assert.deepEqual(
    model.rows.map(({ nodes }) => nodes.length),
    [1, 1, 37, 1],
  );
  assert.equal(model.rows[0]?.node.id, "n1");
  assert.equal(model.columns[3]?.copies, 38, "grouping hides no copies");
});

test("the row of several nodes promises no more than the one that is furthest behind", () => {
  const many: Record<string, Partial<NodePicture> & { readonly log: string }> = {
    n1: leads("111", 3),
  };
  for (let at = 2; at <= 40; at++) many[`n${at}`] = follows("111", at === 17 ? 1 : 3);
  const group = logTableOf(many).rows.find(({ nodes }) => nodes.length > 1);
  assert.equal(group?.commitIndex, 1);
});

function brackets(of: typeof commitBrackets, model: LogTableModel): readonly string[] {
  return of(model).map(({ from, to, texts }) => `${from + 1}-${to} ${texts[0]}`);
}

type NodeSpec = Partial<NodePicture> & { readonly log: string };

function leads(log: string, commitIndex: number, currentTerm = Number(log.at(-1) ?? 1)): NodeSpec {
  return { log, commitIndex, currentTerm, role: "leader", peers: {} };
}

function follows(log: string, commitIndex: number): NodeSpec {
  return { log, commitIndex, currentTerm: Number(log.at(-1) ?? 1) };
}

function node(id: string, { log, ...spec }: NodeSpec): NodePicture {
  return pictured(id, {
    lastLogIndex: log.length,
    lastLogTerm: Number(log.at(-1) ?? 0),
    savedIndex: log.length,
    lastApplied: spec.commitIndex ?? 0,
    ...spec,
  });
}

function logTableOf(logs: Readonly<Record<string, NodeSpec>>, first = 1): LogTableModel {
  const nodes = Object.entries(logs).map(([id, spec]) => node(id, spec));
  const rows = Object.fromEntries(
    Object.entries(logs).map(([id, { log }]) => [id, Array.from(log.slice(first - 1), Number)]),
  );
  const last = Math.max(...nodes.map(({ lastLogIndex }) => lastLogIndex));
  return logTableModel(
    picture(nodes, { logTable: { first, last, rows, commands: [], others: [] } }),
  );
}

function cells({ rows }: LogTableModel): Record<string, string> {
  return Object.fromEntries(
    rows.map(({ key, cells: row }) => [key, row.map(({ kind }) => sign[kind]).join("")]),
  );
}
