import type { ColumnSpan } from "./output-line.ts";

/** How the editor draws a line. A line with several entries has one highlight for each. */
export interface LineHighlight {
  readonly line: number;
  /** They do not overlap, because VS Code does not say which of two colours wins. */
  readonly spans: readonly HighlightSpan[];
  /** Only in the line that has the sign of an entry. */
  readonly entry?: EntrySign;
}

export interface HighlightSpan extends ColumnSpan {
  readonly kind: SpanKind;
  /** The term that the span belongs to, if the line shows it. */
  readonly term?: number;
  /** The `LEADER` lines of the lab's scripts have no term, so the number of the leader chooses their colour. */
  readonly leader?: number;
  /** Only in a `node` whose name has a number. */
  readonly icon?: NodeNameIcon;
}

/** A node has an icon without a colour. Its name alone decides the icon, in every file. */
export interface NodeNameIcon {
  /** Chooses the fill and the shape. From 0 up to `iconStyleCount`. */
  readonly style: number;
  /** The node's number, if its name has it as one digit or letter. An address has `@`, and a longer number `#`. */
  readonly label: string;
  /** The icon is drawn before this column. */
  readonly column: number;
}

export const iconStyleCount = 6;

/**
 * - `term`: a term with its label, or a role in that term.
 * - `muted`: keys, punctuation, prompts and captions.
 * - `colourCode`: what a terminal would not show.
 * - `plain`: text that a grammar would give a colour like that of a term.
 * - `name`, `role`: a word that stands out without a colour.
 * - `node`: the node that speaks, whose file is printed, or that a `LEADER` line names.
 * - `win`: the node becomes leader.
 * - `newLeader`: the node learns of a leader.
 * - `end`: a leadership ends, or the node loses its leader.
 * - `failure`: a crash, a lost majority, or the part of an entry that differs.
 * - `command`, `openCommand`: a command or a commit, and a command that may not be committed.
 */
export type SpanKind =
  | "term"
  | "muted"
  | "colourCode"
  | "plain"
  | "name"
  | "role"
  | "node"
  | "win"
  | "newLeader"
  | "end"
  | "failure"
  | "command"
  | "openCommand";

export interface EntrySign {
  readonly mark: EntryMark;
  readonly term: number;
  readonly column: number;
  /** True if the sign fits into the spaces before its column, so that the text need not move. */
  readonly isInIndent: boolean;
  /** True if the entry differs as correct logs may: another leader has written it. */
  readonly isLeftover?: boolean;
  /** A word after the entry; mostly empty. */
  readonly note: string;
  readonly noteColumn: number;
}

/** Each span keeps the columns that no earlier one has. The result is in the order of the columns. */
export function withoutOverlap(spans: readonly HighlightSpan[]): readonly HighlightSpan[] {
  let kept: HighlightSpan[] = [];
  for (const span of spans) {
    const merged: HighlightSpan[] = [];
    let { start } = span;
    for (const taken of kept) {
      const end = Math.min(span.end, taken.start);
      if (start < end) merged.push({ ...span, start, end });
      merged.push(taken);
      start = Math.max(start, taken.end);
    }
    if (start < span.end) merged.push({ ...span, start });
    kept = merged;
  }
  return kept;
}

export function spanOfMatch(match: RegExpExecArray): ColumnSpan {
  return { start: match.index, end: match.index + match[0].length };
}

/** A number with the label in front of it. */
export function withLabel(text: string, label: RegExp, number: ColumnSpan): ColumnSpan {
  const from = Math.max(0, number.start - maxLabelLength);
  const start = text.slice(from, number.start).search(label);
  return start === -1 ? number : { start: from + start, end: number.end };
}

const maxLabelLength = 20;

export const termKey = /["'][tT]erm["'] {0,4}: {0,8}$/;

export type EntryMark = "committed" | "open" | "differs" | "plain";
