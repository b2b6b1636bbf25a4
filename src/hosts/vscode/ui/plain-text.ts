import { visible } from "../../../cluster/index.ts";

/** An invisible character without width that allows no line break (U+2060). */
const wordJoiner = "\u2060";

/**
 * Changes a text so that VS Code shows it as it is. In notifications, questions and the status bar, VS Code
 * turns `[text](command:…)` into a link that runs the command, and `$(name)` into an icon. File names,
 * values and errors may look like that. Both forms need their bracket right after `]` or `$`, so an
 * invisible character is put between the two.
 *
 * Characters that move a cursor or turn the direction of writing are written out. With them, one name could
 * look like another.
 */
export function escapeUiText(text: string): string {
  return text
    .replaceAll(controlAndBidiCharacters, visible)
    .replaceAll(/(?<=[\]$])\(/g, `${wordJoiner}(`);
}

/** Control characters except tabs and newlines, and characters that turn the direction of writing. */
const controlAndBidiCharacters = /(?![\t\n])[\p{Cc}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;
