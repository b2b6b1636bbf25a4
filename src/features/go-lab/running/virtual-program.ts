import { readFile, writeFile } from "node:fs/promises";
import { basename, join, posix, relative, sep } from "node:path";
import { shortTestName } from "../lab-check/index.ts";
import { readPackage } from "../lab/go-package.ts";
import { compilerEnvironment } from "../lab/go.ts";
import type { GoLab } from "../lab/lab.ts";
import { writeOverlay, writePlainOverlay } from "../instrument/overlay.ts";
import { probedCode, type ProbedCode } from "../lines/probed-code.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type { RecordOptions } from "../request/recording.ts";
import { runProcess } from "../lab/run-process.ts";
import { goTooOldNotices } from "./go-environment.ts";
import { buildFlags, runGo, type GoTestExit, type TestConfig } from "./run-tests.ts";
import type { VirtualNotice } from "../request/search.ts";
import {
  goIdentityHash,
  shortTestSeed,
  type CompleteSeed,
  type RunnableSeed,
} from "../request/seed.ts";
import { sharesLocks } from "../short/shared-locks.ts";
import { shortTestOverlayFor } from "../short/short-test-overlay.ts";
import { roundTraceFileName } from "../short/round-trace.ts";
import { contractText, readTesterContract } from "../short/tester-contract.ts";
import { runProgram, type TestProgram } from "./test-program.ts";
import {
  clientPaceOverlayFor,
  harshNetworkFor,
  insightOverlayFor,
  readBundledGoFile,
  realTimeFallbackText,
  virtualEditionFor,
  virtualGoFor,
} from "../virtual/index.ts";

/** All tests of a lab, built with the recorder for virtual time. */
export interface VirtualProgram extends Pick<TestProgram, "missing" | "packageName" | "path"> {
  /** As in a seed. */
  readonly identity: string;
  /** False if the lab's network cannot have them. */
  readonly hasHarshFaults: boolean;
  /** The variables that it needs in each run. */
  readonly environment: Readonly<Record<string, string>>;
  /** The statements that have probes; none if the lab cannot be built with them. */
  readonly statements: readonly ProbedStatement[];
  /** Our own short test. Null in a lab on top of Raft, and with `-race`. */
  readonly short: ShortTestBuild | null;
}

export type ShortTestBuild =
  | { readonly kind: "built"; readonly hasSnapshots: boolean }
  /** `why` completes a sentence. */
  | { readonly kind: "unfit"; readonly why: string };

export type VirtualBuild =
  | {
      readonly kind: "ready";
      readonly program: VirtualProgram;
      readonly notices: readonly VirtualNotice[];
    }
  /** `why` has whole sentences. */
  | { readonly kind: "unavailable"; readonly why: string; readonly needsOtherGo?: true }
  /** The student's code cannot be built at all, or the build was stopped. `output` has Go's errors. */
  | { readonly kind: "failed"; readonly output: string };

/** What a build has in addition. */
export interface BuildAdditions {
  readonly flags: readonly string[];
  /** Entries for `Replace` in the overlay. */
  readonly replaced: Readonly<Record<string, string>>;
}

/** Only a debugger needs symbols and DWARF. Stacks and our runtime take their names from another table. */
const withoutDebugInfo: BuildAdditions = {
  flags: ["-ldflags=-s -w", "-gcflags=-dwarf=false"],
  replaced: {},
};

/** Builds the tests for virtual time into `folder`. `hasOtherTypes` is as in `virtualEditionFor`. */
export async function buildVirtual(
  lab: GoLab,
  folder: string,
  options: RecordOptions,
  added = withoutDebugInfo,
  hasOtherTypes = false,
): Promise<VirtualBuild> {
  const { go, isRace, environment, signal, onBuilding } = options;
  const { path: recorder, missing: ofRecorder } = await writeOverlay(lab, folder);
  const { Replace: recorded = {} }: { readonly Replace?: Readonly<Record<string, string>> } =
    recorder === undefined ? {} : JSON.parse(await readFile(recorder, "utf8"));
  const edition = await virtualEditionFor(lab, folder, recorded, hasOtherTypes);
  if (edition.kind === "unavailable") return edition;
  const found = await virtualGoFor({
    go,
    lab,
    isRace,
    environment,
    signal,
    onProgress: onBuilding,
  });
  if (found.kind === "unavailable") return found;
  onBuilding?.({ step: "tests", fraction: 1 });
  const path = join(
    folder,
    `${basename(lab.folder)}.test${process.platform === "win32" ? ".exe" : ""}`,
  );
  const compile = async (overlay: string | undefined, own: TestConfig["environment"]) => {
    let output = "";
    // `go vet` would examine Go's whole library again. A run in real time still has it.
    const flags = ["-c", "-vet=off", "-o", path, ...buildFlags(options, overlay)];
    const exitCode = await runGo(["test", ...flags, ...added.flags], lab.folder, {
      go,
      buildFolder: folder,
      environment: { ...compilerEnvironment, ...environment, ...lab.environment, ...own },
      signal,
      onOutput: (text) => void (output += text),
    });
    return { isBuilt: exitCode === 0, output };
  };
  const overlay = await joined(lab, { ...recorded, ...edition.replaced }, found.replaced, folder);
  const wantsShort = lab.folder === lab.raftFolder && isRace !== true;
  let ofShort = wantsShort ? await shortTestOverlayFor(lab, overlay.replaced, folder) : {};
  const compileWith = async ({ replaced }: ProbedCode) => {
    const file = join(folder, "virtual.json");
    const all = { ...overlay.replaced, ...ofShort, ...replaced, ...added.replaced };
    await writeFile(file, JSON.stringify({ Replace: all }));
    const { isBuilt, output } = await compile(file, found.environment);
    return { isBuilt, output: withLabPaths(output, all, lab) };
  };
  let probed = overlay.hasInsight ? await probedCode(lab, overlay.replaced, folder) : noProbes;
  let built = await compileWith(probed);
  if (!hasOtherTypes && /^# \S*tester1\/sockrpc\b/m.test(built.output)) {
    return await buildVirtual(lab, folder, options, added, true);
  }
  if (!built.isBuilt) {
    const { isBuilt, output } = await compile(await writePlainOverlay(lab, folder), {});
    if (!isBuilt)
      return { kind: "failed", output: [output.trimEnd(), ...goTooOldNotices(output)].join("\n") };
  }
  const contract = await readTesterContract(lab.folder);
  let short: ShortTestBuild = { kind: "built", hasSnapshots: contract.takesSnapshots };
  if (!built.isBuilt && wantsShort) {
    short = { kind: "unfit", why: `it cannot be built (${reasonIn(built.output)})` };
    ofShort = {};
    built = await compileWith(probed);
  }
  if (!built.isBuilt) {
    const why = `The lines that ran are not recorded: your code cannot be built with the probes for them (${reasonIn(built.output)}).`;
    probed = { ...noProbes, missing: [why] };
    built = await compileWith(probed);
  }
  if (!built.isBuilt) {
    const why = `This lab cannot be built for virtual time (${reasonIn(built.output)}). ${realTimeFallbackText(lab)}`;
    return { kind: "unavailable", why };
  }
  const pace = lab.folder === lab.raftFolder ? "" : await readBundledGoFile("network/pace.go");
  const program = {
    path,
    packageName: posix.join(lab.module, ...relative(lab.root, lab.folder).split(sep)),
    // The run of a seed depends on our faults and on the pace of the clients, too.
    identity: goIdentityHash(found.identity + (await readBundledGoFile("network/harsh.go")) + pace),
    hasHarshFaults: overlay.missing.length === 0,
    missing: [...ofRecorder, ...overlay.missing, ...probed.missing],
    environment: {
      ...found.environment,
      RAFTLAB_CONTRACT: contractText(contract),
      RAFTLAB_SHARES_LOCKS: String(sharesLocks((await readPackage(lab.folder)).text)),
    },
    statements: probed.statements,
    short: wantsShort ? short : null,
  };
  return { kind: "ready", program, notices: edition.notices };
}

const noProbes: ProbedCode = { replaced: {}, statements: [], missing: [] };

/** Go names our copies in its errors. The user knows only the files that they stand for. */
function withLabPaths(
  output: string,
  replaced: Readonly<Record<string, string>>,
  { root }: GoLab,
): string {
  const paths = new Map(Object.entries(replaced).map(([path, copy]) => [basename(copy), path]));
  const named = (line: string) => {
    const end = line.indexOf(".go:") + ".go".length;
    const path = paths.get(basename(line.slice(0, end)));
    return path?.startsWith(root) === true ? relative(root, path) + line.slice(end) : line;
  };
  return output.split("\n").map(named).join("\n");
}

/** The first error in the output of a build. */
function reasonIn(output: string): string {
  return (output.split("\n").find((line) => !line.startsWith("#")) ?? "").trim();
}

/** Joins the files of the recorder and those of virtual time into the `Replace` of one overlay. */
async function joined(
  lab: GoLab,
  own: Readonly<Record<string, string>>,
  replaced: Readonly<Record<string, string>>,
  folder: string,
) {
  const insight = await insightOverlayFor(lab, own, folder);
  const all = { ...own, ...insight, ...replaced };
  const harsh = await harshNetworkFor(lab, all, folder);
  const pace = await clientPaceOverlayFor(lab, { ...all, ...harsh.replaced }, folder);
  const hasInsight = Object.keys(insight).length > 0;
  return { replaced: { ...all, ...harsh.replaced, ...pace }, hasInsight, missing: harsh.missing };
}

/**
 * The course's tests that `run` matches, in their order. Go reads the pattern, because its expressions are not ours.
 * Undefined if the pattern is wrong, or if the program fails before its first test.
 */
export async function testsMatching(
  program: VirtualProgram,
  { folder, run, environment = {}, signal }: RecordOptions,
): Promise<readonly string[] | undefined> {
  let output = "";
  // What follows a slash names subtests. A seed always runs a whole test.
  const [pattern = ""] = run.split("/", 1);
  const ended = await runProcess({
    program: program.path,
    parameters: [`-test.list=${pattern === "" ? "." : pattern}`],
    folder,
    environment: { ...environment, ...program.environment },
    signal,
    onOutput: (text) => void (output += text),
  });
  if (ended?.code !== 0) return undefined;
  return output
    .split(/\r?\n/)
    .filter((line) => /^Test[\p{L}\p{N}_]*$/u.test(line) && line !== shortTestName);
}

/** The seed as this program runs it. */
export function completeSeedOf(
  program: VirtualProgram,
  seed: RunnableSeed,
  isRace: boolean,
): CompleteSeed {
  if (seed.script !== undefined)
    return { ...shortTestSeed(seed.number, seed.script), identity: program.identity };
  const faults = program.hasHarshFaults ? seed.faults : "own";
  return { number: seed.number, faults, isRace, identity: program.identity, test: seed.test };
}

export interface SeedRunExit extends GoTestExit {
  /** The fingerprint of the schedule, as the program has left it; empty if it has left none. */
  readonly schedule: string;
}

/** Runs the test of a seed in a process of its own. `folder` is an empty folder for this run. */
export async function runSeed(
  program: VirtualProgram,
  lab: GoLab,
  seed: RunnableSeed,
  folder: string,
  config: Omit<TestConfig, "go">,
): Promise<SeedRunExit> {
  const { parameters, environment: own, schedule } = await seedLaunchOptions(program, seed, folder);
  const environment = { ...config.environment, ...own };
  const ran = await runProgram({ ...program, parameters }, lab, folder, { ...config, environment });
  return { ...ran, schedule: await readFile(schedule, "utf8") };
}

/** How the program is started for a seed. It then writes its fingerprint to the file `schedule` in `folder`. */
export async function seedLaunchOptions(
  program: VirtualProgram,
  { number, faults, test, script }: RunnableSeed,
  folder: string,
) {
  const schedule = join(folder, "schedule");
  await writeFile(schedule, "");
  const environment = {
    ...program.environment,
    RAFTLAB_SEED: String(number),
    RAFTLAB_FAULTS: faults,
    RAFTLAB_SCHEDULE: schedule,
    ...(script !== undefined && {
      RAFTLAB_ROUNDS: `${number}:${script}`,
      RAFTLAB_ROUND_TRACE: join(folder, roundTraceFileName),
    }),
  };
  // The timeout is in virtual time, so it stands still at a debugger's stop.
  const parameters = ["-test.paniconexit0", "-test.timeout=10m0s", `-test.run=^${test}$`];
  return { parameters, environment, schedule };
}
