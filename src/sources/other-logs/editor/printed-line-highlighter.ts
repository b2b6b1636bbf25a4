import { findColourCodes } from "../lines/unwrap-line.ts";
import { readStatement } from "../programs/read-line.ts";
import type { LabLog } from "../runs/lab-log.ts";
import type { Statement } from "../lines/statement.ts";
import {
  lineBoundsOf,
  readOutputLine,
  spanOfMatch,
  withLabel,
  withoutOverlap,
  type ColumnSpan,
  type ParsedOutputLine,
  type HighlightSpan,
} from "../../file-text/index.ts";
import { findEventSpans } from "./event-spans.ts";
import { findWriter, nodeSpan, numberOfNode } from "./node-spans.ts";
import { findRecordParts, findTrailingFields } from "./record-parts.ts";
import { findFramingText, framingSpans } from "./terminal-lines.ts";

interface CheckedOutput {
  readonly log: LabLog | undefined;
  readonly from: number;
}

/** The reader looks at half of this. */
const maxHighlightedLength = 2_000;

/**
 * Highlights what a program or a terminal has printed. A line looks the same in every kind of file. Its neighbours
 * count only where the program has broken one line into several, as in indented JSON.
 */
export class PrintedLineHighlighter {
  readonly #lines: readonly string[];
  readonly #checked: CheckedOutput | undefined;
  #joined: { readonly text: string; readonly starts: readonly number[] } | undefined;

  /** `checked` is the file as the reader last saw it, with the number of the first given line. */
  constructor(lines: readonly string[], checked?: CheckedOutput) {
    this.#lines = lines;
    this.#checked = checked;
  }

  /** `offset` is the position of the line among the given ones. */
  spansOf(offset: number): readonly HighlightSpan[] {
    const whole = this.#lines[offset] ?? "";
    if (whole === "") return [];
    const start = whole.slice(0, maxHighlightedLength);
    const codes = findColourCodes(start);
    if (codes.length === 0 && start === whole) return withoutOverlap(this.#spansIn(whole, offset));
    const text = codes.reduceRight(
      (rest, code) => rest.slice(0, code.start) + rest.slice(code.end),
      start,
    );
    const spans = this.#spansIn(text, offset).map((span) => ({
      ...span,
      ...(span.icon && {
        icon: { ...span.icon, column: columnWithCodes(span.icon.column, codes) },
      }),
      start: columnWithCodes(span.start + 1, codes) - 1,
      // A prompt or a record recedes to its end, however long it is.
      end:
        span.kind === "muted" && span.end === text.length
          ? whole.length
          : columnWithCodes(span.end, codes),
    }));
    return withoutOverlap([
      ...codes.map((at) => ({ kind: "colourCode" as const, ...at })),
      ...spans,
    ]);
  }

  /** The earlier one of two spans wins. */
  #spansIn(text: string, offset: number): readonly HighlightSpan[] {
    const own = readOutputLine(text, 0, text.length);
    if (own.role !== null) return nodeOutputSpans(text, own);
    const framing = findFramingText(text);
    if (framing !== undefined) {
      const before = text.slice(0, framing.start);
      const leader = leaderLineSpans(before, readOutputLine(before, 0, before.length));
      return [...leader, ...framingSpans(text, framing)];
    }
    const leader = leaderLineSpans(text, own);
    if (leader.length > 0) return leader;
    const record = findRecordParts(text);
    const writer = findWriter(text, record?.message);
    return [
      ...(writer === undefined ? [] : [writer]),
      ...findEventSpans(text, this.#statementAt(offset), record?.message),
      ...(record?.muted ?? findTrailingFields(text)).map((at) => ({
        kind: "muted" as const,
        ...at,
      })),
    ];
  }

  #statementAt(offset: number): Statement | null {
    const { log, from = 0 } = this.#checked ?? {};
    // The reader leaves out all lines of a saved report.
    const read = log?.statements.length === 0 ? null : log?.lines;
    if (read != null) {
      const known = read.text.slice(...lineBoundsOf(read.text, read.starts, from + offset));
      if (known === this.#lines[offset]) return read.lines[from + offset] ?? null;
    }
    let end = 0;
    const { text, starts } = (this.#joined ??= {
      text: this.#lines.join("\n"),
      starts: [0, ...this.#lines.map(({ length }) => (end += length + 1))],
    });
    return readStatement(text, starts[offset] ?? 0, (starts[offset + 1] ?? 1) - 1, log?.forms);
  }
}

/** The column after this many characters that are no colour codes. */
function columnWithCodes(count: number, codes: readonly ColumnSpan[]): number {
  return codes.reduce(
    (column, { start, end }) => (start < column ? column + end - start : column),
    count,
  );
}

/** As in the panel, a role has the colour of its term, and only a leader is filled. */
function nodeOutputSpans(text: string, line: ParsedOutputLine): readonly HighlightSpan[] {
  const { term, termAt, role } = line;
  if (term === null || role === null) return [];
  const start = text.indexOf(role, termAt.end);
  const headEnd = text.indexOf("|", start) + 1;
  const words = Array.from(text.matchAll(nodesAndRoles), (match): HighlightSpan => {
    const at = spanOfMatch(match);
    return match[1] === undefined ? { kind: "plain", ...at } : { kind: "term", term, ...at };
  });
  return [
    { kind: "term", term, ...withLabel(text, /term $/, termAt) },
    { kind: role === "leader" ? "win" : "term", term, start, end: start + role.length },
    { kind: "muted", start: 0, end: headEnd },
    ...leaderLineSpans(text, line, headEnd + 1),
    ...words,
  ];
}

const nodesAndRoles =
  /\bnode\d{1,4}\b(?!\.\w)|\b[\d.]{7,15}:\d{1,5}\b|\bitself$|(?<=becomes )(candidate|follower)$/g;

/** The lines of the lab's scripts name a leader. Only ours have a term in front. */
function leaderLineSpans(
  text: string,
  { said, term }: ParsedOutputLine,
  start = 0,
): readonly HighlightSpan[] {
  if (said.kind !== "leader" && said.kind !== "leads") return [];
  const line = { start, end: said.at.end };
  if (said.kind === "leader" && said.address === null) return [{ kind: "muted", ...line }];
  if (term !== null) return [{ kind: "term", term, ...line }];
  if (said.kind === "leads") return [{ kind: "win", leader: said.number, ...line }];
  const leader = numberOfNode(said.address ?? "")?.value;
  const spans = [nodeSpan(text, said.at), { kind: "plain", ...line } as const];
  return leader === undefined ? spans : spans.map((span) => ({ ...span, leader }));
}
