import type { Millis } from "../../../raft/index.ts";
import {
  emptyShortTestRecord,
  withNotes,
  type ShortTestCompatibility,
} from "../lab-check/index.ts";
import { scriptStep as step, type FaultScript } from "../request/script.ts";
import type { PlayedRound } from "../short/play-rounds.ts";
import { formatRoundSteps } from "../short/round-trace.ts";
import type { CheckEnvironment } from "./test-worker-job.ts";
import type { SharedCheck } from "./shared-check.ts";
import { createShortTestRunner, type ShortTestRunner } from "./short-test-runner.ts";
import { unwrittenPartLetters } from "./unwritten-parts.ts";

/**
 * The trial of most labs takes a fraction of a second. One that never ends may use a third of the check's time,
 * within these limits, so that the course's tests get the rest.
 */
const trialMillis = { min: 3000, max: 10_000 };

/**
 * Whether the short tests fit the lab. Gives the check their record. No later run takes a fit back. `millis` is the
 * time of the whole check.
 */
export async function checkShortTestCompatibility(
  shared: SharedCheck,
  checkEnvironment: CheckEnvironment,
  millis: Millis,
  signal: AbortSignal,
): Promise<boolean> {
  const { lab, program } = checkEnvironment;
  if (!program?.short) return false;
  const decide = (fit: ShortTestCompatibility): boolean => {
    shared.change((check) => ({
      ...check,
      short: { ...emptyShortTestRecord(fit), ...check.short, ...fit },
    }));
    return fit.misfit === "";
  };
  if (program.short.kind === "unfit") return decide({ lacking: [], misfit: program.short.why });
  if (shared.check.short?.misfit === "") return true;
  const runner = createShortTestRunner({ ...checkEnvironment, program }, signal);
  const lacking = [
    ...(await unwrittenPartLetters(lab)),
    ...(program.short.hasSnapshots ? [] : ["D"]),
  ];
  const takesCommands = !lacking.includes("A") && !lacking.includes("B");
  // If the tests have fitted before an edit, a failure in their plainest run is the edit's.
  const hasFitted = shared.check.replays.length > 0;
  const { min, max } = trialMillis;
  const timeout = AbortSignal.timeout(Math.min(Math.max(Math.round(millis / 3), min), max));
  const [mismatch, ofSnapshots] = await Promise.all([
    takesCommands && !hasFitted ? findFeatureMismatch("commands", runner, timeout) : "",
    lacking.length === 0 ? findFeatureMismatch("snapshots", runner, timeout) : "",
  ]);
  if (signal.aborted) return false;
  if (mismatch !== "" || ofSnapshots === "") return decide({ lacking, misfit: mismatch });
  shared.change((check) =>
    withNotes(check, [`The short tests leave out snapshots: with them, ${ofSnapshots}.`]),
  );
  return decide({ lacking: ["D"], misfit: mismatch });
}

const oneCommand = [step("submit", 1), step("untilAllApplied")];

/** They have no fault, and one command at a time, so that no race fails them. */
const fixedScripts = {
  commands: [step("cluster", 3), step("untilWin"), ...oneCommand],
  snapshots: [
    step("cluster", 3),
    step("snapshots", 2),
    step("untilWin"),
    ...oneCommand,
    ...oneCommand,
  ],
} satisfies Record<string, FaultScript>;

const fixedSeeds = [1, 2, 3, 4];

/**
 * Why our service cannot use this feature of a Raft; empty if it can. If the plainest use always fails, the Raft may
 * rely on its own tester, such as on commands that are numbers. If it has a bug instead, the course's tests show it.
 */
export async function findFeatureMismatch(
  feature: keyof typeof fixedScripts,
  runner: ShortTestRunner,
  timeout: AbortSignal,
): Promise<string> {
  let why = "";
  for (const number of fixedSeeds) {
    const [round] = await runner.play([{ number, script: fixedScripts[feature] }], timeout);
    if (round === undefined && timeout.aborted)
      return why || "even their simplest run takes too long";
    if (round === undefined || fits(round)) return "";
    // Such a run may take seconds, so it is repeated only once.
    if (round.mismatch !== "" && round.mismatch === why) break;
    const how =
      round.trace.end === "open"
        ? "panics or exits"
        : `fails ("${formatRoundSteps(round.trace).at(-1)}")`;
    why = round.mismatch || `even their simplest run always ${how}`;
  }
  return why;
}

/** Two leaders and a hang do not depend on the commands or snapshots that a service uses. */
function fits({ trace: { end } }: PlayedRound): boolean {
  return end === "passed" || end === "twoLeaders" || end === "hang";
}
