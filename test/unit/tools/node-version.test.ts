import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import manifest from "../../../package.json" with { type: "json" };

const file = join(import.meta.dirname, "../../../tools/setup/node-version.cjs");

/** The output and the exit code of the script in this version of Node. */
async function saidBy(node: string): Promise<{ readonly said: string; readonly code: number }> {
  let said = "";
  let code = 0;
  runInNewContext(await readFile(file, "utf8"), {
    console: { error: (text: string) => (said += text) },
    process: { versions: { node }, exit: (given: number) => (code = given) },
  });
  return { said, code };
}

test("a Node that is too old is told in one sentence which one is needed", async () => {
  for (const version of ["0.10.48", "8.17.0", "20.20.2", "25.9.0"]) {
    const { said, code } = await saidBy(version);
    assert.match(said, /^Raft Lab needs Node 26 or newer .*, but this is Node /);
    assert.ok(said.includes(version));
    assert.equal(code, 1);
  }
});

test("from Node 26 on, nothing is said", async () => {
  for (const version of ["26.0.0", "100.0.0"]) {
    assert.deepEqual(await saidBy(version), { said: "", code: 0 });
  }
});

test("every npm script checks the version of Node first", () => {
  for (const script of Object.values(manifest.scripts)) {
    assert(script.startsWith("node tools/setup/node-version.cjs && "), script);
  }
});
