import assert from "node:assert/strict";
import { chmod, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { saveRunToOutFile } from "../../../src/hosts/cli/save-run-file.ts";
import { openRun } from "../../../src/sources/saved/index.ts";
import { folderWith } from "../../features/teaching/support/class-fixtures.ts";
import { modeOf, needsFileModes, setUmask } from "../../support/file-modes.ts";

const trace = join(import.meta.dirname, "../../released/225f3d1/2-traces/simulation.rafttrace");
const quiet = { out: () => {}, err: () => {}, version: () => Promise.resolve("") };

/** Writes the file with the command that makes files of its kind. */
async function write(folder: string, name: string): Promise<void> {
  const path = join(folder, name);
  if (name === "run.rafttrace") {
    const opened = await openRun(trace);
    assert(opened.kind === "run" && (await saveRunToOutFile(opened.run, path, quiet)));
    return;
  }
  const args =
    name === "marks.csv"
      ? ["mark", "--single", trace]
      : [name === "page.html" ? "page" : "report", trace, "--force"];
  assert.equal(
    await runCommandLine([...args, "--out", path], { ...quiet, programFolder: folder }),
    0,
  );
}

for (const name of ["page.html", "run.rafttrace", "report.html", "report.md", "marks.csv"]) {
  test(
    `a new ${name} follows the umask, and a replaced one keeps its mode`,
    needsFileModes,
    async (t) => {
      setUmask(t, 0o027);
      const folder = await folderWith(t, { "raft-lab.html": "<body><script></script></body>" });
      const path = join(folder, name);
      await write(folder, name);
      assert.equal(await modeOf(path), "640");
      for (const mode of ["600", "664"]) {
        await writeFile(path, "old");
        await chmod(path, mode);
        await write(folder, name);
        assert.notEqual(await readFile(path, "utf8"), "old");
        assert.equal(await modeOf(path), mode);
      }
    },
  );
}
