import { createScanner, parseTree, type ParseError } from "jsonc-parser";
import { mistakeAt, Setting, type SettingMistake } from "./setting.ts";

export interface ParsedSettings {
  /** The whole file. After a syntax error, it has the values that the parser could still make out. */
  readonly root: Setting;
  /** The first location at which the text is not JSON. */
  readonly syntaxError: (SettingMistake & { readonly isTooDeep: boolean }) | undefined;
  /** Grows whenever a setting of this file is refused. */
  readonly mistakes: readonly SettingMistake[];
}

/** Parses JSON that may have comments and trailing commas. `strictTextOfBytes` makes the text from a file's bytes. */
export function parseSettings(text: string): ParsedSettings {
  const errors: ParseError[] = [];
  const mistakes: SettingMistake[] = [];
  let node, syntaxError;
  try {
    node = parseTree(text.replace(/^\ufeff/, " "), errors, { allowTrailingComma: true });
    const sentence = "This is not valid JSON: look for a missing comma, quote or brace.";
    syntaxError = errors[0] && { ...mistakeAt(text, errors[0], sentence), isTooDeep: false };
  } catch (error) {
    // The parser calls itself for each level.
    if (!(error instanceof RangeError)) throw error;
    const location = { offset: whereTooDeep(text), length: 1 };
    const sentence = `Lists and objects are nested more than ${maxDepth} deep here.`;
    syntaxError = { ...mistakeAt(text, location, sentence), isTooDeep: true };
  }
  const start = { offset: node?.offset ?? 0, length: 1 };
  return { root: new Setting({ text, mistakes }, "", node, start), syntaxError, mistakes };
}

const maxDepth = 100;

function whereTooDeep(text: string): number {
  const scanner = createScanner(text, true);
  // The parser skips a bracket that closes nothing, so such a bracket must not lower the count.
  const open: string[] = [];
  while (open.length <= maxDepth && scanner.getPosition() < text.length) {
    scanner.scan();
    const first = text[scanner.getTokenOffset()];
    if (first === "[" || first === "{") open.push(first === "[" ? "]" : "}");
    else if (first === open.at(-1)) open.pop();
  }
  return scanner.getTokenOffset();
}
