import { readdir, readFile } from "node:fs/promises";

export interface ProcessTime {
  readonly commandLine: string;
  /** The CPU time of all its threads, and of its children that have ended. */
  readonly millis: number;
  readonly mainThreadMillis: number;
}

/** The CPU times of all processes that this process has started, and of their children. This needs Linux. */
export async function descendantTimes(): Promise<readonly ProcessTime[]> {
  if (process.platform !== "linux")
    throw new Error("Only Linux tells the time of other processes.");
  const ids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name));
  const all = await Promise.all(ids.map(async (id) => ({ id, ...(await readStat(id)) })));
  const below = (id: string): typeof all =>
    all.filter(({ parent }) => parent === id).flatMap((child) => [child, ...below(child.id)]);
  return Promise.all(
    below(String(process.pid)).map(async ({ id, own, ofChildren }) => ({
      commandLine: await readText(`${id}/cmdline`),
      millis: own + ofChildren,
      mainThreadMillis: (await readStat(`${id}/task/${id}`)).own,
    })),
  );
}

async function readStat(path: string) {
  const text = await readText(`${path}/stat`);
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  // The times in user mode and in the kernel, in hundredths of a second.
  const millisAt = (at: number) => 10 * (Number(fields[at] ?? 0) + Number(fields[at + 1] ?? 0));
  return { parent: fields[1], own: millisAt(11), ofChildren: millisAt(13) };
}

/** The process may have ended meanwhile. */
function readText(path: string): Promise<string> {
  return readFile(`/proc/${path}`, "utf8").catch(() => "");
}
