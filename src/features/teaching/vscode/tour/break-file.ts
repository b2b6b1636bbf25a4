import { commands, FileType, Range, Uri, window, workspace } from "vscode";
import type { Opened } from "../../../../hosts/vscode/ui/api.ts";
import { startArgument } from "../../../../hosts/vscode/ui/arguments.ts";
import {
  createBreakLogExercise,
  isRaftosLogName,
  sampleLogs,
  type BreakLogExercise,
  type NamedFileText,
} from "./exercise.ts";
import { notify, refuse, type Refused } from "../../../../hosts/vscode/ui/notifications.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { readSettings } from "../../../../hosts/vscode/ui/settings.ts";
import { refuseUntrusted } from "../../../../hosts/vscode/ui/trust.ts";
import { workspaceOrStorage } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";

/** The folder for the copies. It lies beside the lab's folder, never in it. */
const folderName = "raft-lab-exercise";

/**
 * Opens a copy of a node's log, in which the user may break something. Copies of the other nodes' logs lie
 * beside it. If the lab's logs have no entry in common, sample logs are copied instead. The lab's own files
 * stay as they are.
 */
export async function breakFile(raw: unknown, context: WindowContext): Promise<Opened | Refused> {
  if (!workspace.isTrusted) {
    return refuseUntrusted("This copies files into the workspace. Trust this workspace first.");
  }
  const exercise =
    createBreakLogExercise(await logsOfLab(context)) ?? createBreakLogExercise(sampleLogs);
  if (exercise === undefined) return refuse("There is no log to break.");
  const folder = Uri.joinPath(workspaceOrStorage(context.extension), folderName);
  const file = Uri.joinPath(folder, exercise.open);
  // Keep the user's changes, unless the user asks for a new copy.
  const isAnew = startArgument(raw).startAnew || !(await exists(file));
  if (isAnew) await copyTo(folder, exercise);
  await open(file, exercise, isAnew);
  showInstructions(exercise, isAnew);
  return { file: file.fsPath };
}

/** Selects the value to change. */
async function open(
  file: Uri,
  { line, from, to }: BreakLogExercise,
  isAnew: boolean,
): Promise<void> {
  const document = await workspace.openTextDocument(file);
  // The file may have changed since it was copied. VS Code keeps a range within the document.
  const selection = new Range(line - 1, from, line - 1, to);
  await window.showTextDocument(document, { preview: false });
  // An open editor may still show an earlier copy. This reads the file again.
  if (isAnew) await commands.executeCommand("workbench.action.files.revert");
  await window.showTextDocument(document, { selection, preview: false });
}

function showInstructions({ line, open: name }: BreakLogExercise, isAnew: boolean): void {
  const anew = {
    label: "Make a New Copy",
    command: "raftLab.breakFile",
    argument: { startAnew: true },
  } as const;
  if (!isAnew) {
    const text = `This is your earlier copy in ${folderName}, as you left it.`;
    return notify("information", text, [anew]);
  }
  const text = `This is a copy of a node's log, so you can safely break it. For example, change the selected value in line ${line} of ${name}, then hover over the underlined text.`;
  notify("information", text, []);
}

/** Deletes the logs of an earlier exercise first, because they would contradict the new ones. */
async function copyTo(folder: Uri, { files }: BreakLogExercise): Promise<void> {
  await workspace.fs.createDirectory(folder);
  for (const { name } of await logsIn(folder)) {
    await workspace.fs.delete(Uri.joinPath(folder, name));
  }
  for (const { name, text } of files) {
    await workspace.fs.writeFile(Uri.joinPath(folder, name), new TextEncoder().encode(text));
  }
}

async function logsOfLab({ lab, extension }: WindowContext): Promise<readonly NamedFileText[]> {
  // After this, the files hold everything that was submitted.
  await lab.latest?.files?.settled();
  const settings = readSettings(extension);
  const path = lab.latest?.files?.folder ?? (settings.kind === "bad" ? null : settings.folder.path);
  return path === null ? [] : logsIn(Uri.file(path));
}

async function logsIn(folder: Uri): Promise<readonly NamedFileText[]> {
  if (!(await exists(folder))) return [];
  const names = (await workspace.fs.readDirectory(folder))
    .filter(([name, type]) => type === FileType.File && isRaftosLogName(name))
    .map(([name]) => name);
  return Promise.all(
    names.map(async (name) => {
      const bytes = await workspace.fs.readFile(Uri.joinPath(folder, name));
      return { name, text: new TextDecoder().decode(bytes) };
    }),
  );
}

async function exists(uri: Uri): Promise<boolean> {
  try {
    await workspace.fs.stat(uri);
    return true;
  } catch {
    return false;
  }
}
