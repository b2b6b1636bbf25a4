/** A file of the project. Its `kind` is `manual` for a README or a script, or else names its language. */
export interface ProjectText {
  readonly kind: string;
  readonly text: string;
}

/** The short lines of one file. No person wrote the very long ones. */
export interface FileLines {
  readonly isManual: boolean;
  readonly lines: readonly string[];
}

export function projectLinesOf(texts: readonly ProjectText[]): readonly FileLines[] {
  return texts
    .filter(({ kind }) => kind !== "config" && kind !== "proto")
    .map(({ kind, text }) => ({
      isManual: kind === "manual",
      lines: text.split("\n").filter((line) => line.length <= 300),
    }));
}
