import type { Problem } from "./problem.ts";

// Text from files may contain control characters that reverse the text or move the cursor of a terminal. They
// are written out, so that they have no effect.

/** The message of a problem, with the section of the paper as text: a link would need the network. */
export function formatProblemMessage({ text, section }: Pick<Problem, "text" | "section">): string {
  return oneLine(section === "" ? text : `${text} (${formatPaperSection(section)})`, 4_000);
}

/**
 * Names a part of the Raft paper: `5.4.2` and `§5.4.2` become `Raft §5.4.2`, `Figure 8` becomes
 * `Raft, Figure 8`.
 */
export function formatPaperSection(section: string): string {
  return /^§?\d/.test(section) ? `Raft §${section.replace("§", "")}` : `Raft, ${section}`;
}

/** Returns a text on one line, cut after `maxLength` characters, and with its invisible characters written out. */
export function oneLine(text: string, maxLength = defaultMaxLength): string {
  const shown = text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
  return shown.replace(unseen, (character) => {
    return `\\u{${(character.codePointAt(0) ?? 0).toString(16).padStart(4, "0")}}`;
  });
}

const defaultMaxLength = 1_000;

/** Control characters, line ends, halves of characters, and marks that change the direction of writing. */
const unseen = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;
