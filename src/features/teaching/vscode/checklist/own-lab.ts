import { Uri, type ExtensionContext } from "vscode";
import { hasRaftosScripts, loadSetup } from "../../../own-nodes/index.ts";
import { newestTaskRuns, runsOfLab } from "../../../../sources/saved/index.ts";
import type { LabScripts } from "../../checklist/index.ts";
import type { LabWorkPaths } from "../../checklist/node/index.ts";
import { workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";
import { savedRunUris } from "../../../../hosts/vscode/window/autosave-run.ts";
import {
  hasLastRun,
  isLastRunOfOwnProgram,
  lastRunFolder,
} from "../../../../hosts/vscode/window/last-run.ts";
import { lastSetupFile, lastSetupTask } from "../../../../hosts/vscode/window/last-setup.ts";

// What the list must know of a lab with the student's own nodes. It comes from the disk, so it survives a reload.

/** Undefined unless the student's nodes are scripts of raftos. */
export async function labScripts(extension: ExtensionContext): Promise<LabScripts | undefined> {
  const project = projectOf(extension);
  if (project === undefined) return undefined;
  const loaded = await loadSetup(project);
  if (loaded?.kind !== "read") {
    const usesOurNodes = hasLastRun(extension) && !isLastRunOfOwnProgram(extension);
    return !usesOurNodes && (await hasRaftosScripts(project)) ? { tasks: [] } : undefined;
  }
  if (loaded.setup.wire !== "raftos") return undefined;
  const tasks = loaded.setup.tasks?.all ?? [];
  return { tasks, task: tasks.find((each) => each === lastSetupTask(extension)) ?? tasks[0] };
}

/** The files and the runs that the report would show. Empty unless the last run was one of own nodes. */
export async function pathsOfOwnNodes(extension: ExtensionContext): Promise<Partial<LabWorkPaths>> {
  const folder = lastRunFolder(extension);
  if (folder !== undefined) {
    const { last, earlier } = await runsOfLab({ folder, run: savedRunUris(extension).last.fsPath });
    return { ...last, hasOwnFiles: true, earlierRuns: earlier.map(({ run }) => run) };
  }
  const [project, task] = [projectOf(extension), lastSetupTask(extension)];
  if (project === undefined || task === undefined || !isLastRunOfOwnProgram(extension)) return {};
  // A task that has just started has no files yet. The steps of the tasks before it stay done.
  const earlier = (await newestTaskRuns(project)).filter((each) => each.task < task);
  return { earlierRuns: earlier.map(({ run }) => run) };
}

function projectOf(extension: ExtensionContext): string | undefined {
  const file = lastSetupFile(extension);
  return (file === undefined ? workspaceOnDisk() : Uri.joinPath(file, ".."))?.fsPath;
}
