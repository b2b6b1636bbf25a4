/** Runs the examples of the README. shipped.test.ts tries the README's ways to get the command. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { test } from "node:test";
import { commandFile } from "../../support/entry-points.ts";

const root = join(import.meta.dirname, "../../..");
const readme = readFileSync(join(root, "README.md"), "utf8");
const examples = [...readme.matchAll(/^```console\n\$ npx raft-lab (.*)\n([^]*?)^```$/gm)];

const unwrapped = (text: string) => text.replaceAll(/\s+/g, " ").trim();

/** Matches a whole output. The README wraps long lines, and writes … for text that it leaves out. */
function patternOf(shown: string): RegExp {
  const escaped = unwrapped(shown).replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  return new RegExp(`^${escaped.replaceAll("…", ".+")}$`);
}

test("the README has an example for each of its three readers, and no other that would not run", () => {
  assert.equal(examples.length, 3);
  assert.equal(readme.match(/^\$ /gm)?.length, 3);
});

for (const [, line = "", shown = ""] of examples) {
  test(`raft-lab ${line} prints what the README shows`, () => {
    const args = [commandFile, ...line.split(" ")];
    const { stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8" });
    assert.match(unwrapped(stdout.replaceAll(sep, "/")), patternOf(shown));
  });
}
