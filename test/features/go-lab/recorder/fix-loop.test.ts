/** A student's loop on the stand-in lab: check, edit, and replay. */
import assert from "node:assert/strict";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import {
  labResultOf,
  shortTestName,
  type LabCheck,
  type LabCheckResult,
} from "../../../../src/features/go-lab/lab-check/index.ts";
import {
  checkLab,
  findGo,
  updateSavedCheck,
  type CheckTask,
} from "../../../../src/features/go-lab/index.ts";
import { checkOf, counterexampleWith } from "../unit/lab-check/checks.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

type Edit = readonly [piece: string, changed: string];

async function studentLab(context: TestContext, stored?: LabCheck) {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const timings = raftFileChanges([
    ["heartbeat = 20", "heartbeat = 60"],
    ["rand.Intn(80)", "rand.Intn(300)"],
  ]);
  const root = await changedLab(timings, []);
  context.after(() => rm(root, { recursive: true, force: true }));
  const folder = join(root, "raft");
  await updateSavedCheck(folder, () => stored);
  const right = await readFile(join(folder, "raft.go"), "utf8");
  /** Checks the right code with these edits, until the result is enough. */
  return async (
    edits: readonly Edit[],
    isEnough: (result: LabCheckResult) => boolean,
    more: Partial<CheckTask> = { only: [shortTestName] },
  ) => {
    for (const [piece] of edits) assert(right.includes(piece), piece);
    await writeFile(
      join(folder, "raft.go"),
      edits.reduce((code, edit) => code.replace(...edit), right),
    );
    const stop = new AbortController();
    const end = await checkLab(
      { folder, go, way: "own", millis: 120_000, ...more },
      {
        signal: stop.signal,
        send(message) {
          if (message.kind === "checking" && isEnough(labResultOf(message.check))) stop.abort();
        },
      },
    );
    assert(end.kind === "checked", JSON.stringify(end));
    return labResultOf(end.check);
  };
}

const unsavedVote: Edit = ['broken == "vote-is-saved"', "true"];

function violationsOf({ bugs }: LabCheckResult): readonly string[] {
  return bugs.flatMap(({ failure }) => failure.diagnosis.harm?.kind ?? []).toSorted();
}

test("the short tests come first, and a race without a fault leaves each kind of failure its one row", async (context) => {
  const check = await studentLab(context);
  const race: Edit = [
    "applyCh <- message\n\t\trf.mu.Lock()",
    "go func() { applyCh <- message }()\nrf.mu.Lock()",
  ];
  const first = await check([unsavedVote, race], ({ bugs }) => bugs.length > 0, {});
  assert(first.parts.flatMap(({ tests }) => tests).every(({ own }) => own.runs === 0));
  const both = ["outOfOrder", "twoLeaders"];
  const result = await check([unsavedVote, race], (each) =>
    both.every((kind) => violationsOf(each).includes(kind)),
  );
  assert.deepEqual(
    violationsOf(result).filter((kind) => both.includes(kind)),
    both,
  );
  const rows = result.bugs.filter(({ failure }) => failure.diagnosis.harm !== undefined);
  assert.deepEqual(
    [result.short?.misfit, result.short?.failed],
    ["", rows.reduce((sum, { shown }) => sum + shown, 0)],
  );
});

test("a replay tells other timing, another cause in the same line, and a fix apart", async (context) => {
  // A search would draw its seeds anew each time. The first replay gives this counterexample its diagnosis.
  const seed = "16050-k3f9-RaftLabShort-N3wp5P1S1w";
  const counterexample = {
    ...counterexampleWith(null, "twoCommands"),
    seed,
    originalSeed: seed,
    baseline: { failed: 1, runs: 20 },
  };
  const check = await studentLab(
    context,
    checkOf([], [], { replays: [{ counterexample, passed: 0, failure: null }] }),
  );
  const replay = async (...edits: readonly Edit[]) => {
    const { verdicts, bugs } = await check(edits, (each) => each.verdicts[0]?.kind !== "unsure", {
      isReplayOnly: true,
    });
    return [
      ...verdicts.map(({ kind }) => kind),
      ...bugs.map(({ cause, isNew }) => `${cause?.check} ${isNew}`),
    ];
  };
  const countsTwice: Edit = ["count := 1", "count := 2"];
  const still = ["stillFails", "only-success-is-counted false"];
  assert.deepEqual(await replay(countsTwice), still);
  assert.deepEqual(await replay(countsTwice, ["heartbeat = 60", "heartbeat = 70"]), still);
  assert.deepEqual(await replay(), ["noLongerFails"]);
  assert.deepEqual(await replay(["prev+len(args.Entries))", "rf.last())"]), [
    "failsInAnotherWay",
    "only-success-is-counted true",
  ]);
});

test("a Raft that relies on its tester's commands gets no bug from the short tests", async (context) => {
  const check = await studentLab(context);
  const { bugs, short } = await check(
    [["rf.currentTerm, command}", "rf.currentTerm, command.(int)}"]],
    () => false,
  );
  assert.deepEqual([bugs, short?.runs, short?.misfit === ""], [[], 0, false]);
});

test("a process that is killed once runs again", async (context) => {
  const check = await studentLab(context);
  const killsOnce: Edit = [
    "d.Decode(&rf.start)",
    '$&\nif os.Mkdir("killed", 0700) == nil { own, _ := os.FindProcess(os.Getpid()); own.Kill() }',
  ];
  const { bugs, short } = await check([killsOnce], (each) => (each.short?.runs ?? 0) > 150);
  assert.deepEqual([bugs, short?.misfit, short?.inconclusive], [[], "", null]);
});
