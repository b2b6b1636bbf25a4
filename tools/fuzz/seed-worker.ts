/**
 * Runs the seeds that `seeds.ts` gives it, a few at a time, in its own thread. If a task names a
 * folder, writes the trace and the clients' history of each seed there.
 */
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parentPort } from "node:worker_threads";
import { encodeEvent, traceText } from "../../src/sources/saved/codec/codec.ts";
import type { TraceEvent } from "../../src/trace/index.ts";
import { encodeOperation } from "./history.ts";
import { runSeed } from "./run-seed.ts";
import { emptyTotals, sumOf, totalsOf, type Totals } from "./totals.ts";
import type { FaultProfile } from "./fuzz-config.ts";

/** Some seeds to run. */
export interface Task {
  readonly profile: FaultProfile;
  readonly first: number;
  readonly count: number;
  /** Where traces and histories go; null if they are not wanted. */
  readonly folder: string | null;
  /** Whether a digest of each trace is wanted. */
  readonly isDigested: boolean;
}

export interface TaskResult {
  readonly totals: Totals;
  /** One digest for each seed; empty unless the task asks for digests. */
  readonly digests: readonly string[];
}

export async function runTask(task: Task): Promise<TaskResult> {
  const { profile, first, count } = task;
  let totals = emptyTotals;
  const digests: string[] = [];
  for (let seed = first; seed < first + count; seed++) {
    const lines: string[] = [];
    const isWritten = task.folder !== null || task.isDigested;
    const write = (event: TraceEvent): void => void lines.push(encodeEvent(event));
    const report = runSeed(seed, isWritten ? write : undefined, { profile });
    totals = sumOf(totals, totalsOf(report, reproduceCommand(profile, seed)));
    const trace = isWritten ? traceText(lines) : "";
    if (task.isDigested) digests.push(createHash("sha256").update(trace).digest("hex"));
    if (task.folder === null) continue;
    const file = join(task.folder, `${profile}-${seed}`);
    const history = report.history.map((operation) => `${encodeOperation(operation)}\n`);
    await writeFile(`${file}.rafttrace`, trace);
    await writeFile(`${file}.history.jsonl`, history.join(""));
  }
  return { totals, digests };
}

/** The command that runs this seed again, alone. */
export function reproduceCommand(profile: FaultProfile, seed: number): string {
  return `npm run seeds -- 1 --seed ${seed} --profile ${profile}`;
}

parentPort?.on("message", (task: Task) => {
  void runTask(task).then((done) => parentPort?.postMessage(done));
});
