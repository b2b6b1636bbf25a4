import { typedCommand } from "../../../cluster/index.ts";
import { explainedFact, type Problem } from "../../text/index.ts";
import type { LogDocument, StorageDocument } from "../documents/documents.ts";
import { addressText, formatNodeOfFile, type FolderView } from "../documents/folder-view.ts";
import { parseJsonObjectFile, parseStorageContent } from "../documents/json-object-file.ts";
import { isSameStoredEntry, LogLineReader } from "../documents/log-line.ts";
import { isError, startLineOf } from "./cause.ts";

type Texts = Pick<Problem, "fact" | "text">;

const maxCommandChars = 60;

/**
 * Rewords the errors of a file whose node wrote something else. The files alone cannot tell an edit from a faulty
 * node, so their errors name both. `written` is the file's text as the node's wal proves it.
 */
export function withWalEvidence(
  problems: readonly Problem[],
  document: LogDocument | StorageDocument,
  written: string,
  view: FolderView,
): readonly Problem[] {
  const lines = written.split("\n");
  const textsOf = (problem: Problem) =>
    document.kind === "log"
      ? entryTexts(problem, document, lines, view)
      : voteTexts(document, written, view);
  return problems.map((problem) =>
    isError(problem) ? { ...problem, ...textsOf(problem) } : problem,
  );
}

function entryTexts(
  problem: Problem,
  log: LogDocument,
  written: readonly string[],
  view: FolderView,
): Texts | undefined {
  const line = startLineOf(problem.at);
  const [found, wrote] = [entryInLog(log, line), entryInLine(written[line])];
  if (found === undefined || wrote === undefined || isSameStoredEntry(found, wrote))
    return undefined;
  // If lines were added, deleted or swapped, the problem says which. One line's old value would mislead.
  const isInPlace = (other: number): boolean => {
    const [one, original] = [entryInLog(log, other), entryInLine(written[other])];
    return isSameStoredEntry(one, original) || (one === undefined && original === undefined);
  };
  if (!isInPlace(line - 1) || !isInPlace(line + 1)) {
    return explainedFact(problem.fact, "The node's .wal has another entry here.");
  }
  const command = written[line]?.slice(wrote.commandStart, wrote.commandEnd) ?? "";
  const entry = wrote.writes.length === 0 ? "a no-op" : typedCommand(command, maxCommandChars);
  const term = wrote.term === found.term ? "" : `, in term ${wrote.term}`;
  return explainedFact(`${formatNodeOfFile(view, log)} wrote ${entry} here${term}.`);
}

/** A `.storage` may lag behind its wal, so only another vote in the same term shows an edit. */
function voteTexts(
  document: StorageDocument,
  written: string,
  view: FolderView,
): Texts | undefined {
  const found = document.storage;
  const wrote = parseStorageContent(written, parseJsonObjectFile(written));
  if (found === undefined || found.term !== wrote?.term) return undefined;
  if (found.votedFor === null || wrote.votedFor === null || found.votedFor === wrote.votedFor)
    return undefined;
  const [node, candidate] = [formatNodeOfFile(view, document), addressText(view, wrote.votedFor)];
  return explainedFact(`${node} wrote a vote for ${candidate} here.`);
}

function entryInLog({ lines }: LogDocument, line: number) {
  const found = lines.lines[line];
  return found?.kind === "entry" ? found : undefined;
}

function entryInLine(text = "") {
  const found = new LogLineReader().read(text, 0, text.length);
  return found.kind === "entry" ? found : undefined;
}
