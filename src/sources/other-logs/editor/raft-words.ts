import { spanOfMatch, type ColumnSpan, type HighlightSpan } from "../../file-text/index.ts";

// These words only choose colours. No finding rests on them.

const maxColouredLength = 2_000;
const printedTerm =
  /(?<![?&])\b(?:(?:[cC]urrent_?)?(?:[tT]erm|TERM)[ "=:[(]{0,3}|T)(\d{1,15})\b(?!:\d)/g;
const printedRole = /\b(?:leader|candidate|follower)\b/gi;

export function findTermWords(
  line: string,
): readonly { readonly term: number; readonly at: ColumnSpan }[] {
  return Array.from(line.slice(0, maxColouredLength).matchAll(printedTerm), (match) => ({
    term: Number(match[1]),
    at: spanOfMatch(match),
  }));
}

/** For a file that no grammar of ours colours. As in the grammar, roles are in italics: "not the leader" must not look like a win. */
export function findRoleWords(line: string): readonly HighlightSpan[] {
  return Array.from(line.slice(0, maxColouredLength).matchAll(printedRole), (match) => ({
    kind: "role",
    ...spanOfMatch(match),
  }));
}

/**
 * True if several lines have both a numbered term and a role. A school or a parliament has those, but not Raft's
 * other words.
 */
export function hasTermsAndRoles(text: string): boolean {
  const lines = text
    .split("\n")
    .filter(
      (line) => /term[ "=:[(]{0,3}(?!20\d\d\b)\d/i.test(line) && findRoleWords(line).length > 0,
    );
  return (
    lines.length >= 2 &&
    /follower|heartbeat|\braft|\b(?:node|server|peer)|append_?entries|request\w{0,3} ?vote/i.test(
      text,
    )
  );
}

/** True if the text has a term, or one of Raft's own words. Other programs elect leaders, too. */
export function hasRaftWords(text: string): boolean {
  return /\bT\d/.test(text) || /term\b|term ?\d|raft|candidate|vote|append_?entries/i.test(text);
}
