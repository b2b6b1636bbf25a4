import { parseTree, type Node, type ParseError } from "jsonc-parser";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import {
  meanings,
  neededPlace,
  readTemplate,
  type LineForm,
  type Meaning,
} from "../../logs/index.ts";
import type { Range } from "../../text/index.ts";
import { readLabFile } from "./lab-files.ts";

/** The name of the file in which users describe the lines of their own logs. */
export const linesFileName = "raft-lines.json";

/** The content of a `raft-lines.json`. A line with a mistake is missing in `forms`. */
export interface LinesFile {
  readonly forms: readonly LineForm[];
  readonly problems: readonly LinesProblem[];
}

export interface LinesProblem {
  readonly range: Range;
  /** Tells the user what is allowed. */
  readonly message: string;
}

/** The `raft-lines.json` that was found for the logs of a folder. */
export interface FoundLines extends LinesFile {
  readonly path: string;
  /** How many folders above the logs the file is; 0 if it is in the same folder. */
  readonly up: number;
  readonly text: string;
}

/** Finds the nearest `raft-lines.json` for the logs of a folder: in the folder or above it, up to `top`. */
export async function findLines(folder: string, top: string): Promise<FoundLines | null> {
  const isBelow = isWithin(folder, top);
  for (let [at, up] = [resolve(folder), 0]; ; at = dirname(at), up++) {
    const found = await linesAt(join(at, linesFileName));
    if (found !== null) return { ...found, up };
    if (!isBelow || relative(top, at) === "" || dirname(at) === at) return null;
  }
}

/** Reads a file with forms of lines, whatever it is called. Returns null if it does not exist. */
export async function linesAt(path: string): Promise<FoundLines | null> {
  const found = await readLabFile(path);
  if (found.kind === "missing") return null;
  if (found.kind === "text") return { path, up: 0, text: found.text, ...readLines(found.text) };
  const message = "This file cannot be read, so the logs are read without it.";
  return { path, up: 0, text: "", forms: [], problems: [{ range: rangeAt("", 0, 0), message }] };
}

export function isWithin(path: string, top: string): boolean {
  const way = relative(top, path);
  return !/^\.\.(?:[\\/]|$)/.test(way) && !isAbsolute(way);
}

const mostCharacters = 1_000_000;
const mostForms = 500;

/** Reads the text of a `raft-lines.json`, which is JSON with comments. */
export function readLines(text: string): LinesFile {
  const problems: LinesProblem[] = [];
  const wrong: Wrong = ({ offset, length }, message) => {
    problems.push({ range: rangeAt(text, offset, length), message });
    return [];
  };
  const errors: ParseError[] = [];
  const root = text.length > mostCharacters ? undefined : treeOf(text, errors);
  const [error] = errors;
  if (root === undefined || error !== undefined) {
    wrong(
      error ?? { offset: 0, length: 1 },
      "This is not valid JSON: look for a missing comma, quote or brace.",
    );
    return { forms: [], problems };
  }
  const lines = memberOf(root, "lines");
  if (lines?.type !== "array") {
    wrong(lines ?? { offset: root.offset, length: 1 }, `The file must have a list: ${example}`);
    return { forms: [], problems };
  }
  const children = lines.children ?? [];
  const beyond = children[mostForms];
  if (beyond !== undefined)
    wrong(beyond, `The remaining lines are ignored: the limit is ${mostForms}.`);
  return { forms: children.slice(0, mostForms).flatMap((each) => formIn(each, wrong)), problems };
}

const example = `{ "lines": [{ "line": "{time} peer {node} won term={term}", "says": "leads" }] }`;

type Wrong = (place: Pick<Node, "offset" | "length">, message: string) => [];

function formIn(each: Node, wrong: Wrong): readonly LineForm[] {
  const [line, says] = [memberOf(each, "line"), memberOf(each, "says")];
  const written: unknown = line?.value;
  if (line === undefined || typeof written !== "string") {
    return wrong(
      line ?? each,
      `"line" is missing: a line of your log, with placeholders such as {node}.`,
    );
  }
  const meaning = meanings.find((known) => known === says?.value);
  if (meaning === undefined) {
    return wrong(says ?? each, `"says" must be one of ${meanings.join(", ")}.`);
  }
  const template = readTemplate(written);
  if (typeof template === "string") return wrong(line, template);
  const needed = neededPlace[meaning];
  const isThere = template.pieces.some(
    (piece) => typeof piece === "object" && piece.place === needed,
  );
  if (needed !== undefined && !isThere) return wrong(line, missing(meaning, needed));
  return [{ template, says: meaning }];
}

function missing(meaning: Meaning, place: string): string {
  const other = meaning === "votes" ? "the node that gets the vote" : "the leader";
  const what = place === "other" ? other : "the index of the entry";
  return `A line that says "${meaning}" needs {${place}}: ${what}.`;
}

function treeOf(text: string, errors: ParseError[]): Node | undefined {
  try {
    return parseTree(text.replace(/^\ufeff/, " "), errors, { allowTrailingComma: true });
  } catch {
    // The parser throws if brackets are nested too deeply.
    return undefined;
  }
}

function memberOf({ type, children = [] }: Node, name: string): Node | undefined {
  if (type !== "object") return undefined;
  return children.find(({ children: [key] = [] }) => key?.value === name)?.children?.[1];
}

function rangeAt(text: string, offset: number, length: number): Range {
  return { start: positionAt(text, offset), end: positionAt(text, offset + length) };
}

function positionAt(text: string, offset: number): Range["start"] {
  const before = text.slice(0, offset).split("\n");
  return { line: before.length - 1, character: before.at(-1)?.length ?? 0 };
}

/** The code of every mistake in a `raft-lines.json`. */
export const linesProblemCode = "wrong-form";
