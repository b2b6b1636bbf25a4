import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import * as v from "valibot";
import { errorName } from "../../../cluster/index.ts";
import { notUtf8, strictTextOfBytes } from "../../../platform/index.ts";
import { readRegular } from "../../../platform/node/index.ts";
import {
  lineMeanings,
  parseLineTemplate,
  requiredPlaceholder,
  type LineForm,
  type LineMeaning,
} from "../../other-logs/index.ts";
import { parseSettings, type Setting } from "../../settings/index.ts";
import type { TextRange } from "../../file-text/index.ts";
import { maxLabFileBytes } from "./lab-files.ts";

/** The name of the file in which users describe the lines of their own logs. */
export const linesFileName = "raft-lines.json";

/** The content of a `raft-lines.json`. A line with a mistake is missing in `forms`. */
export interface LinesFile {
  readonly forms: readonly LineForm[];
  readonly problems: readonly LinesFileProblem[];
}

export interface LinesFileProblem {
  readonly range: TextRange;
  /** Tells the user what is allowed. */
  readonly message: string;
}

/** The `raft-lines.json` that was found for the logs of a folder. */
export interface FoundLinesFile extends LinesFile {
  readonly path: string;
  /** How many folders above the logs the file is; 0 if it is in the same folder. */
  readonly up: number;
  readonly text: string;
}

/** Finds the nearest `raft-lines.json` for the logs of a folder: in the folder or above it, up to `top`. */
export async function findLinesFile(folder: string, top: string): Promise<FoundLinesFile | null> {
  const isBelow = isWithin(folder, top);
  for (let [at, up] = [resolve(folder), 0]; ; at = dirname(at), up++) {
    const found = await readLinesFile(join(at, linesFileName));
    if (found !== null) return { ...found, up };
    if (!isBelow || relative(top, at) === "" || dirname(at) === at) return null;
  }
}

/** Reads a file with forms of lines, whatever it is called. Returns null if it does not exist. */
export async function readLinesFile(path: string): Promise<FoundLinesFile | null> {
  let message = "This file cannot be read, so the logs are read without it.";
  try {
    const bytes = await readRegular(path, maxLabFileBytes);
    const text = bytes && strictTextOfBytes(bytes);
    if (text !== undefined) return { path, up: 0, text, ...readLineForms(text) };
    if (bytes !== undefined)
      message = `This file ${notUtf8}. Until then, the logs are read without it.`;
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes(errorName(error))) return null;
  }
  const start = { line: 0, character: 0 };
  return {
    path,
    up: 0,
    text: "",
    forms: [],
    problems: [{ range: { start, end: start }, message }],
  };
}

export function isWithin(path: string, top: string): boolean {
  const relativePath = relative(top, path);
  return !/^\.\.(?:[\\/]|$)/.test(relativePath) && !isAbsolute(relativePath);
}

const maxCharacters = 1_000_000;
const maxForms = 500;

/** Reads the text of a `raft-lines.json`, which is JSON with comments. */
export function readLineForms(text: string): LinesFile {
  const { root, syntaxError, mistakes } = parseSettings(text.length > maxCharacters ? "" : text);
  const forms = syntaxError === undefined ? formsIn(root.member("lines")) : [];
  const found = syntaxError === undefined ? mistakes : [syntaxError];
  return { forms, problems: found.map(({ range, sentence }) => ({ range, message: sentence })) };
}

const example = `{ "lines": [{ "line": "{time} peer {node} won term={term}", "says": "leads" }] }`;

function formsIn(lines: Setting): readonly LineForm[] {
  const items = lines.items ?? lines.refuse(`The file must have a list: ${example}`) ?? [];
  items[maxForms]?.refuse(`The remaining lines are ignored: the limit is ${maxForms}.`);
  return items.slice(0, maxForms).flatMap((each) => formIn(each) ?? []);
}

function formIn(each: Setting): LineForm | undefined {
  const [line, says] = [each.member("line"), each.member("says")];
  const written = line.ifFits(v.string());
  if (written === undefined) {
    return line.refuse(`"line" is missing: a line of your log, with placeholders such as {node}.`);
  }
  const meaning = says.ifFits(v.picklist(lineMeanings));
  if (meaning === undefined)
    return says.refuse(`"says" must be one of ${lineMeanings.join(", ")}.`);
  const template = parseLineTemplate(written);
  if (typeof template === "string") return line.refuse(template);
  const needed = requiredPlaceholder[meaning];
  const isThere = template.pieces.some(
    (piece) => typeof piece === "object" && piece.placeholder === needed,
  );
  if (needed !== undefined && !isThere) return line.refuse(missing(meaning, needed));
  return { template, says: meaning };
}

function missing(meaning: LineMeaning, placeholder: string): string {
  const other = meaning === "votes" ? "the node that gets the vote" : "the leader";
  const what = placeholder === "other" ? other : "the index of the entry";
  return `A line that says "${meaning}" needs {${placeholder}}: ${what}.`;
}

/** The code of every mistake in a `raft-lines.json`. */
export const linesProblemCode = "wrong-form";
