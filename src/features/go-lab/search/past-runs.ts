import { createHash } from "node:crypto";
import { readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomically } from "../../../platform/node/index.ts";
import { seedText, type CompleteSeed } from "../request/seed.ts";
import { userCacheFolder } from "../virtual/index.ts";

/** What is remembered of the run of a seed, so that a later run can be compared with it. */
export interface PastRun {
  readonly hasFailed: boolean;
  /** The fingerprint of its schedule. */
  readonly schedule: string;
}

/** The older runs are forgotten. One takes 30 KB at most, unless its test runs for more than two minutes. */
const maxRuns = 200;

/** Saves a run in the user's cache. Without a cache, a later run says that it has nothing to compare with. */
export async function saveSeedRun(lab: string, seed: CompleteSeed, run: PastRun): Promise<void> {
  try {
    const folder = await runsFolder();
    const text = `${run.hasFailed ? "failed" : "passed"}\n${run.schedule}`;
    await writeAtomically(join(folder, nameOf(lab, seed)), text, "user");
    await forgetOldRuns(folder);
  } catch {
    // The cache may be full or read-only, and another search may have removed a file first.
  }
}

/** The run of this seed that was saved for the lab in this folder; undefined if there is none. */
export async function loadSeedRun(lab: string, seed: CompleteSeed): Promise<PastRun | undefined> {
  const text = await runsFolder()
    .then((folder) => readFile(join(folder, nameOf(lab, seed)), "utf8"))
    .catch(() => "");
  const [head, outcome] = /^(failed|passed)\n/.exec(text) ?? [];
  if (head === undefined) return undefined;
  return { hasFailed: outcome === "failed", schedule: text.slice(head.length) };
}

function runsFolder(): Promise<string> {
  return userCacheFolder("runs", process.env);
}

function nameOf(lab: string, seed: CompleteSeed): string {
  return createHash("sha256")
    .update(`${lab}\n${seedText(seed)}`)
    .digest("hex")
    .slice(0, 32);
}

async function forgetOldRuns(folder: string): Promise<void> {
  const paths = (await readdir(folder)).map((name) => join(folder, name));
  if (paths.length <= maxRuns) return;
  const files = await Promise.all(
    paths.map(async (path) => ({ path, time: (await stat(path)).mtimeMs })),
  );
  const old = files.toSorted((one, other) => other.time - one.time).slice(maxRuns);
  await Promise.all(old.map(({ path }) => rm(path, { force: true })));
}
