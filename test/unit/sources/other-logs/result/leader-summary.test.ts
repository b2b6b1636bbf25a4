import assert from "node:assert/strict";
import { test } from "node:test";
import {
  formatLeaderChangeClue,
  summarizeLeaders,
} from "../../../../../src/sources/other-logs/index.ts";
import { lab } from "../../node-files/lab.ts";
import { a, b, c, consul, formsOfWins, etcd, foundIn, wins } from "../log-builders.ts";

type Files = Readonly<Record<string, readonly string[]>>;

function reported(files: Files) {
  const texts = Object.entries(files).map(([file, lines]) => [file, `${lines.join("\n")}\n`]);
  const analyses = lab(Object.fromEntries(texts), formsOfWins).leaderAnalyses();
  const clues = analyses.flatMap((each) =>
    each.clues.flat().map((sign) => formatLeaderChangeClue(sign)),
  );
  return { ...summarizeLeaders(analyses), clues };
}

const times = (count: number) => Array.from({ length: count }, (_, at) => at);
const clock = (seconds: number) =>
  new Date(Date.UTC(2025, 2, 2, 10, 0, 0, seconds * 1000)).toISOString();

// These two are the forms of etcd 3.4: its raft library prints whole seconds, and its server fractions.
const raft = (seconds: number, text: string) =>
  `raft2025/03/02 ${clock(seconds).slice(11, 19)} INFO: ${text}`;
const server = (seconds: number, text: string) =>
  `2025-03-02 ${clock(seconds).slice(11, 23)}000 W | ${text}`;

const leads = (seconds: number, node: string, term: number) =>
  ["candidate", "leader"].map((role) => raft(seconds, `${node} became ${role} at term ${term}`));
const elected = (seconds: number, node: string, leader: string, term: number) =>
  raft(seconds, `raft.node: ${node} elected leader ${leader} at term ${term}`);
const lost = (seconds: number, node: string, leader: string, term: number) =>
  raft(seconds, `raft.node: ${node} lost leader ${leader} at term ${term}`);
const inactive = (seconds: number, peer: string) =>
  server(seconds, `rafthttp: peer ${peer} became inactive (message send to peer failed)`);

const paused = {
  "a.log": [
    ...leads(1, a, 2),
    raft(24, `${a} became follower at term 3`),
    raft(24, `raft.node: ${a} changed leader from ${a} to ${b} at term 3`),
    server(
      24.4,
      `etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 15.2s, to ${b})`,
    ),
  ],
  "b.log": [elected(1, b, a, 2), ...leads(10, b, 3), inactive(13.9, a)],
};

test("a paused leader is told with the delay that it reports afterwards", () => {
  assert.deepEqual(reported(paused), {
    leaders:
      "Leaders: 2 leaderships (a and b) in 23 s of Raft lines, from 2025-03-02 10:00:01 to 10:00:24.",
    leaderless:
      "Longest time without a leader: at most 10 s, until 2025-03-02 10:00:10, after a fell silent.",
    standsOut:
      "Stands out: a fell silent by 2025-03-02 10:00:10; at about that time: a is 15 s late with a heartbeat (a.log:5).",
    clues: [
      "at about that time: a is 15 s late with a heartbeat (a.log:5)",
      "at about that time: b loses contact with a (b.log:4)",
    ],
  });
});

const withoutMajority = [
  ...leads(1, a, 2),
  inactive(9.1, b),
  inactive(9.2, c),
  raft(10, `${a} stepped down to follower since quorum is not active`),
  raft(10, `${a} became follower at term 2`),
  lost(10, a, a, 2),
  ...times(13).map((at) => raft(20 + 10 * at, `${a} became candidate at term ${3 + at}`)),
  raft(144, `${a} became leader at term 15`),
];

test("a leader that loses its majority is told with the lost connections, and the time without a leader", () => {
  const { leaderless, standsOut, clues } = reported({ "a.log": withoutMajority });
  assert.equal(
    leaderless,
    `Longest time without a leader: 133 to 144 s, until 2025-03-02 10:02:24, as far as ${a} knew; other nodes may have had one.`,
  );
  assert.match(
    standsOut,
    /knows no leader for 133 to 144 s, .* after \w+ lost the majority; before it: /,
  );
  assert.deepEqual(clues, [
    `before it: ${a} loses contact with ${c} (a.log:4)`,
    `before it: ${a} loses contact with ${b} (a.log:3)`,
  ]);
});

test("a node that comes back and refuses the last try does not explain the tries before", () => {
  const refusal = `${b} [logterm: 2, index: 9, vote: 0] ignored MsgVote from ${a} [logterm: 2, index: 9] at term 2: lease is not expired`;
  const found = foundIn({
    "a.log": withoutMajority,
    "b.log": [elected(1, b, a, 2), raft(141, refusal)],
  });
  assert.deepEqual(
    found.map(({ code }) => code),
    ["lost-majority", "elections-without-leader"],
  );
  assert.match(
    found[1]?.message ?? "",
    /for 120 s, .* No recognised line shows a reply before the last tries\./,
  );
});

test("a leader that is stopped is told with its signal, and not with the connections that it closes", () => {
  const lines = [
    ...leads(1, a, 2),
    server(8.1, "pkg/osutil: received terminated signal, shutting down..."),
    elected(8, a, b, 3),
    inactive(8.3, b),
  ];
  assert.deepEqual(reported({ "a.log": lines }).clues, [`before it: ${a} stops (a.log:3)`]);
});

test("the log of a node that was down cannot show the time without a leader", () => {
  const start = raft(
    200,
    `newRaft ${b} [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]`,
  );
  const lines = [
    elected(1, b, a, 2),
    start,
    raft(201, `${b} became candidate at term 3`),
    raft(203, `${b} became leader at term 3`),
  ];
  const { leaderless, standsOut } = reported({ "b.log": lines });
  assert.match(leaderless, /: unknown, because the (?:lines do not show when|history has a gap)/);
  assert.match(standsOut, /starts again at 2025-03-02 10:03:20 \(b\.log:2\)/);
});

test("one node that is cut off is no time without a leader, if the leader leads on", () => {
  const asks = times(20).map((at) => etcd(10 + 10 * at, `${b} became pre-candidate at term 2`));
  const follows = (seconds: number) =>
    etcd(seconds, `raft.node: ${b} elected leader ${a} at term 2`);
  const { leaderless, standsOut } = reported({
    "a.log": wins(0, a, 2, b),
    "b.log": [follows(0.1), ...asks, follows(210)],
  });
  assert.equal(leaderless, "Longest time without a leader: no line shows such a period.");
  assert.match(standsOut, /^Stands out: b knows no leader for 200 s/);
});

test("a follower that never prints its leader has no time without one", () => {
  const node = 'node="Node at 10.0.0.3:8300';
  const lines = times(8).flatMap((at) => [
    consul(
      12 * at,
      `heartbeat timeout reached, starting election: last-leader=10.0.0.${1 + (at % 2)}:8300`,
    ),
    consul(12 * at, `entering candidate state: ${node} [Candidate]" term=${3 + at}`),
    consul(12 * at + 1, `entering follower state: ${node} [Follower]" leader=`),
  ]);
  const { leaderless, clues } = reported({ "three.log": lines });
  assert.match(leaderless, /: unknown, because the log ends without a known leader/);
  assert.equal(clues[0], "before it: 10.0.0.3:8300 hears nothing from 10.0.0.1:8300 (three.log:1)");
});

test("a student's time without a leader is told only if wins are described, and no term is missing", () => {
  const line = (seconds: number, words: string) => `${clock(seconds).slice(11, 23)} ${words}`;
  const run = (term: number) => [
    line(0, "S0 starts election for term 1"),
    line(0.01, "S0 becomes leader in term 1"),
    line(3, "S1 starts election for term 2"),
    line(5, `S2 starts election for term ${term}`),
    line(5.5, `S2 becomes leader in term ${term}`),
  ];
  assert.match(reported({ "out.log": run(3) }).leaderless, /: 0\.5 to 5\.5 s, until 10:00:05/);
  assert.match(reported({ "out.log": run(9) }).leaderless, /: unknown, because/);
  const withoutTimes = run(3).map((each) => each.slice(13));
  assert.match(reported({ "out.log": withoutTimes }).leaderless, /because the lines have no time/);
});

const tikv = (seconds: number, text: string) =>
  `[2025/03/02 ${clock(seconds).slice(11, 23)} +00:00] [INFO] [raft.rs:10] ${text}`;
const region = (seconds: number, id: number, text: string) =>
  tikv(seconds, `["${text}"] [raft_id=${id + 1}] [region_id=${id}]`);

test("the result for many Raft groups names the one that stands out, with the health warnings of their process", () => {
  const lines = [
    ...[10, 20, 30].map((id) => region(0, id, "became leader at term 6")),
    tikv(
      50,
      '["[store 1] handle 9 pending peers include 4 ready, 0 entries, 8 messages and 0 snapshots"] [takes=12400]',
    ),
    region(51, 20, "became follower at term 7"),
  ];
  const { leaders, standsOut } = reported({ "tikv.log": lines });
  assert.match(leaders, /^Leaders: (?:at least )?3 leaderships of 3 Raft groups in 51 s /);
  assert.match(
    standsOut,
    /in "region 20", .*before it: 21 has taken 12 s for one step of its work \(tikv\.log:4\)/,
  );
});

test("frequent changes are told with their commonest sign, but an old complaint is none", () => {
  const slow = (seconds: number) => etcd(seconds, 'slow fdatasync","took":"2.5s');
  const lines = (before: number) =>
    times(7).flatMap((at) => [
      slow(100 * at + 100 - before),
      ...wins(100 * at + 100, a, 2 + at, b),
    ]);
  assert.equal(
    reported({ "a.log": lines(3) }).standsOut,
    "Stands out: a new leadership begins every 100 s on average; at 6 changes the log shows a slow disk (first at a.log:5).",
  );
  assert.deepEqual(reported({ "a.log": lines(50) }).clues, []);
});

test("of a test that is run several times, the result names the run that has failed", () => {
  const run = (end: string) => [
    "Test (3A): initial election ...",
    "S0 starts election for term 1",
    "S0 becomes leader in term 1",
    end,
  ];
  const lines = [
    ...run("  ... Passed --   3.0  3   58"),
    ...run("--- FAIL: TestInitialElection3A (3.02s)"),
  ];
  assert.match(
    reported({ "out.log": lines }).standsOut,
    /^Stands out: in "initial election \(3A\), from out\.log:5", the test has failed/,
  );
});

test("followers that come back may elect a leader in a low term, and it is still the same run", () => {
  const start = (seconds: number, node: string, term: number) => [
    raft(seconds, `${node} became follower at term ${term}`),
    raft(
      seconds,
      `newRaft ${node} [peers: [], term: ${term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`,
    ),
  ];
  const votes = raft(
    141,
    `${c} [logterm: 2, index: 9, vote: 0] cast MsgVote for ${b} [logterm: 2, index: 9] at term 3`,
  );
  const { leaders, leaderless } = reported({
    "a.log": [...start(0, a, 0), ...withoutMajority.slice(0, -1), elected(143, a, b, 16)],
    "b.log": [
      ...start(0, b, 0),
      elected(1, b, a, 2),
      ...start(140, b, 2),
      ...leads(141, b, 3),
      raft(141, `${b} became follower at term 15`),
      ...leads(143, b, 16),
    ],
    "c.log": [
      ...start(0, c, 0),
      elected(1, c, a, 2),
      ...start(140, c, 2),
      votes,
      elected(141, c, b, 3),
    ],
  });
  assert.match(leaders, /^Leaders: 3 leaderships \(\w+ and \w+\) in 143 s /);
  assert.match(
    leaderless,
    /: 130 to 141 s, until 2025-03-02 10:02:21, after a lost the majority\.$/,
  );
});

test("a log that ends in an election gives no all-clear", () => {
  const lines = [...wins(1, a, 2, b), etcd(30, `${a} became candidate at term 3`)];
  assert.match(
    reported({ "a.log": lines }).leaderless,
    /unknown, because the log ends without a known leader, from 2025-03-02 10:00:30/,
  );
});

test("nobody leads between a leader that gives up and the winner of the next term, though no line is printed", () => {
  const until = (term: number) => {
    const lines = [...wins(1, a, 2, b), etcd(10, `${a} became follower at term 2`)];
    return reported({ "a.log": lines, "b.log": wins(550, b, term, a) }).leaderless;
  };
  assert.match(until(3), / 539 (?:to 550 )?s, until 2025-03-02 10:09:10/);
  assert.doesNotMatch(until(5), /5\d\d s/);
});

test("Consul and Nomad in one journal are two Raft groups of one run", () => {
  const win = (port: number) =>
    consul(1, `entering leader state: leader="Node at a:${port} [Leader]"`);
  const lines = [win(8300), win(4647).replace("agent.server", "nomad")];
  assert.match(
    reported({ "journal.log": lines }).leaders,
    /^Leaders: 2 leaderships of 2 Raft groups/,
  );
});

test("the log of a follower that votes in each term counts the elections exactly", () => {
  const entry = "[logterm: 1, index: 1";
  const lines = [2, 3].flatMap((term) => [
    etcd(term, `${a} ${entry}, vote: 0] cast MsgVote for ${b} ${entry}] at term ${term}`),
    etcd(term, `${a} glorps the leader of term ${term}`),
  ]);
  const [analysis] = lab({ "a.log": `${lines.join("\n")}\n` }).leaderAnalyses();
  assert.deepEqual(
    [analysis?.history.elections, analysis?.history.isAtLeast.elections],
    [2, false],
  );
});
