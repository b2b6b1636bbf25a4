import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { captionsOf, LabFolder, winMarksOf } from "../../../../../src/sources/node-files/index.ts";
import { PrintedLineHighlighter } from "../../../../../src/sources/other-logs/editor/printed-line-highlighter.ts";
import { log, nodeOutput } from "../lab.ts";
import { printedMarks } from "./marked.ts";

const vault = "2026-12-28T02:54:22.245Z [INFO]  storage.raft: ";
const etcd = (message: string) =>
  `{"level":"info","ts":"2026-12-28T03:54:01.501Z","caller":"raft/node.go:327","msg":"${message}"}`;
const [one, two] = ["ddd67b312462fd7b", "9e737febb6b99eee"];

const cases: readonly (readonly [title: string, line: string, ...marks: string[]])[] = [
  [
    "a win has its term",
    "[node1] became leader term=5",
    "node 1: node1",
    "win 5: became leader",
    "term 5: term=5",
  ],
  [
    "a win without a term has no colour",
    `${vault}entering leader state: leader="Node at n1 [Leader]"`,
    "win: entering leader state",
  ],
  [
    "a follower's new leader is no win",
    etcd(`raft.node: ${one} elected leader ${two} at term 2`),
    "newLeader 2: elected leader",
    `name: ${two}`,
    "term 2: term 2",
  ],
  [
    "a lost leader is an end",
    etcd(`raft.node: ${one} lost leader ${two} at term 3`),
    "end: lost leader",
    "term 3: term 3",
  ],
  ["a change of role ends a leadership", "10:15:18 Leader -> Follower", "end: Leader -> Follower"],
  [
    "a panic is a failure",
    "raft-c-1  | panic: index out of range",
    "node 3: raft-c-1",
    "failure: panic",
  ],
  ["an exit with an error is a failure", "web exited with code 2", "failure: exited with code 2"],
  ["an exit without an error is none", "web exited with code 0"],
  ["a lost quorum is a failure", "10:15:17 lost quorum", "failure: lost quorum"],
  [
    "a leader steps down",
    "S2 stepping down to follower in term 2",
    "node 2: S2",
    "end: stepping down",
    "term 2: term 2",
  ],
  [
    "a lost majority is a failure",
    `${vault}failed to contact quorum of nodes, stepping down`,
    "failure: failed to contact quorum",
  ],
  [
    "Kafka's epoch is a term",
    "[2025-03-02 10:15:04,110] INFO [RaftManager id=1] Completed transition to Leader(localId=1, epoch=5) from CandidateState(localId=1, epoch=5)",
    "node 1: id=1",
    "win 5: transition to Leader",
    "term 5: epoch=5",
    "term 5: epoch=5",
  ],
  ["another epoch is no term", "training epoch=5 done"],
  [
    "a number that equals the term is no term",
    '001500 [APLY] p1(L,1) "done=1 apply {1 50}"',
    "node 1: p1",
    "term 1: 1",
  ],
  ["the id of a message is no node", '{"s":"I","id":97374,"msg":"Listening"}'],
  ["the name of a test is no crash", "Test (3D): install snapshots (crash) ..."],
  ["a query is no term", "GET /?term=6"],
  ["a caption is no win", "Figure 3: Leader elected"],
  ["a title is no win", "Leader elected"],
  ["a crash stands out", "n1 crashed", "node 1: n1", "failure: crashed"],
  ["a commit stands out", "committed 4", "command: committed"],
  ["a denied commit does not", "5 is not committed"],
  ["a container is the writer", "node3-1  | granted vote to node1", "node 3: node3-1"],
  ["a digit within a word is no number", "k8s-master-36E4-1  | tick", "node 1: k8s-master-36E4-1"],
  ["a field is the writer", '{"level":"info","node":2,"msg":"tick"}', "node 2: 2"],
  [
    "a colour code splits no mark from its words",
    "\u001B[1m[node1]\u001B[0m \u001B[32mbecame leader\u001B[0m term=5",
    "node 1: node1",
    "win 5: became leader",
    "term 5: term=5",
  ],
  [
    "a leader has the colour of its node",
    "LEADER => 127.0.0.1:8001",
    "plain 2: LEADER => ",
    "node 2: 127.0.0.1:8001",
  ],
  ["the script's win has the badge", "LEADER IS NOW NODE 2", "win 2: LEADER IS NOW NODE 2"],
  ["so has the win of the third task", "LEADER -> 2", "win 2: LEADER -> 2"],
  ["None is muted", "LEADER => None"],
  [
    "a printed file has the icon of its node",
    "$ cat 127.0.0.1_8001.log",
    "node 2: 127.0.0.1_8001.log",
  ],
  ["a task's number is no node", "$ tail -f task3_node2.txt", "node 2: task3_node2.txt"],
  ["a folder may tell the node", "❯ cat data/2/wal.log", "node 2: 2"],
  ["a file without a node is a heading", "$ cat raft.log", "name: raft.log"],
];

for (const [title, line, ...marks] of cases)
  test(title, () => assert.deepEqual(printedMarks(line), marks));

function unmuted(line: string): readonly string[] {
  const spans = new PrintedLineHighlighter([line])
    .spansOf(0)
    .filter(({ kind }) => kind === "muted" || kind === "colourCode");
  return [{ end: 0 }, ...spans]
    .map(({ end }, at) => line.slice(end, spans[at]?.start))
    .filter(Boolean);
}

test("of a record in JSON, only the level, the time and the message do not recede", () => {
  assert.deepEqual(unmuted(etcd('said \\"hello\\"')), [
    "info",
    "2026-12-28T03:54:01.501Z",
    'said \\"hello\\"',
  ]);
  assert.deepEqual(unmuted('{"msg":"failed","error":{"code":6,"errmsg":"refused"}}'), [
    "failed",
    "refused",
  ]);
  assert.deepEqual(unmuted('got {"a":"b"}'), ['got {"a":"b"}']);
});

test("an indented record recedes in the same way", () => {
  const lines = ['  "level": "warn",', '  "caller": "a.go:1",', '  "msg": "hello"'];
  assert.deepEqual(lines.map(unmuted), [["warn"], [], ["hello"]]);
});

test("of a record as text, the fields recede, except for an error", () => {
  assert.deepEqual(unmuted(`${vault}failed: peer=n2 error="no route" took=1s`), [
    `${vault}failed:`,
    "no route",
  ]);
});

test("the fields of Kafka's states recede", () => {
  assert.deepEqual(unmuted("to Voted(id=Key(id=1), n=2) from Idle(n=1) (kafka.raft.State)"), [
    "to Voted",
    " from Idle",
    " ",
  ]);
});

test("colour codes recede", () => {
  assert.deepEqual(unmuted("\u001B[38;5;8mnoon\u001B[0m hello"), ["noon", " hello"]);
});

function winsIn(text: string, kind: "labLog" | "nodeOutput" = "labLog"): readonly string[] {
  const folder = new LabFolder();
  folder.set("n1.log", text, kind);
  return winMarksOf("n1.log", folder.analysis()).map(({ line, term }) => `${line}:${term}`);
}

test("the scroll bar has one mark for each new leader", () => {
  const elected = (leader: string, term: number) =>
    etcd(`raft.node: ${one} elected leader ${leader} at term ${term}`);
  assert.deepEqual(
    winsIn([elected(two, 2), etcd(`${one} became leader at term 3`), elected(one, 3)].join("\n")),
    ["0:2", "1:3"],
  );
  assert.deepEqual(
    winsIn(
      `${vault}election won: term=2 tally=1\n${vault}entering leader state: leader="Node at n1 [Leader]"`,
    ),
    ["0:2"],
  );
  assert.deepEqual(winsIn("LEADER => None\nLEADER IS NOW NODE 1\n", "nodeOutput"), ["1:null"]);
  assert.deepEqual(winsIn(nodeOutput("2 leader LEADER IS NOW NODE 1"), "nodeOutput"), ["0:2"]);
});

test("of very many wins, the scroll bar gets some from each part of the log", () => {
  const wins = (count: number) =>
    winsIn(
      Array.from({ length: count }, (_, at) => `S1 became leader in term ${at + 1}\n`).join(""),
    );
  assert.equal(wins(500).length, 500);
  assert.deepEqual([wins(1_000).length, wins(1_000).at(-1)], [500, "998:999"]);
});

function captionsIn(text: string): readonly string[] {
  const folder = new LabFolder();
  folder.set("copy.log", text, text.includes('"term"') ? "detectedLog" : "nodeOutput");
  return captionsOf("copy.log", folder.analysis())
    .map(({ line = 0, text: caption }) => `${line} ${caption}`)
    .filter((caption) => caption.includes(" leader"));
}

const leaders = (...ports: readonly (number | null)[]) =>
  ports.map((port) => `LEADER => ${port === null ? "None" : `127.0.0.1:${port}`}\n`).join("");

test("a caption above each node's LEADER lines names its leaders, and says if it ends without one", () => {
  const figures = [
    `$ tail -f task2_node1.txt\n${leaders(null, 8001, 8001, null, 8000)}LEADER IS NOW NODE 1\n`,
    `$ tail -f task2_node2.txt\n${leaders(8000)}# crashed here\n...\n${leaders(null)}`,
    `$ tail -f task2_node3.txt\nLEADER => Noneme@vm:~$ cat task2_node4.txt\n${leaders(1, 2, 1, 2, 1)}`,
  ].join("");
  const captions = [
    "1 saw leader 8001, then 8000 · node 1 won an election, and ends as leader",
    "8 saw leader 8000 · lost it, and ends without a leader",
    "13 saw no leader",
    "14 saw 5 leaders in turn, the last one 1",
  ];
  assert.deepEqual(captionsIn(figures), captions);
  assert.deepEqual(captionsIn(`${figures}$ cat n1.log\n${log("1:1")}`), captions);
});

test("LEADER lines that may be of several nodes, or lack their end, get the reason instead", () => {
  const below = (command: string) => captionsIn(`$ ${command}\n${leaders(8000, null)}`).join();
  for (const command of ["cat task2_*.txt", "cat a.txt b.txt"])
    assert.match(below(command), /^1 these lines may be of several nodes/);
  for (const command of ["grep None a.txt", "head a.txt"])
    assert.match(below(command), /^1 some lines may be missing/);
});

test("a title begins the LEADER lines of the next node, but a remark may be one, too", () => {
  const [first, second] = [`# node 3\n${leaders(8001, 8000)}`, `# node 1\n${leaders(8001)}`];
  assert.deepEqual(captionsIn(`${first}\n${second}`), [
    "1 saw leader 8001, then 8000",
    "5 saw leader 8001",
  ]);
  assert.match(captionsIn(first + second).join(), /^1 these lines may be of several nodes[^,]*$/);
});

test("a node that has won ends as leader only if it names no other leader afterwards", () => {
  const after = (...ports: readonly (number | null)[]) =>
    captionsIn(`LEADER -> 2\n${leaders(...ports)}`).join();
  assert.equal(after(8001), "0 saw leader 8001 · node 2 won an election, and ends as leader");
  assert.equal(after(8000), "0 saw leader 8000 · node 2 won an election");
  assert.equal(after(null), "0 node 2 won an election, but ends without a leader");
});

/** The lines and the captions of the last node's log, in a folder with the logs of all given nodes. */
function realLog(system: string, ...nodes: readonly string[]) {
  const folder = new LabFolder();
  const textOf = (node: string) =>
    gunzipSync(readFileSync(`test/fixtures/real-clusters/${system}/${node}.log.gz`)).toString();
  for (const node of nodes) folder.set(`${node}.log`, textOf(node), "labLog");
  const last = nodes.at(-1) ?? assert.fail();
  return {
    lines: textOf(last).split("\n"),
    captions: captionsOf(`${last}.log`, folder.analysis()),
  };
}

test("captions name the leaders of a supported system, and how each ended", () => {
  const captions = realLog("consul", "n2", "n3").captions.map(
    ({ line, text }) => `${line} ${text}`,
  );
  assert.deepEqual(captions.slice(0, 6), [
    "0 6 leaderships: n3 and n2",
    "0 no leader for 35.4 to 36.5 s, after n3 lost the majority",
    "49 n3 leads term 2 · later it ended without a stop",
    "74 n3 starts again, and no line shows its stop",
    "125 n3 leads term 6 · later it was stopped",
    "201 n2 leads term 8, after 14.9 to 15.5 s without a leader · later it ended without a stop",
  ]);
});

test("the worst outage leads to its line, and a caption names its Raft group if there are several", () => {
  const { lines, captions } = realLog("consul", "n2", "n3");
  assert.match(lines[captions[1]?.leadsToLine ?? 0] ?? "", /failed to contact quorum/);
  const leads = realLog("rabbitmq", "n3@localhost").captions.filter(({ text }) =>
    / leads/.test(text),
  );
  assert(new Set(leads.map(({ text }) => /^(.+): /.exec(text)?.[1])).size > 1);
});

test("a leader that is known only by its loss does not lead there", () => {
  const folder = new LabFolder();
  folder.set("a.log", etcd(`raft.node: ${one} lost leader ${two} at term 3`), "labLog");
  assert.equal(captionsOf("a.log", folder.analysis()).at(-1)?.text, `${two} had led`);
});

test("a student's lines get no such captions", () => {
  const folder = new LabFolder();
  folder.set("a.log", "S1 becomes candidate in term 1\nS1 becomes leader in term 1\n", "labLog");
  assert.deepEqual(captionsOf("a.log", folder.analysis()), []);
});

test("one node's log names no outage, because the other nodes may have had a leader", () => {
  const texts = realLog("consul", "n3").captions.map(({ text }) => text);
  assert.match(texts.join(), / leads /);
  assert.doesNotMatch(texts.join(), /no leader for|without a leader/);
});
