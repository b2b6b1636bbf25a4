import { Range, type TextDocument } from "vscode";
import { hasOnlyNodeName } from "../../../sources/text/index.ts";

const linesLookedAt = 100;
const charactersLookedAt = 20_000;

/** Enough of a document to tell its kind. */
export function startOfDocument(document: TextDocument): string {
  return document.getText(new Range(0, 0, linesLookedAt, 0)).slice(0, charactersLookedAt);
}

/** True if VS Code takes a file for a replicated log because of its name, but another program wrote it. */
export function isMistakenForLog(document: TextDocument): boolean {
  const { languageId, uri } = document;
  if (languageId !== "raft-log") return false;
  return hasOnlyNodeName(uri.path.slice(uri.path.lastIndexOf("/") + 1), startOfDocument(document));
}
