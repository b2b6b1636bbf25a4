import type { MarkedClass } from "../marked.ts";

/** All results, for other programs. */
export function jsonText({ task, submissions, likenesses, notes }: MarkedClass): string {
  return jsonOf({ task, submissions, likenesses, notes });
}

/**
 * Escapes control characters, because file names may contain some that move the cursor of a terminal.
 * Programs that parse the JSON still get the same names.
 */
export function jsonOf(value: unknown): string {
  const json = JSON.stringify(value, undefined, 2);
  return `${json.replace(/(?!\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, escapes)}\n`;
}

function escapes(character: string): string {
  return Array.from({ length: character.length }, (_, at) => {
    return `\\u${character.charCodeAt(at).toString(16).padStart(4, "0")}`;
  }).join("");
}
