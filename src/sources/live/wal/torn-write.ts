/** Thrown by a write that was torn because a user asked for it. */
export class TornWrite extends Error {
  constructor() {
    super("the write was torn");
  }
}

/** How many characters of a torn write stay in the file: about half. The last line is never whole. */
export function tornLength(text: string): number {
  const half = Math.floor(text.length / 2);
  return text[half - 1] === "\n" ? half - 1 : half;
}
