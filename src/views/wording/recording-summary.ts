import type { Cause } from "../../rules/index.ts";
import { harshFaults, type Coverage } from "../../rules/observed/index.ts";
import type { Say } from "./say.ts";
import {
  exercisedIn,
  findingCounts,
  verdictGapsIn,
  type VerdictGap,
  type VerdictSummary,
} from "./summary.ts";

/** The result of recorded tests, as far as their summary needs it. */
export interface SummedTests {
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
export interface SummedSearch {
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
  recorded: SummedTests,
  search: SummedSearch | null,
  say: Say,
): VerdictSummary {
  const { tests, messages, missing, coverage } = recorded;
  const sent = [say("no message"), say("1 message")][messages] ?? say("{0} messages", messages);
  // A search names its harsh faults itself, with the number of seeds.
  const gaps =
    search === null
      ? verdictGapsIn(coverage, say)
      : [
          ...verdictGapsIn(coverage, say).filter(({ text }) => text !== harshFaults.text),
          ...searchGaps(search, say),
        ];
  return {
    result: search === null ? testsResult(recorded, say) : searchResult(search, say),
    exercised: tests.length === 0 ? [] : [sent, ...exercisedIn(coverage, say)],
    gaps,
    notes: missing,
  };
}

function testsResult(recorded: SummedTests, say: Say): string {
  const { exitCode, tests, findings, diagnoses } = recorded;
  const failed = diagnoses.map(({ test }) => test);
  if (recorded.isPlain === true && failed.length === 0) {
    if (exitCode === null) return say("You stopped the run, and nothing was checked.");
    return exitCode === 0
      ? say("go test passed, and Raft Lab checked nothing more.")
      : say("go test failed, and Raft Lab checked nothing more.");
  }
  if (tests.length === 0) {
    return failed.length === 0
      ? say("No test ran, so nothing was checked.")
      : say("{0} failed, and nothing was checked.", failed.join(", "));
  }
  const hints = findings.filter(({ isHint }) => isHint).length;
  // One bug breaks its rule again and again, so each rule counts once.
  const mistakes = [...findings, ...diagnoses.flatMap(({ cause }) => cause ?? [])];
  const errors = new Set(mistakes.filter(({ isHint }) => !isHint).map(({ check }) => check)).size;
  const counts = findingCounts(errors, hints, say);
  // A test that makes several clusters is listed once for each.
  const names = [...new Set([...tests.map(({ name }) => name), ...failed])];
  const all = names.length === 1 ? names.join("") : say("{0} tests", names.length);
  if (exitCode !== 0 && failed.length > 0) {
    return names.length === 1
      ? say("{0} failed: {1}.", all, counts)
      : say("{0} of {1} failed ({2}): {3}.", failed.length, all, failed.join(", "), counts);
  }
  if (exitCode === null) return say("You stopped the run after {0} had begun: {1}.", all, counts);
  if (exitCode !== 0) return say("go test failed, but not during a test: {0}.", counts);
  if (errors > 0) {
    return names.length === 1
      ? say("{0} broke a rule of Raft, unnoticed by the tester: {1}.", all, counts)
      : say("At least one of {0} broke a rule of Raft, unnoticed by the tester: {1}.", all, counts);
  }
  const last = new Map(tests.map(({ name, outcome }) => [name, outcome]));
  return [...last.values()].every((outcome) => outcome === "passed")
    ? say("{0} passed: {1}.", all, counts)
    : say("No failure in {0}: {1}.", all, counts);
}

function searchResult(search: SummedSearch, say: Say): string {
  const { seeds, tests, millis } = search;
  if (seeds === 0) return say("No seed has run to its end.");
  const [all, seconds] = [seedCountText(seeds, say), (millis / 1000).toFixed(1)];
  const result =
    tests.length > 1
      ? say("No failure in {0} of {1} tests ({2} s).", all, tests.length, seconds)
      : say("No failure in {0} ({1} s).", all, seconds);
  return `${result} ${judgesText(search, say)}`;
}

/** What has judged how many seeds. */
function judgesText({ seeds, judged, withVariables }: SummedSearch, say: Say): string {
  return withVariables === 0
    ? say("The tester checked {0}, and the rules {1}.", seeds, judged)
    : say(
        "The tester checked {0}, and the rules {1} ({2} with your variables).",
        seeds,
        judged,
        withVariables,
      );
}

function searchGaps(
  { seeds, judged, unread, harsh }: SummedSearch,
  say: Say,
): readonly VerdictGap[] {
  const cutShort = seeds - judged - unread;
  const skipped = {
    head: say("Not checked by the rules: {0}.", seedCountText(unread, say)),
    text: say(
      "To try more seeds, Raft Lab records only some seeds of a long test. The counts above are of the recorded ones.",
    ),
  };
  const cut = {
    head: say("Not checked by the rules: the end of {0}.", seedCountText(cutShort, say)),
    text: say("The recording was too long or empty, so only the tester checked it."),
  };
  const progress = {
    head: say("Progress was not checked in {0} with harsh faults.", seedCountText(harsh, say)),
  };
  return [
    ...(unread === 0 ? [] : [skipped]),
    ...(cutShort === 0 ? [] : [cut]),
    ...(harsh === 0 ? [] : [progress]),
  ];
}

function seedCountText(seeds: number, say: Say): string {
  return seeds === 1 ? say("1 seed") : say("{0} seeds", seeds);
}
