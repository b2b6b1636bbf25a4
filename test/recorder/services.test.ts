/** A sharded service on top of the stand-in Raft, with a controller and two groups. */
import assert from "node:assert/strict";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Builds, findGo, recordTests } from "../../src/sources/go-tests/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";
import { changedLab, inRaft } from "./changed-lab.ts";

const builds = new Builds();
let [root, go] = ["", ""];

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  go = found.path;
  // The saved state also has the index 0 of the snapshot, which would pass for a saved vote for node 0.
  root = await changedLab(
    inRaft([["time.Now().After(rf.deadline)", '$& && (broken == "" || rf.me != 0)']]),
    [],
  );
  await cp(join(import.meta.dirname, "shardkv"), join(root, "shardkv"), { recursive: true });
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

async function record(group: string | undefined, rule = "", run = "TestGroups") {
  const events: TraceEvent[] = [];
  const onEvent = (event: TraceEvent) => void events.push(event);
  const [folder, environment] = [join(root, "shardkv"), { RAFT_BREAK: rule }];
  const options = { folder, run, go, group, environment, onEvent };
  return { ...(await recordTests(options, builds)), events };
}

test("the trace has the nodes and the clients of one group, and no group has a finding", async () => {
  const { exitCode, findings, missing, tests, events } = await record("101");
  assert.deepEqual([exitCode, findings, tests[0]?.outcome], [0, [], "passed"]);
  assert.deepEqual(missing.slice(1), [
    "The run shows group 101. These groups were checked: controller, 100, 101.",
  ]);
  const nodesOf = (kind: string) =>
    events.filter((event) => event.kind === kind).map(({ node }) => node);
  const [, , third] = nodesOf("appeared");
  assert.deepEqual([nodesOf("crashed"), nodesOf("appeared").slice(3)], [[third], [third]]);
  const calls = events.flatMap((event) => (event.kind === "requested" ? event.requests : []));
  // The readers of a trace need each command to be a JSON object.
  assert.deepEqual(
    [...new Set(calls.map(({ command }) => command))].map((command): unknown =>
      JSON.parse(command),
    ),
    ["first2", "second2"].map((key) => ({ Put: `Key: ${key}, Shards: {"a":1}` })),
  );
  assert(events.some((event) => event.kind === "answered" && event.answer.kind === "notLeader"));
});

test("a broken rule is found in every group, at its line in Raft's folder", async () => {
  const groups = new Set<string>();
  const { findings, events } = await record(undefined, "vote-is-saved");
  for (const { text, at, places } of findings.filter(({ code }) => code === "vote-is-saved")) {
    groups.add(text.slice(0, text.indexOf(":")));
    assert.equal(events[at.seq], at);
    assert.equal(places?.[0]?.file, "../raft/raft.go");
  }
  assert.deepEqual([...groups].toSorted(), ["Group 100", "Group 101", "Group controller"]);
});

test("a failed test of the service is not blamed on entries whose applying is not recorded", async () => {
  const { findings, diagnoses } = await record(undefined, "", "TestComplaint");
  assert.deepEqual([findings, diagnoses.length, diagnoses[0]?.cause], [[], 1, null]);
  assert.match(diagnoses[0]?.lastEvents.at(-1) ?? "", /last entry \d+, last message/);
});
