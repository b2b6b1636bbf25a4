/** A sharded service on top of the stand-in Raft, with a controller and two groups. */
import assert from "node:assert/strict";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const builds = new BuildCache();
let [root, go] = ["", ""];

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  go = found.path;
  // The saved state also has the index 0 of the snapshot, which would pass for a saved vote for node 0.
  root = await changedLab(
    raftFileChanges([
      [
        "rf.persister.Save(text.Bytes(), rf.snapshot)",
        'if broken == "saves-in-its-own-way" {\ntext.Reset()\ntext.WriteString("{}")\n}\n$&',
      ],
      ["time.Now().After(rf.deadline)", '$& && (broken == "" || rf.me != 0)'],
      [
        "Command: entry.Command, CommandIndex: rf.lastApplied}",
        `$&
        if broken == "skips-an-entry" && rf.me == 0 && rf.lastApplied == 2 {
          continue
        }
        if broken == "applies-another" && rf.me == 0 {
          message.Command = struct{ Key string }{"other"}
          rf.mu.Unlock()
          applyCh <- message
          rf.mu.Lock()
          message.Command = entry.Command
        }`,
      ],
    ]),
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
  assert.equal(new Set(nodesOf("applied")).size, 3);
  assert.equal(new Set(nodesOf("saved")).size, 3);
});

test("a broken rule is found in every group, at its handler in Raft's folder", async () => {
  const groups = new Set<string>();
  const { findings, events } = await record(undefined, "vote-is-saved");
  for (const { text, at, places } of findings.filter(({ code }) => code === "vote-is-saved")) {
    groups.add(text.slice(0, text.indexOf(":")));
    assert.equal(events[at.seq], at);
    assert.equal(places?.[0]?.file, "../raft/raft.go");
  }
  assert.deepEqual([...groups].toSorted(), ["Group 100", "Group 101", "Group controller"]);
});

test("a failed test of the service is not blamed on entries that are applied", async () => {
  const { findings, diagnoses } = await record(undefined, "", "TestComplaint");
  assert.deepEqual([findings, diagnoses.length, diagnoses[0]?.cause], [[], 1, null]);
  assert.match(diagnoses[0]?.lastEvents.at(-1) ?? "", /last entry \d+, last applied [1-9]/);
});

test("entries that are not saved are found, although clients repeat their commands", async () => {
  const { findings } = await record(undefined, "entries-are-saved", "TestPut");
  assert.match(
    findings.find(({ code }) => code === "entries-are-saved")?.text ?? "",
    /^Group 10[01]: node \d says that it holds entry \d+ from node \d, but it has saved only /,
  );
});

test("a saved log that cannot be read is said not to be checked", async () => {
  const { findings, coverage } = await record(undefined, "saves-in-its-own-way", "TestPut");
  assert.deepEqual(findings, []);
  const reasons = coverage.unjudged.map(({ text }) => text);
  assert.match(reasons.join("\n"), /could not decode a saved state/);
});

test("a command that a node does not apply is a hint if the test fails", async () => {
  const { diagnoses, findings } = await record(undefined, "skips-an-entry", "TestSkipped");
  assert.match(
    diagnoses[0]?.cause?.text ?? "",
    /^Group 100: node 0 applies entry 3 right after entry 1,/,
  );
  assert.deepEqual(
    findings.map(({ certainty }) => certainty),
    ["likely"],
  );
});

test("two nodes that apply different commands at one index are found", async () => {
  const { findings } = await record(undefined, "applies-another", "TestPut");
  const texts = findings.map(({ code, text }) => `${code} ${text}`);
  assert(
    texts.every((text) => text.startsWith("applied-is-the-same Group 101:")),
    texts.join(),
  );
  assert.match(texts[0] ?? "", /\{Key: other\}/);
  assert.match(texts[0] ?? "", /\{Key: first\}/);
});

async function hang(group: string, rule: string, run: string) {
  const { diagnoses, exitCode } = await record(group, rule, run);
  const { text = "", places = [] } = diagnoses[0]?.cause ?? {};
  assert.equal(exitCode, 1);
  assert.match(diagnoses[0]?.complaint ?? "", /^a hanging node, so Raft Lab stopped it/);
  return {
    text: text.replaceAll(/:\d+/g, "").replace(/node \d/, "node N"),
    places: places.map(({ file, code }) => `${file} ${code}`),
  };
}

// These tests mostly wait.
describe("a node that hangs ends the test", { concurrency: true }, () => {
  test("a circle through the locks of Raft and of the service, in a group that is not shown", async () => {
    assert.deepEqual(await hang("100", "applies-under-the-lock", "TestFlood"), {
      text: "Group 101: node N hangs: apply (raft.go) sends on applyCh with the lock held, while Start (raft.go) waits for it; the service cannot read applyCh, because startServer (server.go) waits for the lock that Flood (server.go) holds during this call",
      places: [
        "../raft/raft.go applyCh <- message",
        "../raft/raft.go rf.mu.Lock()",
        'server.go s.Start(Op{Key: "flood"})',
        "server.go s.mu.Lock()",
      ],
    });
  });

  test("a send to a handler under the lock of the service, while Raft goes on", async () => {
    assert.deepEqual(await hang("101", "", "TestAwait"), {
      text: "Group 101: node N hangs: startServer (server.go) sends on done with the lock held, while Await (server.go) waits for it",
      places: ["server.go s.done <- true", "server.go s.mu.Lock()"],
    });
  });
});
