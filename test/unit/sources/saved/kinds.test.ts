import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { observedEventKinds } from "../../../../src/rules/checks/index.ts";
import { Run } from "../../../../src/run/index.ts";
import { logsSource } from "../../../../src/features/program-logs/playback/logs-source.ts";
import { openRun, runMetadataOf, saveRun } from "../../../../src/sources/saved/index.ts";
import { diagnosis, undiagnosed } from "../../../support/diagnoses.ts";
import { tourRun } from "../../../support/tour-run.ts";

// A saved run stores the kind that its source has named.

async function playedLog(): Promise<Run> {
  const text = [1, 2]
    .map((node) => `S${node} starts an election in term 3\nS${node} becomes leader in term 3\n`)
    .join("");
  const run = new Run(logsSource({ name: "lab", logs: [{ name: "out.log", text }], forms: [] }));
  await run.start(new AbortController().signal);
  return run;
}

/** Saves a run, and opens the file. */
async function reopened(context: TestContext, run: Run) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-kinds-"));
  context.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "run.rafttrace");
  await saveRun(run.history, path, runMetadataOf(run));
  return await readBack(path);
}

async function readBack(path: string) {
  const [header] = (await readFile(path, "utf8")).split("\n");
  const opened = await openRun(path);
  assert(opened.kind === "run" && opened.problem === null);
  const { about, recorded } = opened.run.description;
  return { header, about, recorded, findings: opened.history.findings.map(({ rule }) => rule) };
}

test("a played log is saved as a log, in version 4, with its findings", async (context) => {
  assert.deepEqual(await reopened(context, await playedLog()), {
    header: '{"rafttrace":4}',
    about: { kind: "logs", name: "lab" },
    recorded: observedEventKinds,
    findings: ["election-safety"],
  });
});

test("a played log that release 0.2.0 has saved as a recorded test opens as before", async () => {
  const path = join(import.meta.dirname, "../../../fixtures/runs/played-log-version-2.rafttrace");
  assert.deepEqual(await readBack(path), {
    header: '{"rafttrace":2}',
    about: { kind: "recording", test: "lab" },
    recorded: observedEventKinds,
    findings: ["election-safety"],
  });
});

test("a recorded test keeps its diagnoses in version 2, as remarks that releases skip", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-kinds-"));
  context.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "run.rafttrace");
  const run = await playedLog();
  const diagnoses = [diagnosis, undiagnosed];
  const about = { kind: "recording", test: diagnosis.test } as const;
  await saveRun(run.history, path, { ...runMetadataOf(run), run: about, diagnoses });
  const diagnosesIn = async () => {
    const opened = await openRun(path);
    assert(opened.kind === "run" && opened.problem === null);
    return opened.run.description.diagnoses;
  };
  assert.deepEqual(await diagnosesIn(), diagnoses);

  const text = await readFile(path, "utf8");
  assert.match(text, /^\{"rafttrace":4\}\n/);
  assert.match(text, /\n\{"record":"remark","by":"diagnosis",/);
  await writeFile(path, text.replace("probable", "unheard of"));
  assert.deepEqual(await diagnosesIn(), [undiagnosed]);
});

test("a run of our own nodes is saved in version 4, too", async (context) => {
  const { run } = await tourRun();
  assert.deepEqual(await reopened(context, run), {
    header: '{"rafttrace":4}',
    about: run.description.about,
    recorded: "everything",
    findings: [],
  });
});
