import { parseArgs } from "node:util";
import { mostOwnNodes, wireNames, type SetupFlags } from "../../../sources/own-nodes/index.ts";

export interface OwnNodesAsked {
  readonly flags: SetupFlags;
  readonly seconds: number | undefined;
  readonly hasFaults: boolean;
  readonly seed: number | undefined;
  readonly out: string | undefined;
  readonly isJson: boolean;
}

/** The least and the greatest value of each option that takes a whole number. */
const ranges = { nodes: [1, mostOwnNodes], seed: [0, 2 ** 32 - 1] } as const;

const mostSeconds = 24 * 60 * 60;

/** Reads the arguments. Returns a sentence if they are wrong, and null if they ask for help. */
export function readOwnNodesArguments(words: readonly string[]): OwnNodesAsked | string | null {
  const dashes = words.includes("--") ? words.indexOf("--") : words.length;
  let parsed;
  try {
    parsed = parseArgs({
      args: words.slice(0, dashes),
      allowPositionals: true,
      options: {
        wire: { type: "string" },
        nodes: { type: "string" },
        seconds: { type: "string" },
        faults: { type: "boolean", default: false },
        seed: { type: "string" },
        out: { type: "string" },
        format: { type: "string", default: "text" },
        help: { type: "boolean", short: "h", default: false },
      },
    });
  } catch (error) {
    // Node goes on to advise "--", which has another meaning here.
    return (error instanceof Error ? error.message : String(error)).split(". To specify")[0] ?? "";
  }
  const { values, positionals } = parsed;
  if (values.help) return null;
  if (positionals.length > 0) {
    return `run takes no folder, and a COMMAND stands after --, as in: raft-lab run -- python3 node.py`;
  }
  if (dashes === words.length - 1) return "name a COMMAND after --";
  const wire = wireNames.find((name) => name === values.wire);
  if (values.wire !== undefined && wire === undefined) {
    return `--wire must be one of ${wireNames.join(", ")}, not ${values.wire}`;
  }
  for (const name of ["nodes", "seed"] as const) {
    const [text, [least, most]] = [values[name], ranges[name]];
    if (text === undefined || (/^\d+$/.test(text) && least <= +text && +text <= most)) continue;
    return `--${name} needs a whole number from ${least} to ${most}, not ${text}`;
  }
  const seconds = numberIn(values.seconds);
  if (seconds !== undefined && !(seconds > 0 && seconds <= mostSeconds)) {
    return `--seconds needs a number above 0 and up to ${mostSeconds}, not ${values.seconds}`;
  }
  const { format, out } = values;
  if (format !== "text" && format !== "json") return `--format must be text or json, not ${format}`;
  if (out !== undefined && !out.endsWith(".rafttrace")) return "--out needs a .rafttrace file";
  const command = dashes < words.length ? words.slice(dashes + 1) : undefined;
  return {
    flags: { wire, nodes: numberIn(values.nodes), command },
    seconds,
    hasFaults: values.faults,
    seed: numberIn(values.seed),
    out,
    isJson: format === "json",
  };
}

function numberIn(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(text);
}
