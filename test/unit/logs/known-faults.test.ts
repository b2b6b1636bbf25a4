import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { runCommandOnFiles } from "../../support/vault-logs.ts";

// Each test asserts today's result for a fault under Limits in docs/logs-reference.md. A fix changes both.

async function leadersIn(t: TestContext, ...lines: readonly string[]): Promise<string> {
  const files = { "n1.log": `${lines.join("\n")}\n` };
  return (await runCommandOnFiles(t, files, "leaders", "n1.log")).printed;
}

test("a panic has no time, so it only may have ended a leadership", async (t) => {
  const wins = [
    "raft2026/05/06 09:00:01 INFO: a1 became candidate at term 2",
    "raft2026/05/06 09:00:02 INFO: a1 became leader at term 2",
  ];
  assert.match(await leadersIn(t, ...wins, "panic: boom"), /a1 leads .*may have ended/);
});

test("a Raft that forgets its term when all nodes restart looks like two runs, so a note says both", async (t) => {
  const wins = (leader: string, voter: string) => [
    `${leader} starts election for T1`,
    `${voter} votes for ${leader} in T1`,
    `${leader} becomes leader in T1`,
  ];
  const restart = ["crashes", "restarts"].flatMap((verb) => [0, 1, 2].map((n) => `S${n} ${verb}`));
  const log = [...wins("S0", "S1"), ...restart, ...wins("S1", "S0")].join("\n");
  const { printed } = await runCommandOnFiles(t, { "out.log": `${log}\n` }, "check", "out.log");
  assert.match(printed, /information .* Term 1 is won twice[^]*0 errors, 0 warnings\. Undecided/);
});

test("known fault: an outage of RabbitMQ lasts until a line names a leader", async (t) => {
  const line = (minute: number, text: string) =>
    `2026-05-06 09:0${minute}:00.100000+00:00 [info] <0.250.0> RabbitMQ metadata store: ${text}`;
  const changes = (minute: number, change: string, term: number) =>
    line(minute, `${change} in term: ${term} machine version: 2`);
  // The node follows the leader of term 2 from minute 2 on, but the line that names it is missing.
  const printed = await leadersIn(
    t,
    changes(0, "candidate -> leader", 1),
    changes(1, "leader -> follower", 1),
    changes(2, "follower -> pre_vote", 1),
    changes(2, "pre_vote -> follower", 1),
    changes(9, "candidate -> leader", 2),
  );
  assert.match(printed, /no leader for 480 to 540 s/);
});
