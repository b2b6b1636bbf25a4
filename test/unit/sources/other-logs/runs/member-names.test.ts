import assert from "node:assert/strict";
import { test } from "node:test";
import { clustersIn } from "../../../../../src/sources/other-logs/index.ts";
import { lab } from "../../node-files/lab.ts";
import { a, b, consul, etcd, wins } from "../log-builders.ts";

type Files = Readonly<Record<string, readonly string[]>>;

function folderOf(files: Files) {
  const texts = Object.entries(files).map(([file, lines]) => [file, `${lines.join("\n")}\n`]);
  return lab(Object.fromEntries(texts));
}

function leadersIn(files: Files): readonly string[] {
  const analyses = folderOf(files).leaderAnalyses();
  return analyses.flatMap(({ history }) => history.leaderships.map(({ leader }) => leader));
}

/** What the lines of each cluster say, with the names that the cluster gives its nodes. */
function saidIn(files: Files): string {
  const statements = clustersIn(folderOf(files).view().labLogs).flatMap((each) => each.statements);
  return JSON.stringify(statements.map(({ node, said }) => [node, { ...said, aliases: [] }]));
}

const inFiles = (one: string, other: string) => ({
  [one]: wins(1, a, 2, b),
  [other]: wins(9, b, 3, a),
});

test("a node is called by its file, or by its folder if the files have one name", () => {
  assert.deepEqual(leadersIn(inFiles("logs/n1.log", "logs/n2.txt")), ["n1", "n2"]);
  assert.deepEqual(leadersIn(inFiles("oak/server.log", "elm/out.txt")), ["oak", "elm"]);
  assert.deepEqual(leadersIn(inFiles("oak/log/member.log", "elm/log/member.log")), ["oak", "elm"]);
});

test("a file that tells the program, a role or a date is no name", () => {
  for (const [one, other] of [
    ["server.log", "out.txt"],
    ["etcd.log", "n2.log"],
    ["leader.log", "follower.log"],
    ["2025-03-01.log", "2025-03-02.log"],
  ] as const) {
    assert.deepEqual(leadersIn(inFiles(one, other)), [a, b], one);
  }
});

test("a file with the lines of two nodes is no name, and neither are two files of one node", () => {
  const shared = { "x.log": [...wins(1, a, 2, b), ...wins(5, b, 3, a)], "y.log": wins(9, a, 4, b) };
  assert.deepEqual(leadersIn(shared), [a, b, a]);
  assert.deepEqual(leadersIn({ "x.log": wins(1, a, 2, b), "y.log": wins(9, a, 3, b) }), [a, a]);
});

test("a file does not give its node the name of another member", () => {
  const called = (id: string, name: string) =>
    etcd(
      0,
      `published local member to cluster through raft","local-member-id":"${id}","local-member-attributes":"{Name:${name} ClientURLs:[]}`,
    );
  const files = {
    "m1.log": [called(a, "m0"), ...wins(1, a, 2, b)],
    "m2.log": [called(b, "m1"), ...wins(9, b, 3, a)],
  };
  assert.deepEqual(leadersIn(files), ["m0", "m1"]);
});

const leads = (seconds: number, node: string, term: number) => [
  consul(seconds, `entering candidate state: node="Node at ${node} [Candidate]" term=${term}`),
  consul(seconds, `entering leader state: leader="Node at ${node} [Leader]"`),
];
const [one, two] = ["10.0.0.1:8300", "10.0.0.2:8300"];

test("an id is the node with which a line pairs it, also in the lines of other nodes", () => {
  const said = saidIn({
    "oak.log": [
      consul(
        0,
        `initial configuration: index=1 servers="[{Suffrage:Voter ID:id-1 Address:${one}}]"`,
      ),
      ...leads(1, "id-1", 2),
      consul(2, "initial configuration: index=1"),
      ...leads(2, one, 3),
      consul(3, "added peer, starting replication: peer=id-2"),
      consul(3, `pipelining replication: peer="{Voter id-2 ${two}}"`),
      consul(20, `peer has newer term, stopping replication: peer="{Voter id-2 ${two}}"`),
    ],
    "elm.log": [
      consul(8, `rejecting vote request since we have a leader: from=${one} leader=${one}`),
      ...leads(9, two, 4),
      consul(9, "vote granted: from=id-1 term=4 tally=2"),
    ],
  });
  assert.doesNotMatch(said, /id-\d|10\.0\.0/);
  assert.match(said, /"voter":"oak"/);
  assert.match(said, /elm had a newer term/);
});

test("an id that has two addresses is joined with neither", () => {
  const lists = (address: string) =>
    consul(
      0,
      `initial configuration: index=1 servers="[{Suffrage:Voter ID:s1 Address:${address}}]"`,
    );
  const said = saidIn({
    "oak.log": [lists(one), ...leads(1, one, 2), consul(1, "vote granted: from=s1 term=2")],
    "elm.log": [lists(two), ...leads(9, two, 3)],
  });
  assert.match(said, /"voter":"s1"/);
});

const elected = (seconds: number, host: string) =>
  consul(seconds, `New leader elected: payload=${host}`).replace(".raft", "");

test("a host is the winner that announces it, also if a follower prints it first", () => {
  const files = {
    "a.log": [...leads(1, one, 2), elected(1, "oak"), elected(9, "elm")],
    "b.log": [elected(1, "oak"), ...leads(9, two, 3), elected(9, "elm")],
  };
  assert.deepEqual(leadersIn(files), ["a", "b"]);
  assert.doesNotMatch(saidIn(files), /oak|elm/);
});

test("a leader whose host is known is not taken for the next host, whose log is missing", () => {
  const files = {
    "a.log": [...leads(1, one, 2), elected(1, "oak")],
    "b.log": [
      consul(0, `entering follower state: follower="Node at ${two} [Follower]"`),
      elected(1.1, "oak"),
      elected(9, "ash"),
    ],
  };
  assert.deepEqual(leadersIn(files), ["a", "ash"]);
});

test("a host that a leader names long after its win is not that leader", () => {
  assert.match(saidIn({ "consul.log": [...leads(1, one, 2), elected(30, "elm")] }), /elm/);
});

test("a server of NATS has one name, though the lines of its groups have an id", () => {
  const line = (second: number, text: string) => `[7] 2025/03/02 10:15:0${second}.000000 ${text}`;
  const lines = [
    line(1, "[INF] Starting nats-server"),
    line(1, "[INF]   Name:     oak"),
    line(2, "[DBG] RAFT [AAAA1111 - _meta_] Switching to leader state"),
  ];
  assert.deepEqual(leadersIn({ "nats.log": lines }), ["oak"]);
});

test("Consul's line about a new server joins its name and its address", () => {
  const server = (seconds: number, text: string) => consul(seconds, text).replace(".raft:", ":");
  const lines = [
    server(0, 'Adding LAN server: server="oak (Addr: tcp/10.0.0.2:8300) (DC: dc1)"'),
    consul(1, 'entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader='),
    server(2, "New leader elected: payload=oak"),
  ];
  assert.deepEqual(leadersIn({ "consul.log": lines }), ["10.0.0.2:8300"]);
});
