import { resultOf } from "../../../cluster/index.ts";
import { readLogDocument, textOfLine } from "../documents/documents.ts";
import { cutIntoParts } from "./text-parts.ts";

/** The files that a copy of a terminal shows, by their paths. Of each, the last whole copy counts, or else the last excerpt. */
export function printedFilesIn(file: string, text: string): ReadonlyMap<string, string> {
  const log = {
    ...resultOf(readLogDocument({ file, node: "", text }, undefined)),
    isDetected: true,
  };
  const { parts, kinds } = resultOf(cutIntoParts(log, []));
  const [files, whole] = [new Map<string, string>(), new Set<string>()];
  for (const part of parts) {
    const { names: [name] = [], isJoined, coverage } = part.heading ?? {};
    if (name === undefined || isJoined !== false || coverage === "filtered") continue;
    if (coverage !== "whole" && whole.has(name)) continue;
    if (coverage === "whole") whole.add(name);
    let printed = "";
    for (let line = part.from; line < part.to; line++) {
      const own = textOfLine(log, line);
      // The last line has the next prompt, perhaps behind JSON that lacks its newline.
      if (line < part.to - 1 || part === parts.at(-1)) printed += `${own}\n`;
      else if (kinds[line] !== "heading") printed += `${own.slice(0, own.lastIndexOf("}") + 1)}\n`;
    }
    files.set(name, printed);
  }
  return files;
}
