import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import { newLab } from "../../../unit/commands/lab/live-lab.ts";

test("a cluster that is stopped and continued shows a stop, which the marking does not take for a crash", async (context) => {
  const { lab, parts, start, folder } = await newLab(context, { preset: "raftos" });
  for (const node of ["n1", "n2"]) {
    await start();
    await parts.run("raftLab.timeOutNode", node);
    await parts.run("raftLab.submitEntry", "x=1");
    await parts.run("raftLab.checkCluster");
    await lab.stop();
  }
  assert.match(await readFile(join(folder, "node1.log"), "utf8"), /stops with the cluster\n$/);

  async function printedBy(...args: string[]): Promise<string> {
    let printed = "";
    const print = (text: string) => (printed += text);
    await runCommandLine([...args, folder], {
      out: print,
      err: print,
      version: () => Promise.resolve("0"),
    });
    return printed;
  }
  const leaders = await printedBy("leaders");
  assert.match(leaders, /was stopped/);
  assert.doesNotMatch(leaders, /without a stop/);
  assert.match(await printedBy("mark", "--single"), /^✗ .* never crashed|^½ .* no node crashed/m);
});
