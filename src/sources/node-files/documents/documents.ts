import { unreachable } from "../../../raft/index.ts";
import { collectOutputFacts, type OutputFacts } from "../node-output/output-facts.ts";
import {
  maxLinesInSpan,
  readStatement,
  statementsIn,
  unsupportedProgramOfLog,
  splitConcatenatedLog,
  type LabLog,
  type LineForm,
  type Statement,
} from "../../other-logs/index.ts";
import {
  detectReportFormat,
  lineBoundsOf,
  noLines,
  readJsonBlock,
  readLines,
  readOutputLine,
  type FileKind,
  type ParsedLines,
  type ParsedOutputLine,
  type TextRange,
  type SnapshotEnd,
  type StatedProgress,
  type UndecodedBytes,
} from "../../file-text/index.ts";
import type { NodeWal } from "../../live/written/index.ts";
import { computeLogShape, type LogShape } from "./log-shape.ts";
import { LogLineReader, logSyntaxOf, type LogSyntax, type StoredLogLine } from "./log-line.ts";
import { readMembers } from "./members-file.ts";
import {
  parseJsonObjectFile,
  parseStorageContent,
  type JsonObjectFile,
  type StorageDocumentContent,
} from "./json-object-file.ts";
import type { LineUse, TextPart } from "./line-use.ts";
import type { PartOrigin, TextOrigin } from "./part-origin.ts";

/** A file of a folder after it was read. A document never changes: an edit makes a new one. */
export type Document =
  | LogDocument
  | NodeOutputDocument
  | StorageDocument
  | StateDocument
  | MembersDocument
  | LabLog
  | OtherDocument;

export interface LogDocument {
  readonly kind: "log";
  readonly file: string;
  /** The node that wrote the file, as a user sees it: `127.0.0.1_8000`. */
  readonly node: string;
  readonly text: string;
  readonly lines: ParsedLines<StoredLogLine>;
  readonly syntax: LogSyntax;
  readonly shape: LogShape;
  /** Only in a file with other text, such as prompts: the logs in it. The rules check these, and not the file. */
  readonly parts?: readonly LogDocument[];
  /** Only in such a file: its pieces between prompts and headings, and what has become of each line. */
  readonly cut?: { readonly parts: readonly TextPart[]; readonly uses: readonly LineUse[] };
  /** The `.storage` and `.state_machine` files that are printed in such a file. */
  readonly states?: readonly PastedState[];
  /** The events in such a file, if they are enough for the rules about events. */
  readonly events?: LabLog;
  /** Only in a part. */
  readonly origin?: PartOrigin;
  /** Only in a part: how its program has stored it. */
  readonly stored?: StoredForm;
  /** True if only its text shows that this is a log. Then its path decides with which logs it is compared. */
  readonly isDetected?: boolean;
  /** True if the user has said that the logs of its folder are of one cluster, whatever their paths. */
  readonly isOfOneCluster?: boolean;
  readonly wal?: NodeWal | undefined;
  /** Only if the real file has bytes that are no UTF-8. They are in the order of their positions. */
  readonly undecoded?: readonly UndecodedBytes[];
}

interface StoredForm {
  readonly isArray: boolean;
  readonly snapshot: SnapshotEnd | undefined;
  readonly stated: StatedProgress | undefined;
  /** The lines that have replaced an entry, because their index came again. */
  readonly replacing: readonly number[];
  /** True if any index came again. */
  readonly isReplayed: boolean;
}

export type PastedState = (StorageDocument | StateDocument) & {
  readonly origin: TextOrigin & Pick<TextPart, "epoch">;
};

export function textOfLine({ text, lines }: LogDocument, line: number): string {
  return text.slice(...lineBoundsOf(text, lines.starts, line));
}

export interface NodeOutputDocument {
  readonly kind: "nodeOutput";
  readonly file: string;
  readonly node: string;
  readonly text: string;
  readonly lines: ParsedLines<ParsedOutputLine>;
  readonly facts: OutputFacts;
}

export interface StorageDocument {
  readonly kind: "storage";
  readonly file: string;
  readonly node: string;
  readonly text: string;
  readonly object: JsonObjectFile;
  /** Undefined if the file has no valid term, or an invalid vote. */
  readonly storage: StorageDocumentContent | undefined;
  /** Only in a paste: the command that has printed nothing. */
  readonly commandAt?: TextRange;
  readonly wal?: NodeWal | undefined;
}

export interface StateDocument {
  readonly kind: "stateMachine";
  readonly file: string;
  readonly node: string;
  readonly text: string;
  readonly object: JsonObjectFile;
}

/** `cluster.json`, which tells the address of each node's name. */
export interface MembersDocument {
  readonly kind: "members";
  readonly file: string;
  readonly text: string;
  readonly addresses: ReadonlyMap<string, string>;
  /** Tells at which character the text stops being JSON, if it does. */
  readonly object: JsonObjectFile;
}

/** A file about which Raft Lab has nothing to say: a trace, or a file that does not belong to a lab. */
export interface OtherDocument {
  readonly kind: "other";
  readonly file: string;
  readonly text: string;
}

export interface FileToRead {
  readonly file: string;
  readonly kind: Exclude<FileKind, "log"> | "members" | null;
  readonly node: string;
  readonly text: string;
}

/**
 * Reads any file but a log of entries. `before` is the file as it was read last time: unchanged lines are not read again. Each step
 * takes some milliseconds.
 */
export function* readDocument(
  { file, kind, node, text }: FileToRead,
  before: Document | undefined,
  forms: readonly LineForm[],
): Generator<void, Document> {
  switch (kind) {
    case "nodeOutput": {
      const earlier = before?.kind === "nodeOutput" ? before.lines : noLines<ParsedOutputLine>();
      const lines = yield* readLines(earlier, text, readOutputLine);
      // A last line without a newline may be incomplete, so it is not used yet.
      const completeLines = lines.isEnded ? lines.lines : lines.lines.slice(0, -1);
      return { kind, file, node, text, lines, facts: collectOutputFacts(completeLines) };
    }
    case "storage": {
      const object = parseJsonObjectFile(text);
      return { kind, file, node, text, object, storage: parseStorageContent(text, object) };
    }
    case "stateMachine":
      return { kind, file, node, text, object: parseJsonObjectFile(text) };
    case "members":
      return { kind, file, text, addresses: readMembers(text), object: parseJsonObjectFile(text) };
    case "labLog":
      return yield* readLabLogDocument({ file, text }, before, forms);
    case "wire":
    case null:
      return { kind: "other", file, text };
    default:
      return unreachable(kind);
  }
}

export function* readLabLogDocument(
  { file, text }: Pick<FileToRead, "file" | "text">,
  before: Document | undefined,
  forms: readonly LineForm[],
): Generator<void, LabLog> {
  const isReport = detectReportFormat(text) !== null;
  const isSame =
    before?.kind === "labLog" &&
    before.forms === forms &&
    isReport === (detectReportFormat(before.lines?.text ?? "") !== null);
  const earlier = (isSame ? before.lines : null) ?? noLines<Statement | null>();
  const lines = yield* readLines(
    earlier,
    text,
    (...args) => (isReport ? null : readStatement(...args, forms)),
    maxLinesInSpan,
  );
  return splitConcatenatedLog({
    kind: "labLog",
    file,
    ...statementsIn(lines),
    lines,
    forms,
    unread: unsupportedProgramOfLog(text),
    counts: null,
  });
}

export function* readLogDocument(
  { file, node, text }: Omit<FileToRead, "kind">,
  before: Document | undefined,
  syntax = logSyntaxOf({ file, text }),
): Generator<void, LogDocument> {
  const arrayEnd = syntax === "strict" ? 0 : endOfLeadingArray(text);
  const isSame =
    before?.kind === "log" && before.syntax === syntax && before.lines.lines[0] !== lineOfArray;
  const earlier = isSame && arrayEnd === 0 ? before.lines : noLines<StoredLogLine>();
  const reader = new LogLineReader(syntax);
  const lines = yield* readLines(earlier, text, (_, from, to) =>
    from < arrayEnd ? lineOfArray : reader.read(text, from, to),
  );
  return {
    kind: "log",
    file,
    node,
    text,
    lines,
    syntax,
    shape: computeLogShape(lines.lines, syntax),
  };
}

/** An indented array has several lines for each entry. An object for each line would triple its memory. */
const lineOfArray: StoredLogLine = { kind: "record", reason: "", start: 0, end: 0, length: 0 };

/** 0 if the text does not begin with an indented array of entries, or with a state that has one. */
function endOfLeadingArray(text: string): number {
  const block = /^[[{]\r?\n/.test(text) ? readJsonBlock(text, 0) : undefined;
  return block?.entries === undefined ? 0 : text.lastIndexOf("\n", block.to);
}
