import { defaultCheckMinutes, parseSeed, type CheckTask, type Seed } from "../index.ts";
import { UsageError } from "../../../hosts/cli/failure.ts";
import {
  isJsonFormat,
  parseOutOption,
  requireSinglePath,
  type ParsedArguments,
} from "../../../hosts/cli/subcommand.ts";

export interface RecordArguments {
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

/** What `--check` asks for. */
export interface LabCheckArguments extends Pick<RecordArguments, "folder" | "isJson"> {
  readonly way: CheckTask["way"];
  readonly minutes: number;
  readonly isVerbose: boolean;
  /** Undefined if all tests run. */
  readonly run: TestPattern | undefined;
}

export const recordOptions = {
  check: { type: "boolean", default: false },
  minutes: { type: "string" },
  "real-time": { type: "boolean", default: false },
  verbose: { type: "boolean", default: false },
  run: { type: "string" },
  race: { type: "boolean", default: false },
  "until-failure": { type: "string" },
  virtual: { type: "boolean", default: false },
  seed: { type: "string" },
  group: { type: "string" },
  out: { type: "string" },
  format: { type: "string" },
} as const;

type ParsedRecordArguments = ParsedArguments<typeof recordOptions>;

export function readCheckArguments(parsed: ParsedRecordArguments): LabCheckArguments {
  const { values } = parsed;
  const others = ["until-failure", "seed", "group", "out"] as const;
  const other = others.find((name) => values[name] !== undefined);
  if (other !== undefined) throw new UsageError(`--check cannot be used with --${other}`);
  const isReal = values["real-time"];
  if (isReal && (values.race || values.virtual || values.minutes !== undefined)) {
    throw new UsageError("--real-time runs each test once, without --race, --virtual or --minutes");
  }
  const minutes = Number(values.minutes ?? defaultCheckMinutes);
  if (!Number.isFinite(minutes) || minutes <= 0) {
    throw new UsageError("--minutes needs a number above 0, such as 0.5 or 60");
  }
  const mode = values.race ? "race" : "own";
  const isJson = isJsonFormat(values.format);
  const run = values.run === undefined ? undefined : testPatternIn(values.run);
  return {
    folder: folderIn(parsed),
    way: isReal ? "real" : mode,
    minutes,
    run,
    isJson,
    isVerbose: values.verbose,
  };
}

export interface TestPattern {
  matches(test: string): boolean;
}

/** The tests are chosen before Go has built them, so only the plainest of its patterns are read. */
function testPatternIn(text: string): TestPattern {
  const parts = text.split("|");
  if (!parts.every((part) => /^\^?[\p{L}\p{N}_]+\$?$/u.test(part))) {
    throw new UsageError(
      `with --check, --run takes parts of names, such as 3B or 'Persist|Figure8', not ${text}`,
    );
  }
  return { matches: (test) => parts.some((part) => `^${test}$`.includes(part)) };
}

function folderIn({ positionals }: ParsedRecordArguments): string {
  return requireSinglePath(
    positionals,
    "name the FOLDER that contains the tests",
    "name one FOLDER only",
  );
}

export function readRecordArguments(parsed: ParsedRecordArguments): RecordArguments {
  const { values } = parsed;
  const folder = folderIn(parsed);
  if (values.minutes !== undefined) throw new UsageError("--minutes needs --check");
  if (values["real-time"]) throw new UsageError("--real-time needs --check");
  if (values.verbose) throw new UsageError("--verbose needs --check");
  const { virtual: isVirtual, "until-failure": limit } = values;
  if (values.seed !== undefined && !isVirtual) throw new UsageError("--seed needs --virtual");
  const seed = values.seed === undefined ? undefined : parseSeed(values.seed);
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
    out: parseOutOption(values.out),
  };
}

/** The test of the seed, or else all tests. */
function patternOf(seed: Seed | undefined): string {
  return typeof seed?.test === "string" ? `^${seed.test}$` : ".";
}
