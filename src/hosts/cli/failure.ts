import { oneLine } from "../../sources/file-text/index.ts";
import type { Terminal } from "./terminal.ts";

/** The exit code of every subcommand if the command is wrong, or a file cannot be read or written. */
export const errorExitCode = 2;

/** The command cannot be carried out as it was typed. The user reads these lines, and where the help is. */
export class UsageError extends Error {
  readonly lines: readonly string[];

  constructor(...lines: readonly string[]) {
    super(lines.join("\n"));
    this.lines = lines;
  }
}

/** Prints why the command fails, and returns the exit code. */
export function fail({ err }: Terminal, ...sentences: readonly string[]): number {
  for (const sentence of sentences) err(`raft-lab: ${oneLine(sentence)}\n`);
  return errorExitCode;
}

/** Says why a file or folder that the user named cannot be read. `error` is the name of the error. */
export function formatReadError(path: string, error: string): string {
  return error === "ENOENT" ? `${path} does not exist` : `${path} cannot be read (${error})`;
}

/** Ends the output if a refused export or archive has left no result. */
export const limitExceededText = "there is no result, because the input exceeds a limit";

/** Ends the output if the logs have exceeded their `LineBudget`. A notice before it names the limit. */
export const tooManyLinesText =
  "the logs do not fit in memory. NODE_OPTIONS=--max-old-space-size=MEGABYTES gives the command more";

export function warnAboutFile({ err }: Terminal, path: string, sentence: string): void {
  err(`raft-lab: ${oneLine(path)}: ${oneLine(sentence)}\n`);
}
