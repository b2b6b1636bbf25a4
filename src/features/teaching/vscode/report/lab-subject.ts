import { Uri, workspace } from "vscode";
import { textOfBytes } from "../../../../platform/index.ts";
import { listClusterHistoryFiles } from "../../../../sources/saved/index.ts";
import { answersFileName } from "../../answers/index.ts";
import { isDraftReport } from "../../report/node/index.ts";
import { readSettings } from "../../../../hosts/vscode/ui/settings.ts";
import { workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";
import { findRaftosOutputFolder } from "../raftos-output-folder.ts";
import { savedRunUris } from "../../../../hosts/vscode/window/autosave-run.ts";
import { labReportUri } from "../lab-report.ts";
import {
  isLastRunOfOtherCluster,
  isLastRunOfOwnProgram,
  lastRunFolder,
} from "../../../../hosts/vscode/window/last-run.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import type { ReportSubject } from "./report-source.ts";

/**
 * What the lab's report is about: all runs of the user's cluster, else its run in this window, else its last run,
 * else its files or those of raftos, else a simulation, else the user's practice alone.
 * Undefined if there is none of these.
 */
export async function findLabReportSubject(
  context: WindowContext,
): Promise<ReportSubject | undefined> {
  const { extension, lab, lastRun } = context;
  const { latestStarted } = lab;
  const files = latestStarted?.files;
  await Promise.all([lastRun.saveClusterHistory(), files?.settled()]);
  const folder = files ? Uri.file(files.folder) : await labFolder(context);
  const historyFiles = folder ? await listClusterHistoryFiles(folder.fsPath).catch(() => []) : [];
  if (folder !== undefined && historyFiles.length > 0)
    return { kind: "file", uri: folder, isClusterHistory: true };
  if (
    folder !== undefined &&
    !latestStarted &&
    (await isLastRunOfOtherCluster(extension, folder.fsPath))
  )
    return { kind: "file", uri: folder };
  // At rest the panel forgets the lab after an hour or two of heartbeats. The saved run leaves those out.
  if (latestStarted?.history.start.seq === 0) return { kind: "run", run: latestStarted.run };
  const { last } = savedRunUris(extension);
  await lastRun.settled();
  if (await uriExists(last)) return { kind: "file", uri: last, ...(folder && { folder }) };
  if (latestStarted !== undefined) return { kind: "run", run: latestStarted.run };
  const withFiles = folder ?? (await findRaftosOutputFolder());
  if (withFiles !== undefined) return { kind: "file", uri: withFiles };
  if (lab.front !== undefined) return { kind: "run", run: lab.front.run };
  const answers = practiceAnswersUri();
  if (answers === undefined || !(await uriExists(answers))) return undefined;
  // The student may have brought a report from another computer. It keeps its run then.
  const report = labReportUri(extension);
  const html = await workspace.fs.readFile(report).then(textOfBytes, () => undefined);
  return { kind: "file", uri: html === undefined || isDraftReport(html) ? answers : report };
}

/** Where the user's moves and answers are, if they are in a file. */
export function practiceAnswersUri(): Uri | undefined {
  const folder = workspaceOnDisk();
  return folder && Uri.joinPath(folder, answersFileName);
}

/** The lab's folder, if it has files of nodes. */
async function labFolder({ extension }: WindowContext): Promise<Uri | undefined> {
  const settings = readSettings(extension);
  const defaultFolder = settings.kind === "bad" ? undefined : settings.folder.path;
  const path = isLastRunOfOwnProgram(extension) ? lastRunFolder(extension) : defaultFolder;
  if (path === undefined) return undefined;
  const folder = Uri.file(path);
  const entries = await workspace.fs.readDirectory(folder).then(undefined, () => []);
  return entries.some(([name]) => /\.(?:log|storage)$/.test(name)) ? folder : undefined;
}

export async function uriExists(file: Uri): Promise<boolean> {
  return await workspace.fs.stat(file).then(
    () => true,
    () => false,
  );
}
