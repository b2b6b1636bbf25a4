import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import * as v from "valibot";
import { requireLab, type GoLab } from "../lab/lab.ts";
import { probedFoldersOf } from "../lines/probed-code.ts";
import type { BuildProgress } from "../request/search.ts";
import { goEnvironment } from "../running/go-environment.ts";
import { buildVirtual, runSeed, type VirtualProgram } from "../running/virtual-program.ts";
import { readBundledGoFile } from "../virtual/index.ts";
import type { DebugLaunch } from "./debug-protocol.ts";
import { digestOfLab } from "./lab-digest.ts";
import type { ScanRequest } from "./debuggee-protocol.ts";

/** The tests of a lab, built for the debugger. All runs of a session use it, whatever is edited meanwhile. */
export interface DebugProgram {
  readonly launch: DebugLaunch;
  readonly lab: GoLab;
  readonly program: VirtualProgram;
  /** The session's temporary folder. */
  readonly folder: string;
  /** That of the code from which it was built. */
  readonly digest: string;
}

/** Builds into `folder`. Its errors are sentences for the user. */
export async function buildForDebugger(
  launch: DebugLaunch,
  folder: string,
  signal: AbortSignal,
  onBuilding: (progress: BuildProgress) => void,
): Promise<DebugProgram> {
  const lab = await requireLab(launch.folder);
  const digest = await digestOfLab(lab);
  const { go, seed, environment: own = {} } = launch;
  const options = { folder: lab.folder, run: "", go, signal, onBuilding };
  const { environment } = await goEnvironment({ ...options, environment: own });
  const replaced: Record<string, string> = {};
  for (const name of ["stops.go", "watchpoint.go"]) {
    replaced[join(lab.root, "labrpc", `raftlab-${name}`)] = join(folder, name);
    await writeFile(join(folder, name), await readBundledGoFile(`debugging/${name}`));
  }
  const isRace = seed.isRace === true;
  const added = { flags: await flagsFor(lab), replaced };
  const build = await buildVirtual(lab, folder, { ...options, environment, isRace }, added);
  signal.throwIfAborted();
  if (build.kind === "failed")
    throw new Error("Your code does not compile. Run a test to see why.");
  if (build.kind === "unavailable") throw new Error(build.why);
  const { program } = build;
  if (program.statements.length === 0) {
    throw new Error(["The debugger cannot stop in this lab.", ...program.missing].join(" "));
  }
  return { launch, lab, program, folder, digest };
}

/** Only the student's packages lose their optimisation. Go's library stays fast, and stays in Go's cache. */
async function flagsFor(lab: GoLab): Promise<readonly string[]> {
  const patterns = (await probedFoldersOf(lab)).map(
    (each) => `./${relative(lab.folder, each).replaceAll(sep, "/")}`,
  );
  return [
    ...patterns.map((pattern) => `-gcflags=${pattern}=-N -l`),
    // Delve reads the debug information anew for each step back.
    "-ldflags=-compressdwarf=false",
    "-trimpath=false",
  ];
}

/** Makes the folder of one run, with its first request. */
export async function prepareRun({ folder: parent, lab, launch }: DebugProgram, request: object) {
  const folder = await mkdtemp(join(parent, "run-"));
  const [requests, reports] = [join(folder, "orders"), join(folder, "reports")];
  await writeFile(requests, `${JSON.stringify(request)}\n`);
  await writeFile(reports, "");
  // Since 2025 the tester leaves a file in TMPDIR for each test that it gives up.
  const own = {
    RAFTLAB_INSIGHT: "1",
    RAFTLAB_DEBUG: folder,
    RAFTLAB_GROUP: launch.group ?? lab.groups[0] ?? "",
    RAFTLAB_RECORDING: "",
    TMPDIR: folder,
  };
  return { folder, requests, reports, environment: { ...launch.environment, ...own } };
}

/** Runs the seed without Delve, and returns the last thing that it finds and that is wanted. */
export async function scanRunWithoutDelve<Found>(
  built: DebugProgram,
  request: ScanRequest,
  schema: v.GenericSchema<Found>,
  signal: AbortSignal,
  isWanted: (found: Found) => boolean = () => true,
): Promise<Found | undefined> {
  const { folder, reports, environment } = await prepareRun(built, request);
  try {
    const { program, lab, launch } = built;
    await runSeed(program, lab, launch.seed, folder, { environment, signal, onOutput() {} });
    signal.throwIfAborted();
    const lines = (await readFile(reports, "utf8")).split("\n").filter((line) => line !== "");
    const read = (line: string) => v.parse(schema, JSON.parse(line));
    const last = lines.findLast((line) => isWanted(read(line)));
    return last === undefined ? undefined : read(last);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export function lastReportIn<Report>(
  text: string,
  schema: v.GenericSchema<unknown, Report>,
): Report | undefined {
  if (text === "") return undefined;
  return v.parse(schema, JSON.parse(text.slice(text.lastIndexOf("\n", text.length - 2) + 1)));
}
