import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markClass } from "../../../../../src/features/teaching/marking/node/index.ts";
import { submissionLimits } from "../../../../../src/features/teaching/marking/reading/submission-file.ts";
import {
  folderWith,
  fullMarks,
  prefixed,
  rowsOf,
  zipWith,
  type Contents,
} from "../../support/class-fixtures.ts";
import { longTest } from "../../../../support/long-test.ts";

/** The row of a submission with these files. Another submission beside it must keep its marks. */
async function rowWith(t: TestContext, files: Contents) {
  const folder = await folderWith(t, {
    ...prefixed("anna/", files),
    "ben.zip": zipWith(fullMarks),
  });
  const marked = await markClass(folder, defaultTask);
  assert.equal(rowsOf(marked)[1], "ben: 10");
  return marked.submissions[0] ?? assert.fail();
}

function copies(count: number, name: string, content: string | Buffer): Contents {
  return Object.fromEntries(Array.from({ length: count }, (_, at) => [at + name, content]));
}

longTest("too many lines are refused, and the other files still count", async (t) => {
  const long = { "127.0.0.1_8000.log": "\n".repeat(1_000_001) };
  const said = "127.0.0.1_8000.log was not read: the limit for one submission is 1,000,000 lines.";
  assert.equal((await rowWith(t, long)).problem, said);
  const { points, remarks } = await rowWith(t, { ...long, ...fullMarks });
  assert.deepEqual([points, remarks], [10, [said]]);
});

longTest("only so many zips are opened", async (t) => {
  const zips = zipWith(copies(120, ".zip", zipWith({ "a.txt": "" })));
  const { problem } = await rowWith(t, { "lab.zip": zips });
  assert.equal(problem, "The submission contains more than 100 zips.");
});

longTest("the files of all zips count together, before they are listed", async (t) => {
  const half = zipWith(copies(submissionLimits.files / 2, ".txt", ""));
  // This zip's list of files is damaged, which only somebody who reads the list can notice.
  const unlisted = Buffer.from(half.toString("latin1").replace("PK\x01\x02", "----"), "latin1");
  const { problem } = await rowWith(t, {
    "lab.zip": zipWith({ "1.zip": half, "2.zip": unlisted }),
  });
  assert.equal(problem, "The submission contains more than 20000 files.");
});

test("a submission with files that are not read is not called empty", async (t) => {
  const deep = (depth: number) => rowWith(t, prefixed("d/".repeat(depth), fullMarks));
  assert.equal((await deep(16)).points, 10);
  assert.match(
    (await deep(17)).problem ?? "",
    /d was not read: it is more than 16 folders deep\.$/,
  );
  const hidden = await rowWith(t, prefixed(".lab/", fullMarks));
  assert.equal(hidden.problem, "The submission contains only files that Raft Lab skips: .lab.");
});

test("a row stays short, however many files cannot be read", async (t) => {
  const { points, remarks } = await rowWith(t, { ...fullMarks, ...copies(30, ".zip", "PK") });
  assert.deepEqual(
    [points, remarks.length, remarks.at(-1)],
    [10, 6, "25 more files were not read."],
  );
});

test("a compressed log is marked like its text, also if its checksum is wrong", async (t) => {
  const text = "S1 starts election for T1\nS1 becomes leader in T1\n";
  const { points } = await rowWith(t, { "out.log": text });
  assert.notEqual(points, 0);
  const packed = gzipSync(text);
  assert.equal((await rowWith(t, { "out.log.gz": packed })).points, points);
  packed.writeUInt32LE(0, packed.length - 8);
  const damaged = await rowWith(t, { "out.log.gz": packed });
  assert.equal(damaged.points, points);
  assert.match(damaged.remarks.join("\n"), /^out\.log\.gz: This compressed file is damaged/m);
});

longTest("a compressed log is not unpacked beyond the limit for a file", async (t) => {
  const megabyte = gzipSync(Buffer.alloc(1024 * 1024));
  const packed = Buffer.concat(Array.from({ length: 51 }, () => megabyte));
  const { problem } = await rowWith(t, { "out.log.gz": packed });
  assert.equal(problem, "out.log.gz is larger than 50 MB when it is unpacked.");
});
