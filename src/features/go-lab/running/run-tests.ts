import { stat } from "node:fs/promises";
import { join } from "node:path";
import { BuildErrorBuffer } from "../output/build-error-buffer.ts";
import { isUnrecordedInRealTime, type GoLab } from "../lab/lab.ts";
import { writeOverlay, writePlainOverlay, type Overlay } from "../instrument/overlay.ts";
import type { RecordOptions } from "../request/recording.ts";
import { runProcess, type RunProcessOptions } from "../lab/run-process.ts";
import { prepareServers, type ServerPrograms } from "./server-processes.ts";

/** The name of the recording, which the tests write into the temporary folder. */
export const recordingFileName = "recording";

export type TestConfig = Pick<RunProcessOptions, "buildFolder" | "environment" | "signal"> & {
  /** The path of the program `go`. */
  readonly go: string;
  readonly onOutput: (text: string) => void;
};

export interface GoTestExit {
  readonly exitCode: number | null;
  /** Says what the recording lacks and why, in one sentence for each thing. */
  readonly missing: readonly string[];
}

/** Runs the tests with the recorder. If they cannot be built with it, runs them again without it. */
export async function runTests(
  lab: GoLab,
  folder: string,
  options: RecordOptions,
  config: TestConfig,
): Promise<GoTestExit> {
  const { path: overlay, missing } = await realTimeOverlay(lab, folder);
  const errors = new BuildErrorBuffer(config.onOutput);
  const onOutput = (text: string): void => errors.take(text);
  const exitCode = await runOnce(lab, folder, options, overlay, { ...config, onOutput });
  const isBuilt = errors.text === "" || (await stat(join(folder, recordingFileName))).size > 0;
  const isPlain = isUnrecordedInRealTime(lab);
  if (isBuilt || isPlain || overlay === undefined || exitCode === null || exitCode === 0) {
    errors.flush();
    // Virtual time is no help if the code does not build.
    return { exitCode, missing: isPlain && !isBuilt ? [] : missing };
  }
  const own = new BuildErrorBuffer(config.onOutput);
  const onOwnOutput = (text: string): void => own.take(text);
  const again = await runOnce(lab, folder, options, await writePlainOverlay(lab, folder), {
    ...config,
    onOutput: onOwnOutput,
  });
  own.flush();
  // If the build also fails without the recorder, the mistake is the student's own. Go has printed it.
  if (own.text !== "") return { exitCode: again, missing };
  const [, reason = ""] = errors.text.split("\n");
  const why = `this lab cannot be built with the recorder in it (${reason})`;
  return { exitCode: again, missing: [...missing, `Nothing is recorded: ${why}.`] };
}

async function runOnce(
  lab: GoLab,
  folder: string,
  options: RecordOptions,
  overlay: string | undefined,
  config: TestConfig,
): Promise<number | null> {
  const flags = buildFlags(options, overlay);
  if (lab.shape === "oneProcess") return goTest(lab, options, flags, config);
  const servers = await prepareServers(lab, folder);
  const built = await buildServers(lab, servers, flags, config);
  if (built !== 0) return built;
  return goTest(lab, options, [...flags, ...servers.test], config);
}

export const unrecordedRunNotice =
  'Nothing is recorded: each server of this lab is a separate process, so Raft Lab records it only in virtual time (Find a Failure under "Raft Lab: More…" in VS Code, --virtual in the terminal).';

export async function realTimeOverlay(lab: GoLab, folder: string): Promise<Overlay> {
  if (!isUnrecordedInRealTime(lab)) return writeOverlay(lab, folder);
  return { path: await writePlainOverlay(lab, folder), missing: [unrecordedRunNotice] };
}

/** Returns the exit code of the first build that fails, or else 0. */
export async function buildServers(
  lab: GoLab,
  { builds }: ServerPrograms,
  flags: readonly string[],
  config: TestConfig,
): Promise<number | null> {
  for (const build of builds) {
    const exitCode = await runGo(["build", ...flags, ...build], lab.root, config);
    if (exitCode !== 0) return exitCode;
  }
  return 0;
}

/** The flags with which Go builds the tests and the servers. */
export function buildFlags({ isRace = false }: RecordOptions, overlay: string | undefined) {
  return [
    // Nobody debugs this program, and without debug information it is linked sooner.
    "-ldflags=-w",
    ...(isRace ? ["-race"] : []),
    ...(overlay === undefined ? [] : ["-overlay", overlay]),
  ];
}

/** Runs `go test`, and returns its exit code; null if it was stopped. */
export function goTest(
  lab: GoLab,
  { run, isVerbose = false }: RecordOptions,
  flags: readonly string[],
  config: TestConfig,
): Promise<number | null> {
  const environment = { ...config.environment, ...lab.environment };
  // The lab of 2018 was written for a Go whose `go test` did not run `go vet` yet.
  const vet = lab.edition === 2018 ? ["-vet=off"] : [];
  // The Makefile of 2026 gives the sharded lab more than Go's ten minutes.
  const timeout = lab.edition === 2026 && lab.groups.length > 0 ? ["-timeout=15m"] : [];
  const verbose = isVerbose ? ["-v"] : [];
  // Without `-count=1`, Go may show an old result from its cache and record nothing.
  return runGo(
    ["test", "-count=1", "-run", run, ...vet, ...timeout, ...verbose, ...flags],
    lab.folder,
    {
      ...config,
      environment,
    },
  );
}

export async function runGo(
  parameters: readonly string[],
  folder: string,
  { go, ...config }: TestConfig,
): Promise<number | null> {
  const ended = await runProcess({ ...config, program: go, parameters, folder });
  return ended?.code ?? null;
}
