import assert from "node:assert/strict";
import { test } from "node:test";
import { readLogFromChunks } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";
import {
  formatDurationRange,
  summarizeLeaders,
} from "../../../../../src/sources/other-logs/index.ts";
import { lab } from "../../node-files/lab.ts";
import { a, b, c, consul, etcd, foundIn, wins } from "../log-builders.ts";

type Files = Readonly<Record<string, readonly string[]>>;

const textOf = (lines: readonly string[]) => `${lines.join("\n")}\n`;
const seconds = (time: number | null) =>
  time === null ? "?" : Math.round(time - Date.UTC(2025, 2, 2, 10)) / 1000;

/** `end` is the kind of the first leadership's end, and the two times between which it lies. */
function reported(files: Files) {
  const texts = Object.entries(files).map(([file, lines]) => [file, textOf(lines)]);
  const analyses = lab(Object.fromEntries(texts)).leaderAnalyses();
  const ending = analyses[0]?.endings[0];
  const end = ending && `${ending.kind} ${seconds(ending.earliest)} ${seconds(ending.latest)}`;
  return { ...summarizeLeaders(analyses), end };
}

const settings = etcd(
  0.1,
  'starting an etcd server","heartbeat-interval":"100ms","election-timeout":"1s',
);
const starts = (at: number, node: string, term: number) =>
  etcd(at, `newRaft ${node} [peers: [], term: ${term}]`);
const follows = (node: string) => etcd(1.2, `raft.node: ${node} elected leader ${a} at term 2`);
const loses = (at: number, error: string) =>
  etcd(
    at,
    `peer became inactive (message send to peer failed)","peer-id":"${a}","error":"${error}`,
  );
const compacts = (at: number) => etcd(at, "finished scheduled compaction");
const entry = "[logterm: 2, index: 9";

/** Node a leads from second 1.1. Node b times out and wins at second 61.5. */
function cluster(
  ofLeader: readonly string[],
  ofFollowers: readonly string[] = [],
  first = [settings],
): Files {
  const votes = etcd(61.5, `${c} ${entry}, vote: 0] cast MsgVote for ${b} ${entry}] at term 3`);
  return {
    "a.log": [...first, starts(0.2, a, 1), ...wins(1.1, a, 2, b), ...ofLeader],
    "b.log": [...first, follows(b), ...ofFollowers, ...wins(61.5, b, 3, c)],
    "c.log": [...first, follows(c), ...ofFollowers, votes],
  };
}

test("a killed leader has ended just before its connections close", () => {
  const { end, leaderless, standsOut } = reported(
    cluster([starts(70, a, 2)], [loses(60.2, "EOF")]),
  );
  assert.equal(end, "crashed 59.3 60.2");
  assert.match(
    leaderless,
    /: 1\.3 to 2\.2 s, until 2025-03-02 10:01:01, after a ended without a stop\.$/,
  );
  assert.match(
    standsOut,
    /a ended without a stop at .*; a starts again, and no line shows its stop \(a\.log:6\)/,
  );
});

test("a leader whose log ends has crashed only if its connections close", () => {
  assert.equal(reported(cluster([], [loses(60.2, "EOF")])).end, "crashed 59.3 60.2");
  assert.equal(reported(cluster([], [loses(60.2, "i/o timeout")])).end, "unknown 59 60.2");
});

test("a timeout bounds the end only if it is printed", () => {
  assert.equal(reported(cluster([starts(70, a, 2)])).end, "crashed 59 60.7");
  assert.equal(reported(cluster([starts(70, a, 2)], [], [])).end, "crashed 1.1 61.5");
});

test("a line that is not about Raft is a sign of life, but not one of the next process", () => {
  const lines = [compacts(40), compacts(58), compacts(69), starts(70, a, 2)];
  assert.equal(reported(cluster(lines, [], [])).end, "crashed 58 61.5");
  const atOnce = [compacts(40), compacts(60.5), starts(61.2, a, 2)];
  assert.equal(reported(cluster(atOnce, [], [])).end, "crashed 40 61.2");
});

test("a connection that was lost long before does not end the leadership", () => {
  assert.equal(reported(cluster([starts(70, a, 2)], [loses(50, "EOF")])).end, "crashed 59 60.7");
});

test("a paused leader has not lost the majority, whatever it prints when it runs again", () => {
  const files = cluster([
    compacts(60),
    etcd(75, `${a} stepped down to follower since quorum is not active`),
  ]);
  const { end, standsOut } = reported(files);
  assert.equal(end, "silent 60 60.7");
  assert.match(standsOut, /a fell silent at .*; a prints nothing for 15 s \(a\.log:6\)/);
  assert.deepEqual(foundIn(files), []);
});

test("a leader that prints on while it is missed is not silent", () => {
  const lines = [60, 61, 62, 62.4].map((at) => compacts(at));
  const { end } = reported(cluster([...lines, etcd(75, `${a} became follower at term 3`)]));
  assert.equal(end, "unknown 61 61.5");
});

test("one follower that leaves the last leader does not end it, but two do", () => {
  const asks = (node: string) => [
    follows(node),
    etcd(30, `${node} became pre-candidate at term 2`),
  ];
  const files = { "a.log": wins(1.1, a, 2, b), "b.log": asks(b) };
  assert.equal(reported({ ...files, "c.log": [follows(c)] }).end, null);
  assert.equal(reported({ ...files, "c.log": asks(c) }).end, "unknown 1.1 30");
});

const journal = (at: number, source: string, text: string) =>
  `Mar 02 10:00:${at} host ${source}: ${text}`;

test("a process that systemd saw die was not stopped", () => {
  const kindAfter = (status: string) => {
    const won = journal(10, "etcd[9]", `${a} became leader at term 2`);
    const exited = journal(30, "systemd[1]", `etcd.service: Main process exited, ${status}`);
    return reported({ "host.log": [won, exited] }).end?.split(" ")[0];
  };
  assert.equal(kindAfter("code=killed, status=9/KILL"), "crashed");
  assert.equal(kindAfter("code=killed, status=15/TERM"), "stopped");
});

test("a leader of hashicorp/raft that leads on after it has met a newer term ends with its majority", () => {
  const lines = [
    consul(1.1, 'entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"'),
    consul(5, 'peer has newer term, stopping replication: peer="{Voter n2 10.0.0.2:8300}"'),
    consul(20, "failed to contact: server-id=n2 time=2.5s"),
    consul(20, "failed to contact quorum of nodes, stepping down"),
  ];
  assert.equal(reported({ "one.log": lines }).end, "lostMajority 17 20");
});

test("a log that is read in pieces has the same silent periods as its whole text", async () => {
  const text = textOf([...wins(1.1, a, 2, b), compacts(40), starts(70, a, 2), compacts(80)]);
  async function* pieces() {
    for (let at = 0; at < text.length; at += 50) yield Buffer.from(text.slice(at, at + 50));
  }
  const silences = (await readLogFromChunks(pieces(), "a.log", []))?.document.silences ?? [];
  assert.deepEqual(
    silences.map(({ line, from, to }) => [line, seconds(from), seconds(to)]),
    [
      [2, 1.1, 40],
      [3, 40, 70],
      [4, 70, 80],
      [5, 80, Infinity],
    ],
  );
  assert.deepEqual(lab({ "a.log": text }).view().labLogs[0]?.silences, silences);
});

test("bounds are rounded outwards, and an upper one that is far higher is set apart", () => {
  const bounds = [
    [1346, 2246],
    [5900, 12_100],
    [3, 503],
    [72, 72],
    [1999, null],
    [1500, 3_600_000],
  ] as const;
  assert.deepEqual(
    bounds.map(([min, max]) => formatDurationRange(min, max)),
    [
      "1.3 to 2.3 s",
      "5 to 13 s",
      "at most 0.6 s",
      "0.07 to 0.08 s",
      "at least 1.9 s",
      "at least 1.5 s (at most 60 min)",
    ],
  );
});

const enters = (at: number, host: string, role: string) =>
  consul(at, `entering ${role.toLowerCase()} state: node="Node at ${host}:8300 [${role}]"`);
const missesFirst = (at: number) =>
  consul(at, "heartbeat timeout reached, starting election: last-leader=h1:8300");

test("in an excerpt, the start of a leader that only others name is no sign that it still led", () => {
  const { end } = reported({
    "n1.log": [consul(9, "initial configuration: index=1"), enters(9, "h1", "Follower")],
    "n2.log": [missesFirst(10), enters(10, "h2", "Candidate"), enters(10.1, "h2", "Leader")],
  });
  assert.match(end ?? "", /^unknown \? /);
});

test("if an excerpt begins where a leader meets a newer term, that term may have had a leader", () => {
  const { leaders, leaderless } = reported({
    "n1.log": [
      consul(1, 'peer has newer term, stopping replication: peer="{Voter n2 h2:8300}"'),
      enters(20, "h1", "Candidate"),
      enters(20.1, "h1", "Leader"),
    ],
  });
  assert.match(leaders, /at least 2 leaderships/);
  assert.match(leaderless, /unknown, because the history has a gap/);
});

test("warnings give no end for a leader that only others name", () => {
  const refuses = consul(
    9,
    "rejecting vote request since we have a leader: from=h4:8300 leader=h1:8300",
  );
  const missesNext = consul(
    50,
    "heartbeat timeout reached, starting election: last-leader=h4:8300",
  );
  assert.equal(
    reported({ "n2.log": [refuses, missesFirst(10)], "n3.log": [missesFirst(11), missesNext] }).end,
    null,
  );
});

const losesMajority = (at: number) =>
  consul(at, "failed to contact quorum of nodes, stepping down");

test("a leader that gives up while another one leads is not told as its successor", () => {
  const { leaders } = reported({
    "n1.log": [losesMajority(9), enters(9, "h1", "Follower")],
    "n2.log": [enters(1, "h2", "Candidate"), enters(1.1, "h2", "Leader")],
  });
  assert.match(leaders, /at least 1 leadership \(n2\)/);
});

test("warnings give no time without a leader, because they name the next one late", () => {
  const refuses = (at: number, from: string) =>
    consul(at, `rejecting vote request since we have a leader: from=${from}:8300 leader=h2:8300`);
  const { leaderless } = reported({
    "n1.log": [
      losesMajority(1),
      refuses(50, "h3"),
      consul(90, "heartbeat timeout reached, starting election: last-leader=h2:8300"),
    ],
    "n3.log": [
      refuses(60, "h4"),
      consul(91, "heartbeat timeout reached, starting election: last-leader=h2:8300"),
    ],
  });
  assert.match(leaderless, /leader: unknown/);
});

test("an excerpt that begins with a win may begin in a longer time without a leader", () => {
  const { leaderless } = reported({
    "a.log": [...wins(1, a, 7, b), starts(70, a, 7)],
    "b.log": [loses(60.2, "EOF"), ...wins(61.5, b, 8, c)],
  });
  assert.match(leaderless, /: 1\.3 to .*; another may have been longer\.$/);
});
