import assert from "node:assert/strict";
import { join, sep } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";

// Folders as users really have them, with files that a browser, a zip program, PowerShell or a typing
// error has changed.

const cases = join(import.meta.dirname, "../../fixtures/cases");

/**
 * Runs `raft-lab check` on a case. Returns the findings as `FILE:LINE SEVERITY CODE`, and the last line as
 * `summary`.
 */
async function checked(name: string, ...options: readonly string[]) {
  let [out, err] = ["", ""];
  const code = await runCommandLine(["check", join(cases, name), ...options], {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
  });
  const lines = out
    .replaceAll(join(cases, name, "/"), "")
    // Text output has paths in the form of the system, so that a terminal can open them. JSON always has
    // slashes.
    .replaceAll(sep, "/")
    .trimEnd()
    .split("\n");
  const findings = lines.slice(0, -1).flatMap((line) => {
    const [, file, at = "", what] =
      /^(\S.*?)(:\d+)?(?::\d+)? ((?:error|warning|information) [a-z\d-]+) /.exec(line) ?? [];
    return file === undefined ? [] : [`${file}${at} ${what}`];
  });
  return { code, findings, summary: lines.at(-1), out, err };
}

test("what macOS adds to a zip and to a stick is left out", async () => {
  const { code, findings, summary } = await checked("zipped-on-a-mac", "--recursive");
  assert.deepEqual(findings, []);
  assert.equal(summary, "3 files in 2 folders: 0 errors, 0 warnings.");
  assert.equal(code, 0);
});

test("files that a browser or a file manager renamed are the files of their nodes", async () => {
  const { code, findings, out } = await checked("renamed-by-browser");
  assert.deepEqual(findings, [
    "127.0.0.1_8000 (1).log:2 error log-matching",
    "127.0.0.1_8001.log.txt:2 error log-matching",
    "127.0.0.1_8002 - Copy.log:2 error log-matching",
  ]);
  assert.match(out, /a different command on 127\.0\.0\.1_8001 and 127\.0\.0\.1_8002, /);
  assert.match(out, /files from two different runs/);
  assert.equal(code, 1);
});

test("UTF-16 is read, and that it is UTF-16 is said", async () => {
  const { code, findings, out } = await checked("utf16-from-powershell");
  assert.deepEqual(findings, [
    "127.0.0.1_8000.log information utf-16",
    "127.0.0.1_8000.storage information utf-16",
    "node1.log information utf-16",
    "node1.log:1 error election-safety",
    "node2.log information utf-16",
    "node2.log:1 error election-safety",
  ]);
  assert.match(out, /node1 and node2 were both leader in term 3/);
  assert.equal(code, 1);
});

test("a cluster.json with a comma too many is told, with what it hides", async () => {
  const { code, findings, out } = await checked("cluster-json-with-a-comma-too-many");
  assert.deepEqual(findings, ["cluster.json:7 warning malformed-file"]);
  assert.match(out, /not valid JSON at line 7\. .* not compared/);
  assert.equal(code, 3);
});

test("files in which no line is known are named, and are not counted as checked", async () => {
  const { code, findings, summary, err } = await checked("unknown-lines");
  assert.deepEqual(findings, [
    "node1.log:1 information unknown-lines",
    "node2.log:1 information unknown-lines",
  ]);
  assert.equal(summary, "0 files in 1 folder: nothing was checked.");
  assert.match(err, /nothing was checked, for the reasons above/);
  assert.equal(code, 3);
});

test("the logs of a program of one's own are read, whatever they are called", async () => {
  const { code, findings, summary, out } = await checked("own-node-logs-two-leaders");
  assert.deepEqual(findings, ["node2.log:2 error election-safety"]);
  assert.match(out, /node 2 and node 1 both lead in term 3/);
  assert.equal(summary, "2 files in 1 folder: 1 error, 0 warnings.");
  assert.equal(code, 1);
});

test("a leader that counted the votes of an old term is named, with the lines that prove it", async () => {
  const { code, findings, out } = await checked("mit-votes-of-an-old-term");
  assert.deepEqual(findings, [
    "output.log:8 error election-safety",
    "output.log:12 error tester-complaint",
  ]);
  assert.match(
    out,
    /S1 and S0 both lead in term 2\. S1 was never a candidate in term 2: it was a candidate in term 1/,
  );
  assert.match(out, /it counted votes of term 1 as votes of term 2/);
  assert.equal(code, 1);
});

for (const trap of ["trap-term-in-copied-text", "trap-terms-begin-anew-with-each-test"]) {
  test(`no false positive: ${trap}`, async () => {
    const { code, findings, summary } = await checked(trap);
    assert.deepEqual(findings, []);
    assert.equal(summary, "1 file in 1 folder: 0 errors, 0 warnings.");
    assert.equal(code, 0);
  });
}

test("where no file is recognised, the names that are looked for are told, and where there are some", async () => {
  const { code, summary, err } = await checked("nothing-recognised");
  assert.equal(summary, "0 files in 1 folder: nothing was checked.");
  assert.match(err, /127\.0\.0\.1_8000\.log.* NAME\.storage.* such files in lab4: add --recursive/);
  assert.equal(code, 3);
  const below = await checked("nothing-recognised", "--recursive");
  assert.deepEqual(below.findings, ["lab4/127.0.0.1_8000.log:2 error malformed-line"]);
  assert.equal(below.code, 1);
});
