import { parseArgs, type ParseArgsConfig } from "node:util";
import { NoTemporaryFolder } from "../../platform/node/index.ts";
import { oneLine } from "../../sources/file-text/index.ts";
import { errorExitCode, fail, UsageError } from "./failure.ts";
import type { Terminal } from "./terminal.ts";

type Options = NonNullable<ParseArgsConfig["options"]>;

export interface Subcommand {
  readonly name: string;
  /** Takes the words after the name, and returns the exit code. */
  readonly start: (args: readonly string[], terminal: Terminal) => Promise<number>;
}

/** The arguments after the name of a subcommand, and what they say by its options. */
export type ParsedArguments<O extends Options> = ReturnType<
  typeof parseArgs<{ args: string[]; options: O; allowPositionals: true }>
> & { readonly args: readonly string[] };

interface Definition<O extends Options> {
  readonly name: string;
  /** Every subcommand has `--help` besides these. If `version` is among them, it is answered here. */
  readonly options: O;
  readonly help: string;
  /** Returns the exit code, or throws a `UsageError`. */
  readonly run: (parsed: ParsedArguments<O>, terminal: Terminal) => Promise<number>;
}

export function subcommand<const O extends Options>(definition: Definition<O>): Subcommand {
  const { name, options, help, run } = definition;
  const start: Subcommand["start"] = async (args, terminal) => {
    try {
      const parsed = parse<O>(args, { ...options, help: { type: "boolean", short: "h" } });
      if (Object.hasOwn(parsed.values, "help")) terminal.out(help);
      else if (Object.hasOwn(parsed.values, "version"))
        terminal.out(`${await terminal.version()}\n`);
      else return await run(parsed, terminal);
      return 0;
    } catch (error) {
      if (error instanceof NoTemporaryFolder) return fail(terminal, error.message);
      if (!(error instanceof UsageError)) throw error;
      const lines = error.lines.map((line) => oneLine(line));
      const command = `raft-lab ${name}`.trim();
      terminal.err(`raft-lab: ${lines.join("\n")}\nSee ${command} --help.\n`);
      return errorExitCode;
    }
  };
  return { name, start };
}

function parse<O extends Options>(args: readonly string[], options: O): ParsedArguments<O> {
  try {
    return { ...parseArgs({ args: [...args], options, allowPositionals: true }), args };
  } catch (error) {
    // For an unknown option, Node goes on to advise "--". That mends no typing mistake.
    const [sentence = ""] = (error instanceof Error ? error.message : "").split(". To specify a");
    throw new UsageError(sentence.replaceAll("\n", " "));
  }
}

/** The one path among the arguments. `missing` and `several` are the sentences for the user otherwise. */
export function requireSinglePath(
  [path, other]: readonly string[],
  missing: string,
  several: string,
): string {
  if (path === undefined || path === "") throw new UsageError(missing);
  if (other !== undefined) throw new UsageError(several);
  return path;
}

/** Reads the value of `--format`. */
export function isJsonFormat(format = "text"): boolean {
  if (format === "text" || format === "json") return format === "json";
  throw new UsageError(`--format must be text or json, not ${format}`);
}

/** Reads the value of `--out`, where it names a file for a run. */
export function parseOutOption(out: string | undefined): string | undefined {
  if (out === undefined || out.endsWith(".rafttrace")) return out;
  throw new UsageError("--out needs a .rafttrace file");
}
