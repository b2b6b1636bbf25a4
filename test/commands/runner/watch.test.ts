import assert from "node:assert/strict";
import { mkdtemp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import launch from "../../../.vscode/launch.json" with { type: "json" };
import tasks from "../../../.vscode/tasks.json" with { type: "json" };
import { watchBuilds } from "../../../tools/build/watch-builds.ts";
import { until } from "../../support/until.ts";

const matcher = tasks.tasks.find(
  ({ label }) => label === launch.configurations[0]?.preLaunchTask,
)?.problemMatcher;

/** Waits for the end of a round as F5 does, and returns the problems that VS Code then shows. */
async function nextRound(printed: string[]): Promise<readonly string[]> {
  assert(typeof matcher === "object", "F5 has no task that reads the watch");
  const { background, pattern } = matcher;
  await until("a round", () => printed.find((line) => line.match(background.endsPattern)));
  const [first = "", ...lines] = printed.splice(0);
  assert.match(first, new RegExp(background.beginsPattern));
  return lines.flatMap((line) => {
    const found = line.match(pattern.regexp);
    if (found === null) return [];
    return `${found[pattern.severity]} in ${found[pattern.file]}, line ${found[pattern.line]}`;
  });
}

test("the watch builds each saved change, and F5 sees a mistake until it is corrected", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-watch-"));
  const built = (name: string) => readFile(join(folder, "dist", name), "utf8");
  const save = async (name: string, text: string) => {
    await writeFile(join(folder, "saving"), text);
    await rename(join(folder, "saving"), join(folder, name));
  };
  await save("host.ts", "\nconst = 1;");
  await save("page.ts", "alert('first');");
  const printed: string[] = [];
  const stop = await watchBuilds(
    ["host.ts", "page.ts"].map((entry) => ({
      absWorkingDir: folder,
      entryPoints: [entry],
      outdir: "dist",
    })),
    (line) => printed.push(line),
  );
  context.after(async () => {
    await stop();
    await rm(folder, { recursive: true });
  });
  assert.deepEqual(await nextRound(printed), ["error in host.ts, line 2"]);
  assert.match(await built("page.js"), /first/);

  await save("page.ts", "alert('second');");
  assert.deepEqual(await nextRound(printed), ["error in host.ts, line 2"]);
  assert.match(await built("page.js"), /second/);

  await save("host.ts", "console.log('corrected');");
  assert.deepEqual(await nextRound(printed), []);
  assert.match(await built("host.js"), /corrected/);
});
