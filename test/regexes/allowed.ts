/** A pattern that may stay, though the tool finds a fault in it or cannot check it. */
export interface AllowedPattern {
  /** The path of the file from the root of the project. */
  readonly file: string;
  readonly source: string;
  /** Why no text can make the pattern slow, as a sentence. */
  readonly reason: string;
}

export const allowedPatterns: readonly AllowedPattern[] = [];
