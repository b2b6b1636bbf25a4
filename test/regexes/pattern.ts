/** One of our regular expressions. */
export interface Pattern {
  /** The path of the file from the root of the project, and the location in the file. */
  readonly where: string;
  /** The pattern as the engine receives it. For a JSON file, JSON's own escapes are already removed. */
  readonly source: string;
  readonly flags: string;
  /** The engine that runs the pattern. VS Code runs grammars with Oniguruma. */
  readonly engine: "JavaScript" | "Oniguruma";
}

/** The patterns that were found, and the locations where a pattern may stand that cannot be read. */
export interface CollectedPatterns {
  readonly patterns: readonly Pattern[];
  readonly unreadable: readonly string[];
}
