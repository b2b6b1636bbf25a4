import type { ProgramLine } from "../../message-checks/index.ts";
import { callsWithStringArgument, type GoSourceFile } from "./stack-source.ts";

/**
 * Finds the student's call of `log.Fatal` that has ended the program. Go prints no stack then, so we look for
 * the call's text in the last lines of the output. Undefined if the text is the tester's, or nobody's.
 */
export function fatalCallIn(
  lines: readonly string[],
  files: readonly GoSourceFile[],
): { readonly message: string; readonly at: ProgramLine } | undefined {
  const calls = files.flatMap((file) => callsIn(file));
  for (const line of lines.toReversed()) {
    const message = withoutTime(line);
    const [best, second] = calls
      .filter(({ pieces }) => fits(pieces, message))
      .toSorted((one, other) => other.length - one.length);
    if (best === undefined) continue;
    if (!best.file.isStudents || second?.length === best.length) return undefined;
    return { message: message.trim(), at: best.at };
  }
  return undefined;
}

/** The last text that the package log has printed; undefined if no line begins with its date or time. */
export function lastLoggedText(lines: readonly string[]): string | undefined {
  const line = lines.findLast((each) => /^\d{2,4}[/:]\d\d[/:]\d\d/.test(each));
  return line === undefined ? undefined : withoutTime(line).trim();
}

/** The package log puts the time and perhaps the location before the text. */
function withoutTime(line: string): string {
  return line.replace(/^[\d/:. ]*/, "").replace(/^[\w/.-]+:\d+: /, "");
}

/** A shorter text could be part of any line. */
const minTextLength = 8;

function callsIn(file: GoSourceFile) {
  return callsWithStringArgument(file, /^log\.Fatal(?:f|ln)?$/).flatMap(({ at, text }) => {
    const pieces = text.split(/%[-+#.\d]{0,8}\w|\\./).map((piece) => piece.trim());
    const { length } = pieces.join("");
    return length < minTextLength ? [] : [{ file, at, pieces, length }];
  });
}

function fits([first = "", ...pieces]: readonly string[], message: string): boolean {
  let at = message.startsWith(first) ? first.length : -1;
  for (const piece of pieces) {
    const found = at === -1 ? -1 : message.indexOf(piece, at);
    at = found === -1 ? -1 : found + piece.length;
  }
  return at !== -1;
}
