/** What features add to the language server. */
export interface ServerFeatures {
  /** Finds the call that printed a line of a log, in the source files of these folders. */
  readonly findPrintCall?: (
    line: string,
    folders: readonly string[],
  ) => Promise<{ readonly path: string; readonly line: number } | null>;
}
