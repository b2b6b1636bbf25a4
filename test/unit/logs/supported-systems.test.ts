import assert from "node:assert/strict";
import { test } from "node:test";
import { runCommandOnFiles } from "../../support/vault-logs.ts";

/** Each line begins with its minute and second. */
function rabbitLog(...lines: readonly string[]): string {
  return lines
    .map(
      (line) =>
        `2026-05-06 09:${line.slice(0, 5)}.100000+00:00 [info] <0.250.0> ${line.slice(6)}\n`,
    )
    .join("");
}

const wins = "RabbitMQ metadata store: candidate -> leader in term: 1 machine version: 2";
const followsA =
  "RabbitMQ metadata store: detected a new leader {rabbitmq_metadata,rabbit@a} in term 1";
const deletes = "Deleting server rabbitmq_metadata and its data directory.";
const down = (node: string) => `node rabbit@${node} down: connection_closed`;

function ledByA(...later: readonly string[]) {
  return {
    "logs/one.log": rabbitLog(`00:01 ${wins}`, "00:02  node           : rabbit@a", ...later),
    "logs/two.log": rabbitLog("00:02  node           : rabbit@b", `00:05 ${followsA}`),
    "logs/three.log": rabbitLog("00:02  node           : rabbit@c", `00:05 ${followsA}`),
  };
}

test("a deleted store of RabbitMQ stays in the history if other nodes have followed its leader", async (t) => {
  const { printed } = await runCommandOnFiles(t, ledByA(`00:31 ${deletes}`), "leaders", "logs");
  assert.match(printed, /one leads +term 1 +was stopped after 30 s/);
});

test("a node of RabbitMQ that has joined is not taken for its leader, even without a banner", async (t) => {
  const log = rabbitLog(`00:01 ${wins}`, `00:04 ${deletes}`, `00:05 ${followsA}`);
  const { printed } = await runCommandOnFiles(t, { "b.log": log }, "leaders", "b.log");
  assert.match(printed, /^Leaders: 1 leadership[^]*rabbit@a leads .*\(as b says\)/);
});

const losses = [
  [
    "both followers",
    [`01:00 ${down("b")}`, `02:00 ${down("c")}`, "02:40 node rabbit@b up"],
    "for 40 s, from 2026-05-06 09:02:00",
  ],
  [
    "both followers for good",
    [`01:00 ${down("b")}`, `02:00 ${down("c")}`],
    "from 2026-05-06 09:02:00 to the end of its log",
  ],
  [
    "one follower at a time",
    [`01:00 ${down("b")}`, "01:30 node rabbit@b up", `02:00 ${down("c")}`],
    undefined,
  ],
  ["a node that is no member", [`01:00 ${down("b")}`, `02:00 ${down("d")}`], undefined],
  [
    "both followers in a shutdown",
    [`01:00 ${down("b")}`, `01:01 ${down("c")}`, "01:02 SIGTERM received - shutting down"],
    undefined,
  ],
] as const;

for (const [what, lines, period] of losses) {
  test(`a leader of RabbitMQ that loses ${what} is ${period ? "" : "not "}reported`, async (t) => {
    const { printed } = await runCommandOnFiles(t, ledByA(...lines), "leaders", "logs");
    assert.match(printed, /one leads +term 1/);
    assert.equal(/without contact with \w+ and \S+ (.*) \(/.exec(printed)?.[1], period);
  });
}

const linesOfSystems = {
  Kafka:
    "[2026-05-06 09:00:00,000] INFO [QuorumController id=1] Becoming the active controller at epoch 4",
  rqlite: "[store] 2026/05/06 09:00:00 this node (ID=1) is now Leader",
  TiKV: '[2026/05/06 09:00:00.000 +00:00] [INFO] [raft.rs:1] ["became leader at term 6"] [term=6] [raft_id=5] [region_id=2]',
  CockroachDB: "I260506 09:00:00.000000 1 raft.go:1 [n1,s1,r4/1:/System] 1 became leader at term 6",
  RabbitMQ: rabbitLog(`00:01 ${wins}`),
};

for (const [system, line] of Object.entries(linesOfSystems)) {
  test(`the text says whether ${system} was never tried with a real cluster, and the JSON does not`, async (t) => {
    const files = { "a.log": `${line}\n` };
    for (const command of ["leaders", "check"]) {
      const { printed } = await runCommandOnFiles(t, files, command, "a.log");
      const named = /^Support for (.*) was checked only against published/m.exec(printed)?.[1];
      assert.equal(named, system === "RabbitMQ" ? undefined : system);
    }
    const json = await runCommandOnFiles(t, files, "leaders", "a.log", "--format=json");
    assert.doesNotMatch(json.printed, /"[^"\n]*published/);
  });
}

test("the lines of an access log are neither understood nor counted as lines about Raft", async (t) => {
  const log = [
    "node 1 becomes leader in term 1",
    'INFO:     192.0.2.2:41006 - "POST /heartbeat HTTP/1.1" 200 OK',
    '192.0.2.2 - - [06/May/2026 09:00:00] "POST /request_vote HTTP/1.1" 200 -',
    'HTTP Request: POST http://node2:8000/vote "HTTP/1.1 200 OK"',
    '[GIN] 2026/05/06 - 09:00:00 | 200 | 1ms | 192.0.2.2 | POST "/vote"',
    "GET /leader 200 0.4 ms - 12",
  ].join("\n");
  const { printed } = await runCommandOnFiles(t, { "a.log": log }, "leaders", "a.log");
  assert.match(printed, /Understood 1 of 1 line about Raft/);
});
