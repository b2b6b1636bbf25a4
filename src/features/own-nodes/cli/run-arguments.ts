import { maxOwnNodes, wireNames, type SetupFlags } from "../index.ts";
import { UsageError } from "../../../hosts/cli/failure.ts";
import {
  isJsonFormat,
  parseOutOption,
  type ParsedArguments,
} from "../../../hosts/cli/subcommand.ts";

export interface RunArguments {
  readonly flags: SetupFlags;
  readonly seconds: number | undefined;
  readonly hasFaults: boolean;
  readonly seed: number | undefined;
  readonly out: string | undefined;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
}

/** The least and the greatest value of each option that takes a whole number. */
const ranges = { nodes: [1, maxOwnNodes], task: [1, 9], seed: [0, 2 ** 32 - 1] } as const;

const maxSeconds = 24 * 60 * 60;

export const runOptions = {
  wire: { type: "string" },
  nodes: { type: "string" },
  task: { type: "string" },
  seconds: { type: "string" },
  faults: { type: "boolean", default: false },
  seed: { type: "string" },
  out: { type: "string" },
  verbose: { type: "boolean", default: false },
  format: { type: "string" },
} as const;

export function readRunArguments(parsed: ParsedArguments<typeof runOptions>): RunArguments {
  const { args, values, positionals } = parsed;
  const command = args.includes("--") ? args.slice(args.indexOf("--") + 1) : undefined;
  if (positionals.length > (command?.length ?? 0)) {
    throw new UsageError(
      "run takes no folder, and a COMMAND goes after --, as in: raft-lab run -- python3 node.py",
    );
  }
  if (command?.length === 0) throw new UsageError("name a COMMAND after --");
  const wire = wireNames.find((name) => name === values.wire);
  if (values.wire !== undefined && wire === undefined) {
    throw new UsageError(`--wire must be one of ${wireNames.join(", ")}, not ${values.wire}`);
  }
  for (const name of ["nodes", "task", "seed"] as const) {
    const [text, [min, max]] = [values[name], ranges[name]];
    if (text === undefined || (/^\d+$/.test(text) && min <= +text && +text <= max)) continue;
    throw new UsageError(`--${name} needs a whole number from ${min} to ${max}, not ${text}`);
  }
  const seconds = numberIn(values.seconds);
  if (seconds !== undefined && !(seconds > 0 && seconds <= maxSeconds)) {
    throw new UsageError(
      `--seconds needs a number above 0 and up to ${maxSeconds}, not ${values.seconds}`,
    );
  }
  return {
    flags: { wire, nodes: numberIn(values.nodes), command, task: numberIn(values.task) },
    seconds,
    hasFaults: values.faults,
    seed: numberIn(values.seed),
    isJson: isJsonFormat(values.format),
    isVerbose: values.verbose,
    out: parseOutOption(values.out),
  };
}

function numberIn(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(text);
}
