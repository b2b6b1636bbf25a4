/** A part of a sentence. If it has a location, it quotes that line of a log: `n1.log:127`. */
export interface SentenceSegment {
  readonly text: string;
  readonly location?: { readonly file: string; readonly line: number };
}

/** Splits a sentence at the lines of these files that it quotes. */
export function splitAtLogReferences(
  sentence: string,
  files: readonly string[],
): readonly SentenceSegment[] {
  const parts: SentenceSegment[] = [];
  // The name of one file may be the end of another one's.
  const longestFirst = files.toSorted((one, other) => other.length - one.length);
  let done = 0;
  for (const { 0: suffix, index } of sentence.matchAll(/:\d{1,9}/g)) {
    const before = sentence.slice(done, index);
    const file = longestFirst.find(
      (name) => before.endsWith(`(${name}`) || before.endsWith(` ${name}`),
    );
    if (file === undefined) continue;
    const location = { file, line: Number(suffix.slice(1)) };
    parts.push({ text: before.slice(0, -file.length) }, { text: file + suffix, location });
    done = index + suffix.length;
  }
  return [...parts, { text: sentence.slice(done) }];
}
