/**
 * Searches the stand-in lab for failures in virtual time. A search of one test on one core, from a given
 * number on, always tries the same seeds. The searches share one build, because a variable of the environment
 * chooses the bug.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { recordingText } from "../../../../src/features/go-lab/cli/recording-report.ts";
import { Run } from "../../../../src/run/index.ts";
import {
  BuildCache,
  findGo,
  hasFailureOrBrokenRule,
  parseSeed,
  recordingSource,
  recordTests,
  seedText,
  virtualSource,
  type RecordingMessage,
  type SeedRunResult,
  type SeedSearchOptions,
  type VirtualOutcome,
  type VirtualRunMessage,
  type VirtualTask,
} from "../../../../src/features/go-lab/index.ts";
import { requireLab } from "../../../../src/features/go-lab/lab/lab.ts";
import { runSeed } from "../../../../src/features/go-lab/running/virtual-program.ts";
import { RecordingBudget } from "../../../../src/features/go-lab/search/recording-budget.ts";
import { TestScheduler } from "../../../../src/features/go-lab/search/test-scheduler.ts";
import { openRun } from "../../../../src/sources/saved/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { changedLab, type Change } from "./changed-lab.ts";
import { commandFile } from "../../../support/entry-points.ts";

/** For each bug that our Raft can have: the test that shows it, and the rule if that has another name. */
const bugs: Readonly<Record<string, readonly [test: string, rule?: string]>> = {
  "one-vote-per-term": ["TestManyElections2A"],
  "vote-is-saved": ["TestManyElections2A"],
  "vote-for-up-to-date-log": ["TestBehind2B"],
  "old-terms-are-refused": ["TestRejoin2B"],
  "term-survives-crash": ["TestRestart2C"],
  "leader-has-majority": ["TestManyElections2A"],
  "conflict-is-removed": ["TestRejoin2B"],
  "late-request-keeps-log": ["TestManyCommands2C"],
  "entries-are-saved": ["TestBasicAgree2B"],
  "majority-holds-committed": ["TestBasicAgree2B"],
  "leader-commits-own-term": ["TestOldEntry2C"],
  "refusal-has-reason": ["TestManyElections2A"],
  "reads-below-the-snapshot": ["TestSnapshot2D", "snapshot-entries-are-not-read"],
  "applies-under-the-lock": ["TestSnapshot2D", "no-deadlock"],
};

/** These tests pass with any seed and on any machine, because they expect nothing of the nodes. */
const idleTests: Change = [
  "raft/test_test.go",
  "func TestSnapshot2D",
  `func TestIdle(t *testing.T) {
	makeCluster(t, 3, true, false)
	time.Sleep(5 * electionTime)
}

func TestIdleAgain(t *testing.T) {
	makeCluster(t, 3, true, false)
	time.Sleep(5 * electionTime)
}

$&`,
];

const builds = new BuildCache();
let [go, root, lab] = ["", "", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  // The runs of a folder are remembered, so a new folder has none.
  const givesUp =
    'func TestGivesUp(t *testing.T) {\nmakeCluster(t, 3, true, false)\nt.Fatal("one(1) failed to reach agreement")\n}\n\n$&';
  root = await changedLab([["raft/test_test.go", "func TestSnapshot2D", givesUp], idleTests], []);
  lab = join(root, "raft");
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

function searchOf(seeds: number, more: Partial<SeedSearchOptions> = {}): VirtualTask["aim"] {
  const search = { seeds, millis: Number.POSITIVE_INFINITY, first: 1, atOnce: 1, ...more };
  return { kind: "search", search };
}

function seedOf(text: string): VirtualTask["aim"] {
  return { kind: "seed", seed: parseSeed(text) ?? assert.fail(text) };
}

async function ran(
  run: string,
  bug: string,
  aim: VirtualTask["aim"],
  more: Partial<VirtualTask> & { readonly signal?: AbortSignal } = {},
) {
  const { signal = new AbortController().signal, ...rest } = more;
  const messages: VirtualRunMessage[] = [];
  const environment = { RAFT_BREAK: bug };
  const task = {
    folder: lab,
    go,
    run,
    aim,
    environment,
    onMessage: (each: VirtualRunMessage) => messages.push(each),
  };
  const result = await new Run(virtualSource({ ...task, ...rest }, builds)).start(signal);
  assert(result.kind === "ran", JSON.stringify(result));
  return { ...result, messages };
}

function aboutOf({ notices }: VirtualOutcome): readonly string[] {
  return notices.map(({ about }) => about);
}

function textOf({ seed }: VirtualOutcome): string {
  return seedText(seed ?? assert.fail("no seed has failed"));
}

for (const [bug, [name, rule = bug]] of Object.entries(bugs)) {
  test(`a search finds the bug ${bug}, and its seed gives the same run again`, async () => {
    const found = await ran(`^${name}$`, bug, searchOf(100));
    const { findings } = found.recorded;
    assert(hasFailureOrBrokenRule(found.recorded));
    assert(
      findings.some(({ code }) => code === rule),
      findings.map(({ code }) => code).join(),
    );
    assert(aboutOf(found.virtual).includes("sameRun"));

    const again = await ran(".", bug, seedOf(textOf(found.virtual)));
    assert(aboutOf(again.virtual).includes("sameRun"));
    assert.deepEqual(again.recorded.findings, findings);
  });
}

/** A search of all tests would share its seeds by their time, which depends on the machine's load. */
const seedsOfTests = {
  InitialElection: 40,
  ManyElections: 15,
  BasicAgree: 40,
  Rejoin: 30,
  Behind: 15,
  Restart: 30,
  OldEntry: 10,
  ManyCommands: 9,
  LongLog: 1,
  Snapshot: 10,
};

test("the right Raft passes the seeds of each test, and the rules check them all", async () => {
  for (const [name, seeds] of Object.entries(seedsOfTests)) {
    const { recorded, virtual } = await ran(name, "", searchOf(caseCount(seeds)));
    assert.deepEqual([virtual.seed, recorded.exitCode, recorded.missing], [null, 0, []]);
    assert.equal(virtual.search?.judged, caseCount(seeds), name);
  }
});

test("the seventh and the eighth seed bring their variables to the rules", async () => {
  const tried: boolean[] = [];
  const onTried = ({ hasVariables }: SeedRunResult) => void tried.push(hasVariables);
  const { virtual } = await ran("Initial", "", searchOf(8), { onTried });
  assert.deepEqual(tried, [false, false, false, false, false, false, true, true]);
  assert.equal(virtual.search?.withVariables, 2);
});

test("a seed that is not recorded counts as unread, unless it may have failed", async (t) => {
  t.mock.method(RecordingBudget.prototype, "depthOf", () => "nothing");
  const countsOf = async (name: string, bug: string) => {
    const { search } = (await ran(name, bug, searchOf(2))).virtual;
    return [search?.seeds, search?.judged, search?.unread];
  };
  assert.deepEqual(await countsOf("BasicAgree", "majority-holds-committed"), [2, 0, 2]);
  assert.deepEqual(await countsOf("GivesUp", ""), [1, 0, 0]);
});

test("a harsh seed that is not recorded is read if it panics, but not if the tester only gives up", async (t) => {
  t.mock.method(RecordingBudget.prototype, "depthOf", () => "nothing");
  let name = "TestGivesUp";
  t.mock.method(TestScheduler.prototype, "neediest", () => ({ test: name, spent: 0, count: 1 }));
  assert.equal((await ran(name, "", searchOf(1))).virtual.search?.unread, 1);
  name = "TestSnapshot2D";
  const { recorded, virtual } = await ran(
    name,
    "reads-below-the-snapshot",
    searchOf(20, { first: 701 }),
  );
  assert(hasFailureOrBrokenRule(recorded) && virtual.seed?.faults === "harsh");
});

test("a seed gives the same run with and without a recording", async () => {
  const found = await requireLab(lab);
  const build = await builds.virtualFor(found, { folder: lab, go, run: "." });
  assert(build.kind === "ready");
  for (const faults of ["own", "harsh"] as const) {
    const seed = { number: 3, faults, test: "TestRestart2C" };
    const plain = await runSeed(build.program, found, seed, root, {
      environment: {},
      onOutput() {},
    });
    let schedule = "";
    const onSchedule = (text: string) => void (schedule = text);
    await recordTests({ folder: lab, go, run: ".", seed, onSchedule }, builds);
    assert(schedule !== "" && plain.schedule === schedule, faults);
  }
});

test("several tests take turns on two cores, and the search does not call the Raft correct", async () => {
  const { virtual, messages } = await ran("Initial|Basic|Restart", "", searchOf(5, { atOnce: 2 }));
  const tests = ["TestInitialElection2A", "TestBasicAgree2B", "TestRestart2C"];
  assert.deepEqual([virtual.search?.seeds, virtual.search?.tests], [5, tests]);
  assert.deepEqual(aboutOf(virtual), ["nothingFound"]);
  assert.doesNotMatch(virtual.notices[0]?.text ?? "", /correct/);
  const last = messages.findLast((each) => each.kind === "searching");
  assert(last?.count.seeds === 5 && last.perSecond > 0);
});

test("a broken rule is a failure with a diagnosis, although the tester passes", async () => {
  const { recorded, virtual } = await ran("BasicAgree", "majority-holds-committed", searchOf(100));
  assert.equal(recorded.exitCode, 0);
  assert.equal(recorded.diagnoses[0]?.cause?.check, "majority-holds-committed");
  assert(aboutOf(virtual).includes("brokenRule"));
  assert.match(recordingText(recorded, []), /\nTestBasicAgree2B broke a rule of Raft\. The first/);
});

test("under harsh faults, a tester that gives up has found no failure", async () => {
  assert(hasFailureOrBrokenRule((await ran("GivesUp", "", seedOf("1"))).recorded));
  const { recorded, virtual } = await ran("GivesUp", "", seedOf("1h"));
  assert.deepEqual([hasFailureOrBrokenRule(recorded), recorded.diagnoses], [false, []]);
  assert.deepEqual(aboutOf(virtual), ["harsh", "firstRun", "seedPassed"]);
  assert.match(
    virtual.notices[0]?.text ?? "",
    /The tester gave up, which does not count as a failure/,
  );
});

test("under harsh faults, a panic is a failure of the test", async () => {
  for (let number = 1; ; number++) {
    assert(number <= 20, "no seed has panicked");
    const { recorded, virtual } = await ran(
      "Snapshot",
      "reads-below-the-snapshot",
      seedOf(`${number}h`),
    );
    if (!hasFailureOrBrokenRule(recorded)) continue;
    assert.deepEqual([recorded.exitCode, recorded.tests[0]?.outcome], [1, "failed"]);
    return assert.deepEqual(aboutOf(virtual), ["harsh", "firstRun"]);
  }
});

test("after a fix, a seed says where its run differs, and that it proves nothing", async () => {
  const found = await ran("Rejoin", "conflict-is-removed", searchOf(100, { first: 501 }));
  const seed = seedOf(textOf(found.virtual));
  const { recorded, virtual } = await ran(".", "", seed);
  assert(!hasFailureOrBrokenRule(recorded));
  const [differs, passes] = virtual.notices.slice(-2).map(({ text }) => text);
  assert.match(differs ?? "", /first differs from the one that failed between [\d.]+ and [\d.]+ s/);
  assert.match(passes ?? "", /failed before, and passes now\. One passing seed proves nothing/);
  // The run that passed has not replaced the one that failed.
  assert(aboutOf((await ran(".", "conflict-is-removed", seed)).virtual).includes("sameRun"));
});

test("a seed of another Go runs, with a warning", async () => {
  const { virtual } = await ran(".", "", seedOf("7-0000-BasicAgree2B"));
  assert.deepEqual(aboutOf(virtual), ["otherGo", "firstRun", "seedPassed"]);
});

test("a search can be stopped, and then says how far it came", async () => {
  const stopping = new AbortController();
  const more = { signal: stopping.signal, onTried: () => stopping.abort() };
  const { recorded, virtual } = await ran(
    ".",
    "",
    searchOf(Number.POSITIVE_INFINITY, { atOnce: 2 }),
    more,
  );
  assert.deepEqual([recorded.exitCode, virtual.search?.seeds], [null, 1]);
});

test("a search ends when its time is over", async () => {
  const { virtual } = await ran(".", "", searchOf(Number.POSITIVE_INFINITY, { millis: 0 }));
  assert.equal(virtual.search?.seeds, 1);
});

test("a lab that cannot have virtual time says so, and is searched in real time", async (t) => {
  // The name is free in the student's package only as long as the recorder is not in it.
  const changed = await changedLab(
    [["labrpc/labrpc.go", "type reqMsg", "var raftlabOpen int\n\n$&"], idleTests],
    [],
  );
  t.after(() => rm(changed, { recursive: true, force: true }));
  const messages: RecordingMessage[] = [];
  const [name, search] = ["TestIdleAgain", { seeds: 1, millis: Number.POSITIVE_INFINITY }];
  const task = {
    folder: join(changed, "raft"),
    go,
    run: name,
    names: [name],
    repeat: null,
    keep: 100,
  };
  const source = recordingSource({ ...task, search }, (each) => messages.push(each));
  const result = await new Run(source).start(new AbortController().signal);
  assert.deepEqual([result?.exitCode, result?.virtual?.seed], [0, null]);
  assert.match(
    result?.virtual?.notices[0]?.text ?? "",
    /raftlabOpen.* So the tests run in real time\.$/,
  );
  assert.deepEqual(messages.at(-1), { kind: "passed", runs: 1 });
});

function command(bug: string, words: readonly string[], folder = tmpdir()) {
  const env = { ...process.env, RAFT_BREAK: bug, TMPDIR: folder };
  return new Promise<{ code: unknown; out: string; err: string }>((resolve) => {
    execFile(process.execPath, [commandFile, "record", ...words], { env }, (error, out, err) => {
      resolve({ code: error?.code ?? 0, out, err });
    });
  });
}

test("record --virtual searches in threads, and prints the command that gives the failure again", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-command-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const bug = "entries-are-saved";
  // Each core takes one seed, and any of them may end first. So there are only two, which both fail.
  const search = [lab, "--run", "BasicAgree", "--virtual", "--until-failure", "2", "--seed", "901"];
  const found = await command(bug, search, folder);
  assert.equal(found.code, 1);
  assert.match(
    found.out,
    /^A failure after 1 seed in [\d.]+ s\. Recording seed 90[12]-\w{4}-BasicAgree2B /,
  );
  assert.deepEqual(await readdir(folder), []);

  const [, words = ""] =
    /To run this seed again:\n {2}raft-lab record (.*)\n$/.exec(found.out) ?? [];
  const path = join(folder, "run.rafttrace");
  const again = await command(bug, [...words.split(" "), "--format", "json", "--out", path]);
  const { findings, virtual } = JSON.parse(again.out);
  assert.deepEqual([again.code, findings[0].check], [1, bug]);
  assert(words.endsWith(`--seed ${virtual.seed}`));
  assert(aboutOf(virtual).includes("sameRun"));
  assert.equal((await openRun(path)).kind, "run");
});

test("record --virtual alone runs each test once, prints its seed, and offers a real run", async () => {
  const { code, out } = await command("", [lab, "--run", "Idle$|Again", "--virtual"]);
  assert.equal(code, 0);
  assert.match(out, /^passed {2}TestIdle, seed \d+-\w{4}-Idle$/m);
  assert.match(out, /\nNo failure in 2 seeds of 2 tests /);
  assert(out.endsWith(`real time:\n  raft-lab record ${lab} --run 'Idle$|Again'\n`), out);
});
