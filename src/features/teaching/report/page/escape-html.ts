import { visible } from "../../../../cluster/index.ts";

/**
 * Escapes a text so that the page shows its characters. It cannot become markup or change the writing
 * direction.
 */
export function escapeHtmlText(plain: string): string {
  return visible(plain).replace(/[&<>"']/g, reference);
}

/** Like `escapeHtmlText` for what a student has typed, which may have several lines. */
export function escapeStudentInput(typed: string): string {
  return sanitizeStudentInput(typed)
    .replace(/[&<>"'\t\u200c\u200d]/g, reference)
    .replaceAll("\n", "<br>");
}

/**
 * A typed text as the report keeps it. Control characters are spelt out, as in `\u202e`. Line ends and tabs
 * stay, and so do the two joiners, which Persian, Indian scripts and emoji need.
 */
export function sanitizeStudentInput(typed: string): string {
  return typed
    .replace(/\r\n?|[\u2028\u2029]/g, "\n")
    .replace(/[^\n\t\u200c\u200d]+/g, visible)
    .trim();
}

function reference(character: string): string {
  return `&#${character.charCodeAt(0)};`;
}
