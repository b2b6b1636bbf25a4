/** A line of the source with one small mistake in it. */
export interface Mutant {
  /** The number of the line; the first line is 1. */
  readonly line: number;
  readonly before: string;
  readonly after: string;
}

/**
 * Each mistake: the text that is replaced, and its replacement. The spaces around an operator protect types
 * and arrows.
 */
const mistakes: readonly (readonly [RegExp, string])[] = [
  [/ < /g, " <= "],
  [/ <= /g, " < "],
  [/ > /g, " >= "],
  [/ >= /g, " > "],
  [/ === /g, " !== "],
  [/ !== /g, " === "],
  [/ && /g, " || "],
  [/ \|\| /g, " && "],
  [/ \+ /g, " - "],
  [/ - /g, " + "],
  [/\bMath\.min\b/g, "Math.max"],
  [/\bMath\.max\b/g, "Math.min"],
  [/\bif \(/g, "if (true || "],
  [/\bif \(/g, "if (false && "],
  // Leaves out a call or an assignment.
  [/(?<=^ +)[\w.#]+(?:\(.*\)| \+?= .*);$/g, ";"],
];

/** Returns every possible mutant of a text: each has one mistake in one line. */
export function mutantsIn(text: string): readonly Mutant[] {
  return text.split("\n").flatMap((before, i) => {
    if (/^\s*(?:\/?\*|\/\/)/.test(before)) return [];
    return mistakes.flatMap(([pattern, instead]) =>
      [...before.matchAll(pattern)].map((found) => {
        const end = found.index + found[0].length;
        const after = before.slice(0, found.index) + instead + before.slice(end);
        return { line: i + 1, before, after };
      }),
    );
  });
}

export function withMutant(text: string, { line, after }: Mutant): string {
  return text
    .split("\n")
    .with(line - 1, after)
    .join("\n");
}
