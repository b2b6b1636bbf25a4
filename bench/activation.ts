/**
 * Measures how long the extension takes to activate in a real VS Code: to load its bundle and to
 * run `activate`. The times are those that VS Code shows in its editor "Running Extensions".
 */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runQuietly } from "../tools/setup/npm.mjs";
import { median } from "./median.ts";

const starts = 3;

/** The median of several starts of VS Code, in milliseconds. */
export async function measureActivation(): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
  const file = join(folder, "activation.json");
  try {
    await runQuietly(process.execPath, ["build.ts", "--tests"]);
    const times: number[] = [];
    for (let start = 0; start < starts; start++) {
      const env = { ...process.env, RAFT_LAB_ACTIVATION: file };
      const command = ["test/vscode/run.ts", "--version", "newest", "--grep", "activat"];
      await runQuietly(process.execPath, command, { env });
      const measured: unknown = JSON.parse(await readFile(file, "utf8"));
      if (typeof measured !== "object" || measured === null || !("millis" in measured)) continue;
      times.push(Number(measured.millis));
    }
    if (times.length < starts) throw new Error("VS Code did not tell how long it took");
    return median(times);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
