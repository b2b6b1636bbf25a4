import {
  commands,
  l10n,
  languages,
  Range,
  Uri,
  workspace,
  type TextDocumentShowOptions,
} from "vscode";
import {
  allNodes,
  chosenNode,
  entryArgument,
  isCalled,
  nodeArgument,
  nodeItems,
  type Host,
  type RunningCluster,
} from "../../../commands/index.ts";
import { labFilesIn } from "../../../sources/files/node/index.ts";
import { logFileBeginsAfter, storedNodes } from "../../../sources/live/index.ts";
import { kindOf } from "../../../sources/text/index.ts";
import { leaderIn } from "../../../trace/index.ts";
import type { Opened } from "../ui/api.ts";
import { pickOne } from "../ui/ask.ts";
import { notify, refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { readSettings } from "../ui/settings.ts";
import { mostSideBySide, editorGrid } from "./editor-grid.ts";

/**
 * Opens the output of a node, or its log in the form of raftos, with a line for each entry. The line of the
 * given entry is in sight.
 */
export async function openNodeFile(
  raw: unknown,
  running: RunningCluster,
  which: "nodeOutput" | "log",
  host: Host,
): Promise<Opened | Refused | undefined> {
  const node = await nodeOrAll(raw, running, which, host);
  if (node !== everyNode && typeof node !== "string") return node;
  const { cluster, files } = running;
  if (files === null) return refuse(l10n.t("A simulated cluster has no files."));
  // Afterwards, the files hold everything that has happened so far.
  await files.settled();
  if (node === everyNode) return await showLogsIn(files.folder);
  // The files of a node that has left the cluster are still there.
  if (cluster.known.every(({ id }) => id !== node)) {
    return refuse(l10n.t("The cluster has no node {0}.", node));
  }
  const file = files.filesOf(node)[which];
  const index = which === "log" ? entryArgument(raw) : null;
  const line = index === null ? null : index - running.watch.logFileBeginsAfter(node);
  return await show(file, which, line);
}

const everyNode = Symbol("every node");

function itemForAll() {
  return { label: l10n.t("All Logs Side by Side"), node: everyNode } as const;
}

async function nodeOrAll(
  raw: unknown,
  running: RunningCluster,
  which: "nodeOutput" | "log",
  host: Host,
): Promise<string | typeof everyNode | Refused | undefined> {
  const title = titleOf(which);
  const nodes = which === "log" && nodeArgument(raw) === null ? nodeItems(running, allNodes) : [];
  if (nodes.length < 2) {
    const none = l10n.t("The cluster has no nodes.");
    return await chosenNode(raw, running, host, { title, among: allNodes, none });
  }
  const items = [...nodes, itemForAll()];
  const leader = leaderIn(running.watch.view)?.id;
  const active = items.find(({ node }) => node === leader);
  return (await host.pickOne({ title, placeholder: l10n.t("Which node?"), items, active }))?.node;
}

/**
 * Opens a file of a cluster that has not run since VS Code was started. Answers `noCluster` if the lab's
 * folder holds none, and undefined if the user was asked for a node and chose none.
 */
export async function openStoredFile(
  raw: unknown,
  which: "nodeOutput" | "log",
  { extension }: Parts,
): Promise<Opened | Refused | "noCluster" | undefined> {
  const settings = readSettings(extension);
  if (settings.kind === "bad") return "noCluster";
  const nodes = await storedNodes(settings.folder.path);
  if (nodes.length === 0) return "noCluster";
  const called = nodeArgument(raw);
  const items = nodes.map(({ member, files }) => {
    return { label: member.name, description: member.address, member, files };
  });
  const chosen =
    called === null
      ? await pickOne({
          title: titleOf(which),
          placeholder: l10n.t("Which node?"),
          items: [...items, ...(which === "log" && items.length > 1 ? [itemForAll()] : [])],
          active: items[0],
        })
      : items.find(({ member }) => isCalled(called, member));
  if (chosen === undefined) {
    return called === null ? undefined : refuse(l10n.t("The cluster has no node {0}.", called));
  }
  if (!("files" in chosen)) return await showLogsIn(settings.folder.path);
  const { files } = chosen;
  const index = which === "log" ? entryArgument(raw) : null;
  const line = index === null ? null : index - (await logFileBeginsAfter(files));
  return await show(files[which], which, line);
}

/** Opens the replicated logs of a folder side by side. Null stands for the lab's folder. */
export async function openAllLogs(
  folder: string | null,
  { lab, extension }: Parts,
): Promise<Opened | Refused> {
  const files = lab.latestStarted?.files;
  await files?.settled();
  const known = folder ?? files?.folder;
  if (known !== undefined) return await showLogsIn(known);
  const settings = readSettings(extension);
  return settings.kind === "bad"
    ? refuse(l10n.t("No cluster is running. Start one first."))
    : await showLogsIn(settings.folder.path);
}

/** Opens the `.storage`, the `.state_machine` or the output to which a replicated log links. */
export async function openLinkedFile(given: string): Promise<Opened | Refused> {
  const uri = Uri.parse(given);
  const kind = kindOf(uri.path.slice(uri.path.lastIndexOf("/") + 1));
  const isFile = uri.scheme === "file" || uri.scheme === "vscode-vfs";
  if (!isFile || kind === null) return refuse(l10n.t("{0} is not the file of a node.", given));
  if (kind === "nodeOutput") await asNodeOutput(uri);
  await editorGrid.showBelow(uri, optionsFor(kind === "nodeOutput" ? null : 1));
  return { file: uri.fsPath };
}

async function showLogsIn(folder: string): Promise<Opened | Refused> {
  const logs = await logPathsIn(folder);
  const [file] = logs;
  if (file === undefined) return refuse(l10n.t("{0} has no replicated logs.", folder));
  if (logs.length === 1) return await show(file, "log", null);
  const shown = logs.slice(0, mostSideBySide).map((path) => Uri.file(path));
  await editorGrid.show(shown, optionsFor(null));
  if (shown.length < logs.length) {
    const text = l10n.t("Only {0} of the {1} logs fit side by side.", shown.length, logs.length);
    notify("information", text, []);
  }
  return { file };
}

/** If the folder names its members, their order counts, and nodes that have left are left out. */
async function logPathsIn(folder: string): Promise<readonly string[]> {
  const { names } = await labFilesIn(folder);
  const all = names
    .filter((name) => kindOf(name) === "log")
    .map((name) => Uri.joinPath(Uri.file(folder), name).fsPath);
  const ofMembers = (await storedNodes(folder))
    .map(({ files }) => Uri.file(files.log).fsPath)
    .filter((path) => all.includes(path));
  return ofMembers.length > 0 ? ofMembers : all;
}

function titleOf(which: "nodeOutput" | "log"): string {
  return which === "log" ? l10n.t("Open Replicated Log") : l10n.t("Open Node Output");
}

/** `line` is counted from 1; null stands for the end of the file. */
async function show(
  file: string,
  which: "nodeOutput" | "log",
  line: number | null,
): Promise<Opened> {
  if (which === "nodeOutput") await asNodeOutput(Uri.file(file));
  // Unlike `showTextDocument`, this can open files of any size.
  await commands.executeCommand("vscode.open", Uri.file(file), optionsFor(line));
  return { file };
}

/** A line beyond the end. VS Code then goes to the last line. */
const lastLine = 1_000_000_000;

/**
 * Goes to this line, counted from 1, or to the end, where the newest text is. If a snapshot has replaced
 * the entry, the file has no line for it; the first line is then the nearest.
 *
 * The file does not open as a preview, which the next file would replace: users want to compare the files
 * of two nodes.
 */
function optionsFor(line: number | null): TextDocumentShowOptions {
  const at = line === null ? lastLine : Math.max(line - 1, 0);
  return { preview: false, selection: new Range(at, 0, at, 0) };
}

/**
 * Tells VS Code that a file is a node's output. In a folder that the user has named, the name of the file does
 * not tell this.
 */
async function asNodeOutput(uri: Uri): Promise<void> {
  try {
    const document = await workspace.openTextDocument(uri);
    if (document.languageId !== "log") return;
    await languages.setTextDocumentLanguage(document, "raft-account");
  } catch {
    // The file is too large for extensions. VS Code tells the user.
  }
}
