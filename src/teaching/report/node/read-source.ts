import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import { LabFolder } from "../../../sources/files/index.ts";
import {
  labFilesIn,
  readLabFile,
  readOtherLogs,
  taughtLines,
} from "../../../sources/files/node/index.ts";
import { openRun } from "../../../sources/saved/index.ts";
import type { RunToReport } from "../report-of-run.ts";

/** The data from which a report can be made, or the reason why it cannot be made. */
export type ReportSource =
  | { readonly kind: "run"; readonly run: Omit<RunToReport, "files"> }
  | { readonly kind: "files"; readonly lab: LabFolder }
  /** The folder has no node files. `runs` are the names of saved runs that it has instead. */
  | { readonly kind: "noFiles"; readonly runs: readonly string[] }
  | { readonly kind: "unreadable"; readonly reason: string };

export interface ReadingOptions {
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/** Reads a saved run, or the node files in a folder. The promise rejects only if `signal` is aborted. */
export async function readSource(
  path: string,
  options: ReadingOptions = {},
): Promise<ReportSource> {
  try {
    if ((await stat(path)).isDirectory()) return await readFolder(path, options);
    const opened = await openRun(path, options);
    if (opened.kind === "refused") return { kind: "unreadable", reason: opened.problem.text };
    const { about, members, history, verdicts, problem } = opened;
    const run = { about, members, history, verdicts, problem: problem?.text ?? null };
    return { kind: "run", run };
  } catch (error) {
    options.signal?.throwIfAborted();
    return { kind: "unreadable", reason: errorName(error) };
  }
}

async function readFolder(path: string, options: ReadingOptions): Promise<ReportSource> {
  const lab = await readLab(path, options);
  for await (const { document } of readOtherLogs(path, lab.forms)) {
    options.signal?.throwIfAborted();
    lab.put(document);
  }
  if (lab.judged.length > 0) return { kind: "files", lab };
  const runs = (await readdir(path)).filter((name) => name.endsWith(".rafttrace")).toSorted();
  return { kind: "noFiles", runs };
}

/** Reads the node files in a folder, and skips those that cannot be read. */
export async function readLab(
  folder: string,
  { progress = () => {}, signal }: ReadingOptions = {},
): Promise<LabFolder> {
  const lab = new LabFolder();
  lab.forms = (await taughtLines(folder))?.forms ?? [];
  const { names } = await labFilesIn(folder);
  for (const [at, name] of names.entries()) {
    signal?.throwIfAborted();
    const found = await readLabFile(join(folder, name));
    if (found.kind === "text") lab.set(name, found.text);
    progress((at + 1) / names.length);
  }
  return lab;
}
