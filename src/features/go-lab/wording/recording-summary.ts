import type { Cause } from "../../../rules/index.ts";
import {
  harshFaultsUncheckedReason,
  findingCounts,
  formatExercised,
  verdictGapsIn,
  type Coverage,
  type VerdictGap,
  type VerdictSummary,
} from "../../message-checks/index.ts";
import type { Translate } from "../../../views/wording/index.ts";

/** The result of recorded tests, as far as their summary needs it. */
export interface TestsSummaryInput {
  readonly exitCode: number | null;
  readonly tests: readonly { readonly name: string; readonly outcome: string }[];
  /** Whether the tests have run without the recorder. */
  readonly isPlain?: boolean;
  readonly messages: number;
  readonly missing: readonly string[];
  readonly findings: readonly { readonly check: string; readonly isHint: boolean }[];
  readonly diagnoses: readonly { readonly test: string; readonly cause?: Cause | null }[];
  readonly coverage: Coverage;
}

/** A search in which no seed has failed. */
export interface SearchSummaryInput {
  readonly seeds: number;
  readonly judged: number;
  readonly unread: number;
  readonly withVariables: number;
  readonly harsh: number;
  readonly millis: number;
  readonly tests: readonly string[];
}

/** The summary of recorded tests, or of the `search` whose seeds they add up. */
export function recordingSummary(
  recorded: TestsSummaryInput,
  search: SearchSummaryInput | null,
  t: Translate,
): VerdictSummary {
  const { tests, messages, missing, coverage } = recorded;
  const sent = [t("no message"), t("1 message")][messages] ?? t("{0} messages", messages);
  // A search names its harsh faults itself, with the number of seeds.
  const gaps =
    search === null
      ? verdictGapsIn(coverage, t)
      : [
          ...verdictGapsIn(coverage, t).filter(
            ({ text }) => text !== harshFaultsUncheckedReason.text,
          ),
          ...searchGaps(search, t),
        ];
  return {
    result: search === null ? testsResult(recorded, t) : searchResult(search, t),
    exercised: tests.length === 0 ? [] : [sent, ...formatExercised(coverage, t)],
    gaps,
    notes: missing,
  };
}

function testsResult(recorded: TestsSummaryInput, t: Translate): string {
  const { exitCode, tests, findings, diagnoses } = recorded;
  const failed = diagnoses.map(({ test }) => test);
  if (recorded.isPlain === true && failed.length === 0) {
    if (exitCode === null) return t("You stopped the run, and nothing was checked.");
    return exitCode === 0
      ? t("go test passed, and Raft Lab checked nothing more.")
      : t("go test failed, and Raft Lab checked nothing more.");
  }
  if (tests.length === 0) {
    return failed.length === 0
      ? t("No test ran, so nothing was checked.")
      : t("{0} failed, and nothing was checked.", failed.join(", "));
  }
  const hints = findings.filter(({ isHint }) => isHint).length;
  // One bug breaks its rule again and again, so each rule counts once.
  const mistakes = [...findings, ...diagnoses.flatMap(({ cause }) => cause ?? [])];
  const errors = new Set(mistakes.filter(({ isHint }) => !isHint).map(({ check }) => check)).size;
  const counts = findingCounts(errors, hints, t);
  // A test that makes several clusters is listed once for each.
  const names = [...new Set([...tests.map(({ name }) => name), ...failed])];
  const all = names.length === 1 ? names.join("") : t("{0} tests", names.length);
  if (exitCode !== 0 && failed.length > 0) {
    return names.length === 1
      ? t("{0} failed: {1}.", all, counts)
      : t("{0} of {1} failed ({2}): {3}.", failed.length, all, failed.join(", "), counts);
  }
  if (exitCode === null) return t("You stopped the run after {0} had begun: {1}.", all, counts);
  if (exitCode !== 0) return t("go test failed, but not during a test: {0}.", counts);
  if (errors > 0) {
    return names.length === 1
      ? t("{0} broke a rule of Raft, unnoticed by the tester: {1}.", all, counts)
      : t("At least one of {0} broke a rule of Raft, unnoticed by the tester: {1}.", all, counts);
  }
  const last = new Map(tests.map(({ name, outcome }) => [name, outcome]));
  return [...last.values()].every((outcome) => outcome === "passed")
    ? t("{0} passed: {1}.", all, counts)
    : t("No failure in {0}: {1}.", all, counts);
}

function searchResult(search: SearchSummaryInput, t: Translate): string {
  const { seeds, tests, millis } = search;
  if (seeds === 0) return t("No seed has run to its end.");
  const [all, seconds] = [seedCountText(seeds, t), (millis / 1000).toFixed(1)];
  const result =
    tests.length > 1
      ? t("No failure in {0} of {1} tests ({2} s).", all, tests.length, seconds)
      : t("No failure in {0} ({1} s).", all, seconds);
  return `${result} ${checkersText(search, t)}`;
}

/** What has checked how many seeds. */
function checkersText({ seeds, judged, withVariables }: SearchSummaryInput, t: Translate): string {
  return withVariables === 0
    ? t("The tester checked {0}, and the rules {1}.", seeds, judged)
    : t(
        "The tester checked {0}, and the rules {1} ({2} with your variables).",
        seeds,
        judged,
        withVariables,
      );
}

function searchGaps(
  { seeds, judged, unread, harsh }: SearchSummaryInput,
  t: Translate,
): readonly VerdictGap[] {
  const cutShort = seeds - judged - unread;
  const skipped = {
    head: t("Not checked by the rules: {0}.", seedCountText(unread, t)),
    text: t(
      "To try more seeds, Raft Lab records only some seeds of a long test. The counts above are of the recorded ones.",
    ),
  };
  const cut = {
    head: t("Not checked by the rules: the end of {0}.", seedCountText(cutShort, t)),
    text: t("The recording was too long or empty, so only the tester checked it."),
  };
  const progress = {
    head: t("Progress was not checked in {0} with harsh faults.", seedCountText(harsh, t)),
  };
  return [
    ...(unread === 0 ? [] : [skipped]),
    ...(cutShort === 0 ? [] : [cut]),
    ...(harsh === 0 ? [] : [progress]),
  ];
}

function seedCountText(seeds: number, t: Translate): string {
  return seeds === 1 ? t("1 seed") : t("{0} seeds", seeds);
}
