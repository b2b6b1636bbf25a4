import { blankCommentsAndStrings, testFunctionPattern } from "../index.ts";

/** A function in a Go file, with the location of its name. Lines and characters count from 0. */
export interface GoFunctionName {
  readonly name: string;
  readonly line: number;
  readonly character: number;
}

/** The tests of a file, as `go test` finds them. */
export function testsOfFile(text: string): readonly GoFunctionName[] {
  return functionsIn(text, testFunctionPattern);
}

/** The line that names the file's package, counted from 0. */
export function packageLineIn(text: string): number {
  return functionsIn(text, /^package[ \t]+(\w+)/gm)[0]?.line ?? 0;
}

/** The first method with this name, of any type; undefined if the file has none. */
export function findGoMethod(text: string, name: string): GoFunctionName | undefined {
  for (const [line, code] of blankCommentsAndStrings(text).split("\n").entries()) {
    if (!/^func[ \t]*\(/.test(code)) continue;
    // The name follows the receiver, as in `(rf *Raft) RequestVote`.
    const from = code.indexOf(")") + 1;
    const [before = "", found] = /^[ \t]*(\w+)/.exec(code.slice(from)) ?? [];
    if (found === name) return { name, line, character: from + before.length - name.length };
  }
  return undefined;
}

function functionsIn(text: string, pattern: RegExp): readonly GoFunctionName[] {
  const found: GoFunctionName[] = [];
  const code = blankCommentsAndStrings(text);
  let [line, lineStart] = [0, 0];
  for (const { 0: head, 1: name = "", index } of code.matchAll(pattern)) {
    for (let end = code.indexOf("\n", lineStart); end !== -1 && end < index; line++) {
      lineStart = end + 1;
      end = code.indexOf("\n", lineStart);
    }
    found.push({ name, line, character: index - lineStart + head.lastIndexOf(name) });
  }
  return found;
}

/** A pattern for `go test -run` that matches exactly these tests. */
export function runPattern(tests: readonly string[]): string {
  return `^(?:${tests.join("|")})$`;
}
