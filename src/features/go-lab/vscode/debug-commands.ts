import { Uri } from "vscode";
import type { Run } from "../../../run/index.ts";
import { digestOfLab, parseSeed, type DebugLocation, type Seed } from "../index.ts";
import { virtualSeedOf } from "../../../views/panel/index.ts";
import type { DebuggerStarted } from "../../../hosts/vscode/ui/api.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import { resolveDebuggedMoment } from "./debugged-moment.ts";
import { SeedDebugger } from "./debugging/seed-debugger.ts";
import type { FailingSeeds } from "./failing-seeds.ts";
import { goFilesOf, type StudentLab } from "./labs.ts";
import type { Problems } from "./problems.ts";
import { prepareLabForDebugging, type DebuggingTools } from "./prepare-lab.ts";
import type { RecordingContext, SeedOrigin, TestRunOutcome, TestRuns } from "./test-runs.ts";
import type { LabTest } from "./test-tree.ts";
import { offerSearch, offerSeedRerun } from "./virtual-result.ts";
import type { TestMode } from "./test-mode-choice.ts";

/** A test that has not failed always gets this seed, so that each start of the debugger gives the same run. */
const firstSeed: Seed = { number: 1, faults: "own", isRace: false, identity: null, test: null };

/** Starts the debugger for a moment of a run or for a seed, or says why it cannot. */
export class DebugCommands {
  readonly #context: RecordingContext;
  readonly #runs: TestRuns;
  readonly #problems: Problems;
  readonly #seeds: FailingSeeds;
  #debugger: SeedDebugger | undefined;
  /** A second click, while the first is still at work, must not start a second debugger. */
  #isStarting = false;

  constructor(context: RecordingContext, runs: TestRuns, problems: Problems, seeds: FailingSeeds) {
    this.#context = context;
    this.#runs = runs;
    this.#problems = problems;
    this.#seeds = seeds;
  }

  async atMoment(raw: unknown): Promise<DebuggerStarted | Refused | undefined> {
    const meant = resolveDebuggedMoment(raw, this.#context.panel, this.#problems);
    if ("refused" in meant) return meant;
    const { run, location } = meant;
    const origin = this.#runs.originOf(run);
    if (origin === undefined) return refuseWithoutOrigin(run);
    const tools = await prepareLabForDebugging(origin.lab);
    if ("refused" in tools) return tools;
    if ((await digestOfLab(origin.lab)) !== origin.digest) {
      return refuse(
        "Your code has changed since this run. Run its seed again, and debug the new run.",
        offerSeedRerun(origin.again),
      );
    }
    if (location === undefined) {
      return refuse(
        "The tester or the network did this, not your code. Choose an event, a message or a print of a node.",
      );
    }
    return await this.#start(run, origin, tools, location);
  }

  /** Records a seed first, so that the panel has the run that the debugger goes through. */
  async fromStart(
    [{ lab, name }, ...others]: readonly [LabTest, ...LabTest[]],
    mode: TestMode,
    record: (mode: TestMode) => Promise<TestRunOutcome>,
  ): Promise<TestRunOutcome> {
    if (others.length > 0) return refuse("The debugger runs one test. Choose that test.");
    const tools = await prepareLabForDebugging(lab);
    if ("refused" in tools) return tools;
    const failing = this.#seeds.of(lab.uri.toString(), name);
    const seed = mode.seed ?? (failing && parseSeed(failing.seed)) ?? firstSeed;
    const before = this.#runs.newest;
    const recorded = await record({ ...mode, seed, isRace: seed.isRace });
    const run = this.#runs.newest;
    const origin = run === before ? undefined : run && this.#runs.originOf(run);
    // The recording has said why the test was not built, or why it ran in real time.
    const isOfSeed =
      recorded !== undefined && "virtual" in recorded && recorded.virtual.seed !== null;
    if (run && origin && isOfSeed) await this.#start(run, origin, tools, { kind: "start" });
    return recorded;
  }

  async close(): Promise<void> {
    await this.#debugger?.close();
  }

  async #start(
    run: Run,
    { lab, seed, again, digest }: SeedOrigin,
    tools: DebuggingTools,
    location: DebugLocation,
  ): Promise<DebuggerStarted | undefined> {
    if (this.#isStarting) return undefined;
    this.#isStarting = true;
    try {
      this.#debugger ??= new SeedDebugger(this.#context);
      const launch = { ...tools, folder: lab.folder, seed, group: again.group, location, digest };
      const hasStopped = await this.#debugger.start({ launch, run, file: await raftFileOf(lab) });
      return hasStopped ? { seed: again.seed } : undefined;
    } finally {
      this.#isStarting = false;
    }
  }
}

function refuseWithoutOrigin({ description: { about } }: Run): Refused {
  const seed = virtualSeedOf(about);
  if (seed === undefined) {
    return refuse(
      "Only a Go test in virtual time can be debugged, because its seed reproduces the run.",
      ...(about?.kind === "recording" ? [offerSearch({ test: about.test })] : []),
    );
  }
  return refuse(
    "A saved run does not include the source code. Open its lab, run its seed again, and debug the new run.",
    offerSeedRerun({ seed }),
  );
}

async function raftFileOf({ raftFolder }: StudentLab): Promise<Uri> {
  const folder = Uri.file(raftFolder);
  const files = await goFilesOf(folder);
  const found = files.find(({ name }) => name === "raft.go") ?? files[0];
  return found?.uri ?? Uri.joinPath(folder, "raft.go");
}
