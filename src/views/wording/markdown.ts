import { visible } from "../../cluster/index.ts";

/**
 * What the user sees of the Markdown: only the `rendered` text, as in a hover, or also its `source`, as in
 * a report that a student goes on editing.
 */
export type MarkdownDisplayMode = "rendered" | "source";

/**
 * Escapes a text, so that Markdown shows its characters in one line, and nothing else. Texts from files
 * may contain links, HTML or commands, and these must have no effect.
 */
export function escapeMarkdown(text: string, seenAs: MarkdownDisplayMode): string {
  const shown = visible(text);
  // VS Code adds notations of its own, such as icons. Without bare punctuation, none of them can apply.
  if (seenAs === "rendered") return shown.replace(punctuation, "\\$&");
  return shown
    .replace(inlineMarkup, "\\$&")
    .replace(blockMarkup, "\\$&")
    .replace(addressMarks, (mark) => `&#${mark.charCodeAt(0)};`);
}

const punctuation = /[!-/:-@[-`{-~]/g;

/** An underscore within a word is no markup, so `127.0.0.1_8000.log` stays readable. */
const inlineMarkup = /[\\`*[\]<>|~$&]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu;

/** The marks that begin a heading or a list at the start of a line, and the mark that closes a heading. */
const blockMarkup = /(?<=^ {0,3})[#+=-]|[.)](?<=^ {0,3}\d{1,9}.)(?=\s|$)|#(?= *$)/g;

/** Some programs that show Markdown turn plain addresses into links, even right after a word. */
const addressMarks = /(?<=https?|ftp|mailto):|(?<=www)\.|@/gi;

/** The backticks to put around code: at least `min`, and more than stand together in the code. */
export function fenceAround(code: string, min = 1): string {
  const rows = code.match(/`+/g) ?? [];
  return "`".repeat(rows.reduce((max, { length }) => Math.max(max, length + 1), min));
}
