import type { StudentCode } from "../../../../../src/features/go-lab/lab/student-code.ts";

/** A change of one line in a finished solution. */
export interface LineMistake {
  readonly kind: string;
  readonly file: string;
  readonly line: number;
  /** The name of the function around the line. */
  readonly function: string;
  readonly before: string;
  readonly after: string;
}

const otherSigns: Readonly<Record<string, string>> = {
  "<=": "<",
  ">=": ">",
  "<": "<=",
  ">": ">=",
  "==": "!=",
  "!=": "==",
  "&&": "||",
  "||": "&&",
};

const changes: Readonly<Record<string, RegExp>> = {
  "no assignment": /^(?:rf|reply)\.[\w.[\]]+ = [^{]*[^{,(]$/,
  "no call": /^(?:defer |go )?rf\.(?!mu\.)[\w.]+\(.*\)$/,
  "no return": /^return$/,
  "off by one": / ?[+-] ?1\b/,
  comparison: /(?<= )(?:[<>]=?|[=!]=)(?= )/,
  "and for or": /&&|\|\|/,
};

const filesOfTester = /^(?:config|persister|proxy|server|test|util)\.go$/;

/** These lines print, handle Go's errors, or end a node. A change there is no mistake about Raft. */
const besideRaft = /"|nil|killed/;

/** All mistakes that can be planted in the functions that can run. Go cannot build some of them. */
export function lineMistakesIn(code: StudentCode): readonly LineMistake[] {
  const own = code.functions.filter(({ file }) => !filesOfTester.test(file));
  return own.flatMap(({ file, name, statements }) =>
    [...new Set(statements.flatMap(({ lines }) => lines))].flatMap((line) => {
      const before = code.textAt(file, line).split("//", 1).join("").trim();
      return changesOf(before).map((each) => ({ ...each, file, line, function: name, before }));
    }),
  );
}

function changesOf(text: string): readonly Pick<LineMistake, "kind" | "after">[] {
  if (besideRaft.test(text)) return [];
  return Object.entries(changes)
    .filter(([, pattern]) => pattern.test(text))
    .map(([kind, pattern]) => {
      return { kind, after: text.replace(pattern, (found) => otherSigns[found] ?? "") };
    });
}
