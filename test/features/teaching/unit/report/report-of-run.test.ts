import assert from "node:assert/strict";
import { test } from "node:test";
import { observedRun, ObservedRunBuilder } from "../../../../support/observed-run.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { LabFolder } from "../../../../../src/sources/node-files/index.ts";
import type { Report } from "../../../../../src/features/teaching/report/model.ts";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import { toHtml } from "../../../../../src/features/teaching/report/to-html.ts";
import { toMarkdown } from "../../../../../src/features/teaching/report/to-markdown.ts";
import { initialMembers } from "../../../../../src/sources/scenario/index.ts";
import { NodeOutputLines } from "../../../../../src/views/presenter/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { appendixOf, blocksOf, defaultLab, ReportedRun, textOf } from "./reported-run.ts";
import { longTest } from "../../../../support/long-test.ts";

const defaultRun = defaultLab();
const { history } = defaultRun;
const events = history.events(0, history.count);
const leaders = events.filter((event) => event.kind === "roleChanged" && event.role === "leader");
const crash = events.find(({ kind }) => kind === "crashed") ?? assert.fail();
const nameOf = (id: string | null | undefined) => (id ?? "").replace(/^n/, "node");

test("the default lab has its figures in order, each with what it shows", () => {
  const figures = blocksOf(defaultRun.report(), "figure");
  assert.deepEqual(
    figures.map(({ alternative }) => alternative.split(" ")[1]),
    ["nodes", "nodes", "logs", "logs", "messages", "messages"],
  );
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const [led = "", then = "", , logs = "", election = "", crashed = ""] = figures.map(
    ({ caption }) => caption,
  );
  assert.equal(election, `The election of ${first}.`);
  assert.match(
    textOf(defaultRun.report()),
    new RegExp(
      `${first} starts an election in term 1 and wins with its own vote and that of (?!${first})`,
    ),
  );
  assert.match(
    led,
    new RegExp(`^At 0:[\\d.]+, ${first} is the leader of term 1\\. \\w+ and \\w+ follow it\\.$`),
  );
  assert.match(crashed, new RegExp(`^${second} starts an election in term 2 and wins`));
  assert.match(
    then,
    new RegExp(`${second} is the leader of term \\d+\\. \\w+ follows it\\. ${first} is down\\.$`),
  );
  assert.match(
    logs,
    /^All logs are the same and end with entry \d+\. All entries are committed\.$/,
  );
});

test("a node that was down while others elected a leader is no candidate of that election", () => {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first);
  const second = run.leader ?? "";
  const third = run.simulator.members.find(({ id }) => id !== first && id !== second)?.id ?? "";
  // The last node stands in vain, and then goes down, too.
  run.act({ kind: "crash", node: second }).run(20_000).act({ kind: "crash", node: third });
  // The others begin again in terms in which the last node has stood already.
  run.act({ kind: "restart", node: first }).act({ kind: "restart", node: second }).elect(second);
  const table = blocksOf(run.report(), "table").find(({ caption }) => caption === "Elections");
  for (const [term, candidates = "", leader = "", , , , takes = ""] of table?.rows ?? []) {
    if (!leader.startsWith("node")) continue;
    assert.equal(candidates, leader, `the candidates of term ${term}`);
    assert.match(takes, /^[0-3]\.\d+ s$/);
  }
  assert.equal(table?.rows.filter(([, , leader]) => leader?.startsWith("node")).length, 3);
  const [, candidate] = table?.rows.find(([, , leader]) => leader?.startsWith("no winner")) ?? [];
  assert(candidate?.includes(nameOf(third)));
});

const electionsIn = (report: Report) =>
  blocksOf(report, "table").find(({ caption }) => caption === "Elections")?.rows ?? [];

test("a candidate's next election is shown, even if only its vote tells of it", () => {
  const run = new ReportedRun(3, 9).act({ kind: "partition", groups: [["n1"], ["n2"], ["n3"]] });
  run.run(10_000).act({ kind: "healAll" }).elect();
  // The messages of another program show no change of the role when a candidate tries again.
  const seen = new History();
  for (const event of run.history.events(0, run.history.count)) {
    const role = event.node === null ? undefined : seen.view.nodes.get(event.node)?.role;
    if (event.kind !== "roleChanged" || event.role !== role) seen.take(event);
    else seen.take({ ...event, kind: "termChanged" });
  }
  assert.match(electionsIn(run.report())[0]?.[2] ?? "", /^no winner in \d+ elections$/);
  assert.deepEqual(electionsIn(run.report({ history: seen })), electionsIn(run.report()));
});

test("it says how long the cluster had no leader", () => {
  const took = ((leaders[1]?.time ?? 0) - crash.time) / 1000;
  const [first] =
    defaultRun.report().sections.find(({ heading }) => heading.startsWith("The crash"))?.blocks ??
    [];
  assert(first?.kind === "paragraph");
  assert.match(first.text, new RegExp(`is elected ${took.toFixed(2)} s later`));
});

test("it begins with what happened, in a few sentences", () => {
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const { summary } = defaultRun.report();
  assert(summary.startsWith(`${first} wins the first election. ${first} crashes as leader,`));
  assert.match(
    summary,
    new RegExp(
      `, and ${second} takes over [\\d.]+ s later\\. ${first} restarts and catches up\\. In all, 3 submitted entries`,
    ),
  );
  assert.match(
    summary,
    /\. In all, 3 submitted entries are committed\. Raft Lab found no broken rule\.$/,
  );
});

test("a vote that came too late did not help the winner", () => {
  const run = new ReportedRun(5, 3).elect();
  const [table] = blocksOf(run.report(), "table").filter(({ caption }) => caption === "Elections");
  const votes = table?.columns.findIndex(({ title }) => title === "Votes") ?? -1;
  assert.deepEqual(
    table?.rows.map((row) => row[votes]),
    ["3"],
  );
});

test("each submitted entry has its leader and the time at which it was committed", () => {
  const [table] = blocksOf(defaultRun.report(), "table").filter(
    ({ caption }) => caption === "Entries",
  );
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const rows = table?.rows.map(([index, , command, by, , where]) => [index, command, by, where]);
  assert.deepEqual(rows, [
    ["2", "x=1", first, "3 of 3"],
    ["3", "y=2", first, "3 of 3"],
    ["5", "z=3", second, "3 of 3"],
  ]);
  assert(table?.rows.every((row) => /^0:\d\d\.\d\d$/.test(row[4] ?? "")));
  const texts = blocksOf(defaultRun.report(), "paragraph").map(({ text }) => text);
  assert(texts.some((text) => text.startsWith("The table leaves out no-ops")));
});

test("if the elections take too many rows, those with a winner are shown, and the others are counted", () => {
  const run = new ReportedRun(3, 9).elect();
  for (let count = 0; count < 13; count++) {
    run.act({ kind: "partition", groups: [["n1"], ["n2"], ["n3"]] }).run(10_000);
    run.act({ kind: "healAll" }).run(12_000);
  }
  const report = run.report();
  const table = blocksOf(report, "table").find(({ caption }) => caption === "Elections");
  assert(table?.rows.every(([, , leader]) => leader?.startsWith("node")));
  const texts = blocksOf(report, "paragraph").map(({ text }) => text);
  assert(texts.some((text) => /leaves out \d+ elections without a known winner/.test(text)));
});

test("without their folder, the files of the nodes are those that the nodes have written", () => {
  const [log, state] = blocksOf(defaultRun.report(), "files");
  assert.equal(log?.text, "The .log file is the same on node1, node2 and node3.");
  assert.deepEqual(
    log?.files.map(({ copies }) => copies.map(({ name, node }) => `${name} ${node}`)),
    [["127.0.0.1_8000.log node1", "127.0.0.1_8001.log node2", "127.0.0.1_8002.log node3"]],
  );
  for (const { rows } of log?.files ?? []) {
    assert.deepEqual(
      rows.slice(1, 3).map((row) => row.kind === "same" && row.text),
      ['{"term": 1, "command": {"x": 1}}', '{"term": 1, "command": {"y": 2}}'],
    );
  }
  assert.deepEqual(state?.files[0], {
    copies: [0, 1, 2].map((at) => ({
      name: `127.0.0.1_800${at}.state_machine`,
      node: `node${at + 1}`,
    })),
    rows: [{ kind: "same", text: '{"x": 1, "y": 2, "z": 3}' }],
  });
});

function folderWith(files: Readonly<Record<string, string>>) {
  const lab = new LabFolder();
  for (const [name, text] of Object.entries(files)) lab.set(name, text);
  return lab.view();
}

test("files in a folder are shown as they are, and equal ones once under all their names", () => {
  const files = folderWith({
    "127.0.0.1_1.log": "one\ntwo\n",
    "127.0.0.1_2.log": "one\nother\nthree\n",
    "127.0.0.1_3.log": "one\ntwo\n",
    "127.0.0.1_1.storage": "same",
    "127.0.0.1_2.storage": "same",
  });
  const [log, storage] = blocksOf(defaultRun.report({ files }), "files");
  assert.deepEqual(
    log?.files.map(({ copies, rows }) => [
      ...copies.map(({ name }) => name),
      ...rows.map(({ kind, text }) => `${kind} ${text}`),
    ]),
    [
      ["127.0.0.1_1.log", "127.0.0.1_3.log", "same one", "different two"],
      ["127.0.0.1_2.log", "same one", "different other", "different three"],
    ],
  );
  assert.match(
    storage?.text ?? "",
    /is the same on 127.0.0.1:1 and 127.0.0.1:2\. 127.0.0.1:3 has no \.storage file\.$/,
  );
});

test("a long file shows its start, its end, and where it differs", () => {
  const entryOf = (x: number) => `{"term": 1, "command": {"x": ${x}}}`;
  const lines = Array.from({ length: 100 }, (_, at) => entryOf(at + 1));
  const files = folderWith({
    "127.0.0.1_1.log": lines.join("\n"),
    "127.0.0.1_2.log": lines.with(49, entryOf(0)).join("\n"),
  });
  const rows = blocksOf(defaultRun.report({ files }), "files")[0]?.files[1]?.rows ?? [];
  assert.deepEqual(
    rows.filter(({ kind }) => kind !== "same").map(({ text }) => text),
    ["44 more lines", entryOf(0), "41 more lines"],
  );
  assert.deepEqual([rows[0]?.text, rows.at(-1)?.text], [entryOf(1), entryOf(100)]);
});

/** The texts in each column of each table of node output. */
function columnsOf(report: Report): readonly Readonly<Record<string, readonly string[]>>[] {
  return blocksOf(appendixOf(report), "output").map(({ columns }) =>
    Object.fromEntries(columns.map(({ node, lines }) => [node, lines.map(({ text }) => text)])),
  );
}

test("each node's output has a column of its own, before and after the crash", () => {
  const [first = "", second = ""] = leaders.map(({ node }) => nameOf(node));
  const report = defaultRun.report();
  assert.deepEqual(
    blocksOf(appendixOf(report), "output").map(({ caption }) => caption),
    [`Before ${first} crashes`, `After ${first} crashes`],
  );
  const [before = {}, after = {}] = columnsOf(report);
  for (const columns of [before, after])
    assert.deepEqual(Object.keys(columns), ["node1", "node2", "node3"]);
  assert(before[first]?.includes(`LEADER IS NOW NODE ${first.slice(4)}`));
  assert.equal(before[first]?.at(-1), "crashed");
  assert.equal(after[first]?.[0], "started with 3 entries");
  assert(after[second]?.includes(`LEADER IS NOW NODE ${second.slice(4)}`));
});

test("a node that Continue keeps down has no column, but one that crashes at once has one", () => {
  const run = new ReportedRun(3, 4).run(0).act({ kind: "crash", node: "n1" }).elect();
  const keptDown = new History();
  for (const event of run.history.events(0, run.history.count))
    keptDown.take(event.kind === "crashed" ? { ...event, action: null } : event);
  const nodesIn = (report: Report) => columnsOf(report).map((columns) => Object.keys(columns));
  assert.deepEqual(nodesIn(run.report({ history: keptDown })), [["node2", "node3"]]);
  assert.deepEqual(nodesIn(run.report()), [["node1", "node2", "node3"]]);
  const inView = (shown: History) => {
    const lines = new NodeOutputLines(shown, initialMembers({ size: 3 }));
    lines.read(() => false);
    return lines.between(0, lines.end).flatMap(({ node, text }) => (node === "n1" ? text : []));
  };
  assert.deepEqual(inView(keptDown), ["stays down"]);
  assert.deepEqual(inView(run.history), ["started with 0 entries", "LEADER => None", "crashed"]);

  const changed = (change: (event: TraceEvent) => readonly TraceEvent[]) => {
    const copy = new History();
    for (const event of keptDown.events(0, keptDown.count).flatMap(change))
      copy.take({ ...event, seq: copy.count });
    return copy;
  };
  const later = changed((event) => [
    event.kind === "started" ? event : { ...event, time: event.time + 1 },
  ]);
  assert.equal(inView(later).at(-1), "crashed");
  const repaired = changed((event) =>
    event.kind === "crashed"
      ? [{ seq: 0, time: event.time, node: "n1", kind: "restored", index: 0 }, event]
      : [event],
  );
  const restores = "restores its state from the snapshot up to entry 0";
  assert.deepEqual(inView(repaired), [restores, "stays down"]);
  assert.deepEqual(columnsOf(run.report({ history: repaired }))[0]?.["node1"], [restores]);
});

test("a crash before the cluster was last started is shown from the node files", () => {
  const files = folderWith({
    "node1.log": "2026-12-19 10:00:05.000 | term 1 | leader    | crashed\n",
    "node2.log": "2026-12-19 10:00:09.000 | term 2 | leader    | LEADER IS NOW NODE 2\n",
  });
  assert.deepEqual(columnsOf(new ReportedRun(3, 4).elect().report({ files })), [
    { node1: ["crashed"], node2: [] },
    { node1: [], node2: ["LEADER IS NOW NODE 2"] },
  ]);
});

function catchingUp(report: Report): string {
  const sections = report.sections.filter(({ heading }) =>
    /catches up|restart of|stays down/.test(heading),
  );
  return textOf({ ...report, sections });
}

test("it shows how the restarted node got the entries that it missed", () => {
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  const text = catchingUp(defaultRun.report());
  assert.match(
    text,
    /The last index in its log is 3, .* up to index 5\. node\d lacks z=3 \(index 5\), .* catches up in [\d.]+ s/,
  );
  assert.match(
    text,
    new RegExp(`arrives from ${second}: prevLogIndex 3, prevLogTerm 1, entries 4 to 5`),
  );
  assert.match(
    text,
    new RegExp(`${first} appends entries 4 to 5.*matches up to index 5\\."\\]\\]`),
  );
});

test("a node with a conflicting entry has caught up only when that entry is replaced", () => {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  const others = run.simulator.members.map(({ id }) => id).filter((id) => id !== first);
  run.act({ kind: "partition", groups: [[first], others] });
  run.act({ kind: "submit", node: first, command: '{"lost": 1}' }).run(500);
  run.act({ kind: "crash", node: first }).elect(first).act({ kind: "healAll" });
  assert.match(catchingUp(run.report()), /is not restarted in this run/);
  const text = catchingUp(run.act({ kind: "restart", node: first }).run(5000).report());
  assert.match(text, /deletes its conflicting entries, from index 2 on.*appends entry 2/);
});

test("the questions come first, and the figures are numbered in order", () => {
  const report = defaultRun.report();
  const figures = blocksOf(report, "figure");
  assert.equal(report.sections[0]?.heading, "Questions");
  assert.match(figures[0]?.caption ?? "", /is the leader of term 1/);
  for (const text of [toHtml(report), toMarkdown(report, "pictures").text])
    assert.equal(text.match(/(?<=Figure )\d/g)?.join(""), "123456");
});

test("the teacher's questions replace ours", () => {
  const [asked] = blocksOf(defaultRun.report({}, { questions: ["Why\n  Raft?"] }), "questions");
  assert.deepEqual(asked?.questions, ["Why Raft?"]);
});

test("the questions stay the same when the student submits more", () => {
  const run = defaultLab();
  const before = blocksOf(run.report(), "questions");
  assert.deepEqual(blocksOf(run.submit("more=1").report(), "questions"), before);
});

test("a log that begins with a snapshot of the leader stands beside the others entry by entry", () => {
  const run = new ReportedRun(3, 9).elect().submit("a=1");
  const leader = run.leader ?? "";
  const late = run.simulator.members.find(({ id }) => id !== leader)?.id ?? "";
  run.act({ kind: "crash", node: late }).submit("b=2").submit("c=3");
  run.act({ kind: "compact", node: leader }).run(1000);
  run.act({ kind: "restart", node: late }).run(8000).submit("d=4").run(2000);
  const [log, state] = blocksOf(run.report(), "files");
  assert.match(log?.text ?? "", new RegExp(`The log of ${nameOf(late)} begins after entry 4:`));
  const own = log?.files.find(({ copies }) => copies[0]?.node === nameOf(late));
  assert.deepEqual(own?.rows, [{ kind: "same", text: '{"term": 1, "command": {"d": 4}}' }]);
  assert.deepEqual(
    log?.files
      .flatMap(({ copies, rows }) => copies.map(() => rows.length))
      .toSorted((a, b) => a - b),
    [1, 5, 5],
  );
  for (const { rows } of state?.files ?? assert.fail()) {
    assert.deepEqual(rows, [{ kind: "same", text: '{"a": 1, "b": 2, "c": 3, "d": 4}' }]);
  }
  assert.match(
    catchingUp(run.report()),
    /sends its snapshot, which ends at index 4.*installs the snapshot/,
  );
});

test("every run gets the questions of the lab, and none is answered", () => {
  const questions = Object.values(labQuestions());
  for (const run of [defaultRun, new ReportedRun(3, 4).run(100)])
    assert.deepEqual(blocksOf(run.report(), "questions"), [{ kind: "questions", questions }]);
  assert(questions.every((text) => text.endsWith("?")));
});

test("of a run whose beginning was not kept, the first leader is known, and its crash", () => {
  const seq = crash.seq - 10;
  const later = new History({ from: history.moment(seq) });
  for (const event of history.events(seq, history.count)) later.take(event);
  const report = defaultRun.report({ history: later });
  const [first, second] = leaders.map(({ node }) => nameOf(node));
  assert(report.summary.startsWith(`${first} is the leader when the run begins. ${first} crashes`));
  assert.match(textOf(report), /The beginning of the run was not kept/);
  assert.match(textOf(report), new RegExp(`The crash of ${first} and the next election`));
  assert.match(textOf(report), new RegExp(`${second} is elected [\\d.]+ s later`));
});

test("a run in which nobody crashes says so, and a run without a leader, too", () => {
  const calm = textOf(new ReportedRun(3, 4).elect().report());
  assert.match(calm, /The leader does not change for the rest of the run\./);
  const none = textOf(new ReportedRun(3, 4).run(100).report());
  assert.match(none, /No leader was elected in this run\./);
});

test("a crash after which nobody can be elected is told as that", () => {
  const run = new ReportedRun(3, 4).elect();
  const first = run.leader ?? "";
  const other = run.simulator.members.find(({ id }) => id !== first)?.id ?? "";
  run.act({ kind: "crash", node: other }).act({ kind: "crash", node: first }).run(20_000);
  assert.match(textOf(run.report()), /No new leader is elected after that\./);
});

test("a partition has a picture of its own, with a leader on each side", () => {
  const run = new ReportedRun(5, 4).elect();
  const old = run.leader ?? "";
  const others = run.simulator.members.map(({ id }) => id).filter((id) => id !== old);
  run.act({ kind: "partition", groups: [[old], others] }).elect(old);
  run.act({ kind: "healAll" }).run(3000);
  const captions = blocksOf(run.report(), "figure").map(({ caption }) => caption);
  const parted = captions.find((caption) => caption.includes("cannot reach"));
  assert.match(parted ?? "", /still acts as the leader of an earlier term\./);
});

longTest("with 25 nodes and many entries a report stays short, and says what it leaves out", () => {
  const run = new ReportedRun(25, 5).elect();
  for (let at = 0; at < 60; at++) run.submit(`x=${at}`);
  const report = run.report();
  const lines = [
    ...blocksOf(report, "nodeOutput"),
    ...blocksOf(report, "output").flatMap(({ columns }) => columns),
  ].map(({ lines: shown }) => shown.length);
  assert(Math.max(...lines) < 60, `${Math.max(...lines)} lines`);
  assert(blocksOf(report, "table").every(({ rows }) => rows.length <= 30));
  assert.match(textOf(report), /The table leaves out entries \d+ to \d+\./);
  assert.match(textOf(report), /The report shows \d+ of the \d{4,} lines/);
});

test("of a student's program only what was recorded is told: one test, no files, no commits", () => {
  const recorded = new History();
  for (const event of observedRun()) recorded.take(event);
  const about = { date: null, run: { kind: "recording", test: "TestBackup3B" } } as const;
  const unchecked = { kind: "notJudged", missing: ["saved"] } as const;
  const verdicts = new Map(["promise-after-save", "committed-stays"].map((id) => [id, unchecked]));
  const run = { history: recorded, members: [], about, verdicts };
  const report = new ReportedRun(3, 1).report(run);
  const text = textOf(report);
  assert.match(text, /does not record enough to check 2 other rules\./);
  assert.match(text, /This is a recording of the test \w+ of a Raft implementation in Go\./);
  assert.deepEqual(blocksOf(report, "files"), []);
  assert.match(text, /This report is about one of them\./);
  assert.equal(report.date, null);
});

test("where a node fails, the report names the file and not the folder of its user", () => {
  const run = new ReportedRun(3, 4).elect();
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
  assert.match(textOf(defaultRun.report({ history: later })), /The report begins at \d:[\d.]+\./);
  assert.doesNotMatch(textOf(defaultRun.report()), /The report begins at/);
});

test("a node that missed a submitted entry is shown, and not an earlier one that missed only empty entries", () => {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first);
  const second = run.leader ?? "";
  run.act({ kind: "crash", node: second }).act({ kind: "restart", node: first }).elect(second);
  assert.match(catchingUp(run.report()), new RegExp(`How ${nameOf(first)} catches up`));
  run.submit("x=1").act({ kind: "restart", node: second }).run(4000);
  assert.match(catchingUp(run.report()), new RegExp(`How ${nameOf(second)} catches up`));
});

/** n0 crashes as leader, n1 loses term 2, and n2 wins term 3 after a pause. Later, n0 stands in term 2, too. */
function withLateCandidate(pauseMillis: number) {
  const observer = new ObservedRunBuilder();
  const ids = observer.begin("TestLate", 3);
  observer.elect("n0", 1, ["n1", "n2"]);
  observer.at("n0", { kind: "crashed", unsaved: 0, action: null });
  observer.stand("n1", 2);
  observer.wait(pauseMillis);
  observer.elect("n2", 3, ["n1"]);
  observer.wait(60_000);
  observer.at("n0", { kind: "appeared", members: ids });
  observer.stand("n0", 2);
  const observed = new History();
  for (const event of observer.events) observed.take(event);
  const members = ids.map((id) => ({ id, name: id, address: "" }));
  const report = defaultRun.report({ history: observed, members, about: null });
  const table = blocksOf(report, "table").find(({ caption }) => caption === "Elections");
  return {
    caption: blocksOf(appendixOf(report), "figure")[1]?.caption ?? "",
    rows: table?.rows.map((row) => row.slice(0, 3).join(" ")),
    report,
  };
}

test("a node that stands in an old term after its restart is no candidate of that term's election", () => {
  const { caption, rows } = withLateCandidate(1000);
  assert.match(caption, /^n1 starts an election in term 2 but does not win\./);
  assert.deepEqual(rows, ["1 n0 n0", "2 n1 none", "3 n2 n2", "2 n0 not elected"]);
});

test("the table of elections explains its order only if a term is lower than the one above it", () => {
  const note = /The rows are in order of time/;
  assert.match(JSON.stringify(withLateCandidate(1000).report), note);
  assert.doesNotMatch(JSON.stringify(defaultRun.report()), note);
});

test("the report says who led and when, and leaves the why to the student", () => {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  const second = run.act({ kind: "crash", node: first }).elect(first).leader ?? "";
  run.act({ kind: "crash", node: second }).run(3000);
  run.act({ kind: "restart", node: first }).elect(second);
  run.act({ kind: "restart", node: second }).run(1000);
  const report = run.report();
  const text = [
    ...report.sections.map(({ heading }) => heading),
    ...blocksOf(report, "paragraph").map((block) => block.text),
    ...blocksOf(report, "list").flatMap(({ items }) => items),
  ].join(" ");
  assert.match(text, /The first election.*Without a leader.*catches up in/);
  assert.doesNotMatch(text, /timer|majority|too few|stored on|AppendEntries|§/i);
});

test("another program's failed elections are in the caption", () => {
  const observer = new ObservedRunBuilder();
  const members = observer.begin("TestFailures", 3).map((id) => ({ id, name: id, address: "" }));
  observer.elect("n0", 1, ["n1", "n2"]);
  observer.at("n0", { kind: "crashed", unsaved: 0, action: null });
  for (let term = 2; term < 12; term++) observer.stand("n1", term);
  observer.elect("n2", 12, ["n1"]);
  const observed = new History();
  for (const event of observer.events) observed.take(event);
  const appendix = appendixOf(defaultRun.report({ history: observed, members, about: null }));
  assert.match(
    blocksOf(appendix, "figure")[1]?.caption ?? "",
    /^No candidate wins terms 2 to 10\. n1 starts an election in term 11 but/,
  );
});

test("without a submitted entry, the report explains the no-op and speaks of no table", () => {
  const text = textOf(new ReportedRun(3, 4).elect().run(2000).report());
  assert.match(text, /A no-op is an empty entry/);
  assert.doesNotMatch(text, /The table leaves out no-ops/);
});

test("a caption leaves out what happened before its picture begins", () => {
  assert.match(
    withLateCandidate(30_000).caption,
    /^The picture begins at 0:12\.\d+\. n2 starts an election in term 3/,
  );
});
