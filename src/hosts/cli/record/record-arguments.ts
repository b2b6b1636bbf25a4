import { parseArgs } from "node:util";
import { seedIn, type Seed } from "../../../sources/go-tests/index.ts";

export interface Asked {
  readonly folder: string;
  readonly run: string;
  readonly isRace: boolean;
  readonly group: string | undefined;
  /** Undefined without `--until-failure`. */
  readonly times: number | undefined;
  readonly isVirtual: boolean;
  readonly seed: Seed | undefined;
  readonly out: string | undefined;
  readonly isJson: boolean;
}

/** Reads the arguments. Returns a sentence if they are wrong, and null if they ask for help. */
export function readRecordArguments(words: readonly string[]): Asked | string | null {
  let parsed;
  try {
    parsed = parseArgs({
      args: [...words],
      allowPositionals: true,
      options: {
        run: { type: "string" },
        race: { type: "boolean", default: false },
        "until-failure": { type: "string" },
        virtual: { type: "boolean", default: false },
        seed: { type: "string" },
        group: { type: "string" },
        out: { type: "string" },
        format: { type: "string", default: "text" },
        help: { type: "boolean", short: "h", default: false },
      },
    });
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  const { values, positionals } = parsed;
  if (values.help) return null;
  const [folder, ...more] = positionals;
  if (folder === undefined || folder === "") return "name the FOLDER that holds the tests";
  if (more.length > 0) return "name one FOLDER only";
  const { virtual: isVirtual, "until-failure": limit } = values;
  if (values.seed !== undefined && !isVirtual) return "--seed needs --virtual";
  const seed = values.seed === undefined ? undefined : seedIn(values.seed);
  if (values.seed !== undefined && seed === undefined) {
    return `--seed needs a number, or a seed such as 4711-k3f9-Figure8Unreliable3C, not ${values.seed}`;
  }
  const run = values.run ?? (isVirtual ? patternOf(seed) : undefined);
  if (run === undefined) return "name the tests: --run TestInitialElection3A";
  const times = limit === undefined ? undefined : Number(limit);
  if (times !== undefined && (!Number.isInteger(times) || times < 1)) {
    return "--until-failure needs a whole number above 0";
  }
  const { format, group, out } = values;
  if (format !== "text" && format !== "json") return `--format must be text or json, not ${format}`;
  if (out !== undefined && !out.endsWith(".rafttrace")) return "--out needs a .rafttrace file";
  return {
    folder,
    run,
    isRace: values.race || seed?.isRace === true,
    isVirtual,
    seed,
    group,
    times,
    out,
    isJson: format === "json",
  };
}

/** The test of the seed, or else all tests. */
function patternOf(seed: Seed | undefined): string {
  return typeof seed?.test === "string" ? `^${seed.test}$` : ".";
}
