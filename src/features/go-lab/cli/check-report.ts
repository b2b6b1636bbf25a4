import {
  areTestsPassing,
  isLabPassing,
  labPartOfTest,
  labResultOf,
  restrictCheckToTests,
  serviceDiagnosisOfBug,
  testsWithoutResult,
  violationOfBug,
  type LabCheck,
  type LabCheckResult,
} from "../lab-check/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import { alignColumns, counterexampleLines, locationLine } from "../../../views/wording/index.ts";
import {
  bugFact,
  bugHeading,
  formatLabResult,
  type FormattedBug,
  type FormattedLabPart,
  type FormattedResultItem,
} from "../wording/index.ts";
import { quoteForShell } from "./virtual-report.ts";

/** What the report says about one call of the command, besides the lab's result. */
export interface CheckReportOptions {
  /** Whether the code has changed during the check. */
  readonly isOld?: boolean;
  /** The tests that `--run` matches. */
  readonly chosen?: readonly string[] | undefined;
  /** Whether the text has every item in full, the table of parts, the coverage and the caveats. */
  readonly isVerbose?: boolean;
}

/** Whether the command exits with 0. */
export function isCheckPassed(
  result: LabCheckResult,
  { isOld = false, chosen }: CheckReportOptions,
): boolean {
  if (isOld) return false;
  return chosen === undefined ? isLabPassing(result) : areTestsPassing(chosen, result);
}

const oldSentence =
  "Your code has changed during the check, so this result is out of date. Check again.";

/** The result of `raft-lab record --check`, as text. `folder` is as the user has typed it. */
export function labResultText(
  check: LabCheck,
  folder: string,
  options: CheckReportOptions = {},
): string {
  const result = chosenResultOf(check, options);
  const formatted = formatLabResult(result);
  const { sentence, parts, short, items, warnings, summary, limits, last } = formatted;
  const command = (...words: readonly string[]) =>
    `raft-lab record ${[folder, ...words].map(quoteForShell).join(" ")}`;
  const bugs = items.flatMap(({ bug }) => bug ?? []);
  const seed = bugs.find((each) => each.seed !== null)?.seed;
  const flags = nextFlags(result);
  const advice = seed
    ? [`To see a seed's whole run: ${command("--virtual", "--seed", seed)}`]
    : options.chosen !== undefined && testsWithoutResult(result).length === 0
      ? []
      : [flags === undefined ? last : `${last} Next: ${command("--check", ...flags)}`];
  const table = [...parts.flatMap(partLines), ...(short === null ? [] : [rowLine(short)])];
  const results = [
    ...items.map((item, at) => itemLines(item, at, at === 0 || options.isVerbose === true)),
    warnings,
    ...(options.isVerbose === true ? [table, limits] : []),
  ];
  const runs = options.isVerbose === true ? summary : `${summary} --verbose has the details.`;
  // The result is saved, so a very short check prints it again.
  if (bugs.length > 1 && options.isVerbose !== true)
    advice.unshift(
      `To see every item in full: ${command("--check", "--verbose", "--minutes", "0.01")}`,
    );
  const blocks =
    options.isOld === true
      ? [[oldSentence], ["Before the change:"], ...results, [runs]]
      : [...results, [sentence, runs, ...advice]];
  const texts = blocks.map((lines) =>
    lines
      .filter((line) => line !== "")
      .map((line) => `${oneLine(line)}\n`)
      .join(""),
  );
  return texts.filter((text) => text !== "").join("\n");
}

/** With `--run`, the text is about the chosen tests. A part keeps its name only if all its tests are chosen. */
function chosenResultOf(check: LabCheck, { chosen }: CheckReportOptions): LabCheckResult {
  const whole = labResultOf(check);
  if (chosen === undefined) return whole;
  const result = labResultOf(restrictCheckToTests(chosen, check));
  const parts = result.parts.flatMap((part) => {
    const isWhole = check.tests.every(
      ({ name }) => labPartOfTest(name) !== part.name || chosen.includes(name),
    );
    if (isWhole && part.name !== "") return [part];
    return part.tests.flatMap(({ name }) =>
      labResultOf(restrictCheckToTests([name], check)).parts.map((each) => ({ ...each, name })),
    );
  });
  // The other tests decide which parts the short tests leave out.
  return { ...result, parts, short: result.short && whole.short };
}

/** The flags of the check that the result's last sentence asks for. */
function nextFlags(result: LabCheckResult): readonly string[] | undefined {
  const [open, ...others] = testsWithoutResult(result);
  if (others.length > 0) return [];
  if (open !== undefined) return ["--run", `^${open.name}$`];
  const [mode] = result.lastSteps;
  return mode && [mode === "race" ? "--race" : "--real-time"];
}

/** A part whose tests are wrong names this many of them. JSON has all. */
const maxTests = 4;

function partLines({ name, text, tests }: FormattedLabPart): readonly string[] {
  const wrong = ["fails", "breaksRule"].flatMap((state) => {
    return tests.filter((each) => each.state === state);
  });
  const shown = wrong.slice(0, wrong.length > maxTests ? maxTests - 1 : maxTests);
  const more = wrong.length > shown.length ? [`and ${wrong.length - shown.length} more`] : [];
  const rows = [...alignColumns(shown.map((each) => [each.name, each.text])), ...more];
  return [rowLine({ name, text }), ...rows.map((row) => `      ${row}`)];
}

function itemLines(
  { heading, verdict, folded, bug }: FormattedResultItem,
  at: number,
  isFull: boolean,
) {
  const verdictText = verdict?.text ?? "";
  const lines =
    isFull && bug !== null
      ? [verdictText, ...bugLines(bug)]
      : [`${verdictText} ${bug?.brief ?? ""}`.trim(), ...folded];
  return [
    `${at + 1}. ${heading}`,
    ...lines.filter((line) => line !== "").map((line) => `   ${line}`),
  ];
}

function bugLines(bug: FormattedBug): readonly string[] {
  const { whose, violation, fact, location, reasons, doubt, calls, remarks, foundBy } = bug;
  return [
    whose,
    // The heading has the title.
    ...(violation === null ? [] : counterexampleLines(violation).slice(1)),
    ...(bug.isMarked ? [] : [fact, location === null ? "" : locationLine(location), ...reasons]),
    doubt,
    ...(calls?.histories ?? []).flatMap(({ text, steps }) => [
      text,
      ...steps.map((step) => `- ${step.text}`),
    ]),
    ...(calls?.notes ?? []),
    ...remarks,
    bug.lastEvents?.heading ?? "",
    ...(bug.lastEvents?.events ?? []).map((event) => `- ${event}`),
    foundBy,
  ];
}

function rowLine({ name, text }: Pick<FormattedLabPart, "name" | "text">): string {
  return `${name}  ${text}`;
}

/** More rows than a terminal has could not be erased. */
const maxResultLines = 12;

/** What is shown while the check runs. `resultLines` has the list so far. */
export function formatCheckProgress(check: LabCheck, millis: number, options: CheckReportOptions) {
  const { sentence, summary, items } = formatLabResult(chosenResultOf(check, options));
  const resultLines = items.flatMap(({ heading, verdict, bug }, at) => {
    // Its count of runs changes all the time, and a pipe gets each change.
    if (verdict?.kind === "unsure") return [];
    const location = bug?.location ? [`(${bug.location.text})`] : [];
    return [[`${at + 1}.`, heading, ...location, ...(verdict ? [verdict.text] : [])].join(" ")];
  });
  return {
    resultLines: resultLines.slice(0, maxResultLines).map((line) => oneLine(line)),
    summary,
    status: `${sentence} (${Math.round(millis / 1000)} s; Ctrl+C stops and shows the result)`,
  };
}

/** The same result for other programs: the sentences, and the numbers behind them. It has all tests of the lab. */
export function labResultJson(check: LabCheck, options: CheckReportOptions = {}): object {
  const { isOld = false, chosen } = options;
  const result = labResultOf(check);
  const { sentence, warnings, limits } = formatLabResult(result);
  const verdicts = result.verdicts.map((verdict) => {
    const { kind, passed, before, failure } = verdict;
    return { kind, fact: bugHeading(verdict), seed: failure.seed, passed, before };
  });
  return {
    sentence: isOld ? oldSentence : sentence,
    isBuilt: true,
    isSound: !isOld && isLabPassing(result),
    isOld,
    chosen:
      chosen === undefined ? null : { tests: chosen, isSound: isCheckPassed(result, options) },
    parts: result.parts,
    short: result.short,
    bugs: result.bugs.map((bug) => {
      const { reach, cause, tests, shown, runs, failure, isNew } = bug;
      const { seed, seconds } = failure;
      const about = { fact: bugFact(bug), reach, isNew, mayBeBug: null };
      return {
        ...about,
        cause,
        tests,
        shown,
        runs,
        seed,
        seconds,
        harm: violationOfBug(bug) ?? null,
        service: serviceDiagnosisOfBug(bug) ?? null,
      };
    }),
    verdicts,
    absent: verdicts
      .filter(({ kind }) => kind !== "stillFails")
      .map(({ fact, kind }) => ({ fact, isGone: kind === "noLongerFails" })),
    unread: result.unread,
    unjudged: result.unjudged,
    lastSteps: result.lastSteps,
    limits: [...limits, ...warnings],
  };
}
