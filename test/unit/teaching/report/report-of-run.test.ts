import assert from "node:assert/strict";
import { test } from "node:test";
import { observedRun } from "../../../support/observed-run.ts";
import { History } from "../../../../src/run/history/index.ts";
import { blocksOf, textOf, ToldRun, usualLab } from "./told-run.ts";
import { longTest } from "../../../support/long-test.ts";

const usual = usualLab();
const { history } = usual;
const events = history.events(0, history.count);
const leaders = events.filter((event) => event.kind === "roleChanged" && event.role === "leader");
const crash = events.find(({ kind }) => kind === "crashed") ?? assert.fail();
const nameOf = (id: string | null | undefined) => (id ?? "").replace(/^n/, "node");

test("the usual lab has its figures in order, each with what it shows", () => {
  const drawn: string[] = [];
  const report = usual.report({}, drawn);
  const figures = blocksOf(report, "figure");
  assert.deepEqual(
    figures.map(({ number }) => number),
    [1, 2, 3, 4, 5],
  );
  assert.deepEqual(
    drawn.map((picture) => picture.split(":")[0]),
    ["time", "cluster", "time", "cluster", "logs"],
  );
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const [election = "", led = "", crashed = "", then = "", logs = ""] = figures.map(
    ({ caption }) => caption,
  );
  assert.match(election, new RegExp(`^${first} stands for election in term 1, gets the votes of`));
  assert.match(
    led,
    new RegExp(`^At [\\d.]+ s ${first} leads term 1\\. \\w+ and \\w+ follow it\\.$`),
  );
  assert.match(crashed, new RegExp(`^${first}, the leader of term 1, goes down at`));
  assert.match(
    then,
    new RegExp(`${second} leads term \\d+\\. \\w+ follows it\\. ${first} is down\\.$`),
  );
  assert.match(
    logs,
    /^All logs are the same and end with entry \d+\. All entries are committed\.$/,
  );
});

test("a node that was down while others elected a leader is no candidate of that election", () => {
  const run = new ToldRun(3, 9).elect();
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first);
  const second = run.leader ?? "";
  const third = run.simulator.members.find(({ id }) => id !== first && id !== second)?.id ?? "";
  // The last node stands in vain, and then goes down, too.
  run.act({ kind: "crash", node: second }).run(20_000).act({ kind: "crash", node: third });
  // The others begin again in terms in which the last node has stood already.
  run.act({ kind: "restart", node: first }).act({ kind: "restart", node: second }).elect(second);
  const table = blocksOf(run.report(), "table").find(({ caption }) => caption === "Elections");
  for (const [term, candidates = "", leader = "", , , takes = ""] of table?.rows ?? []) {
    if (leader === "none") continue;
    assert.equal(candidates, leader, `the candidates of term ${term}`);
    assert.match(takes, /^[0-3]\.\d+ s$/);
  }
  assert.equal(table?.rows.filter(([, , leader]) => leader !== "none").length, 3);
});

test("it says how long the cluster had no leader", () => {
  const took = ((leaders[1]?.time ?? 0) - crash.time) / 1000;
  const [first] =
    usual.report().sections.find(({ heading }) => heading.startsWith("The crash"))?.blocks ?? [];
  assert(first?.kind === "paragraph");
  assert.match(first.text, new RegExp(`is elected ${took.toFixed(2)} s later`));
});

test("it begins with what happened, in a few sentences", () => {
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const { summary } = usual.report();
  assert(
    summary.startsWith(`${first} wins the first election. ${first} goes down while it leads,`),
  );
  assert.match(
    summary,
    new RegExp(`, and ${second} becomes the leader [\\d.]+ s later\\. 5 entries`),
  );
  assert.match(summary, /\. 5 entries are committed\. No broken rule of Raft was found\.$/);
});

test("a vote that came too late did not help the winner", () => {
  const run = new ToldRun(5, 3).elect();
  const [table] = blocksOf(run.report(), "table").filter(({ caption }) => caption === "Elections");
  const votes = table?.columns.findIndex(({ title }) => title === "Votes") ?? -1;
  assert.deepEqual(
    table?.rows.map((row) => row[votes]),
    ["3"],
  );
});

test("each entry has its leader and the time at which it was committed", () => {
  const [table] = blocksOf(usual.report(), "table").filter(({ caption }) => caption === "Entries");
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const rows = table?.rows.map(([index, , command, by, , where]) => [index, command, by, where]);
  assert.deepEqual(rows, [
    ["1", "no-op", first, "3 of 3"],
    ["2", "x=1", first, "3 of 3"],
    ["3", "y=2", first, "3 of 3"],
    ["4", "no-op", second, "3 of 3"],
    ["5", "z=3", second, "3 of 3"],
  ]);
  assert(table?.rows.every((row) => /^\d+\.\d\d s$/.test(row[4] ?? "")));
  const texts = blocksOf(usual.report(), "paragraph").map(({ text }) => text);
  assert(texts.some((text) => text.startsWith("A no-op is an empty entry")));
});

test("if many elections fail, those with a winner are shown, and the others are counted", () => {
  const run = new ToldRun(3, 9).elect();
  const [one = "", other = "", third = ""] = run.simulator.members.map(({ id }) => id);
  run.act({ kind: "partition", groups: [[one], [other], [third]] }).run(120_000);
  const report = run.act({ kind: "healAll" }).run(20_000).report();
  const table = blocksOf(report, "table").find(({ caption }) => caption === "Elections");
  assert(table?.rows.every(([, , leader]) => leader !== "none"));
  const texts = blocksOf(report, "paragraph").map(({ text }) => text);
  assert(texts.some((text) => /leaves out \d+ terms in which no node was elected/.test(text)));
});

test("without their folder, the files of the nodes are those that the nodes have written", () => {
  const [log, state] = blocksOf(usual.report(), "files");
  assert.equal(log?.text, "The .log file is the same on node1, node2 and node3.");
  assert.deepEqual(
    log?.rows.slice(1, 3).map((row) => row.kind === "same" && row.text),
    ['{"term": 1, "command": {"x": 1}}', '{"term": 1, "command": {"y": 2}}'],
  );
  assert.deepEqual(state?.rows, [{ kind: "same", text: '{"x": 1, "y": 2, "z": 3}' }]);
});

test("files in a folder are shown as they are, and what they share only once", () => {
  const files = [
    { node: "node1", texts: { ".log": "one\ntwo\n", ".storage": "same" }, logStart: 0 },
    { node: "node2", texts: { ".log": "one\nother\nthree\n", ".storage": "same" }, logStart: 0 },
    { node: "node3", texts: { ".log": "one\ntwo\n" }, logStart: 0 },
  ];
  const [log, storage] = blocksOf(usual.report({ files }), "files");
  assert.deepEqual(log?.versions, ["node1 and node3", "node2"]);
  assert.deepEqual(log?.rows, [
    { kind: "same", text: "one" },
    { kind: "different", texts: ["two", "other"] },
    { kind: "different", texts: [null, "three"] },
  ]);
  assert.match(
    storage?.text ?? "",
    /is the same on node1 and node2\. node3 has no \.storage file\.$/,
  );
});

test("a log that begins with a snapshot of the leader stands beside the others entry by entry", () => {
  const run = new ToldRun(3, 9).elect().submit("a=1");
  const leader = run.leader ?? "";
  const late = run.simulator.members.find(({ id }) => id !== leader)?.id ?? "";
  run.act({ kind: "crash", node: late }).submit("b=2").submit("c=3");
  run.act({ kind: "compact", node: leader }).run(1000);
  run.act({ kind: "restart", node: late }).run(8000).submit("d=4").run(2000);
  const [log, state] = blocksOf(run.report(), "files");
  assert.match(log?.text ?? "", new RegExp(`The log of ${nameOf(late)} begins after entry 4:`));
  const [last, before] = log?.rows.toReversed() ?? [];
  assert.deepEqual(last, { kind: "same", text: '{"term": 1, "command": {"d": 4}}' });
  assert(before?.kind === "different" && before.texts.includes(null));
  assert.deepEqual(state?.rows, [{ kind: "same", text: '{"a": 1, "b": 2, "c": 3, "d": 4}' }]);
});

test("questions are about this run, and none is answered", () => {
  const [asked] = blocksOf(usual.report(), "questions");
  const first = nameOf(crash.node);
  assert(
    asked?.questions.some((text) => text.startsWith(`${first} was down when entry 4 was written.`)),
  );
  assert(asked?.questions.every((text) => text.endsWith("?")));
});

test("of a run whose beginning was not kept, the first leader is known, and its crash", () => {
  const seq = crash.seq - 10;
  const later = new History({ from: history.moment(seq) });
  for (const event of history.events(seq, history.count)) later.take(event);
  const report = usual.report({ history: later });
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  assert(report.summary.startsWith(`${first} leads when the run begins. ${first} goes down`));
  assert.match(textOf(report), /The beginning of the run was not kept/);
  assert.match(textOf(report), new RegExp(`The crash of ${first} and the next election`));
  assert.match(textOf(report), new RegExp(`${second} is elected [\\d.]+ s later`));
});

test("a run in which nobody crashes says so, and a run without a leader, too", () => {
  const calm = textOf(new ToldRun(3, 4).elect().report());
  assert.match(calm, /No other node became the leader until the end of the run\./);
  const none = textOf(new ToldRun(3, 4).run(100).report());
  assert.match(none, /No node has become the leader in this run\./);
  assert.match(none, /Why has no node become the leader\?/);
});

test("a crash after which nobody can be elected is told as that", () => {
  const run = new ToldRun(3, 4).elect();
  const first = run.leader ?? "";
  const other = run.simulator.members.find(({ id }) => id !== first)?.id ?? "";
  run.act({ kind: "crash", node: other }).act({ kind: "crash", node: first }).run(20_000);
  assert.match(textOf(run.report()), /No other node becomes the leader after that\./);
});

test("a partition has a picture of its own, with a leader on each side", () => {
  const run = new ToldRun(5, 4).elect();
  const old = run.leader ?? "";
  const others = run.simulator.members.map(({ id }) => id).filter((id) => id !== old);
  run.act({ kind: "partition", groups: [[old], others] }).elect(old);
  run.act({ kind: "healAll" }).run(3000);
  const captions = blocksOf(run.report(), "figure").map(({ caption }) => caption);
  const parted = captions.find((caption) => caption.includes("cannot reach"));
  assert.match(parted ?? "", /still believes that it leads, in an earlier term\./);
});

longTest("with 25 nodes and many entries a report stays short, and says what it leaves out", () => {
  const run = new ToldRun(25, 5).elect();
  for (let at = 0; at < 60; at++) run.submit(`x=${at}`);
  const report = run.report();
  const lines = blocksOf(report, "account").map(({ lines: told }) => told.length);
  assert(Math.max(...lines) < 60, `${Math.max(...lines)} lines`);
  assert(blocksOf(report, "table").every(({ rows }) => rows.length <= 30));
  assert.match(textOf(report), /The table leaves out the entries \d+ to \d+\./);
  assert.match(textOf(report), /The report shows \d+ of the \d{4,} lines/);
});

test("of a student's program only what was recorded is told: one test, no files, no commits", () => {
  const recorded = new History();
  for (const event of observedRun()) recorded.take(event);
  const about = { date: null, run: { kind: "recording", test: "TestBackup3B" } } as const;
  const verdicts = new Map();
  const run = { history: recorded, members: [], about, verdicts };
  const report = new ToldRun(3, 1).report(run);
  const text = textOf(report);
  assert.match(text, /This is a recording of a Raft program in Go while the test \w+ runs\./);
  assert.deepEqual(blocksOf(report, "files"), []);
  assert.match(text, /This report is about one of them\./);
  assert.equal(report.date, null);
});

test("where a node fails, the report names the file and not the folder of its user", () => {
  const run = new ToldRun(3, 4).elect();
  const error = "EACCES: permission denied, open '/home/anna/lab/127.0.0.1_8000.wal'";
  const failure = { kind: "disk", file: "127.0.0.1_8000.wal", error } as const;
  const { count, end } = run.history;
  run.history.take({
    seq: count,
    time: end,
    node: "n1",
    kind: "failed",
    failure,
    action: null,
  });
  const text = textOf(run.report());
  assert.match(text, /open '127\.0\.0\.1_8000\.wal'/);
  assert.doesNotMatch(text, /anna/);
});

test("a report says so if the beginning of its run is forgotten", () => {
  const later = new History({ from: history.moment(crash.seq) });
  for (const event of events.slice(crash.seq)) later.take(event);
  assert.match(textOf(usual.report({ history: later })), /The report begins at [\d.]+ s\./);
  assert.doesNotMatch(textOf(usual.report()), /The report begins at/);
});
