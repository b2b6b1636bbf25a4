import { commands, languages, Uri, workspace } from "vscode";
import {
  acceptAnyNode,
  entryArgument,
  hostFor,
  matchesMember,
  nodeArgument,
  resolveOrPickNode,
  resolveSelectionArgument,
  type CallContext,
  type RunningCluster,
} from "../../../commands/index.ts";
import { logFileBeginsAfter, storedNodes } from "../../../sources/live/index.ts";
import { fileKindOfName } from "../../../sources/file-text/index.ts";
import { shownOutputFolder } from "../window/output-files.ts";
import type { Opened } from "../ui/api.ts";
import type { LinkedFile } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";
import { readSettings } from "../ui/settings.ts";
import { fileStack } from "./file-stack.ts";
import { openLogs } from "./open-logs.ts";

/**
 * Opens the output of a node, or its log in the form of raftos, with a line for each entry. The line of the
 * given entry is in sight. Without a node, it opens the logs of the cluster together.
 */
export async function openNodeFile(
  raw: unknown,
  running: RunningCluster,
  which: "nodeOutput" | "log",
  context: CallContext<WindowContext>,
): Promise<Opened | Refused | undefined> {
  const { cluster, files } = running;
  if (files === null) return hostFor(running, context).refuse("A simulated cluster has no files.");
  const resolved = resolveSelectionArgument(raw, context);
  if (which === "log" && nodeArgument(resolved) === null) return await openLogsOfLab(raw, context);
  const node = await resolveOrPickNode(resolved, running, context.host, {
    title: "Open Node Output as a File",
    among: acceptAnyNode,
    none: "The cluster has no nodes.",
  });
  if (typeof node !== "string") return node;
  // Afterwards, the files hold everything that has happened so far.
  await files.settled();
  // The files of a node that has left the cluster are still there.
  if (cluster.known.every(({ id }) => id !== node)) {
    return refuse(`The cluster has no node ${node}.`);
  }
  const file = files.filesOf(node)[which];
  const index = which === "log" ? entryArgument(raw) : null;
  const line = index === null ? null : index - running.watch.logFileBeginsAfter(node);
  await show(Uri.file(file), which, line, context);
  return { file };
}

function openLogsOfLab(
  raw: unknown,
  context: CallContext<WindowContext>,
): Promise<Opened | Refused | undefined> {
  const from = context.caller === "panel" ? "panel" : "palette";
  return openLogs({ folder: null, all: false, index: entryArgument(raw), from }, context);
}

/**
 * Opens a file of a cluster that has not run since VS Code was started. Returns `noCluster` if the lab's
 * folder holds none, and undefined if the user was asked for a node and chose none.
 */
export async function openStoredFile(
  raw: unknown,
  which: "nodeOutput" | "log",
  context: CallContext<WindowContext>,
): Promise<Opened | Refused | "noCluster" | undefined> {
  const settings = readSettings(context.extension);
  if (settings.kind === "bad") return "noCluster";
  const nodes = await storedNodes(settings.folder.path);
  if (nodes.length === 0) return "noCluster";
  const nodeRef = nodeArgument(raw);
  if (which === "log" && nodeRef === null) return await openLogsOfLab(raw, context);
  const items = nodes.map(({ member, files }) => {
    return { label: member.name, description: member.address, member, files };
  });
  const chosen =
    nodeRef === null
      ? await pickOne({
          title: "Open Node Output as a File",
          placeholder: "Which node?",
          items,
          active: items[0],
        })
      : items.find(({ member }) => matchesMember(nodeRef, member));
  if (chosen === undefined) {
    return nodeRef === null ? undefined : refuse(`The cluster has no node ${nodeRef}.`);
  }
  const { files } = chosen;
  const index = which === "log" ? entryArgument(raw) : null;
  const line = index === null ? null : index - (await logFileBeginsAfter(files));
  await show(Uri.file(files[which]), which, line, context);
  return { file: files[which] };
}

/** Opens the `.storage`, the `.state_machine` or the output to which a replicated log links. */
export async function openLinkedFile(
  { file: given, preferView, preserveFocus }: LinkedFile,
  context: WindowContext,
): Promise<Opened | Refused | undefined> {
  const uri = Uri.parse(given);
  const name = uri.path.slice(uri.path.lastIndexOf("/") + 1);
  const kind = fileKindOfName(name);
  const isFile = uri.scheme === "file" || uri.scheme === "vscode-vfs";
  if (!isFile || kind === null) return refuse(`${given} is not the file of a node.`);
  const folder = preferView && kind === "nodeOutput" ? shownOutputFolder(context) : undefined;
  if (folder !== undefined && Uri.joinPath(Uri.file(folder), name).fsPath === uri.fsPath) {
    await commands.executeCommand("raftLab.followAccounts");
    return undefined;
  }
  await show(uri, kind, kind === "nodeOutput" ? null : 1, context, preserveFocus);
  return { file: uri.fsPath };
}

/** `line` is counted from 1; null stands for the end of the file. */
async function show(
  uri: Uri,
  kind: ReturnType<typeof fileKindOfName>,
  line: number | null,
  { panel }: WindowContext,
  preserveFocus = false,
): Promise<void> {
  if (kind === "nodeOutput") await setNodeOutputLanguage(uri);
  await fileStack.showFile({ uri, line }, panel, preserveFocus);
}

/**
 * Tells VS Code that a file is a node's output. In a folder that the user has named, the name of the file does
 * not tell this.
 */
async function setNodeOutputLanguage(uri: Uri): Promise<void> {
  try {
    const document = await workspace.openTextDocument(uri);
    if (document.languageId.toLowerCase() !== "log") return;
    await languages.setTextDocumentLanguage(document, "raft-account");
  } catch {
    // The file is too large for extensions. VS Code tells the user.
  }
}
