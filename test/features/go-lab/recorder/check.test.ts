/** Checks the stand-in lab while a student mends it. A check ends when it has shown what the test waits for. */
import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import {
  labResultOf,
  type LabCheckResult,
} from "../../../../src/features/go-lab/lab-check/index.ts";
import {
  checkLab,
  digestOfLab,
  findGo,
  findLab,
  loadSavedCheck,
  updateSavedCheck,
  type CheckTask,
} from "../../../../src/features/go-lab/index.ts";
import { checkOf, failing } from "../unit/lab-check/checks.ts";
import { changedLab } from "./changed-lab.ts";

let [go, root, lab, right] = ["", "", "", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab([], []);
  lab = join(root, "raft");
  right = await readFile(join(lab, "raft.go"), "utf8");
});

after(() => rm(root, { recursive: true, force: true }));

async function plant(...rules: readonly string[]): Promise<void> {
  const text = rules.reduce((code, rule) => {
    return code
      .replaceAll(`broken == "${rule}"`, "true")
      .replaceAll(`broken != "${rule}"`, "false");
  }, right);
  await writeFile(join(lab, "raft.go"), text);
}

async function checkUntil(
  isEnough: (result: LabCheckResult) => boolean,
  more: Partial<CheckTask> = {},
): Promise<LabCheckResult> {
  const stopping = new AbortController();
  const only = ["TestBasicAgree2B", "TestRejoin2B"];
  const end = await checkLab(
    { folder: lab, go, way: "own", millis: 120_000, only, ...more },
    {
      signal: stopping.signal,
      send(message) {
        if (message.kind === "checking" && isEnough(labResultOf(message.check))) stopping.abort();
      },
    },
  );
  assert(end.kind === "checked", JSON.stringify(end));
  return labResultOf(end.check);
}

async function command(path: string, ...flags: readonly string[]) {
  let out = "";
  const print = (text: string) => void (out += text);
  const terminal = { out: print, err: print, version: () => Promise.resolve("") };
  const code = await runCommandLine(["record", path, "--check", ...flags], terminal);
  return { code, out };
}

function bugsOf({ bugs }: LabCheckResult): readonly string[] {
  return bugs.map(({ reach, cause, isNew }) => `${reach} ${cause?.check} ${isNew}`);
}

test("a check goes on after a hidden bug, finds the one that fails a test, and follows both through an edit", async () => {
  await plant("conflict-is-removed", "entries-are-saved");
  const first = await checkUntil(({ bugs }) =>
    ["fails", "hidden"].every((wanted) => bugs.some(({ reach }) => reach === wanted)),
  );
  assert.equal(first.bugs[0]?.reach, "fails");
  assert.deepEqual(first.bugs[0].tests, ["TestRejoin2B"]);
  assert(bugsOf(first).includes("hidden entries-are-saved null"), bugsOf(first).join());
  assert.deepEqual(
    labResultOf((await loadSavedCheck(lab)) ?? assert.fail("not kept")).parts,
    first.parts,
  );

  await plant("entries-are-saved");
  const second = await checkUntil(
    ({ bugs, verdicts }) => bugs.length > 0 && verdicts[0]?.kind === "noLongerFails",
  );
  assert.equal(second.verdicts[0]?.kind, "noLongerFails");
  assert.equal(bugsOf(second)[0], "hidden entries-are-saved false");
  assert.equal(second.parts[1]?.state, "breaksRule");

  const real = await checkUntil(() => false, { way: "real", only: ["TestBasicAgree2B"] });
  const { runs, failed, broken } = real.parts[1]?.tests[0]?.real ?? assert.fail("no test");
  assert.deepEqual([runs, failed, broken], [1, 0, 1]);
});

test("a check names the rules that cannot read a vote, and ends as old when a file is saved", async () => {
  const withNumber = right
    .replace("VoteGranted bool", "Ballot int")
    .replace("reply.VoteGranted = true", "reply.Ballot = 1")
    .replace("if reply.VoteGranted", "if reply.Ballot == 1");
  await writeFile(join(lab, "raft.go"), withNumber);
  const end = await checkLab(
    { folder: lab, go, way: "own", millis: 120_000, only: ["TestInitialElection2A"] },
    {
      signal: new AbortController().signal,
      send(message) {
        const hasRun =
          message.kind === "checking" && message.check.tests.some(({ runs }) => runs.own > 0);
        if (hasRun) appendFileSync(join(lab, "raft.go"), "// saved\n");
      },
    },
  );
  assert(end.kind === "checked" && end.isOld, JSON.stringify(end));
  const gap = end.check.unjudged.find(({ rules }) => rules.includes("vote-is-saved"));
  assert.match(gap?.advice ?? JSON.stringify(end.check.unjudged), /raft-conventions\.jsonc/);
});

test("a check shows its progress during a trial that does not end, and then runs the course's tests", async (context) => {
  // The short test submits a command after each message on applyCh, so these rounds take minutes.
  const other = await changedLab([["raft/raft.go", "CommandValid: true, ", ""]], []);
  context.after(() => rm(other, { recursive: true, force: true }));
  let isTrialShown = false;
  const { short, parts } = await checkUntil(
    (result) => {
      isTrialShown ||= result.short === null;
      return result.parts[0]?.tests[0]?.hasResult === true;
    },
    { folder: join(other, "raft"), millis: 15_000, only: ["TestInitialElection2A"] },
  );
  assert.deepEqual(
    [isTrialShown, short?.misfit, parts[0]?.tests[0]?.state],
    [true, "even their simplest run takes too long", "passed"],
  );
});

test("a check stops following a failure at its deadline, and leaves its test undecided", async (context) => {
  const name = "TestInitialElection2A";
  const other = await changedLab(
    [["raft/test_test.go", `${name}(t *testing.T) {`, "$&\ntime.Sleep(time.Minute)"]],
    [],
  );
  context.after(() => rm(other, { recursive: true, force: true }));
  const folder = join(other, "raft");
  const digest = await digestOfLab((await findLab(folder)) ?? assert.fail("no lab"));
  await updateSavedCheck(folder, () =>
    checkOf([name], [failing(name, null, { isDoubtful: true })], { digest }),
  );
  const { parts } = await checkUntil(() => false, {
    folder,
    only: [name],
    millis: 1,
    overrunMillis: 1000,
  });
  const { real, hasResult } = parts[0]?.tests[0] ?? assert.fail("no test");
  assert.deepEqual([real.runs, hasResult], [0, false]);
});

test("a result is old after a change of the conventions, because the rules then read other values", async () => {
  const found = (await findLab(lab)) ?? assert.fail("no lab");
  const file = join(lab, "raft-conventions.jsonc");
  const digests = new Set([await digestOfLab(found)]);
  for (const is of ["PreVote", "other"]) {
    await writeFile(file, JSON.stringify({ methods: { Ask: { is } } }));
    digests.add(await digestOfLab(found));
  }
  await rm(file);
  assert.equal(digests.size, 3);
});

test("code that Go cannot build gets the compiler's errors, and the last result stays", async () => {
  const kept = await loadSavedCheck(lab);
  await writeFile(join(lab, "raft.go"), `${right}\nfunc unfinished() { nowhere() }\n`);
  const { code, out } = await command(lab);
  assert.equal(code, 1);
  assert.match(out, /raft\.go:\d+:\d+: undefined: nowhere[^]*Go cannot build the tests\.\n$/);
  assert.deepEqual(await loadSavedCheck(lab), kept);
});

test("the lab is found from a folder above it and from a test file, and several labs are listed", async () => {
  for (const path of [root, join(lab, "test_test.go")]) {
    const { code, out } = await command(path, "--run", "9Z");
    assert.match(
      out,
      /--run matches no test of this lab\. Its first test is TestInitialElection2A/,
    );
    assert.equal(code, 2);
  }
  await cp(lab, join(root, "raft2"), { recursive: true });
  const { code, out } = await command(root);
  assert.match(out, /holds 2 labs\. Specify one of them: .*raft, .*raft2/);
  assert.equal(code, 2);
});
