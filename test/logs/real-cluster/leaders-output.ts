import { statSync } from "node:fs";
import { join } from "node:path";
import { listFoldersRecursively } from "../../../src/hosts/cli/folders.ts";
import { leadersSubcommand } from "../../../src/features/program-logs/cli/leaders.ts";
import { findInFolders, readNamedFiles } from "../../../src/sources/node-files/disk/index.ts";
import {
  analyseLeaders,
  clustersIn,
  summarizeLeaders,
  type LabLog,
  type LeaderAnalysis,
} from "../../../src/sources/other-logs/index.ts";

/** What `raft-lab leaders` makes of a path. */
export interface LeadersOutput {
  readonly analyses: readonly LeaderAnalysis[];
  /** The text that the command itself prints. */
  readonly printed: string;
}

/** Rejects if the plain data is not the data from which the command prints its first line. */
export async function runLeadersCommand(path: string): Promise<LeadersOutput> {
  let printed = "";
  const print = (text: string) => void (printed += text);
  await leadersSubcommand.start([path], { out: print, err: print, version: async () => "" });
  const groups = await logsAt(path);
  const analyses = groups.flatMap((logs) => analyseLeaders(clustersIn(logs)));
  const isAlike =
    analyses.length === 0
      ? !printed.startsWith("Leaders:")
      : printed.startsWith(summarizeLeaders(analyses).leaders);
  if (!isAlike) throw new Error("the judge does not read the files as the command does");
  return { analyses, printed };
}

async function logsAt(path: string): Promise<readonly (readonly LabLog[])[]> {
  const options = { onlyLogs: true };
  if (!statSync(path).isDirectory()) return [(await readNamedFiles([path], options)).logs];
  const { folders } = await listFoldersRecursively(path, 100);
  const failed = (below: string, error: string) => {
    throw new Error(`${below} in ${path}: ${error}`);
  };
  const groups: (readonly LabLog[])[] = [];
  for await (const { logs, below } of findInFolders(path, folders, failed, options)) {
    groups.push(logs.map((log) => ({ ...log, file: join(path, below, log.file) })));
  }
  return groups;
}
