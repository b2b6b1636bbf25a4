import { join } from "node:path";
import { listFolder } from "../../../platform/node/index.ts";
import { parseGoPrintCalls, type GoPrintCall } from "./go-prints.ts";
import { readLabFile } from "../../../sources/node-files/disk/index.ts";
import { TimeSlicer } from "../../../platform/index.ts";

/** A Go call that prints a line, and the file that contains the call. */
export interface GoPrintInFile extends GoPrintCall {
  readonly path: string;
}

const maxFolders = 300;
const maxFiles = 400;

/** Folders without the student's own code: packages that come with the lab, and other libraries. */
const notTheirs =
  /^(?:\..*|node_modules|vendor|labrpc|labgob|porcupine|models\d?|tester\d?|mr|mrapps|raftapi)$/;

/** Finds the calls that print a line, in the Go files of a folder and its subfolders. Tests are left out. */
export async function findGoPrintsInFolder(
  folder: string,
  signal?: AbortSignal,
): Promise<readonly GoPrintInFile[]> {
  const prints: GoPrintInFile[] = [];
  const folders = [folder];
  const slicer = new TimeSlicer();
  let files = 0;
  for (let at = 0; at < Math.min(folders.length, maxFolders); at++) {
    const here = folders[at] ?? folder;
    const entries = await listFolder(here).catch(() => []);
    for (const entry of entries.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
      const path = join(here, entry.name);
      if (entry.isDirectory() && !notTheirs.test(entry.name)) folders.push(path);
      if (!/(?<!_test)\.go$/.test(entry.name) || ++files > maxFiles) continue;
      const found = await readLabFile(path);
      if (found.kind !== "text" || found.text.length > 1_000_000) continue;
      for (const print of parseGoPrintCalls(found.text)) prints.push({ ...print, path });
      if (slicer.isOver) await slicer.rest();
      signal?.throwIfAborted();
    }
  }
  return prints;
}
