import {
  termKey,
  withLabel,
  type FileKind,
  type HighlightSpan,
  type LineHighlight,
} from "../../file-text/index.ts";
import type { LogDocument } from "../documents/documents.ts";
import { parseJsonObjectFile, parseStorageContent } from "../documents/json-object-file.ts";
import type { FolderAnalysis } from "../rules/folder-analysis.ts";
import { StoredEntryHighlighter } from "./stored-entry-highlighter.ts";
import { PrintedLineHighlighter, spansAfterJson } from "../../other-logs/index.ts";

/** Consecutive lines of a document, as the editor has them. They may be older or newer than the checked file. */
export interface EditorLines {
  readonly file: string;
  readonly kind: FileKind | null;
  readonly from: number;
  readonly lines: readonly string[];
}

export function highlightsIn(
  shown: EditorLines,
  analysis: FolderAnalysis,
): readonly LineHighlight[] {
  const { file, kind, from, lines } = shown;
  const document = analysis.files.find((each) => each.file === file);
  if (document?.kind === "log") return logHighlights(shown, analysis, document);
  if (kind === "log") return logHighlights(shown, analysis, undefined);
  if (kind === "storage") return storageHighlights(from, lines);
  if (kind !== "nodeOutput" && kind !== "labLog") return [];
  const printed = new PrintedLineHighlighter(lines, {
    log: document?.kind === "labLog" ? document : undefined,
    from,
  });
  return lines.flatMap((_, offset) => highlightOf(from + offset, printed.spansOf(offset)));
}

function logHighlights(
  { file, from, lines }: EditorLines,
  analysis: FolderAnalysis,
  document: LogDocument | undefined,
): readonly LineHighlight[] {
  const entries = new StoredEntryHighlighter(file, analysis, document);
  const printed = new PrintedLineHighlighter(lines, { log: document?.events, from });
  return lines.flatMap((text, offset) => {
    const line = from + offset;
    const use = document?.cut?.uses[line] ?? "log";
    if (use === "log") return entries.highlightsOf(line, text);
    if (use === "nodeState") return printedStateHighlights(line, text);
    const isSkippedEntry = use !== "event" && use !== "otherText" && use !== "blank";
    return highlightOf(
      line,
      isSkippedEntry ? [{ kind: "muted", start: 0, end: text.length }] : printed.spansOf(offset),
    );
  });
}

/** The grammar colours the JSON, as in the file itself. These files end without a newline, so a prompt may follow. */
function printedStateHighlights(line: number, text: string): readonly LineHighlight[] {
  const end = text.lastIndexOf("}") + 1 || text.length;
  return [
    ...storageHighlights(line, [text.slice(0, end)]),
    ...highlightOf(line, spansAfterJson(text, end)),
  ];
}

function storageHighlights(from: number, lines: readonly string[]): readonly LineHighlight[] {
  const text = lines.join("\n");
  const storage = parseStorageContent(text, parseJsonObjectFile(text));
  if (storage === undefined) return [];
  const { start, end } = storage.termAt;
  const number = { start: start.character, end: end.character };
  const at = withLabel(lines[start.line] ?? "", termKey, number);
  return highlightOf(from + start.line, [{ kind: "term", term: storage.term, ...at }]);
}

function highlightOf(line: number, spans: readonly HighlightSpan[]): readonly LineHighlight[] {
  return spans.length === 0 ? [] : [{ line, spans }];
}
