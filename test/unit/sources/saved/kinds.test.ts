import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { observedKinds } from "../../../../src/rules/checks/index.ts";
import { Run } from "../../../../src/run/index.ts";
import { logsSource } from "../../../../src/sources/files/index.ts";
import { aboutOf, openRun, saveRun } from "../../../../src/sources/saved/index.ts";
import { tourRun } from "../../../support/tour-run.ts";

// A saved run stores the kind that its source has named.

async function playedLog(): Promise<Run> {
  const text = [1, 2].map((node) => `S${node} becomes leader in term 3\n`).join("");
  const run = new Run(logsSource({ name: "lab", logs: [{ name: "out.log", text }], forms: [] }));
  await run.start(new AbortController().signal);
  return run;
}

/** Saves a run, lets `edit` change the text, and opens the file. */
async function reopened(context: TestContext, run: Run, edit = (text: string) => text) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-kinds-"));
  context.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "run.rafttrace");
  await saveRun(run.history, path, aboutOf(run));
  const text = edit(await readFile(path, "utf8"));
  await writeFile(path, text);
  const opened = await openRun(path);
  assert(opened.kind === "run" && opened.problem === null);
  const { description, history } = opened.run;
  const findings = history.findings.map(({ rule }) => rule);
  return {
    header: text.split("\n")[0],
    about: description.about,
    recorded: description.recorded,
    findings,
  };
}

test("a played log is saved as a log, in version 3, with its findings", async (context) => {
  assert.deepEqual(await reopened(context, await playedLog()), {
    header: '{"rafttrace":3}',
    about: { kind: "logs", name: "lab" },
    recorded: observedKinds,
    findings: ["election-safety"],
  });
});

test("a played log that an earlier release has saved as a recorded test opens as before", async (context) => {
  const asVersion2 = (text: string) =>
    text
      .replace('{"rafttrace":3}', '{"rafttrace":2}')
      .replace('"kind":"logs","name"', '"kind":"recording","test"');
  assert.deepEqual(await reopened(context, await playedLog(), asVersion2), {
    header: '{"rafttrace":2}',
    about: { kind: "recording", test: "lab" },
    recorded: observedKinds,
    findings: ["election-safety"],
  });
});

test("every other run is still saved in version 2, which earlier releases read", async (context) => {
  const { run } = await tourRun();
  assert.deepEqual(await reopened(context, run), {
    header: '{"rafttrace":2}',
    about: run.description.about,
    recorded: "everything",
    findings: [],
  });
});
