/** Bugs that need a paused goroutine or a demanding service. One build has them all, and each test plays fixed seeds. */
import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import { requireLab } from "../../../../src/features/go-lab/lab/lab.ts";
import {
  parseFaultScript,
  scriptText,
  type FaultScript,
} from "../../../../src/features/go-lab/request/script.ts";
import { shortTestSeed } from "../../../../src/features/go-lab/request/seed.ts";
import type { SeedEnvironment } from "../../../../src/features/go-lab/search/try-seed.ts";
import {
  createRoundPlayer,
  type Round,
} from "../../../../src/features/go-lab/short/play-rounds.ts";
import {
  exampleScriptsIn,
  exampleScriptsToRecord,
} from "../../../../src/features/go-lab/short/example-scripts.ts";
import { formatRoundSteps } from "../../../../src/features/go-lab/short/round-trace.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const builds = new BuildCache();
const scope = { hasCrashes: true, hasSnapshots: true };
const [strict, lenient] = ["0 false true false", "0 false false false"];
let [go, root] = ["", ""];
let playerEnvironment: SeedEnvironment;

const variants = raftFileChanges([
  ["heartbeat = 20", "heartbeat = 60"],
  ["rand.Intn(80)", "rand.Intn(300)"],
  [
    "(int, int, bool) {\n",
    `$&if broken == "checks-before-it-locks" {
      if term, isLeader := rf.GetState(); !isLeader { return -1, term, false }
      rf.mu.Lock() // checks-before-it-locks
      defer rf.mu.Unlock()
      rf.log = append(rf.log[:len(rf.log):len(rf.log)], Entry{rf.currentTerm, command})
      rf.persist()
      return rf.last(), rf.currentTerm, true
    }
    if broken == "takes-only-numbers" { _ = command.(int) }
    `,
  ],
  [
    "return rf.last(), rf.currentTerm, true\n}",
    `if broken == "reads-the-index-later" {
      rf.mu.Unlock()
      rf.mu.Lock() // reads-the-index-later
    }
    $&`,
  ],
  [
    "\t\tapplyCh <- message\n\t\trf.mu.Lock()",
    `if broken == "entries-race" || broken == "snapshot-races" && message.SnapshotValid {
      go func() { applyCh <- message }() // entries-race // snapshot-races
      time.Sleep(heartbeat)
      rf.mu.Lock()
      continue
    }
    if broken == "cuts-the-snapshot" && message.SnapshotValid { message.Snapshot = message.Snapshot[:8] }
    if broken == "has-own-messages" && message.CommandIndex == 1 { message.CommandValid = false }
    $&`,
  ],
  ["rf.termAt(index) == term {", '(rf.termAt(index) == term || broken == "keeps-the-tail") {'],
  ["go rf.tick()", 'if broken == "needs-its-tester" { (*Raft)(nil).wait() }\n$&'],
  [
    'if !rf.peers[i].Call("Raft.AppendEntries", &args, &reply) {',
    'sent := time.Now()\n$&\nif broken == "expects-quick-losses" && time.Since(sent) > time.Second { panic("late") }',
  ],
]);

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab(variants, []);
  const lab = await requireLab(join(root, "raft"));
  const build = await builds.virtualFor(lab, { folder: lab.folder, go, run: "." });
  assert(build.kind === "ready");
  assert.deepEqual(build.program.short, { kind: "built", hasSnapshots: true });
  playerEnvironment = { lab, program: build.program, environment: {}, folder: root };
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

/** The first round that fails, or else the last one. */
async function lastRound(bug: string, scripts: readonly FaultScript[], contract = strict) {
  const environment = {
    ...playerEnvironment.program.environment,
    RAFTLAB_CONTRACT: contract,
    RAFT_BREAK: bug,
  };
  const play = createRoundPlayer(
    { ...playerEnvironment, program: { ...playerEnvironment.program, environment } },
    new AbortController().signal,
  );
  const played = await play(scripts.map((script, number) => ({ script, number })));
  return played.at(-1) ?? assert.fail("not played");
}

function scriptOf(text: string): FaultScript {
  return parseFaultScript(text) ?? assert.fail(text);
}

function recorded({ number, script }: Round, bug: string) {
  const seed = shortTestSeed(number, scriptText(script));
  return recordTests(
    { folder: playerEnvironment.lab.folder, go, run: "", seed, environment: { RAFT_BREAK: bug } },
    builds,
  );
}

const eachExampleTwice = [...exampleScriptsIn(scope), ...exampleScriptsIn(scope)];

for (const [bug, kind, action] of [
  ["checks-before-it-locks", "twoCommands", "locks"],
  ["reads-the-index-later", "wrongIndex", "locks"],
  ["entries-race", "outOfOrder", "sends on applyCh"],
  ["snapshot-races", "outOfOrder", "sends on applyCh"],
] as const) {
  test(`an example script shows the bug ${bug}, and names the line of the pause`, async () => {
    const pausing = eachExampleTwice.filter((example) => /[BC]/.test(scriptText(example)));
    const round = await lastRound(bug, pausing);
    assert.equal(round.violation, kind);
    const code = (await readFile(join(playerEnvironment.lab.folder, "raft.go"), "utf8")).split(
      "\n",
    );
    const line = 1 + code.findIndex((each) => each.includes(`// ${bug}`));
    const [diagnosis] = (await recorded(round, bug)).diagnoses;
    const trace = diagnosis?.harm?.steps.join(" ") ?? "";
    assert(trace.includes(`is paused before it ${action} at raft.go:${line}.`), trace);
  });
}

test("a correct Raft breaks no rule while a goroutine is paused, however long", async () => {
  for (const text of ["N3wB1S1p3500", "N3wS1F2P1wS1cHp3500", "N3E2wC4S3p3500"]) {
    const round = await lastRound("", [scriptOf(text)]);
    assert.match(formatRoundSteps(round.trace).join(" "), /is paused .* goes on/);
    const { exitCode, findings } = await recorded(round, "");
    assert.deepEqual([round.trace.end, exitCode, findings], ["passed", 0, []]);
  }
});

test("the rules see a conflicting tail behind a snapshot in its example script", async () => {
  const round = await lastRound("keeps-the-tail", exampleScriptsToRecord(scope));
  const [diagnosis] = (await recorded(round, "keeps-the-tail")).diagnoses;
  assert.equal(diagnosis?.cause?.isHint, false);
  assert.match(diagnosis.cause.text, /snapshot/);
  assert.equal(diagnosis.cause.places[0]?.function, "cut");
  assert.deepEqual((await recorded(round, "")).findings, []);
});

test("a snapshot without its commands is wrong only if the tester decodes them", async () => {
  const scripts = [scriptOf("N3E2wD4S2a")];
  assert.equal((await lastRound("cuts-the-snapshot", scripts)).trace.end, "wrongSnapshot");
  assert.equal((await lastRound("cuts-the-snapshot", scripts, lenient)).trace.end, "passed");
});

test("with long delays, a lost call fails only after seconds", async () => {
  const violationOf = async (text: string) =>
    (await lastRound("expects-quick-losses", [scriptOf(text)])).violation;
  assert.match(await violationOf("N3W7000wP1p3000"), /^panic/);
  assert.equal(await violationOf("N3wP1p3000"), "");
});

test("a Raft that may be correct under its own tester is not reported", async () => {
  for (const [variant, why] of [
    ["takes-only-numbers", /does not accept strings/],
    ["has-own-messages", /neither a command nor a snapshot/],
    ["needs-its-tester", /nil pointer/],
  ] as const) {
    const { violation, mismatch } = await lastRound(variant, [scriptOf("N3wS2a")]);
    assert.equal(violation, "");
    assert.match(mismatch, why);
  }
});

test("a counterexample has the wrong vote before the election, with its line, and ends with the logs", async () => {
  const bug = "vote-for-up-to-date-log";
  const round = await lastRound(
    bug,
    Array.from({ length: 32 }, () => scriptOf("N3wL2S1cP1wS1c")),
  );
  const [diagnosis] = (await recorded(round, bug)).diagnoses;
  const { steps, mistake, logs } = diagnosis?.harm ?? assert.fail("no counterexample");
  assert.equal(mistake?.place?.function, "RequestVote");
  assert.match(steps.slice(mistake.step).join("\n"), /^Node \d votes for .*\nNode \d leads term/);
  const commands = logs?.nodes.map(({ entries }) => entries.map(({ command }) => command).join());
  assert.deepEqual(commands?.toSorted(), ["A", "B", "B"]);
});
