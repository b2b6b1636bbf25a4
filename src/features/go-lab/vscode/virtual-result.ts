import type {
  CompleteSeed,
  SearchCount,
  TestsResult,
  VirtualNotice,
  VirtualOutcome,
} from "../index.ts";
import {
  notify,
  showDoneStatus,
  type NotificationButton,
} from "../../../hosts/vscode/ui/notifications.ts";
import type { LabSeed } from "./failing-seeds.ts";
import {
  briefTestSummary,
  offersForGaps,
  offersToExplain,
  recordingFailureText,
} from "./result-text.ts";
import { seedName, type VirtualProgress } from "./virtual-progress.ts";

/** What was run in virtual time. */
export interface VirtualRun {
  /** The name of the test, or of the lab if several tests ran. */
  readonly name: string;
  /** The arguments that name the same tests, for the buttons that lead on. */
  readonly same: object;
  /** The seed of the recorded run, if there is one. */
  readonly again: LabSeed | undefined;
}

type VirtualTestsResult = TestsResult & { readonly virtual: VirtualOutcome };

/** Whether the tests have run in virtual time. They have not if it is unavailable, or if Go could not build them. */
export function isVirtual(recorded: TestsResult): recorded is VirtualTestsResult {
  const { virtual } = recorded;
  return virtual !== undefined && (virtual.seed !== null || virtual.search !== null);
}

/** A seed that breaks a rule has failed, even if the tester passes it. */
export function hasSeedPassed({ exitCode, findings }: VirtualTestsResult): boolean {
  return exitCode === 0 && findings.every(({ isHint }) => isHint);
}

/**
 * Tells the user the result of a search or of a seed, and offers the next step. A notification covers a part
 * of the panel, so it does not repeat a diagnosis that is in sight.
 */
export function showVirtualResult(
  { name, same, again }: VirtualRun,
  recorded: VirtualTestsResult,
  isShown: boolean,
  isInSight = false,
): void {
  const { seed, search, notices } = recorded.virtual;
  const textsAbout = (...kinds: readonly VirtualNotice["about"][]) =>
    notices.filter(({ about }) => kinds.includes(about)).map(({ text }) => text);
  if (seed === null || again === undefined) {
    const sentences = [`${name}:`, briefTestSummary(recorded), ...textsAbout("nothingFound")];
    return notify("information", sentences.join(" "), [
      offerRealRun(same),
      ...offersForGaps(recorded),
    ]);
  }
  if (hasSeedPassed(recorded)) {
    const sentences = textsAbout("otherGo", search === null ? "seedPassed" : "otherRun");
    return notify("information", sentences.join(" "), [
      seed.script === undefined ? offerSearch(same) : offerCheck(again),
    ]);
  }
  const [sameRun] = textsAbout("sameRun");
  if (search === null && sameRun !== undefined) return showDoneStatus(sameRun);
  if (isInSight && recorded.diagnoses.length > 0) {
    // The panel folds these notes, and the user expects the same run.
    const differences = textsAbout("otherGo", "otherRun");
    return differences.length === 0 ? undefined : notify("warning", differences.join(" "), []);
  }
  const sentences = [
    failingText(seed, search),
    recordingFailureText({ name: seed.test, recorded, isRepeated: false }),
    ...(sameRun === undefined
      ? textsAbout("otherGo", "otherRun")
      : ["You can add prints and run this seed again: the run stays the same."]),
  ];
  notify("warning", sentences.join(" "), [offerSeedRerun(again), ...offersToExplain(isShown)]);
}

/** Tells the user how far a search had come when they stopped it. */
export function showStoppedSearch(
  { name, same, again }: VirtualRun,
  { count, seed }: Pick<VirtualProgress, "count" | "seed">,
): void {
  if (seed !== undefined && again !== undefined) {
    const text = `${failingText(seed, null)} You stopped its recording.`;
    return notify("warning", text, [offerSeedRerun(again)]);
  }
  if (count === undefined || count.seeds === 0) return undefined;
  const sentences = [
    count.seeds === 1
      ? `You stopped the search in ${name} after 1 seed, which did not fail.`
      : `You stopped the search in ${name} after ${count.seeds} seeds, and none failed.`,
    "That proves nothing: some bugs are rare in virtual time, so run the test in real time too.",
  ];
  notify("information", sentences.join(" "), [offerRealRun(same)]);
}

function failingText(seed: CompleteSeed, search: SearchCount | null): string {
  return search === null || search.seeds === 1
    ? `${seed.test} fails with seed ${seedName(seed)}.`
    : `${seed.test} fails with seed ${seedName(seed)}, found in ${search.seeds} tries.`;
}

export function offerSeedRerun(argument: Pick<LabSeed, "seed">): NotificationButton {
  return { label: "Run This Seed Again", command: "raftLab.runSeedAgain", argument };
}

export function offerSearch(argument?: object): NotificationButton {
  return { label: "Find a Failure", command: "raftLab.findFailure", argument };
}

function offerCheck({ folder }: LabSeed): NotificationButton {
  return { label: "Check My Lab", command: "raftLab.checkLab", argument: { folder } };
}

function offerRealRun(argument: object): NotificationButton {
  return { label: "Run in Real Time", command: "raftLab.recordTest", argument };
}
