import { wordsOfIdentifier } from "./payload.ts";

/** A function in a student's source, in any language. It ends where the next one begins. */
export interface SourceFunction {
  readonly file: string;
  readonly line: number;
  readonly name: string;
  /** The words of the name, with spaces between them. */
  readonly words: string;
  /** The first line, and a decorator or an annotation above it. */
  readonly head: string;
  readonly lines: readonly string[];
  /** The first line of the file that is outside the function again, as the main loop of a script is. */
  readonly outsideFrom: number;
}

const longestLine = 200;

const beginnings = [
  /^(?:[\w()]{1,20} ){0,3}(?:def|defp|func|function|fn|fun) (?:\([^)]{1,60}\) )?(?:self\.)?(\w{1,60})/,
  // A route of a web server has no name but its path.
  /^\w{1,20}\.(?:post|put|get|on)\(["'`]([\w/-]{1,60})["'`], ?(?:async|\(|function)/,
  /^(?:const|let) (\w{1,60}) = (?:async )?\([^)]{0,80}\) =>/,
  /^(?!(?:if|else|for|while|switch|catch|return|new|with|case)\b)(?:[\w:<>[\]*&]{1,60} ){0,5}(?:\w{1,60}::)?(\w{1,60})\([^;()]{0,160}\)[^;=(){]{0,60}\{$/,
];

export function sourceFunctionsIn(file: string, text: string): readonly SourceFunction[] {
  const written = text.split("\n");
  const lines = written.map((line) => line.trim().slice(0, longestLine));
  const starts = lines.flatMap((line, at) => {
    if (/^(?:#|\/\/|\*)/.test(line) || !/\(|^def /.test(line)) return [];
    const name = beginnings.map((shape) => shape.exec(line)?.[1]).find(Boolean);
    return name === undefined ? [] : [{ at, name }];
  });
  return starts.map(({ at, name }, each) => {
    const above = lines[at - 1] ?? "";
    const span = written.slice(at, starts[each + 1]?.at);
    return {
      file,
      line: at + 1,
      name,
      words: wordsOfIdentifier(name).join(" "),
      head: `${above.startsWith("@") ? above : ""} ${lines[at]}`,
      lines: lines.slice(at, starts[each + 1]?.at).filter((line) => !line.startsWith("@")),
      outsideFrom: at + 1 + lengthOfFunction(span),
    };
  });
}

/** A statement that is indented no deeper than the first line is no longer part of the function. */
function lengthOfFunction([first = "", ...rest]: readonly string[]): number {
  const depthOf = (line: string) => line.length - line.trimStart().length;
  const isStatement = (line: string) =>
    line.trim() !== "" && !"#/*){}".includes(line.trim().charAt(0));
  const isOutside = (line: string) => isStatement(line) && depthOf(line) <= depthOf(first);
  const at = rest.findIndex(isOutside);
  return 1 + (at === -1 ? rest.length : at);
}
