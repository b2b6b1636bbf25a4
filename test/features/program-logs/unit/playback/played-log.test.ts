import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { Run } from "../../../../../src/run/index.ts";
import { logsSource } from "../../../../../src/features/program-logs/playback/logs-source.ts";
import { openRun, runMetadataOf, saveRun } from "../../../../../src/sources/saved/index.ts";
import { nodeLabel } from "../../../../../src/views/panel/cluster/node-status.ts";
import { momentTime } from "../../../../../src/views/panel/cluster/moment-time.ts";
import { createHeadline, headlineText } from "../../../../../src/views/panel/cluster/headline.ts";
import { isMajorityKnown } from "../../../../../src/views/panel/cluster/voting.ts";
import { majorityOf } from "../../../../../src/raft/index.ts";
import { splitAtLogReferences } from "../../../../../src/views/panel/programs/quoted-lines.ts";
import type { PanelPicture } from "../../../../../src/views/panel/index.ts";
import { logTableModel } from "../../../../../src/views/panel/log-table/model.ts";
import { roundTicks } from "../../../../../src/views/panel/timeline/ticks.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { sessionOptionsOf } from "../../../../../src/views/presenter/panel/session-options.ts";
import { lab } from "../../../../unit/sources/node-files/lab.ts";
import { formsOfPlayedWins } from "../../../../unit/sources/other-logs/log-builders.ts";
import { longTest } from "../../../../support/long-test.ts";

const tests = join(import.meta.dirname, "../../../..");

const played = (...lines: readonly string[]) => playedWith(formsOfPlayedWins, lines);
const guessed = (...lines: readonly string[]) => playedWith([], lines);

async function playedWith(forms: typeof formsOfPlayedWins, lines: readonly string[]): Promise<Run> {
  const logs = [{ name: "output.log", text: `${lines.join("\n")}\n` }];
  const run = new Run(logsSource({ name: "output.log", logs, forms }));
  await run.start(new AbortController().signal);
  return run;
}

async function opened(path: string): Promise<Run> {
  const file = await openRun(path);
  assert(file.kind === "run" && file.problem === null);
  return file.run;
}

/** The picture of each moment. */
function picturesOf(run: Run): readonly PanelPicture[] {
  const session = new PanelSession(sessionOptionsOf(run));
  return Array.from({ length: run.history.count }, (_, at) => {
    session.seek(at + 1);
    return session.opened().picture;
  });
}

function endOf(run: Run): PanelPicture {
  return new PanelSession(sessionOptionsOf(run)).opened().picture;
}

function sentenceIn(picture: PanelPicture): string {
  return headlineText(createHeadline(picture));
}

function labelsIn(picture: PanelPicture): readonly string[] {
  return picture.nodes.map((node) => nodeLabel(node, picture));
}

/** Everything that the panel says about the cluster and its nodes, moment by moment. */
function textsOf(run: Run): readonly string[] {
  return picturesOf(run).map((picture) =>
    [
      sentenceIn(picture),
      ...labelsIn(picture),
      ...picture.events.map(({ text }) => text),
      ...picture.forecast.lines.map(({ text }) => text),
      `majority: ${isMajorityKnown(picture) ? majorityOf(logTableModel(picture).count) : "unknown"}`,
    ].join("\n"),
  );
}

/** A line of etcd, so many seconds after ten o'clock. */
function etcd(seconds: number, sentence: string): string {
  const ts = new Date(Date.UTC(2025, 2, 2, 10) + seconds * 1000).toISOString();
  return JSON.stringify({ level: "info", ts, logger: "raft", msg: sentence });
}

const oneOfEtcd = (await readFile(join(tests, "fixtures/dialects/op-1-etcd-json.log"), "utf8"))
  .replaceAll(/([a-c]\d)\1{7}/g, "$1")
  .trimEnd();

const ofStudent = [
  "Test (3A): election after network failure ...",
  "000300 VOTE S1 starts election for T1",
  "000304 VOTE S0 grants its vote to S1 at T1",
  "000305 VOTE S1 <- S0 vote received (2 of 3)",
  "000306 LEAD S1 has a majority for T1, becomes leader",
  "000310 LOG1 S1 appends (index 1, term 1) cmd 100",
];

test("one node's log shows what its lines say of the peers, whose own logs are missing", async () => {
  const picture = endOf(await played(oneOfEtcd));
  assert.deepEqual(labelsIn(picture), [
    "a1, follower, term 6, last index 990",
    "b2, role unknown, term 5, known only from other nodes' lines",
    "c3, candidate, term 6, last index 990, known only from other nodes' lines",
  ]);
  assert.equal(
    sentenceIn(picture),
    "No leader is known. c3 is a candidate in term 6 with at least 2 votes.",
  );
  assert.ok(
    picture.events.some(({ text }) => text === "b2 has voted for a1 in term 5, according to a1"),
  );
});

longTest("no moment shows a start, a term or an index that no line gives", async () => {
  const withoutTerms = ["S1 starts election", "S0 votes for S1", "S1 becomes leader"];
  for (const lines of [[oneOfEtcd], ofStudent, withoutTerms]) {
    const run = await played(...lines);
    const invented =
      /started|starts|term 0|up to 0|commit 0|index 0|no entries|No submitted|No leader\./;
    for (const text of textsOf(run)) assert.doesNotMatch(text, invented);
    const { lanes } = endOf(run).timeline;
    for (const [first] of Object.values(lanes)) assert.equal(first?.what, "unknown");
  }
});

test("the values that are copied of a node say what is unknown", async () => {
  const session = new PanelSession(sessionOptionsOf(await played(oneOfEtcd)));
  assert.deepEqual(session.textOf("b2")?.split("\n"), [
    "b2: role unknown",
    "currentTerm  5",
    "votedFor     a1",
    "log[ ]       unknown",
    "commitIndex  unknown",
    "lastApplied  unknown",
  ]);
});

test("a leader that was killed does not lead on, and its start is one start", async () => {
  const run = await played(
    etcd(0, "a1 became candidate at term 2"),
    etcd(0.01, "a1 became leader at term 2"),
    etcd(0.02, "raft.node: b2 elected leader a1 at term 2"),
    etcd(60, "raft.node: b2 lost leader a1 at term 2"),
    etcd(120, "a1 became follower at term 2"),
    etcd(
      120.01,
      "newRaft a1 [peers: [], term: 2, commit: 8, applied: 0, lastindex: 9, lastterm: 2]",
    ),
  );
  const picture = endOf(run);
  const lane = picture.timeline.lanes["a1"]?.map(({ from, what }) => [
    Math.floor(from / 1000),
    what,
  ]);
  assert.deepEqual(lane?.slice(2), [
    [0, "leader"],
    [60, "unknown"],
    [120, "follower"],
  ]);
  assert.equal(picture.timeline.marks.filter(({ kind }) => kind === "restart").length, 1);
  assert.equal(labelsIn(picture)[0], "a1, follower, term 2, last index 9, commit 8");
});

test("an old leader leads on beside a new one only if its own lines show that", async () => {
  const lines = [
    "000100 LEAD S0 becomes leader for T1",
    "000900 VOTE S1 starts election for T2",
    "000910 LEAD S1 becomes leader for T2",
  ];
  assert.equal(labelsIn(endOf(await played(...lines)))[0], "S0, role unknown, term 1");
  const cutOff = await played(...lines, "001000 LEAD S0 sends heartbeats for T1");
  assert.equal(labelsIn(endOf(cutOff))[0], "S0, stale leader, term 1");
});

test("a late line of an election that is over makes nobody a candidate", async () => {
  const run = await played(...ofStudent, "000400 VOTE S1 starts election for T1");
  assert.equal(sentenceIn(endOf(run)), "S1 leads term 1.");
});

test("a candidate without a term is no longer shown as one after another node has won", async () => {
  const run = await played("S0 starts election", "S1 starts election", "S1 becomes leader");
  const won = picturesOf(run).find((picture) => sentenceIn(picture).startsWith("S1 leads"));
  assert.equal(won && labelsIn(won)[0], "S0, role unknown, term unknown");
});

test("a committed entry breaks no rule if no line shows it in the new leader's log", async () => {
  const run = await played(
    ...ofStudent,
    "000320 CMIT S1 commitIndex 0 -> 1 at T1",
    "000900 LEAD S0 becomes leader for T2",
  );
  const [{ isCommitted, isBroken } = assert.fail("no entry")] = logTableModel(endOf(run)).columns;
  assert.deepEqual({ isCommitted, isBroken }, { isCommitted: true, isBroken: false });
});

test("nothing is said of majorities if the log may name too few nodes", async () => {
  const texts = textsOf(await played(...ofStudent));
  assert.ok(
    texts.some((text) => text.includes("S1 is a candidate in term 1 with at least 2 votes.")),
  );
  assert.ok(texts.at(-1)?.startsWith("S1 leads term 1.\n"));
  const talk =
    /majority: \d|majority (?:is|of)|can stop all|can survive|required votes|\/\d|as soon as|more votes?|nodes up/;
  for (const text of texts) assert.doesNotMatch(text, talk);
});

test("majorities are counted if the tester says how many nodes there were", async () => {
  const texts = textsOf(await played(...ofStudent, "  ... Passed --   3.0  2   58   16450    0"));
  assert.ok(texts.some((text) => text.includes("with at least 1 of 2 required votes")));
  assert.ok(texts.at(-1)?.endsWith("majority: 2"));
});

test("a gap of the history is neither a leadership nor a time without a leader", async () => {
  const run = await played(
    etcd(0, "a1 became leader at term 2"),
    etcd(10, "a1 [term 2] starts to transfer leadership to b2"),
    etcd(100, "b2 became leader at term 9"),
  );
  const session = new PanelSession(sessionOptionsOf(run));
  const [before, inside] = [session.opened(5000).picture, session.opened(50_000).picture];
  const { answer = [], gaps = [] } = inside.source.logSummary ?? {};
  assert.match(answer[0] ?? "", /at least 2 leaderships/);
  assert.deepEqual(
    gaps.map(({ from, to }) => [from, to]),
    [[10_300, 100_300]],
  );
  assert.equal(sentenceIn(before), "a1 leads term 2.");
  assert.match(sentenceIn(inside), /^The leader is unknown here\. .* terms 3 to 8/);
  assert.equal(labelsIn(inside)[0], "a1, role unknown, term 2");
});

test("Play takes as long for an hour of silence as for a millisecond", async () => {
  const run = await played(
    etcd(0, "a1 became candidate at term 2"),
    etcd(0.001, "a1 became leader at term 2"),
    etcd(3600, "a1 became follower at term 3"),
  );
  const session = new PanelSession(sessionOptionsOf(run));
  session.playOrPause();
  const roles: string[] = [];
  while (session.isPlaying && roles.length < 100) {
    session.tick(250);
    roles.push(session.textOf("a1")?.split("\n")[0] ?? "");
  }
  assert.deepEqual(
    roles.map((role) => role.replace("a1: ", "")).join(),
    "role unknown,role unknown,candidate,candidate,leader,leader,leader,follower",
  );
});

test("a played log that is saved opens with the same pictures", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-played-"));
  context.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "output.log");
  const run = await played(oneOfEtcd, etcd(9000, "a1 became leader at term 12"));
  await saveRun(run.history, path, runMetadataOf(run));
  assert.deepEqual(picturesOf(await opened(path)), picturesOf(run));
});

test("a played log that a release has saved opens without its invented starts", async () => {
  const texts = textsOf(
    await opened(join(tests, "released/01388a2/1-traces/played-log.rafttrace")),
  );
  assert.ok(texts.some((text) => text.startsWith("node 1 leads term 1.")));
  for (const text of texts) assert.doesNotMatch(text, /started|term 0/);
});

async function playedFiles(files: Readonly<Record<string, readonly string[]>>): Promise<Run> {
  const logs = Object.entries(files).map(([name, lines]) => ({
    name,
    text: `${lines.join("\n")}\n`,
  }));
  const run = new Run(logsSource({ name: "logs", logs, forms: [] }));
  await run.start(new AbortController().signal);
  return run;
}

/** What a node is from which time on, by the clock that the panel shows. */
function laneOf({ timeline, source }: PanelPicture, node: string): readonly string[] {
  return (timeline.lanes[node] ?? [])
    .slice(1)
    .map(({ from, what }) => `${momentTime(source, from, 100)} ${what}`);
}

const [a, b, c] = ["a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2", "c3c3c3c3c3c3c3c3"];
const wins = (seconds: number, node: string, term: number) =>
  ["candidate", "leader"].map((role) => etcd(seconds, `${node} became ${role} at term ${term}`));
const follows = (seconds: number, node: string, leader: string, term: number) => [
  etcd(seconds, `${node} became follower at term ${term}`),
  etcd(seconds, `raft.node: ${node} elected leader ${leader} at term ${term}`),
];
const startsAgain = (seconds: number, node: string, term: number) => [
  etcd(seconds, `${node} became follower at term ${term}`),
  etcd(
    seconds,
    `newRaft ${node} [peers: [], term: ${term}, commit: 8, applied: 0, lastindex: 9, lastterm: 2]`,
  ),
];
const loses = (seconds: number, peer: string, error: string) =>
  etcd(seconds, "peer became inactive (message send to peer failed)").replace(
    /}$/,
    `,"peer-id":"${peer}","error":"${error}"}`,
  );

const withKilledLeader = {
  "n1.log": [...wins(0, a, 2), ...startsAgain(50, a, 2)],
  "n2.log": [...follows(0, b, a, 2), loses(30, a, "EOF"), ...wins(31.5, b, 3)],
  "n3.log": [...follows(0, c, a, 2), loses(30, a, "EOF"), ...follows(31.5, c, b, 3)],
};

test("a node has the name of its file, as in the summary", async () => {
  const { members, source } = endOf(await playedFiles(withKilledLeader));
  assert.deepEqual(
    members.map(({ name }) => name),
    ["n1", "n2", "n3"],
  );
  assert.match(source.logSummary?.answer[0] ?? "", /\(n1 and n2\)/);
});

test("a killed leader's bar ends where the summary says, and not when it is replaced", async () => {
  const texts = Object.entries(withKilledLeader).map(([file, lines]) => [file, lines.join("\n")]);
  const ending = lab(Object.fromEntries(texts)).leaderAnalyses()[0]?.endings[0];
  const [earliest, latest] = [ending?.earliest, ending?.latest].map((time) =>
    new Date(time ?? NaN).toISOString().slice(11, 21),
  );
  assert.match(`${earliest} ${latest}`, /^10:00:29\.\d 10:00:30\.\d$/);
  const run = await playedFiles(withKilledLeader);
  assert.deepEqual(laneOf(endOf(run), "n1").slice(1), [
    "10:00:00.0 leader",
    `${earliest} unknown`,
    "10:00:50.0 follower",
  ]);
  const sentenceAt = (time: number) =>
    sentenceIn(new PanelSession(sessionOptionsOf(run)).opened(time + 300).picture);
  assert.equal(sentenceAt(28_900), "n1 leads term 2.");
  assert.equal(
    sentenceAt(29_950),
    `n1 may still lead. Its leadership ends between ${earliest} and ${latest}.`,
  );
  assert.equal(sentenceAt(31_000), "No leader is known.");
});

test("a follower is unknown from the moment at which it is lost, or from its last line before a start", async () => {
  const laneWith = async (leader: readonly string[], follower: readonly string[]) => {
    const picture = endOf(
      await playedFiles({
        "n1.log": [...wins(0, a, 2), ...leader, etcd(90, `${a} became follower at term 3`)],
        "n2.log": [...follows(1, b, a, 2), ...follower],
      }),
    );
    return laneOf(picture, "n2").filter((each) => each < "10:01:30");
  };
  const [first, again] = ["10:00:01.0 follower", "10:01:00.0 follower"];
  const restart = startsAgain(60, b, 2);
  assert.deepEqual(await laneWith([loses(20, b, "EOF")], restart), [
    first,
    "10:00:20.0 unknown",
    again,
  ]);
  assert.deepEqual(await laneWith([], restart), [first, "10:00:01.0 unknown", again]);
  assert.deepEqual(await laneWith([loses(20, b, "EOF")], []), [first, "10:00:20.0 unknown"]);
  // A node that stops gives up its own connections, too.
  const twice = [loses(10, b, "context canceled"), loses(20, b, "EOF")];
  assert.deepEqual(await laneWith(twice, restart), [first, "10:00:20.0 unknown", again]);
  // A quiet follower stays one, also if it is lost and then prints anything without a start.
  assert.deepEqual(await laneWith([], []), [first]);
  const other = etcd(25, "peer became active");
  assert.deepEqual(await laneWith([loses(20, b, "i/o timeout")], [other]), [first]);
  assert.deepEqual(await laneWith([loses(20, b, "EOF")], follows(60, b, a, 2)), [first]);
});

test("a vote that was not counted does not fly into a later term", async () => {
  const votes = (seconds: number, term: number) =>
    etcd(
      seconds,
      `${b} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${a} [logterm: 1, index: 3] at term ${term}`,
    );
  const counts = etcd(42.01, `${a} received MsgVoteResp from ${b} at term 3`);
  const flightsWith = async (...lines: readonly string[]) => {
    const run = await played(...wins(0, a, 2), votes(0.01, 2), ...lines, counts);
    const flights = picturesOf(run).flatMap(({ messages }) => messages);
    return [
      ...new Set(
        flights.map(({ term, sent, arrival }) => `${term} ${Math.round((arrival ?? 0) - sent)}`),
      ),
    ];
  };
  assert.deepEqual(await flightsWith(), []);
  assert.deepEqual(await flightsWith(votes(42, 3)), ["3 10"]);
});

test("the times of the panel are those of the lines, in their time zone", async () => {
  const line = (ts: string, term: number) =>
    JSON.stringify({ ts, msg: `a1 became leader at term ${term}` });
  const timesIn = async (...lines: readonly string[]) => {
    const { source, timeline } = endOf(await played(...lines));
    return timeline.marks
      .filter(({ kind }) => kind === "leader")
      .map(({ time }) => momentTime(source, time));
  };
  const first = line("2025-03-02T23:59:58.250+0200", 2);
  assert.deepEqual(await timesIn(first, line("2025-03-02T23:59:59.000+0200", 3)), [
    "23:59:58.250",
    "23:59:59.000",
  ]);
  assert.deepEqual(await timesIn(first, line("2025-03-03T00:00:01.000+0200", 3)), [
    "03-02 23:59:58.250",
    "03-03 00:00:01.000",
  ]);
  const { source, timeline } = endOf(await played(...ofStudent));
  const won = timeline.marks.find(({ kind }) => kind === "leader")?.time ?? 0;
  assert.equal(momentTime(source, won), "0.031 s");
});

test("the times below the lanes are round by the clock of the lines", async () => {
  const { source, timeline } = endOf(await played(...wins(3.7, a, 2), ...wins(40, a, 3)));
  const { times } = roundTicks(source, { from: 0, to: timeline.end }, 500);
  assert.deepEqual(
    times.map((time) => momentTime(source, time)),
    ["10:00:10.000", "10:00:20.000", "10:00:30.000", "10:00:40.000"],
  );
});

test("a line that the summary quotes is a link, and a time or an address is none", () => {
  const sentence =
    "10.0.0.1:8300 stops at 03:54:49 (a/n1.log:127), as in n1.log:3 and (other.log:5).";
  const parts = splitAtLogReferences(sentence, ["n1.log", "a/n1.log"]);
  assert.equal(parts.map(({ text }) => text).join(""), sentence);
  assert.deepEqual(
    parts.flatMap(({ location }) => location ?? []),
    [
      { file: "a/n1.log", line: 127 },
      { file: "n1.log", line: 3 },
    ],
  );
});

test("a guessed leader has a hollow bar, and is not said to step down", async () => {
  const run = await guessed(
    "S1 becomes leader in T1",
    "S1 becomes follower in T2",
    "S0 becomes leader in T2",
  );
  const { answer = [], ends = [] } = endOf(run).source.logSummary ?? {};
  assert.match(answer.join("\n"), /^Leaders: S1 and S0, guessed .*\nShown: only leaders/);
  assert.deepEqual(
    ends.map(({ node, from, to }) => [node, from < to]),
    [
      ["S1", true],
      ["S0", true],
    ],
  );
  const changes = run.history
    .events(0, run.history.count)
    .flatMap((event) => (event.kind === "roleChanged" ? event.role : []));
  assert.deepEqual(changes, ["leader", "leader"]);
});

test("no leader is drawn if the reading fails its test", async () => {
  const run = await guessed(
    "S1 becomes leader in T0",
    "S0 becomes leader in T2",
    "S0 sends heartbeats in T2",
  );
  assert.deepEqual(
    new Set(
      picturesOf(run)
        .flatMap(labelsIn)
        .filter((label) => label.includes("leader")),
    ),
    new Set(),
  );
});

test("no end is told for a guessed leader, also not in the second of its win", async () => {
  const run = await guessed(
    "10:00:01 S1 starts election for T1",
    "10:00:01 S1 becomes leader in T1",
    "10:00:05 S0 becomes leader in T2",
  );
  assert.doesNotMatch(picturesOf(run).map(sentenceIn).join(), /ends between/);
});

test("a guessed format shows its leaders in their order, and no vote, entry, other node or time", async () => {
  const run = await guessed(...ofStudent, "090000 LEAD S2 becomes leader for T2");
  const picture = endOf(run);
  assert.deepEqual(labelsIn(picture), ["S1, role unknown, term 1", "S2, leader, term 2"]);
  assert.deepEqual(laneOf(picture, "S1"), ["#1 leader", "#2 unknown"]);
  assert.doesNotMatch(textsOf(run).join(), /vote|candidate|entry|index|S0/);
});

test("a guessed format shows the lines that prove an error, and not those of a complaint", async () => {
  const run = await guessed(
    ...ofStudent,
    "S0 starts election for T1",
    "S0 becomes leader for T1",
    "S2 starts election for T2",
    "S2 becomes leader for T2",
    "    config.go:460: term 2 has 2 (>1) leaders",
    "--- FAIL: TestReElection3A (5.00s)",
  );
  assert.deepEqual(labelsIn(endOf(run)), ["S0, leader, term 1", "S1, leader, term 1"]);
  assert.deepEqual(
    run.history.findings.map(({ code }) => code),
    ["election-safety"],
  );
});

test("once a win is described, a test without a leader is played in full", async () => {
  const run = await played(
    ...ofStudent,
    "  ... Passed --   3.0  3   58",
    "Test (3A): second ...",
    "100000 VOTE S2 starts election for T1",
  );
  assert.match(sentenceIn(endOf(run)), /S2 is a candidate/);
});

test("a guessed leader that wins again later does not lead in between", async () => {
  const run = await guessed("S0 becomes leader", "S1 becomes leader", "S0 becomes leader");
  assert.deepEqual(laneOf(endOf(run), "S0"), ["#1 leader", "#2 unknown", "#3 leader"]);
});
