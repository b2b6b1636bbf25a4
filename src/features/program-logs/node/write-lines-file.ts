import { parseSettings } from "../../../sources/settings/index.ts";
import type { SuggestedLineForm } from "./suggest-lines.ts";
import { oneLine } from "../../../sources/file-text/index.ts";

/** The text of a new `raft-lines.json`. A comment above each line shows an example and its meaning. */
export function newLinesFile(suggested: readonly SuggestedLineForm[]): string {
  const lines = suggested.length === 0 ? firstExample : entriesOf(suggested);
  return `{
  // How your program prints what its nodes do. The first matching line is used.
  // Correct the lines and save the file. Raft Lab then uses them to read your logs.
  "lines": [
${lines}
  ]
}
`;
}

const firstExample = `    // Write a line of your log, with placeholders for the parts that change:
    // {time} {node} {term} {other} {index} {command}, and {*} for any text.
    // peer 3 won the vote of term 7
    { "line": "peer {node} won the vote of term {term}", "says": "leads" }`;

/** Adds the suggested lines at the end of the list `lines`. Returns null if the text has no such list. */
export function appendToLinesFile(
  text: string,
  suggested: readonly SuggestedLineForm[],
): string | null {
  const { span, items } = parseSettings(text).root.member("lines");
  if (items === undefined) return null;
  const close = span.offset + span.length - 1;
  const last = items.at(-1)?.span;
  const start = last === undefined ? span.offset + 1 : last.offset + last.length;
  const between = text.slice(start, close).trimEnd();
  // The parser knows a comma after the last line from a comma in a comment.
  const needsComma =
    last !== undefined && parseSettings(`[0${between}\n0]`).syntaxError !== undefined;
  const added = `\n${entriesOf(suggested)}\n  `.replaceAll(
    "\n",
    text.includes("\r\n") ? "\r\n" : "\n",
  );
  return `${text.slice(0, start)}${needsComma ? "," : ""}${between}${added}${text.slice(close)}`;
}

/** Lines that are not sure come last, as comments. */
function entriesOf(suggested: readonly SuggestedLineForm[]): string {
  const sure = suggested.filter(({ isSure }) => isSure);
  const open = suggested.filter(({ isSure }) => !isSure);
  const entries = sure.map((each, at) => {
    const comma = at < sure.length - 1 || open.length > 0 ? "," : "";
    return `${notesOf(each)}\n    ${entryOf(each)}${comma}`;
  });
  if (open.length > 0) {
    entries.push(
      "    // These lines are uncertain. Uncomment the ones that matter, and correct them.",
    );
  }
  for (const each of open) {
    const entry = `    // ${entryOf(each)},`;
    entries.push(
      each.says === null ? `${entry} // ${oneLine(each.origin)}` : `${notesOf(each)}\n${entry}`,
    );
  }
  return entries.join("\n\n");
}

function notesOf({ origin, example, becomes, why = [] }: SuggestedLineForm): string {
  const notes = [`${origin}: ${example}`, `→ ${becomes}`, ...why.map((each) => `  ${each}`)];
  return notes.map((note) => `    // ${oneLine(note, 240)}`).join("\n");
}

/** JSON leaves two of Unicode's line ends as they are, and they would end a comment. */
function entryOf({ line, says }: SuggestedLineForm): string {
  const text = JSON.stringify(line).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");
  return `{ "line": ${text}, "says": "${says ?? "nothing"}" }`;
}
