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
  type Host,
  type RunningCluster,
} from "../../../commands/index.ts";
import { logFileBeginsAfter, storedNodes } from "../../../sources/live/index.ts";
import type { Opened } from "../ui/api.ts";
import { pickOne } from "../ui/ask.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { readSettings } from "../ui/settings.ts";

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
  const none = l10n.t("The cluster has no nodes.");
  const node = await chosenNode(raw, running, host, {
    title: titleOf(which),
    among: allNodes,
    none,
  });
  if (typeof node !== "string") return node;
  const { cluster, files } = running;
  if (files === null) return refuse(l10n.t("A simulated cluster has no files."));
  // The files of a node that has left the cluster are still there.
  if (cluster.known.every(({ id }) => id !== node)) {
    return refuse(l10n.t("The cluster has no node {0}.", node));
  }
  // Afterwards, the file holds everything that has happened so far.
  await files.settled();
  const file = files.filesOf(node)[which];
  const index = which === "log" ? entryArgument(raw) : null;
  const line = index === null ? null : index - running.watch.logFileBeginsAfter(node);
  return await show(file, which, line);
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
  const nodes = settings.kind === "bad" ? [] : await storedNodes(settings.folder.path);
  const [first] = nodes;
  if (first === undefined) return "noCluster";
  const called = nodeArgument(raw);
  const items = nodes.map(({ member, files }) => {
    return { label: member.name, description: member.address, member, files };
  });
  const chosen =
    called === null
      ? await pickOne({
          title: titleOf(which),
          placeholder: l10n.t("Which node?"),
          items,
          active: items[0],
        })
      : items.find(({ member }) => isCalled(called, member));
  if (chosen === undefined) {
    return called === null ? undefined : refuse(l10n.t("The cluster has no node {0}.", called));
  }
  const { files } = chosen;
  const index = which === "log" ? entryArgument(raw) : null;
  const line = index === null ? null : index - (await logFileBeginsAfter(files));
  return await show(files[which], which, line);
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
