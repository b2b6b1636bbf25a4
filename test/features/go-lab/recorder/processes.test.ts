/** The same Raft in a lab like that of 2026 and later, where each node is a process of its own. */
import assert from "node:assert/strict";
import { cp, mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  BuildCache,
  findGo,
  findLab,
  recordTests,
  type RecordOptions,
} from "../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";

const here = import.meta.dirname;
let [folder, go] = ["", ""];

/** Makes a copy of the stand-in lab whose nodes run outside the process of the test. */
before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  go = found.path;
  folder = await mkdtemp(join(tmpdir(), "raft-lab-processes-"));
  const root = join(folder, "src");
  const lab = join(here, "lab");
  await cp(lab, root, { recursive: true, filter: (path) => path !== join(lab, "raft") });
  await cp(join(lab, "raft"), join(root, "raft1"), {
    recursive: true,
    filter: (path) => !path.endsWith("inside.go"),
  });
  await cp(join(here, "processes", "outside.go"), join(root, "raft1", "outside.go"));
  await mkdir(join(root, "main"));
  await cp(join(here, "processes", "raft1d.go"), join(root, "main", "raft1d.go"));
});

after(() => rm(folder, { recursive: true, force: true }));

function optionsFor(run: string, rule: string): RecordOptions {
  return { folder: join(folder, "src", "raft1"), run, go, environment: { RAFT_BREAK: rule } };
}

function record(run: string, rule: string, builds?: BuildCache) {
  const kinds = new Set<string>();
  const onEvent = ({ kind }: TraceEvent) => void kinds.add(kind);
  const recorded = recordTests({ ...optionsFor(run, rule), onEvent }, builds);
  return recorded.then((tests) => ({ ...tests, kinds }));
}

test("messages, crashes, saved and applied entries are recorded from all processes", async () => {
  const found = await findLab(join(folder, "src", "raft1"));
  assert.equal(found?.shape, "processes");
  const recorded = await record("Test(BasicAgree2B|Rejoin2B|Restart2C)", "");
  assert.equal(recorded.exitCode, 0);
  assert.deepEqual(recorded.findings, []);
  assert.deepEqual(recorded.missing, []);
  for (const kind of ["received", "crashed", "linkCut", "saved", "applied"]) {
    assert(recorded.kinds.has(kind), kind);
  }
  // The recorder has built the nodes' program in its temporary folder, not here.
  assert.deepEqual(await readdir(join(folder, "src", "main")), ["raft1d.go"]);
});

test("runs that share a build have servers of their own", async (t) => {
  const builds = new BuildCache();
  t.after(() => builds.close());
  const runs = await Promise.all([1, 2].map(() => record("TestRestart2C", "", builds)));
  for (const { exitCode, findings, kinds } of runs) {
    assert.deepEqual([exitCode, findings, kinds.has("saved")], [0, [], true]);
  }
  const options = optionsFor("TestRestart2C", "");
  const found = await findLab(options.folder);
  assert(found !== undefined);
  assert.notEqual(await builds.programFor(found, options), undefined);
});

for (const [rule, run] of Object.entries({
  "vote-is-saved": "TestRejoin2B",
  "majority-holds-committed": "TestBasicAgree2B",
  "entries-are-saved": "TestBasicAgree2B",
})) {
  test(`the recorder notices a Raft that breaks ${rule}`, async () => {
    const { findings } = await record(run, rule);
    assert(findings.some(({ code }) => code === rule));
  });
}
