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
): VerdictSummary {
  const { tests, messages, missing, coverage } = recorded;
  const sent = ["no message", "1 message"][messages] ?? `${messages} messages`;
  // A search names its harsh faults itself, with the number of seeds.
  const gaps =
    search === null
      ? verdictGapsIn(coverage)
      : [
          ...verdictGapsIn(coverage).filter(({ text }) => text !== harshFaultsUncheckedReason.text),
          ...searchGaps(search),
        ];
  return {
    result: search === null ? testsResult(recorded) : searchResult(search),
    exercised: tests.length === 0 ? [] : [sent, ...formatExercised(coverage)],
    gaps,
    notes: missing,
  };
}

function testsResult(recorded: TestsSummaryInput): string {
  const { exitCode, tests, findings, diagnoses } = recorded;
  const failed = diagnoses.map(({ test }) => test);
  if (recorded.isPlain === true && failed.length === 0) {
    if (exitCode === null) return "You stopped the run, and nothing was checked.";
    return exitCode === 0
      ? "go test passed, and Raft Lab checked nothing more."
      : "go test failed, and Raft Lab checked nothing more.";
  }
  if (tests.length === 0) {
    return failed.length === 0
      ? "No test ran, so nothing was checked."
      : `${failed.join(", ")} failed, and nothing was checked.`;
  }
  const hints = findings.filter(({ isHint }) => isHint).length;
  // One bug breaks its rule again and again, so each rule counts once.
  const mistakes = [...findings, ...diagnoses.flatMap(({ cause }) => cause ?? [])];
  const errors = new Set(mistakes.filter(({ isHint }) => !isHint).map(({ check }) => check)).size;
  const counts = findingCounts(errors, hints);
  // A test that makes several clusters is listed once for each.
  const names = [...new Set([...tests.map(({ name }) => name), ...failed])];
  const all = names.length === 1 ? names.join("") : `${names.length} tests`;
  if (exitCode !== 0 && failed.length > 0) {
    return names.length === 1
      ? `${all} failed: ${counts}.`
      : `${failed.length} of ${all} failed (${failed.join(", ")}): ${counts}.`;
  }
  if (exitCode === null) return `You stopped the run after ${all} had begun: ${counts}.`;
  if (exitCode !== 0) return `go test failed, but not during a test: ${counts}.`;
  if (errors > 0) {
    return names.length === 1
      ? `${all} broke a rule of Raft, unnoticed by the tester: ${counts}.`
      : `At least one of ${all} broke a rule of Raft, unnoticed by the tester: ${counts}.`;
  }
  const last = new Map(tests.map(({ name, outcome }) => [name, outcome]));
  return [...last.values()].every((outcome) => outcome === "passed")
    ? `${all} passed: ${counts}.`
    : `No failure in ${all}: ${counts}.`;
}

function searchResult(search: SearchSummaryInput): string {
  const { seeds, tests, millis } = search;
  if (seeds === 0) return "No seed has run to its end.";
  const [all, seconds] = [seedCountText(seeds), (millis / 1000).toFixed(1)];
  const result =
    tests.length > 1
      ? `No failure in ${all} of ${tests.length} tests (${seconds} s).`
      : `No failure in ${all} (${seconds} s).`;
  return `${result} ${checkersText(search)}`;
}

/** What has checked how many seeds. */
function checkersText({ seeds, judged, withVariables }: SearchSummaryInput): string {
  return withVariables === 0
    ? `The tester checked ${seeds}, and the rules ${judged}.`
    : `The tester checked ${seeds}, and the rules ${judged} (${withVariables} with your variables).`;
}

function searchGaps({ seeds, judged, unread, harsh }: SearchSummaryInput): readonly VerdictGap[] {
  const cutShort = seeds - judged - unread;
  const skipped = {
    head: `Not checked by the rules: ${seedCountText(unread)}.`,
    text: "To try more seeds, Raft Lab records only some seeds of a long test. The counts above are of the recorded ones.",
  };
  const cut = {
    head: `Not checked by the rules: the end of ${seedCountText(cutShort)}.`,
    text: "The recording was too long or empty, so only the tester checked it.",
  };
  const progress = {
    head: `Progress was not checked in ${seedCountText(harsh)} with harsh faults.`,
  };
  return [
    ...(unread === 0 ? [] : [skipped]),
    ...(cutShort === 0 ? [] : [cut]),
    ...(harsh === 0 ? [] : [progress]),
  ];
}

function seedCountText(seeds: number): string {
  return seeds === 1 ? "1 seed" : `${seeds} seeds`;
}
