import { withValuesChanged } from "../../../sources/settings/index.ts";
import { formatCommandLine, splitCommandLine } from "./command-words.ts";

/** The text of a `raft-nodes.jsonc` in which each command that begins with `old` begins with `program`. */
export function replaceProgramInSetup(text: string, old: string, program: string): string {
  return withValuesChanged(text, (path, value) => {
    if (path.at(-2) === "command" && path.at(-1) === 0 && value === old) return program;
    const [first, ...rest] = path.at(-1) === "command" ? (splitCommandLine(value) ?? []) : [];
    return first === old ? formatCommandLine([program, ...rest]) : undefined;
  });
}
