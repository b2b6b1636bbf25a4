import {
  DiagnosticSeverity,
  MarkupKind,
  SymbolKind,
  type CodeLens,
  type Diagnostic,
  type DocumentSymbol,
  type FoldingRange,
  type Hover as LspHover,
  type Location,
  type SemanticTokensLegend,
} from "vscode-languageserver";
import {
  fileNoticeText,
  formatProblemMessage,
  noticeCodes,
  oneLine,
  type Fold,
  type Hover,
  type OutlineItem,
  type Problem,
  type SemanticToken,
  type SemanticTokenKind,
  type Severity,
  type TextLocation,
  type TextRange,
  type FileNotice,
} from "../../sources/file-text/index.ts";
import { compareFolderCommand, type Caption } from "../../sources/node-files/index.ts";
import { renderHoverMarkdown, renderHoverPlainText } from "./markdown.ts";

// This file converts our results to the types of the Language Server Protocol.

export const problemSource = "Raft Lab";

/** Returns the URI of a file in the same folder, by its name. */
export type FileUriResolver = (file: string) => string;

export function toDiagnostic(problem: Problem, uriOf: FileUriResolver): Diagnostic {
  const { at, code, severity, because } = problem;
  return {
    range: at.range,
    code,
    source: problemSource,
    severity: severities[severity],
    message: formatProblemMessage(problem),
    ...(because.length === 0
      ? {}
      : {
          relatedInformation: because.map((each) => ({
            location: { uri: uriOf(each.file), range: each.range },
            message: oneLine(each.message),
          })),
        }),
  };
}

export function noticeToDiagnostic(notice: FileNotice): Diagnostic {
  return {
    range: atStart,
    code: noticeCodes[notice.kind],
    source: problemSource,
    severity: DiagnosticSeverity.Information,
    message: fileNoticeText(notice),
  };
}

export function toHover(
  { range, lines }: Hover,
  format: MarkupKind,
  uriOf: FileUriResolver,
): LspHover {
  const value =
    format === MarkupKind.Markdown
      ? renderHoverMarkdown(lines, uriOf)
      : renderHoverPlainText(lines);
  return { range, contents: { kind: format, value } };
}

export function toSymbol({ name, detail, kind, range, children }: OutlineItem): DocumentSymbol {
  // VS Code refuses a symbol without a name.
  const shown = oneLine(name, 200);
  return {
    name: shown.trim() === "" ? "…" : shown,
    detail: oneLine(detail, 200),
    kind: symbolKinds[kind],
    range,
    selectionRange: { start: range.start, end: firstLineOf(range) },
    children: children.map(toSymbol),
  };
}

export function toFoldingRange({ startLine, endLine }: Fold): FoldingRange {
  return { startLine, endLine };
}

export function toLocation({ file, range }: TextLocation, uriOf: FileUriResolver): Location {
  return { uri: uriOf(file), range };
}

/** A lens with an empty command is plain text. */
export function toCodeLens(
  { text, file, line = 0, leadsToLine, setsOneCluster }: Caption,
  { uriOf, folder }: { readonly uriOf: FileUriResolver; readonly folder: string },
): CodeLens {
  const start = { line, character: 0 };
  const range = { start, end: start };
  // The text may have the name of a file, and VS Code would draw `$(name)` as an icon.
  const title = oneLine(text, 200).replaceAll("$(", "\\$(");
  if (setsOneCluster !== undefined)
    return {
      range,
      command: { title, command: compareFolderCommand, arguments: [folder, setsOneCluster] },
    };
  if (leadsToLine !== undefined) {
    const place = { lineNumber: leadsToLine, at: "center" };
    return { range, command: { title, command: "revealLine", arguments: [place] } };
  }
  const action =
    file === undefined
      ? { command: "" }
      : {
          command: "raftLab.openNodeAccount",
          arguments: [{ file: uriOf(file), preferView: true }],
        };
  return { range, command: { title, ...action } };
}

/** The names of token types and modifiers. package.json must declare the same names. */
export const semanticTokensLegend: SemanticTokensLegend = {
  tokenTypes: ["raftEntry", "raftTerm", "raftNode"],
  tokenModifiers: ["committed", "uncommitted", "conflict", "stale"],
};

/** Writes tokens as LSP wants them: five numbers each, with positions relative to the token before. */
export class SemanticTokenEncoder {
  readonly #numbers: number[] = [];
  #line = 0;
  #character = 0;

  add(tokens: readonly SemanticToken[]): void {
    for (const { start, length, kind } of tokens) {
      const line = start.line - this.#line;
      const character = line === 0 ? start.character - this.#character : start.character;
      const [type, modifiers] = meanings[kind];
      this.#numbers.push(line, character, length, type, modifiers);
      this.#line = start.line;
      this.#character = start.character;
    }
  }

  get all(): number[] {
    return this.#numbers;
  }
}

/** For each kind of token, the index of its type in `semanticTokensLegend`, and its modifiers as bits. */
const meanings: Readonly<Record<SemanticTokenKind, readonly [number, number]>> = {
  committed: [0, 1],
  uncommitted: [0, 2],
  conflict: [0, 4],
  stale: [0, 8],
  term: [1, 0],
  node: [2, 0],
};

const severities: Readonly<Record<Severity, DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
  hint: DiagnosticSeverity.Hint,
};

const symbolKinds: Readonly<Record<OutlineItem["kind"], SymbolKind>> = {
  term: SymbolKind.Namespace,
  entry: SymbolKind.Event,
  role: SymbolKind.Class,
  field: SymbolKind.Field,
};

const atStart: TextRange = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };

function firstLineOf({ start, end }: TextRange): TextRange["end"] {
  return start.line === end.line ? end : start;
}
