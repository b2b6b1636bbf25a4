import type { TextDocument } from "vscode";
import {
  fileKindOfName,
  guessFileKindFromText,
  isLabTerminalText,
  originalName,
} from "../../../sources/text/index.ts";
import { electionLinesOf, startOfDocument } from "../ui/document-start.ts";

/** The language that a document's text suggests; undefined if it does not seem to be about Raft. */
export async function detectedLanguage(document: TextDocument): Promise<string | undefined> {
  const start = startOfDocument(document);
  if (isNodeOutput(start)) return "raft-account";
  const excerpt = electionLinesOf(document);
  // Most logs have nothing to do with Raft. For them, the bundle that reads logs need not be loaded.
  if (excerpt === "" && guessFileKindFromText(start) === null) return undefined;
  const { isLabLog, isReplicatedLog } = await import("./logs-entry.ts");
  if (isReplicatedLog(start)) return "raft-log";
  return (await isLabLog(document.uri, start, excerpt)) ? "raft-output" : undefined;
}

/** The language for Treat as Raft Log. An unknown text is a program's output, in which no line is malformed. */
export async function requestedLanguage(document: TextDocument): Promise<string> {
  const start = startOfDocument(document);
  if (isNodeOutput(start)) return "raft-account";
  const { isReplicatedLog } = await import("./logs-entry.ts");
  return isReplicatedLog(start) ? "raft-log" : "raft-output";
}

/**
 * True if the user need not be asked, as when both the name and the text are those of a node's file. A copy such as
 * `node1 (1).log` needs the question, because it would count as a second node.
 */
export function isLanguageCertain(document: TextDocument): boolean {
  const start = startOfDocument(document);
  if (isLabTerminalText(start)) return true;
  const { path } = document.uri;
  const name = path.slice(path.lastIndexOf("/") + 1);
  const kind = fileKindOfName(name);
  return kind !== null && kind === guessFileKindFromText(start) && originalName(name) === name;
}

function isNodeOutput(start: string): boolean {
  return isLabTerminalText(start) || guessFileKindFromText(start) === "nodeOutput";
}
