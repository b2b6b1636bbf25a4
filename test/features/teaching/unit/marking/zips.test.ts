import assert from "node:assert/strict";
import { mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import {
  markSubmission,
  readSubmissionFile,
} from "../../../../../src/features/teaching/marking/node/index.ts";
import {
  submissionLimits,
  SubmissionReadBudget,
} from "../../../../../src/features/teaching/marking/reading/submission-file.ts";
import { openZip } from "../../../../../src/features/teaching/marking/reading/zip-files.ts";
import { pathInArchive } from "../../../../../src/sources/other-logs/node/archive-names.ts";
import { createZip, type ZipEntry, type ZipOptions } from "../../../../support/create-zip.ts";
import { longTest } from "../../../../support/long-test.ts";

const entry = '{"term": 1, "command": {"x": 1}}\n';

async function folder(t: TestContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "raft-lab-zips-"));
  t.after(() => rm(path, { recursive: true, force: true }));
  return path;
}

/** The problem that is reported for a submission that is this zip. */
async function problemOf(t: TestContext, files: readonly ZipEntry[], form?: ZipOptions) {
  const path = join(await folder(t), "lab.zip");
  await writeFile(path, createZip(files, form));
  return (await markSubmission(path, defaultTask)).problem;
}

test("names in zips are read in every code page", () => {
  const cases: readonly (readonly [Buffer, boolean, string])[] = [
    [Buffer.from("Übung 4/a.log"), true, "Übung 4/a.log"],
    [Buffer.from("Übung 4/a.log".normalize("NFD")), false, "Übung 4/a.log"],
    [Buffer.from("\x9abung\\caf\x82.log", "latin1"), false, "Übung/café.log"],
    [Buffer.from("./a//b.log"), true, "a//b.log"],
  ];
  for (const [bytes, isUtf8, path] of cases) assert.equal(pathInArchive(bytes, isUtf8), path);
});

test("no path leads out of a zip", async () => {
  for (const path of ["../a.log", "a/../../b.log", "/etc/a.log", "C:\\a.log", "a\\..\\..\\b.log"]) {
    assert.equal(pathInArchive(Buffer.from(path), true), undefined, path);
  }
  const bytes = createZip([
    { name: "../127.0.0.1_8000.log", content: entry },
    { name: "127.0.0.1_8001.log", content: entry },
  ]);
  const zip = await openZip(bytes, "", new SubmissionReadBudget());
  assert.deepEqual(
    zip.files.map(({ path }) => path),
    ["127.0.0.1_8001.log"],
  );
});

longTest("a zip cannot fill the memory", async (t) => {
  const name = "127.0.0.1_8000.log";
  const large = Buffer.alloc(submissionLimits.fileBytes + 1, "x");
  assert.equal(await problemOf(t, [{ name, content: large }]), `${name} is larger than 50 MB.`);
  // If a zip tells a wrong size, reading stops at that size.
  const lied = await problemOf(t, [{ name, content: large }], { saidBytes: 10 });
  assert.equal(lied, `${name} is damaged, incomplete, or not a zip.`);
  const path = join(await folder(t), "many.zip");
  const many = createZip([{ name, content: entry }]);
  // The number of files is in the last 22 bytes.
  for (const offset of [14, 12])
    many.writeUInt16LE(submissionLimits.files + 1, many.length - offset);
  await writeFile(path, many);
  const { problem } = await markSubmission(path, defaultTask);
  assert.equal(problem, "The zip contains more than 20000 files.");
});

test("zips in zips are opened, but not for ever", async (t) => {
  const inner = createZip([{ name: "127.0.0.1_8000.log", content: entry }]);
  const outer = createZip([{ name: "one.zip", content: inner }]);
  assert.equal(await problemOf(t, [{ name: "lab.zip", content: inner }]), null);
  assert.match(
    (await problemOf(t, [{ name: "two.zip", content: outer }])) ?? "",
    /^two\.zip\/one\.zip was not opened: it is a zip in a zip in a zip\.$/,
  );
});

test("a zip that is damaged does not hide the files beside it", async (t) => {
  const broken = { name: "screenshots.zip", content: "PK" };
  const path = join(await folder(t), "lab.zip");
  await writeFile(path, createZip([broken, { name: "127.0.0.1_8000.log", content: entry }]));
  const { problem, remarks } = await markSubmission(path, defaultTask);
  const said = "screenshots.zip is damaged, incomplete, or not a zip.";
  const earned =
    "To be marked by hand: Raft Lab cannot read screenshots.zip. The rest earns 4 of 10 points.";
  assert.deepEqual([problem, remarks.at(-1)], [earned, said]);
  assert.equal(await problemOf(t, [broken]), said);
});

test("a file in a zip can be read again by its path", async (t) => {
  const stored = { root: await folder(t), uploads: [{ name: "lab.zip", at: "" }] };
  await writeFile(
    join(stored.root, "lab.zip"),
    createZip([{ name: "a/127.0.0.1_8000.log", content: entry }]),
  );
  assert.equal(await readSubmissionFile(stored, "a/127.0.0.1_8000.log"), entry);
  await assert.rejects(readSubmissionFile(stored, "b.log"), /b\.log is no longer there/);
});

test("a link does not lead out of a submission", async (t) => {
  const path = await folder(t);
  await symlink("/", join(path, "all"), "junction");
  const { problem } = await markSubmission(path, defaultTask);
  assert.match(problem ?? "", /^all is a link, and Raft Lab does not follow links\./);
});
