import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClientSession } from "../../../../../src/cluster/index.ts";
import { entryAt, type NodeId } from "../../../../../src/raft/index.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { readOutputLine } from "../../../../../src/sources/file-text/output-line.ts";
import { parseScenario, runScenario } from "../../../../../src/sources/scenario/index.ts";
import { createHeadline, headlineText } from "../../../../../src/views/panel/cluster/headline.ts";
import { NodeOutputLines } from "../../../../../src/views/presenter/index.ts";
import { overwrittenCommandsText } from "../../../../../src/views/wording/sentences/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";
import { historyOf, simulateRun } from "../../../run/history/runs.ts";

/** The leader is cut off and gets these commands. The others elect a new leader. */
function cutOff(commands: readonly string[], session?: ClientSession) {
  const cluster = new SampleCluster(3, 4);
  cluster.elect();
  const old = cluster.leader ?? "";
  cluster.act({
    kind: "partition",
    groups: [[old], ["n1", "n2", "n3"].filter((id) => id !== old)],
  });
  for (const command of commands) {
    cluster.act({ kind: "submit", node: old, command, ...(session && { session }) });
  }
  cluster.run(60_000, () => cluster.leader !== old);
  cluster.run(3000);
  const heal = () => {
    cluster.act({ kind: "healAll" });
    cluster.run(6000);
  };
  return { cluster, old, name: old.replace("n", "node"), heal };
}

function panelOf(cluster: SampleCluster) {
  const update = cluster.update();
  assert(update.kind === "opened");
  const { picture } = update;
  const status = headlineText(createHeadline(picture));
  return { status, events: picture.events.map(({ text }) => text) };
}

/** The lines of a node's output that are about deleted commands. */
function outputOf(history: History, node: NodeId): readonly string[] {
  const members = [...history.view.nodes.keys()].map((id) => ({ id, name: id, address: "" }));
  const lines = new NodeOutputLines(history, members);
  lines.read(() => false);
  return lines
    .between(lines.start, lines.end)
    .filter((line) => line.node === node && line.text.startsWith("entry "))
    .map(({ text }) => text);
}

function allIn(history: History): readonly string[] {
  const format = { nameOf: (id: NodeId) => id };
  return history
    .replacedBetween(0, history.count)
    .map((each) => overwrittenCommandsText(each, format));
}

function played(text: string): History {
  const parsed = parseScenario(`title A test\nshows A replaced command.\n${text}`);
  assert(parsed.kind === "scenario", JSON.stringify(parsed));
  const history = new History();
  assert.deepEqual(runScenario(parsed.scenario, (event) => history.take(event)).failures, []);
  return history;
}

test("a command of a cut-off leader is said to be replaced: in the status, the events and the output", () => {
  const { cluster, old, name, heal } = cutOff(['{"x": 1}']);
  assert.match(panelOf(cluster).status, /x=1 is stuck on/);
  heal();
  const said = `x=1 was never committed, and was replaced on ${name}.`;
  const { status, events } = panelOf(cluster);
  assert.match(status, /^node\d leads term \d\. x=1 is lost: it was never committed\./);
  // The run of another program has no rows.
  cluster.source = { ...cluster.source, isObserved: true };
  assert(panelOf(cluster).status.includes(said));
  assert(events.includes(said), events.join("\n"));
  assert.deepEqual(outputOf(cluster.history, old), [
    "entry 2: x=1 was never committed, and was replaced",
  ]);
  cluster.run(15_000);
  assert.doesNotMatch(panelOf(cluster).status, /x=1/);
});

test("it is said also if the leader has crashed in between, and has forgotten its client", () => {
  const { cluster, old, heal } = cutOff(['{"x": 1}']);
  cluster.act({ kind: "crash", node: old });
  cluster.act({ kind: "restart", node: old });
  heal();
  cluster.run(30_000);
  assert.deepEqual(allIn(cluster.history), [
    `x=1 was never committed, and was replaced on ${old}.`,
  ]);
  assert.equal(outputOf(cluster.history, old).length, 1);
});

test("it is said also if a snapshot replaces the whole log", () => {
  const { cluster, old, heal } = cutOff(['{"x": 1}']);
  cluster.submit(3, 2000);
  cluster.act({ kind: "compact", node: cluster.leader ?? "" });
  cluster.run(1000);
  heal();
  assert(cluster.history.events(0, Infinity).some(({ kind }) => kind === "restored"));
  assert.deepEqual(allIn(cluster.history), [
    `x=1 was never committed, and was replaced on ${old}.`,
  ]);
});

test("of many commands a few are named, and none can pose as another line of output", () => {
  const names = ["done writing x\n", "b", "c", "d"];
  const { cluster, old, heal } = cutOff(names.map((name) => JSON.stringify({ [name]: 1 })));
  heal();
  assert.deepEqual(allIn(cluster.history), [
    `done writing x�=1, b=1 and 2 more commands were never committed, and were replaced on ${old}.`,
  ]);
  const [line = ""] = outputOf(cluster.history, old);
  assert.match(line, /^entry 2: done writing x�=1 and 3 more after it were never committed/);
  assert.equal(readOutputLine(line, 0, line.length).said.kind, "other");
});

test("a command that its client has resent to the new leader is not said to be lost", () => {
  const [command, session] = ['{"x": 1}', { client: "c", sequence: 1, opened: 0 }];
  const { cluster, old, heal } = cutOff([command], session);
  cluster.act({ kind: "submit", node: null, command, session });
  cluster.run(2000);
  heal();
  assert.deepEqual(allIn(cluster.history), [
    `x=1 was replaced on ${old}, but the client had also sent it to a newer leader.`,
  ]);
  assert.deepEqual(outputOf(cluster.history, old), [
    "entry 2: x=1 was replaced, but had also been sent to a newer leader",
  ]);
});

test("a resent command that a snapshot may hold is not said to be never committed", () => {
  const [command, session] = ['{"x": 1}', { client: "c", sequence: 1, opened: 0 }];
  const { cluster, old, heal } = cutOff(['{"a": 1}', '{"b": 1}']);
  cluster.act({ kind: "submit", node: old, command, session });
  cluster.act({ kind: "submit", node: null, command, session });
  cluster.run(2000);
  cluster.act({ kind: "compact", node: cluster.leader ?? "" });
  cluster.run(1000);
  heal();
  assert(cluster.history.events(0, Infinity).some(({ kind }) => kind === "restored"));
  assert.deepEqual(outputOf(cluster.history, old), [
    "entry 3: b=1 was never committed, and was replaced",
    "entry 4: x=1 was deleted",
  ]);
  assert.match(allIn(cluster.history).at(-1) ?? "", /^x=1 was replaced .* had also sent it/);
});

/** n1 and n2 hold x=1. n5 replaces it on n2 alone, and commits nothing. */
const figure8 = `nodes 5
by hand
elect n1 by n2 n3 n4 n5
talk all
submit "x=1" to n1
lose n1 to n3 n4 n5
talk n1 n2
crash n1
elect n5 by n3 n4
lose n5 to n3 n4
talk n2 n5
expect log 1 2 on n2
`;

test("Figure 8: nothing is said while another log can still commit the entry, nor after it has", () => {
  const history = played(`${figure8}lose all to all
crash n5
restart n1
wake n1
lose all to all
elect n1 by n3 n4
talk n1 n2 n3 n4
expect committed index 3 on 1
`);
  assert.deepEqual(allIn(history), []);
  assert.deepEqual(outputOf(history, "n2"), []);
});

test("Figure 8: it is said as soon as the other entry is committed, also in a branch", () => {
  const history = played(`${figure8}wake n5\ntalk n2 n3 n4 n5\n`);
  const said = ["x=1 was never committed, and was replaced on n2."];
  assert.deepEqual(allIn(history), said);
  const [{ seq } = { seq: 0 }] = history.replacedBetween(0, history.count);
  assert.equal(history.eventBefore(seq)?.kind, "committed");
  const branch = history.fork(seq - 1);
  assert.deepEqual(allIn(branch), []);
  for (const event of history.events(seq - 1, history.count)) branch.take(event);
  assert.deepEqual(allIn(branch), said);
});

test("Figure 8: nothing is said of a resent command if its first entry is committed after all", () => {
  const history = played(`nodes 5
by hand
elect n1 by n2 n3 n4 n5
talk all
submit "x=1" to n1 as alice 1
lose n1 to all
sync n1
crash n1
elect n5 by n3 n4
submit "x=1" to n5 as alice 1
lose n5 to all
sync n5
expect log 1 2 2 on n5
restart n1
wake n1
lose all to all
elect n1 by n3 n4
talk all
wake n1
talk all
expect log 1 1 3 on all
expect applied "x=1" on all
`);
  assert.deepEqual(allIn(history), []);
  assert.deepEqual(outputOf(history, "n5"), []);
});

longTest("a branch and a late reader know what was deleted long before", () => {
  const { cluster, old, heal } = cutOff(['{"x": 1}']);
  cluster.run(200_000);
  heal();
  cluster.run(3000);
  const { history } = cluster;
  const short = historyOf(history.events(0, history.count), 600);
  assert(short.start.seq > 0);
  assert.deepEqual(outputOf(short, old), outputOf(history, old));
  assert.equal(outputOf(short, old).length, 1);
  cluster.run(200_000);
  assert.deepEqual(allIn(history.fork(history.count)), allIn(history));
  assert.deepEqual(allIn(historyOf(history.events(0, history.count), 600)), []);
});

test("without §5.4.2 a committed entry is overwritten, and that is said, even where nobody knew of the commit", () => {
  const history = played(`nodes 5
messages of 1 entry
without own-term-commits
breaks leader-commits-own-term leader-completeness committed-stays
by hand
elect n1 by n2 n3 n4 n5
talk all
submit "x=1" to n1
lose n1 to n3 n4 n5
talk n1 n2
crash n1
elect n5 by n3 n4
lose n5 to all
sync n5
crash n5
restart n1
wake n1
lose all to all
elect n1 by n2 n3 n4
lose n1 to n4
deliver n1 to n2 n3
sync n1 n2 n3
deliver n2 n3 to n1
deliver n1 to n3
sync n3
deliver n3 to n1
expect committed index 2 on 1
lose all to all
crash n1
restart n1
restart n5
wake n5
lose all to all
elect n5 by n3 n4
talk n3 n4 n5
`);
  assert.deepEqual(allIn(history), ["x=1 was committed, but n3 deleted it from its log."]);
  assert.deepEqual(outputOf(history, "n3"), ["entry 2: x=1 was deleted"]);
});

test("in runs with many faults, no node ever commits what was said to be never committed", () => {
  let said = 0;
  for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
    const history = new History();
    const committed = new Set<string>();
    for (const event of simulateRun(seed, 100).events) {
      history.take(event);
      const log = history.view.nodes.get(event.node ?? "")?.log;
      if (event.kind !== "committed" || log === undefined) continue;
      for (let at = 1; at <= event.index; at++) committed.add(`${at} ${entryAt(log, at)?.term}`);
    }
    for (const { fate, commands } of history.replacedBetween(0, history.count)) {
      assert.equal(fate, "neverCommitted");
      for (const { index, entry } of commands) assert(!committed.has(`${index} ${entry.term}`));
      said += commands.length;
    }
  }
  assert(said > 0);
});
