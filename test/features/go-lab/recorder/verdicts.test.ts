/**
 * Kinds of code that public solutions have, and that are easy to misjudge. Each file in `verdicts` changes the
 * lab of a release, which never changes itself. A search from seed 1 on one core always tries the same seeds.
 */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { labResultOf, type EndedRun } from "../../../../src/features/go-lab/lab-check/index.ts";
import { exportedFinding, locationRoleOf } from "../../../../src/rules/index.ts";
import { Run } from "../../../../src/run/index.ts";
import {
  BuildCache,
  endedRunIn,
  parseSeed,
  recordingSource,
  recordTests,
  testsInSource,
  virtualSource,
} from "../../../../src/features/go-lab/index.ts";
import { findUnwritten } from "../../../../src/features/go-lab/check/unwritten-parts.ts";
import { requireLab } from "../../../../src/features/go-lab/lab/lab.ts";
import { shortTestSeed } from "../../../../src/features/go-lab/request/seed.ts";
import { checkOf } from "../unit/lab-check/checks.ts";
import { inVariant } from "./in-variant.ts";

/** For each wrong variant: its test, what the cause says, and one of its first two locations as `function: code`. */
const wrong: Readonly<Record<string, readonly [test: string, text: RegExp, place: RegExp]>> = {
  "wrong-counts-one-follower-for-all": [
    "TestManyCommands2C",
    /: the leader raises commitIndex without a majority in matchIndex\./,
    /^matched: rf\.commit\(n\)/,
  ],
  "wrong-newer-term-wins-the-vote-at-once": [
    "TestBehind2B",
    /^(?!.*last terms decide).*vote/,
    /args\.CandidateId, true/,
  ],
  "wrong-replaces-a-conflict-but-does-not-save": [
    "TestRejoin2B",
    /^(?!.*has kept).*saved/,
    /^AppendEntries:/,
  ],
  "wrong-prev-term-and-a-template-request": [
    "TestBasicAgree2B",
    /PrevLogTerm -1, but that entry is of term 1; at that moment, [^;]*; it had .* in Start$/,
    /^send: args := AppendEntriesArgs/,
  ],
  "wrong-forgets-the-snapshot-at-start": [
    "TestAllRestart2D",
    /Make does not read the saved snapshot/,
    /^Make: func /,
  ],
  "wrong-applies-the-snapshot-it-had-before": [
    "TestSnapshot2D",
    /receives the snapshot up to entry \d+ .* SnapshotIndex 0 and no data/,
    /applyCh <- /,
  ],
  "wrong-leader-keeps-the-lock-and-the-test-ends-soon": [
    "TestInitialElection2A",
    /onDeadline .* returns at .* without Unlock/,
    /^onDeadline: return$/,
  ],
  "wrong-waits-for-all-behind-a-harmless-slip": [
    "TestFollowerDown2B",
    /round .* waits for a WaitGroup/,
    /^round: rf.calls.Wait/,
  ],
};

type Replay = readonly [test: string, text: RegExp, place: RegExp];

/** The variables and the lines that ran decide these. For each: its test, the cause, and all its locations. */
const replayed: Readonly<Record<string, Replay>> = {
  "wrong-commits-by-a-tally-of-replies": [
    "TestManyCommands2C",
    /^(?!.*guess from).*: the leader raises commitIndex without a majority in matchIndex\./,
    /^send: rf\.commit\(rf\.last\(\)\)$/,
  ],
  "wrong-takes-a-conflict-for-a-repeated-request": [
    "TestRejoin2B",
    /^(?!.*sav).*it has kept an entry of term \d+ there$/,
    /^AppendEntries: return$/,
  ],
  "wrong-match-index-from-the-last-entry": [
    "TestManyCommands2C",
    /^node \d leads term \d+ with matchIndex \d+ for node \d, which has acknowledged /,
    /^send: rf\.matched\(i, rf\.last\(\)\)$/,
  ],
  "wrong-late-vote-lowers-the-term": [
    "TestLateVote2A",
    /^node \d lowers its currentTerm from \d+ to \d+\./,
    /^elect: rf\.currentTerm, rf\.role = reply\.Term, follower$/,
  ],
  "wrong-skips-an-entry-after-a-snapshot": [
    "TestSnapshot2D",
    /applies entry \d+2 right after the snapshot up to entry \d+0: it has set lastApplied to \d+1\./,
    /^apply: rf\.lastApplied = rf\.start \+ 1$/,
  ],
  "wrong-late-reply-sets-commit-index-back": [
    "TestBursts2C",
    /^node \d commits entry \d+, then lowers commitIndex to \d+, /,
    /^matched: rf\.commitIndex = min\(rf\.commitIndex, index\)$/,
  ],
  "wrong-leader-applies-only-its-newest-entry": [
    "TestManyCommands2C",
    /^node \d applies entry \d+ /,
    /^matched: rf\.applyCh <- .*$/,
  ],
  "wrong-winner-locks-twice-and-the-test-fails-at-once": [
    "TestSameTerm2A",
    /^node \d hangs: greet .* takes the lock again$/,
    /^greet: if rf\.leads\(\) \{\nleads: rf\.mu\.Lock\(\)$/,
  ],
  "wrong-heartbeats-wait-for-a-lost-call": [
    "TestLeaderStays2A",
    /sends nothing to node \d .*: it waits for the reply of node 2,/,
    /^lead: peer\.Call\(.*$/,
  ],
  "wrong-late-request-cuts-a-log-that-is-not-saved": [
    "TestBurst2B",
    /: it has cut its log, although no entry conflicts$/,
    /^AppendEntries: rf\.log = rf\.log\[:prev.*$/,
  ],
};

/** For each variant that needs a short test: its script, the cause, and its first location. */
const scripted: Readonly<Record<string, readonly [script: string, text: RegExp, place: string]>> = {
  "wrong-tail-behind-a-snapshot-begins-too-early": [
    "N3E4wS2aP4S9cS2cHS1a",
    /^(?!.*on its way).* Perhaps its log keeps the wrong entries after the snapshot/,
    "InstallSnapshot: rf.log = append(rf.log[:1], tail...)",
  ],
  "wrong-entry-overtakes-a-snapshot": [
    "N3E4wS2aP4S9cS2cHS1a",
    /applies entry \d+ before the snapshot/,
    "apply: applyCh <- message",
  ],
  "wrong-snapshot-overtakes-an-entry": [
    "N3E4wS1aC4S1cp50P4S9cHp900Up50",
    /applies entry 2 right after the snapshot .*: the entry was already on its way/,
    "apply: applyCh <- message",
  ],
  "wrong-leader-that-refuses-entries-stays-leader": [
    "N3wS1aP1wS1cp50R1wHp500",
    /stay(?:s|ed) leader.* must become a follower$/,
    "AppendEntries: rf.currentTerm, rf.votedFor = args.Term, -1",
  ],
  "wrong-deposed-leader-sends-again": [
    "N3wS1aP1wS1cHp500",
    /its role was follower, .* It must check that it still leads/,
    "send: args := AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.termAt(prev), entries, rf.commitIndex}",
  ],
};

/** The same for variants whose first location must be called the mistake. */
const lostVotes: typeof scripted = {
  "wrong-restart-with-an-empty-log-resets-the-term": [
    "N3vL2r1Rp300",
    /^(?!.*Perhaps).*: when it restarts, it reads \w+ back as \d, and then sets it to (?:0|-1)\./,
    "Make: rf.currentTerm, rf.votedFor = 0, -1",
  ],
  "wrong-candidate-saves-before-it-votes-for-itself": [
    "N3vL2wR1",
    /after its restart it votes for node \d in that term: its vote for itself was not in its saved state/,
    "elect: rf.role, rf.votedFor = candidate, rf.me",
  ],
  "wrong-voter-never-notes-its-vote": [
    "N3vL2p300",
    /: it grants the first vote, and its votedFor stays -1\./,
    "RequestVote: reply.VoteGranted = true",
  ],
};

/** For each right variant: its test. */
const right: Readonly<Record<string, string>> = {
  "right-heartbeat-reply-has-only-a-refusal-flag": "TestManyElections2A",
  "right-commands-of-a-recursive-type": "TestLinkedCommands2B",
};

/** For each variant whose entries we cannot read: a script in which a leader commits such entries. */
const unreadEntries: Readonly<Record<string, string>> = {
  "right-entries-travel-as-bytes": "N3wS1aS1a",
  "right-snapshot-carries-the-entries-behind-it": "N3E2wD4S3aHp500",
  "wrong-entries-travel-as-bytes-and-are-appended-twice": "N3wS2aS1a",
};

function searched(variant: string, name: string, seeds: number) {
  return inVariant(variant, async ({ folder, go }) => {
    const search = { seeds, millis: Number.POSITIVE_INFINITY, first: 1, atOnce: 1 };
    const aim = { kind: "search", search } as const;
    const source = virtualSource({ folder, go, run: `^${name}$`, aim, onMessage: () => {} });
    return await new Run(source).start(new AbortController().signal);
  });
}

/** The bugs that Check My Lab lists after the first seeds of these tests. `isEnough` ends the seeds. */
function bugsOf(
  variant: string,
  tests: readonly string[],
  isEnough: (runs: readonly EndedRun[]) => boolean,
) {
  return inVariant(variant, async (lab) => {
    const builds = new BuildCache();
    const runs: EndedRun[] = [];
    try {
      for (let number = 1; !isEnough(runs); number++) {
        assert(number <= 40, "the seeds do not show the case");
        for (const name of tests) {
          const seed = { number, faults: "own", test: name } as const;
          const recorded = await recordTests({ ...lab, run: "", seed }, builds);
          runs.push(
            ...recorded.tests.flatMap(
              (each) => endedRunIn(each, recorded, "own", `${number}`) ?? [],
            ),
          );
        }
      }
    } finally {
      await builds.close();
    }
    const { bugs } = labResultOf(checkOf(tests, runs));
    return bugs.map(
      ({ reach, cause }) => `${reach} ${cause?.check} in ${cause?.places[0]?.function}`,
    );
  });
}

function firstCauseOf(variant: string, script: string) {
  return inVariant(variant, async (lab) => {
    const builds = new BuildCache();
    try {
      for (let number = 1; number <= 40; number++) {
        const { diagnoses } = await recordTests(
          { ...lab, run: "", seed: shortTestSeed(number, script) },
          builds,
        );
        if (diagnoses[0] !== undefined) return diagnoses[0].cause;
      }
      return assert.fail("the seeds do not show the case");
    } finally {
      await builds.close();
    }
  });
}

function rolesOf(cause: Parameters<typeof locationRoleOf>[0]): readonly string[] {
  return cause.places.map(
    (each) => `${locationRoleOf(cause, each)} in ${each.function}: ${each.code}`,
  );
}

function firstRoundOf(variant: string, script: string) {
  return inVariant(variant, (lab) =>
    recordTests({ ...lab, run: "", seed: shortTestSeed(1, script) }),
  );
}

function firstSeedOf(variant: string, name: string) {
  const seed = { number: 1, faults: "own", test: name } as const;
  return inVariant(variant, (lab) => recordTests({ ...lab, run: "", seed }));
}

describe("variants of the lab", { concurrency: 2, timeout: 600_000 }, () => {
  for (const [variant, [name, text, location]] of Object.entries(wrong)) {
    test(`the diagnosis of ${variant} names the mistake`, async () => {
      const result = await searched(variant, name, 40);
      assert(result.kind === "ran", JSON.stringify(result));
      const [diagnosis] = result.recorded.diagnoses;
      const cause = diagnosis?.cause ?? assert.fail(JSON.stringify(diagnosis));
      assert.match(cause.text, new RegExp(text, "i"));
      const locations = cause.places.slice(0, 2).map((each) => `${each.function}: ${each.code}`);
      assert.match(locations.join("\n"), new RegExp(location, "m"));
    });
  }

  for (const [variant, [name, text, location]] of Object.entries(replayed)) {
    test(`seed 1 of ${variant} shows the line that did it, and no other`, async () => {
      const result = await inVariant(variant, (lab) => {
        const aim = { kind: "seed", seed: parseSeed("1") ?? assert.fail() } as const;
        const source = virtualSource({ ...lab, run: `^${name}$`, aim, onMessage: () => {} });
        return new Run(source).start(new AbortController().signal);
      });
      assert(result.kind === "ran", JSON.stringify(result));
      const { diagnoses, findings } = result.recorded;
      const cause = diagnoses[0]?.cause ?? assert.fail(JSON.stringify(diagnoses));
      assert.match(cause.text, text);
      assert.match(
        cause.places.map((each) => `${each.function}: ${each.code}`).join("\n"),
        location,
      );
      assert(!findings.some((each) => each.text.includes("LeaderCommit stays")));
    });
  }

  test("a cut of the log and the panic that follows are one bug, which fails the test", async () => {
    const bugs = await bugsOf(
      "wrong-one-cut-of-the-log-counts-twice",
      ["TestManyCommands2C"],
      (runs) => runs.some(({ failure }) => failure?.symptom === "no-panic"),
    );
    assert.deepEqual(bugs, ["fails late-request-keeps-log in AppendEntries"]);
  });

  test("a return without Unlock is one bug, whether or not the tester hangs in it", async () => {
    const tests = ["TestAskEveryNode2B", "TestAskOneFollower2B"];
    const bugs = await bugsOf("wrong-start-keeps-the-lock", tests, (runs) =>
      tests.every((name) => runs.some((run) => run.test === name && run.failure !== null)),
    );
    assert.deepEqual(bugs, ["fails no-deadlock in Start"]);
  });

  for (const [variant, [script, text, location]] of Object.entries(scripted)) {
    test(`a short test of ${variant} shows the line that did it first`, async () => {
      const cause = (await firstCauseOf(variant, script)) ?? assert.fail("no cause is known");
      assert.match(cause.text, text);
      assert.equal(`${cause.places[0]?.function}: ${cause.places[0]?.code}`, location);
    });
  }

  for (const [variant, [script, text, location]] of Object.entries(lostVotes)) {
    test(`a short test of ${variant} calls the line that did it the mistake`, async () => {
      const cause = (await firstCauseOf(variant, script)) ?? assert.fail("no cause is known");
      assert.match(cause.text, text);
      assert.deepEqual(rolesOf(cause), [`mistake in ${location}`]);
    });
  }

  test("a course's test shows a vote that is not noted at the line that a short test shows", async () => {
    const variant = "wrong-voter-never-notes-its-vote";
    const { findings } = await firstSeedOf(variant, "TestInitialElection2A");
    const finding = findings[0] ?? assert.fail("there is no finding");
    assert.match(finding.text, /^(?!.*save).*, but its votedFor stays -1\./);
    const cause = { ...exportedFinding(finding), places: finding.places ?? [] };
    assert.deepEqual(rolesOf(cause), [`mistake in ${lostVotes[variant]?.[2]}`]);
  });

  test("a flood of heartbeats gets a hint with its rate and its line, although the test passes", async () => {
    const variant = "wrong-heartbeats-come-a-hundred-times-too-often";
    const { exitCode, findings } = await firstSeedOf(variant, "TestInitialElection2A");
    const { text, certainty, places } = findings[0] ?? assert.fail("there is no finding");
    assert.match(text, /sends about \d{4} heartbeats a second/);
    assert.deepEqual([exitCode, certainty, places?.[0]?.did], [0, "likely", { kind: "sent" }]);
  });

  test("the empty states that the tester saves leave no rule unchecked", async () => {
    const { exitCode, coverage } = await firstSeedOf(
      "right-nothing-is-saved-yet",
      "TestShutdown2A",
    );
    assert.deepEqual([exitCode, coverage.unjudged, coverage.exercised.saves], [0, [], 0]);
  });

  for (const [variant, name] of Object.entries(right)) {
    test(`${variant} breaks no rule`, async () => {
      const result = await searched(variant, name, 2);
      assert(result.kind === "ran", JSON.stringify(result));
      const { exitCode, findings } = result.recorded;
      assert.deepEqual([exitCode, findings, result.virtual.seed], [0, [], null]);
      assert.equal(result.virtual.search?.judged, 2);
    });
  }

  for (const [variant, script] of Object.entries(unreadEntries)) {
    test(`no rule blames a leader of ${variant}, and the rules about entries are not checked`, async () => {
      const { exitCode, findings, diagnoses, coverage } = await firstRoundOf(variant, script);
      assert.equal(exitCode, variant.startsWith("right") ? 0 : 1);
      const blaming = findings.filter(({ rule }) => rule !== "state-machine-safety");
      assert.deepEqual([blaming, diagnoses[0]?.harm?.mistake], [[], undefined]);
      const gap = coverage.unjudged.find(({ rules }) => rules.includes("quorum-holds-committed"));
      assert.match(gap?.text ?? "", /^The field Entries of \w+ may carry entries/);
    });
  }

  test("a short test reads the older form of ApplyMsg", async () => {
    const recorded = await firstRoundOf("right-apply-message-has-the-older-form", "N3wS1aR1");
    assert.deepEqual([recorded.exitCode, recorded.findings], [0, []]);
    assert.equal(recorded.coverage.exercised.commits, 2);
  });

  test("tests without a part in their names wait for the function that they need", async () => {
    const waitingIn = (variant: string) =>
      inVariant(`right-tests-name-no-part-and-${variant}`, async ({ folder }) => {
        const found = await findUnwritten(await requireLab(folder), await testsInSource(folder));
        return found.waiting;
      });
    assert.deepEqual(await waitingIn("nothing-is-saved-yet"), {
      function: "persist",
      tests: ["TestRestart", "TestSnapshot"],
    });
    const ofStart = await waitingIn("start-is-not-written");
    assert.deepEqual([ofStart?.function, ofStart?.tests[0]], ["Start", "TestBasicAgree"]);
  });

  const [spinning, election] = [
    "right-waits-for-its-deadline-without-sleep",
    "TestInitialElection2A",
  ];

  test("a search that meets a loop without a sleep names it, and asks for one run in real time", async () => {
    const result = await searched(spinning, election, 40);
    assert(result.kind === "realTime", JSON.stringify(result));
    assert.deepEqual([result.run, result.isOnce], [`^(${election})$`, true]);
    assert.match(result.virtual.notices[0]?.text ?? "", /in tick \(raft\.go:425\) never waits/);
  });

  test("after a seed with such a loop, the run has only the test in real time", async () => {
    await inVariant(spinning, async (lab) => {
      const task = {
        ...lab,
        run: election,
        names: [election],
        repeat: null,
        keep: 1000,
        seed: parseSeed("1"),
      };
      const run = new Run(recordingSource(task, () => {}));
      const begun: string[] = [];
      const result = await run.start(new AbortController().signal, {
        onEvent: (event) => void (event.kind === "testBegan" && begun.push(event.name)),
      });
      const { about, diagnoses = [], remarks = [] } = run.description;
      // Three nodes that never sleep may fail on a busy machine, so the outcome is not fixed.
      assert.deepEqual(diagnoses, result?.diagnoses);
      assert(!result?.findings.some(({ text }) => text.includes("never waits")));
      assert.deepEqual([begun, about], [[election], { kind: "recording", test: election }]);
      assert.equal(result?.virtual?.seed, null);
      assert.match(
        remarks.join(),
        /that of one run in real time\. Seed 1-.* may sometimes run forever/,
      );
    });
  });
});
