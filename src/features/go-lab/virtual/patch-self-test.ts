import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeTemporaryFolder } from "../../../platform/node/index.ts";
import { compilerEnvironment } from "../lab/go.ts";
import { readBundledGoFile } from "../lab/go-file.ts";
import { captureOutput } from "./capture-output.ts";

/** First Go compiles its library with the patch, then a small program proves that seeds repeat. */
export interface VirtualGoProgress {
  readonly step: "building" | "proving";
  /** How much of the whole work is done, from 0 to 1. */
  readonly fraction: number;
}

export interface PatchSelfTestConfig {
  readonly go: string;
  readonly isRace: boolean;
  readonly replaced: Readonly<Record<string, string>>;
  readonly environment: Readonly<Record<string, string>>;
  readonly signal: AbortSignal | undefined;
  readonly onProgress: (progress: VirtualGoProgress) => void;
}

/** The part of the work that the build takes. */
const buildShare = 0.95;

/** The proof takes a fraction of a second. In real time it would take a minute. */
const selfTestTimeoutMillis = 30_000;

/**
 * Builds a small test with the patch, and runs it: one seed twice, the second time with prints, and then
 * another seed. Returns what went wrong, as the end of a sentence; undefined if all is well.
 *
 * Go keeps the library that it compiles here, so the lab's own tests are built in seconds afterwards.
 */
export async function selfTestPatch(config: PatchSelfTestConfig): Promise<string | undefined> {
  const folder = await makeTemporaryFolder("proof");
  try {
    const program = join(folder, "proof.exe");
    const error = await build(program, folder, config);
    if (error !== undefined) return `it cannot be built with a virtual clock (${error})`;
    config.onProgress({ step: "proving", fraction: buildShare });
    const runs: string[] = [];
    for (const [seed, prints] of [
      ["1", ""],
      ["1", "yes"],
      ["2", ""],
    ] as const) {
      const schedule = join(folder, `schedule-${runs.length}`);
      const { isOk, output } = await captureOutput(program, [], folder, {
        signal: config.signal,
        timeoutMillis: selfTestTimeoutMillis,
        environment: {
          ...config.environment,
          RAFTLAB_SEED: seed,
          RAFTLAB_PROOF_PRINTS: prints,
          RAFTLAB_SCHEDULE: schedule,
          // Otherwise a program with -race waits for a second at its end.
          GORACE: "atexit_sleep_ms=0",
        },
      });
      const digest = /^digest \w+/m.exec(output)?.[0];
      if (!isOk || digest === undefined) return `a trial run failed (${reasonIn(output)})`;
      runs.push(`${digest}\n${await readFile(schedule, "utf8")}`);
    }
    const [first, again, other] = runs;
    if (first !== again) return "two trial runs with the same seed differed";
    return first === other ? "two trial runs with different seeds were the same" : undefined;
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** Returns Go's error; undefined if the program is built. */
async function build(program: string, folder: string, config: PatchSelfTestConfig) {
  const { go, isRace, replaced, signal, onProgress } = config;
  onProgress({ step: "building", fraction: 0 });
  const overlay = join(folder, "overlay.json");
  await writeFile(overlay, JSON.stringify({ Replace: replaced }));
  await writeFile(join(folder, "go.mod"), "module proof\n\ngo 1.19\n");
  await writeFile(join(folder, "proof_test.go"), await readBundledGoFile("proof/proof_test.go"));
  const environment = {
    ...compilerEnvironment,
    ...config.environment,
    GO111MODULE: "on",
    GOWORK: "off",
  };
  const flags = ["-overlay", overlay, ...(isRace ? ["-race"] : [])];
  const listed = await captureOutput(go, ["list", ...flags, "-deps", "-test"], folder, {
    environment,
    signal,
  });
  if (!listed.isOk) return reasonIn(listed.output);
  const packages = listed.output.trim().split("\n").length;
  let compiled = 0;
  const test = ["test", ...flags, "-c", "-vet=off", "-ldflags=-w", "-o", program];
  // With -x, Go prints each command that it runs.
  const built = await captureOutput(go, [...test, "-x"], folder, {
    buildFolder: folder,
    environment,
    signal,
    onOutput(text) {
      const begun = text.match(/compile(?:\.exe)?"? -o /g)?.length ?? 0;
      if (begun === 0) return;
      compiled = Math.min(compiled + begun, packages);
      onProgress({ step: "building", fraction: (buildShare * compiled) / packages });
    },
  });
  if (built.isOk) return undefined;
  // Among all those commands, the error is hard to find.
  return reasonIn(
    (await captureOutput(go, test, folder, { buildFolder: folder, environment, signal })).output,
  );
}

/** The first line that says more than a name. */
function reasonIn(output: string): string {
  const lines = output.split("\n").map((line) => line.trim());
  const reason = lines.find((line) => line !== "" && !/^(?:#|---)/.test(line));
  return reason?.slice(0, 200) ?? "no message";
}
