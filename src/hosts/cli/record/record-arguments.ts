import { seedIn, type Seed } from "../../../sources/go-tests/index.ts";
import { UsageError } from "../failure.ts";
import { isJsonFormat, onlyPath, runFileIn, type ParsedWords } from "../subcommand.ts";

export interface RecordAsked {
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

export const recordOptions = {
  run: { type: "string" },
  race: { type: "boolean", default: false },
  "until-failure": { type: "string" },
  virtual: { type: "boolean", default: false },
  seed: { type: "string" },
  group: { type: "string" },
  out: { type: "string" },
  format: { type: "string" },
} as const;

export function readRecordArguments(parsed: ParsedWords<typeof recordOptions>): RecordAsked {
  const { values, positionals } = parsed;
  const folder = onlyPath(
    positionals,
    "name the FOLDER that holds the tests",
    "name one FOLDER only",
  );
  const { virtual: isVirtual, "until-failure": limit } = values;
  if (values.seed !== undefined && !isVirtual) throw new UsageError("--seed needs --virtual");
  const seed = values.seed === undefined ? undefined : seedIn(values.seed);
  if (values.seed !== undefined && seed === undefined) {
    throw new UsageError(
      `--seed needs a number, or a seed such as 4711-k3f9-Figure8Unreliable3C, not ${values.seed}`,
    );
  }
  const run = values.run ?? (isVirtual ? patternOf(seed) : undefined);
  if (run === undefined) throw new UsageError("name the tests: --run TestInitialElection3A");
  const times = limit === undefined ? undefined : Number(limit);
  if (times !== undefined && (!Number.isInteger(times) || times < 1)) {
    throw new UsageError("--until-failure needs a whole number above 0");
  }
  return {
    folder,
    run,
    isRace: values.race || seed?.isRace === true,
    isVirtual,
    seed,
    group: values.group,
    times,
    isJson: isJsonFormat(values.format),
    out: runFileIn(values.out),
  };
}

/** The test of the seed, or else all tests. */
function patternOf(seed: Seed | undefined): string {
  return typeof seed?.test === "string" ? `^${seed.test}$` : ".";
}
