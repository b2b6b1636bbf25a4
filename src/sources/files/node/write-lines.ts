import { createScanner, parseTree, type Node } from "jsonc-parser";
import { basename } from "node:path";
import type { SuggestedLine } from "./suggest-lines.ts";
import { visible } from "./texts.ts";

/** The text of a new `raft-lines.json`. A comment above each line shows an example and its meaning. */
export function newLinesFile(suggested: readonly SuggestedLine[]): string {
  const lines = suggested.length === 0 ? example : entriesOf(suggested);
  return `{
  // How your program prints what its nodes do. The first matching line is used.
  // Correct the lines and save the file. Raft Lab then uses them to read your logs.
  "lines": [
${lines}
  ]
}
`;
}

const example = `    // Write a line of your log, with placeholders for the parts that change:
    // {time} {node} {term} {other} {index} {command}, and {*} for any text.
    // peer 3 won the vote of term 7
    { "line": "peer {node} won the vote of term {term}", "says": "leads" }`;

/** Adds the suggested lines at the end of the list `lines`. Returns null if the text has no such list. */
export function addLines(text: string, suggested: readonly SuggestedLine[]): string | null {
  const list = listIn(text);
  if (list === undefined) return null;
  const close = list.offset + list.length - 1;
  const last = list.children?.at(-1);
  const start = last === undefined ? list.offset + 1 : last.offset + last.length;
  const scanner = createScanner(text, true);
  scanner.setPosition(start);
  scanner.scan();
  const hasComma = last === undefined || text.charAt(scanner.getTokenOffset()) === ",";
  const between = text.slice(start, close).trimEnd();
  const comma = hasComma || suggested.every(({ says }) => says === null) ? "" : ",";
  const entries = entriesOf(suggested);
  return `${text.slice(0, start)}${comma}${between}\n${entries}\n  ${text.slice(close)}`;
}

function listIn(text: string): Node | undefined {
  const root = parseTree(text, [], { allowTrailingComma: true });
  const lines = root?.children?.find(({ children: [key] = [] }) => key?.value === "lines");
  const list = lines?.children?.[1];
  return list?.type === "array" ? list : undefined;
}

/** Lines whose meaning is not known come last, as comments. */
function entriesOf(suggested: readonly SuggestedLine[]): string {
  const known = suggested.filter(({ says }) => says !== null);
  const open = suggested.filter(({ says }) => says === null);
  const entries = known.map((each, at) => {
    const comma = at < known.length - 1 ? "," : "";
    return `    // ${placeIn(each)}: ${visible(each.example)}
    // → ${visible(each.becomes)}
    ${entryOf(each)}${comma}`;
  });
  if (open.length > 0) {
    entries.push(
      "    // What do these lines mean? Uncomment the ones that matter, and correct them.",
    );
  }
  for (const each of open) entries.push(`    // ${entryOf(each)}, // ${placeIn(each)}`);
  return entries.join("\n");
}

function entryOf({ line, says }: SuggestedLine): string {
  return `{ "line": ${JSON.stringify(line)}, "says": "${says ?? "nothing"}" }`;
}

function placeIn({ print }: SuggestedLine): string {
  return `${visible(basename(print.path))}:${print.line + 1}`;
}
