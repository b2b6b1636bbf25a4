/** Our own short test, on the stand-in lab. Each test plays fixed seeds. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import {
  labResultOf,
  shortTestName,
  type LabCheckResult,
  type ShortTestRun,
} from "../../../../src/features/go-lab/lab-check/index.ts";
import {
  BuildCache,
  checkLab,
  findGo,
  recordTests,
} from "../../../../src/features/go-lab/index.ts";
import { requireLab } from "../../../../src/features/go-lab/lab/lab.ts";
import { parseFaultScript, scriptText } from "../../../../src/features/go-lab/request/script.ts";
import { seedText, shortTestSeed } from "../../../../src/features/go-lab/request/seed.ts";
import type { SeedEnvironment } from "../../../../src/features/go-lab/search/try-seed.ts";
import { withMistakeAndLogs } from "../../../../src/features/go-lab/short/counterexample.ts";
import {
  generateScript,
  generateTargetedScript,
} from "../../../../src/features/go-lab/short/generate-script.ts";
import {
  createRoundPlayer,
  type PlayedRound,
  type Round,
} from "../../../../src/features/go-lab/short/play-rounds.ts";
import { shrinkRound } from "../../../../src/features/go-lab/short/shrink-round.ts";
import {
  formatRoundSteps,
  readRoundTraces,
} from "../../../../src/features/go-lab/short/round-trace.ts";
import { labResultText } from "../../../../src/features/go-lab/cli/check-report.ts";
import { caseCount } from "../../../support/case-count.ts";
import { checkOf, counterexampleWith, shortRecordOf } from "../unit/lab-check/checks.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";
import { findContradictions } from "./find-contradictions.ts";

const builds = new BuildCache();
const scope = { hasCrashes: true, hasSnapshots: true };
const { signal } = new AbortController();
let [go, root] = ["", ""];
let playerEnvironment: SeedEnvironment;

const variants = raftFileChanges([
  ["Start(command interface{})", "Start(command Command)"],
  ["// Entry is an", "type Command interface{}\n\n$&"],
  ["func (rf *Raft) persist() {", "$&\nif savesNothing { return }"],
  [
    "const heartbeat",
    'var savesNothing = broken == "unsaved:commits-alone" || broken == "unsaved:counts-one-behind"\n\n$&',
  ],
  [
    "rf.sendAll()\n\treturn rf.last()",
    "if savesNothing { rf.matched(rf.me, 0); return rf.last(), rf.currentTerm, true }\n$&",
  ],
  ["count > len(rf.peers)/2", '$& || broken == "unsaved:commits-alone"'],
  ["match >= n", '($& || match == n-1 && broken == "unsaved:counts-one-behind")'],
  ["heartbeat = 20", "heartbeat = 60"],
  ["rand.Intn(80)", "rand.Intn(300)"],
  ["rf.snapshot = args.Data", '$&\nif broken == "empty-snapshot" { rf.snapshot = nil }'],
  [
    "rf.commitIndex, rf.lastApplied = rf.start, rf.start",
    '$&\nif broken == "skips" { rf.lastApplied = rf.last() }\nif broken == "sleeps" { rf.isDead = true }\nif broken == "exits" { os.Exit(12) }\nif broken == "is-killed" { own, _ := os.FindProcess(os.Getpid()); own.Kill() }',
  ],
  ["rf.snapshot = snapshot", 'if broken == "saves-twice" { rf.persist() }\n$&'],
  [
    "if i != rf.me {\n",
    '$&if broken == "sends-later" { go func(i int) { rf.mu.Lock(); rf.send(i); rf.mu.Unlock() }(i); continue }\n',
  ],
  ["\t\tapplyCh <- message\n\t\trf.mu.Lock()", 'if broken == "repeats" { applyCh <- message }\n$&'],
  [
    "func min(",
    'func (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return broken != "empty-snapshot" }\n$&',
  ],
]);

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab(
    [...variants, ["raft/config.go", "Start(command interface{})", "Start(command Command)"]],
    [],
  );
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

function playerWith(bug: string, contract?: string) {
  const environment = {
    ...playerEnvironment.program.environment,
    ...(contract && { RAFTLAB_CONTRACT: contract }),
  };
  return createRoundPlayer(
    {
      ...playerEnvironment,
      program: { ...playerEnvironment.program, environment },
      environment: { RAFT_BREAK: bug },
    },
    signal,
  );
}

function drawnRounds(first: number, faults = scope): readonly Round[] {
  return Array.from({ length: 64 }, (_, at) => ({
    number: first + at,
    script: generateScript(first + at, faults),
  }));
}

function roundOf(text: string): Round {
  return { number: 1, script: parseFaultScript(text) ?? assert.fail(text) };
}

/** One bug may cause several kinds of violation. */
async function firstViolation(
  bug: string,
  kind = "",
  from = 0,
  faults = scope,
): Promise<PlayedRound> {
  for (let first = from; first < from + 2000; first += 64) {
    const last = (await playerWith(bug)(drawnRounds(first, faults))).at(-1);
    if (last?.violation && last.violation.startsWith(kind)) return last;
  }
  return assert.fail(`${bug} does no harm`);
}

function recorded({ number, script }: Round, bug: string) {
  const seed = shortTestSeed(number, scriptText(script));
  return recordTests(
    { folder: playerEnvironment.lab.folder, go, run: "", seed, environment: { RAFT_BREAK: bug } },
    builds,
  );
}

test("a correct Raft passes, and a round is the same alone as after others in one process", async () => {
  const all = await playerWith("")(drawnRounds(0));
  assert.deepEqual([all.length, ...new Set(all.map(({ trace }) => trace.end))], [64, "passed"]);
  for (const round of all.slice(-3)) {
    assert.deepEqual(await playerWith("")([round]), [round]);
    const { exitCode, findings, messages } = await recorded(round, "");
    assert.deepEqual([exitCode, findings, messages], [0, [], round.trace.requests]);
  }
});

for (const [bug, kind, rule] of [
  ["vote-is-saved", "twoLeaders", "vote-is-saved"],
  ["entries-are-saved", "twoCommands", "entries-are-saved"],
  ["leader-commits-own-term", "twoCommands", "leader-commits-own-term"],
  ["reads-below-the-snapshot", "panic", "snapshot-entries-are-not-read"],
  ["applies-under-the-lock", "hang", "no-deadlock"],
  ["empty-snapshot", "wrongSnapshot", undefined],
  ["skips", "outOfOrder", undefined],
  ["exits", "panic", undefined],
] as const) {
  test(`the bug ${bug} causes the violation ${kind}, and its recording shows the same steps`, async () => {
    const round = await firstViolation(bug, kind);
    const [diagnosis] = (await recorded(round, bug)).diagnoses;
    assert.equal(diagnosis?.harm?.kind, kind);
    // Only the recorded run has the last words of a panic.
    const ending = kind === "panic" ? [diagnosis.complaint] : [];
    const violation = { kind, steps: [...formatRoundSteps(round.trace), ...ending] };
    const told = withMistakeAndLogs({ ...diagnosis, harm: violation }, round.trace, undefined);
    // It also shows where the indexes of a panic were set.
    const steps = diagnosis.harm.steps.filter((step) => !/^Node \d sets .* at raft\.go/.test(step));
    assert.deepEqual(steps, told.harm?.steps);
    const rules = [diagnosis.cause?.check, diagnosis.earlier?.check];
    assert(rule === undefined || rules.includes(rule), rules.join());
  });
}

/** Without saves, the table of logs comes from messages. */
const plantedMistakes = [
  "unsaved:commits-alone",
  "unsaved:counts-one-behind",
  "majority-holds-committed",
  "conflict-is-removed",
  "entries-are-saved",
  "vote-for-up-to-date-log",
  "one-vote-per-term",
  "term-survives-crash",
  "reads-below-the-snapshot",
  "applies-under-the-lock",
];

for (const bug of plantedMistakes) {
  test(`no item contradicts itself in random runs with the bug ${bug}`, async () => {
    const faults = bug.startsWith("unsaved:") ? { hasCrashes: false, hasSnapshots: false } : scope;
    const runs: ShortTestRun[] = [];
    for (let first = 0; runs.length < caseCount(12);) {
      const round = await firstViolation(bug, "", first, faults);
      first = round.number + 1;
      const [diagnosis = assert.fail("no diagnosis")] = (await recorded(round, bug)).diagnoses;
      const counterexample = { ...counterexampleWith(null), diagnosis };
      runs.push({ kind: "failed", seed: "", isRead: true, symptom: String(first), counterexample });
    }
    for (const some of [...runs.map((run) => [run]), runs]) {
      const text = labResultText(checkOf([], [], { short: shortRecordOf(some) }), "raft", {
        isVerbose: true,
      });
      assert.match(text, /^1\. .*\n[ >]+1\. /);
      assert.deepEqual(findContradictions(text), [], text);
    }
  });
}

test("a node crashes between two saves, and the trace names their lines", async () => {
  const round = await firstViolation("saves-twice");
  const [diagnosis] = (await recorded(round, "saves-twice")).diagnoses;
  const code = (await readFile(join(playerEnvironment.lab.folder, "raft.go"), "utf8")).split("\n");
  const line = 1 + code.findIndex((each) => each.includes('"saves-twice"'));
  const trace = diagnosis?.harm?.steps.join(" ") ?? "";
  assert(trace.includes(`between its saves at raft.go:${line} and raft.go:${line + 2},`), trace);
});

test("a leader is deposed between its requests to two nodes", async () => {
  const { violation, trace } = await firstViolation("sends-later");
  assert.equal(violation, "twoCommands");
  assert.match(formatRoundSteps(trace).join(" "), /reach node \d just as it sends AppendEntries/);
});

test("the trace says if a node has forgotten its term", async () => {
  const traceOf = async (bug: string) => {
    const played = await playerWith(bug)([roundOf("N3wR1")]);
    return played.flatMap(({ trace }) => formatRoundSteps(trace)).join(" ");
  };
  assert.match(
    await traceOf("term-survives-crash"),
    /is now in term 0, but it was at least in term \d/,
  );
  assert.doesNotMatch(await traceOf(""), /is now in term/);
});

test("the service asks no more than the student's tester", async () => {
  const endOf = async (bug: string, script: string, contract: string) =>
    (await playerWith(bug, contract)([roundOf(script)]))[0]?.trace.end;
  const [lenient, strict, asking] = [
    "0 false false false",
    "0 false true false",
    "0 true false false",
  ];
  assert.equal(await endOf("repeats", "N3E2wS3a", strict), "outOfOrder");
  assert.equal(await endOf("repeats", "N3E2wS3a", lenient), "passed");
  assert.equal(await endOf("repeats", "N3wS3a", strict), "passed");
  assert.equal(await endOf("empty-snapshot", "N3E2wD4S2a", lenient), "wrongSnapshot");
  assert.notEqual(await endOf("empty-snapshot", "N3E2wD4S2a", asking), "wrongSnapshot");
  assert.equal(await endOf("applies-under-the-lock", "N3E2wS4a", "99 false false false"), "passed");
  assert.equal(await endOf("applies-under-the-lock", "N3E2wS4a", "0 false false true"), "passed");
  // The node has saved the snapshot, but has crashed before it could apply it.
  assert.equal(await endOf("", "N3E2wD4S2aHnRS1a", lenient), "passed");
});

test("a lack of progress is no violation", async () => {
  const [round] = await playerWith("sleeps")([roundOf("N3wS1aR2")]);
  assert.deepEqual([round?.trace.end, round?.violation], ["stalled", ""]);
  assert.match(
    round?.trace.lines.at(-1)?.text ?? "",
    /entry \d+ is still not applied by nodes? \d/,
  );
});

test("a call that does not return is no violation if the nodes share a lock", async () => {
  const environment = {
    ...playerEnvironment.program.environment,
    RAFTLAB_SHARES_LOCKS: "true",
    RAFT_BREAK: "applies-under-the-lock",
  };
  const play = createRoundPlayer(
    { ...playerEnvironment, program: { ...playerEnvironment.program, environment } },
    signal,
  );
  const [round] = await play([await firstViolation("applies-under-the-lock")]);
  assert.equal(round?.trace.end, "stalled");
});

test("a program that is killed has not panicked", async () => {
  const [round] = await playerWith("is-killed")([roundOf("N3wS1aR2")]);
  assert.deepEqual(
    [round?.violation, round?.mismatch],
    ["", "its program has ended outside your code"],
  );
});

test("a process that is stopped keeps its finished rounds, and the cut one is no panic", async () => {
  const folder = await mkdtemp(join(root, "rounds-"));
  const stop = new AbortController();
  // No round is endless: the program gives up a round after two minutes of virtual time.
  const slow = Array.from({ length: 63 }, () => roundOf("N5wp99999"));
  const playing = createRoundPlayer(
    { ...playerEnvironment, folder },
    stop.signal,
  )([roundOf("N3w"), ...slow]);
  while ((await readRoundTraces(folder)).length < 2) await setTimeout(10);
  stop.abort();
  const ends = (await playing).map(({ trace }) => trace.end);
  assert.deepEqual(new Set(ends), new Set(["passed"]));
  assert(ends.length <= slow.length, "the process has not been stopped");
});

test("a round that waits for too long is not blamed on a loop", async () => {
  const [round] = await playerWith("")([roundOf("N3wp99999p99999")]);
  assert.match(round?.mismatch ?? "", /^virtual time has ended the test \(deadlock: /);
});

test("shrinking takes away the faults and commands that the violation does not need", async () => {
  const play = playerWith("skips");
  const [found] = await play([roundOf("N5wS3aP1wS2aHp900S1aS1R31")]);
  assert(found?.violation === "outOfOrder" && found.trace.faults === 6);
  const shrunk = (await shrinkRound(found, play, Infinity)) ?? assert.fail("no harm is left");
  assert.deepEqual([shrunk.violation, shrunk.trace.faults], ["outOfOrder", 1]);
  assert(shrunk.script.length <= 6, scriptText(shrunk.script));
});

test("faults that are aimed at a broken rule leave the run as it is until then, and trigger its violation", async () => {
  const play = playerWith("entries-are-saved");
  const [round = assert.fail("not played")] = await play([roundOf("N3wp200S1a")]);
  const [diagnosis] = (await recorded(round, "entries-are-saved")).diagnoses;
  assert(diagnosis?.cause && diagnosis.harm === undefined);
  const moment = 1000 * diagnosis.cause.seconds;
  const aimed = await play(
    Array.from({ length: 64 }, (_, at) => ({
      ...round,
      script: generateTargetedScript(round, moment, at, scope),
    })),
  );
  const until = ({ trace }: PlayedRound) =>
    trace.lines.filter(({ time, kind }) => time < moment - 1 && kind !== "wait");
  for (const each of aimed) assert.deepEqual(until(each), until(round));
  assert.equal(aimed.at(-1)?.violation, "twoCommands");
});

async function checked(
  bug: string,
  isEnough: (result: LabCheckResult) => boolean,
): Promise<LabCheckResult> {
  const { folder } = playerEnvironment.lab;
  const code = await readFile(join(folder, "raft.go"), "utf8");
  await writeFile(
    join(folder, "raft.go"),
    code.replace(/"RAFT_BREAK"\).*/, `"RAFT_BREAK") + "${bug}"`),
  );
  const stopping = new AbortController();
  const end = await checkLab(
    { folder, go, way: "own", millis: 120_000, only: ["TestBasicAgree2B", shortTestName] },
    {
      signal: stopping.signal,
      send(message) {
        if (message.kind === "checking" && isEnough(labResultOf(message.check))) stopping.abort();
      },
    },
  );
  assert(end.kind === "checked");
  return labResultOf(end.check);
}

test("a check proves a bug that the course's test passes, its seed runs again, and after the fix it is gone", async () => {
  const { bugs, parts } = await checked(
    "leader-commits-own-term",
    ({ bugs: [bug], parts: [, part] }) =>
      bug?.kind === "short" &&
      bug.failure.stage === "measured" &&
      bug.failure.diagnosis.harm !== undefined &&
      part?.tests[0]?.hasResult === true,
  );
  assert.equal(parts[1]?.tests[0]?.state, "passed");
  let out = "";
  const terminal = {
    out: (text: string) => void (out += text),
    err() {},
    version: () => Promise.resolve(""),
  };
  const code = await runCommandLine(
    ["record", playerEnvironment.lab.folder, "--virtual", "--seed", bugs[0]?.failure.seed ?? ""],
    terminal,
  );
  assert.equal(code, 1);
  for (const step of bugs[0]?.failure.diagnosis.harm?.steps ?? assert.fail("no harm"))
    assert(out.includes(step), out);
  const mended = await checked("", ({ verdicts }) => verdicts[0]?.kind === "noLongerFails");
  assert.deepEqual([mended.bugs, mended.verdicts[0]?.kind], [[], "noLongerFails"]);
});

test("the seed of a run without progress says which nodes are behind", async () => {
  const { folder } = playerEnvironment.lab;
  const code = await readFile(join(folder, "raft.go"), "utf8");
  await writeFile(
    join(folder, "raft.go"),
    code.replace(/"RAFT_BREAK"\).*/, '"RAFT_BREAK") + "sleeps"'),
  );
  let out = "";
  const terminal = {
    out: (text: string) => void (out += text),
    err() {},
    version: () => Promise.resolve(""),
  };
  const seed = seedText({ ...shortTestSeed(1, "N3wS1aR2"), identity: "2222" });
  const exitCode = await runCommandLine(["record", folder, "--virtual", "--seed", seed], terminal);
  await writeFile(join(folder, "raft.go"), code);
  assert.equal(exitCode, 0, out);
  assert.match(
    out.replaceAll(/\s+/g, " "),
    /stop making progress\. .* still not applied by nodes? \d/,
  );
  assert.doesNotMatch(out, /This seed passes/);
});

test("a lab with which the short test cannot be built keeps its other tests", async () => {
  await writeFile(join(root, "labrpc", "own.go"), "package labrpc\n\nvar raftlabPlaying int\n");
  const { short, parts, bugs } = await checked(
    "",
    (result) => result.parts[1]?.tests[0]?.state === "passed",
  );
  assert.match(short?.misfit ?? "", /^it cannot be built \(.*raftlabPlaying/);
  assert.deepEqual([parts[1]?.tests[0]?.state, bugs], ["passed", []]);
});
