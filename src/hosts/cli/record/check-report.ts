import { counted } from "../../../cluster/index.ts";
import {
  areTestsSound,
  harmOfBug,
  isLabSound,
  openTestsOf,
  serviceOfBug,
  type LabAnswer,
} from "../../../rules/lab-check/index.ts";
import { oneLine } from "../../../sources/files/node/index.ts";
import { wordedAnswer, type WordedBug, type WordedPart } from "../../../views/wording/index.ts";
import { inEnglish } from "../../../views/wording/sentences/index.ts";
import { aligned } from "../aligned.ts";
import { shellWord } from "./virtual-report.ts";

/** What the report says about one call of the command, besides the lab's answer. */
export interface CheckCall {
  /** Whether the code has changed during the check. */
  readonly isOld?: boolean;
  /** The value of `--run`, and the tests that it matches. */
  readonly chosen?: { readonly pattern: string; readonly tests: readonly string[] } | undefined;
}

/** Whether the command exits with 0. */
export function isCheckPassed(answer: LabAnswer, { isOld = false, chosen }: CheckCall): boolean {
  if (isOld) return false;
  return chosen === undefined ? isLabSound(answer) : areTestsSound(chosen.tests, answer);
}

const oldSentence = "Your code has changed during the check, so this answer is old. Check again.";

/** The answer of `raft-lab record --check`, as text. `folder` is as the user has typed it. */
export function labAnswerText(answer: LabAnswer, folder: string, call: CheckCall = {}): string {
  const { sentence, parts, short, bugs, absent, limits, last } = wordedAnswer(answer, inEnglish);
  const command = (...words: readonly string[]) =>
    `  raft-lab record ${[folder, ...words].map(shellWord).join(" ")}`;
  const seed = bugs.find((each) => each.seed !== null)?.seed ?? null;
  const steps = nextFlags(answer).map((flags) => command("--check", ...flags));
  const results = [
    [...parts.flatMap(partLines), ...(short === null ? [] : [rowLine(short)])],
    ...bugs.map(bugLines),
    absent.map(({ label, fact }) => `${label}: ${fact}`),
    limits,
  ];
  const advice = [
    last === "" ? [] : [last, ...steps],
    seed === null ? [] : ["To see a seed's whole run:", command("--virtual", "--seed", seed)],
  ];
  const blocks =
    call.isOld === true
      ? [[oldSentence], ["Before the change:"], ...results]
      : [[sentence, ...chosenLines(answer, call)], ...results, ...advice];
  const texts = blocks.map((lines) => lines.map((line) => `${oneLine(line)}\n`).join(""));
  return texts.filter((text) => text !== "").join("\n");
}

function chosenLines(answer: LabAnswer, { chosen }: CheckCall): readonly string[] {
  if (chosen === undefined) return [];
  const { pattern, tests } = chosen;
  const sound = tests.filter((test) => areTestsSound([test], answer)).length;
  return [
    `--run ${shellWord(pattern)}: ${sound} of ${counted(tests.length, "test")} passed without a bug.`,
  ];
}

/** The flags of each check that the answer's last sentence asks for. */
function nextFlags(answer: LabAnswer): readonly (readonly string[])[] {
  const [open, ...others] = openTestsOf(answer);
  if (others.length > 0) return [[]];
  if (open !== undefined) {
    const run = ["--run", `^${open.name}$`];
    return [run, [...run, "--real-time"]];
  }
  return answer.lastSteps.map((way) => [way === "race" ? "--race" : "--real-time"]);
}

/** A part whose tests are wrong names this many of them. JSON has all. */
const mostTests = 4;

function partLines({ name, text, tests }: WordedPart): readonly string[] {
  const wrong = ["fails", "breaksRule"].flatMap((state) => {
    return tests.filter((each) => each.state === state);
  });
  const shown = wrong.slice(0, wrong.length > mostTests ? mostTests - 1 : mostTests);
  const more = wrong.length > shown.length ? [`and ${wrong.length - shown.length} more`] : [];
  const rows = [...aligned(shown.map((each) => [each.name, each.text])), ...more];
  return [rowLine({ name, text }), ...rows.map((row) => `      ${row}`)];
}

function bugLines(bug: WordedBug) {
  const { heading, age, whose, harm, fact, risk, reasons, place, calls, often, doubt } = bug;
  const code = place?.precision === "function" ? "" : (place?.code.replaceAll("\t", " ") ?? "");
  const lines = [
    whose,
    ...(harm === null
      ? []
      : [harm.title, ...harm.steps.map((step, at) => `${String(at + 1).padStart(3)}. ${step}`)]),
    fact,
    ...reasons,
    ...(place === null ? [] : [code === "" ? place.text : `${place.text}: ${code}`]),
    ...(calls?.stories ?? []).flatMap(({ text, steps }) => [
      text,
      ...steps.map((step) => `- ${step.text}`),
    ]),
    ...(calls?.notes ?? []),
    risk,
    often,
    doubt,
  ].filter((line) => line !== "");
  return [age === "" ? heading : `${heading} (${age})`, ...lines.map((line) => `    ${line}`)];
}

/** The parts, while the check runs. */
export function tableLines(answer: LabAnswer): readonly string[] {
  const { parts, short } = wordedAnswer(answer, inEnglish);
  return [...parts, ...(short === null ? [] : [short])].map(rowLine);
}

function rowLine({ name, text }: Pick<WordedPart, "name" | "text">): string {
  return `${name}  ${text}`;
}

export function progressText(answer: LabAnswer, millis: number): string {
  const { sentence } = wordedAnswer(answer, inEnglish);
  return `${sentence} (${Math.round(millis / 1000)} s; Ctrl+C stops)`;
}

/** The same answer for other programs: the sentences, and the numbers behind them. */
export function labAnswerJson(answer: LabAnswer, call: CheckCall = {}): object {
  const { isOld = false, chosen } = call;
  const { sentence, bugs, absent, limits } = wordedAnswer(answer, inEnglish);
  const numberOf = (key: string | null) => answer.bugs.findIndex((each) => each.key === key) + 1;
  return {
    sentence: isOld ? oldSentence : sentence,
    isBuilt: true,
    isSound: !isOld && isLabSound(answer),
    isOld,
    chosen:
      chosen === undefined ? null : { tests: chosen.tests, isSound: isCheckPassed(answer, call) },
    parts: answer.parts,
    short: answer.short,
    bugs: answer.bugs.map((bug, at) => {
      const { reach, cause, tests, shown, runs, failure, isNew, mayBe } = bug;
      const { seed, seconds } = failure;
      const about = {
        fact: bugs[at]?.fact || bugs[at]?.harm?.title,
        reach,
        isNew,
        mayBeBug: numberOf(mayBe) || null,
      };
      return {
        ...about,
        cause,
        tests,
        shown,
        runs,
        seed,
        seconds,
        harm: harmOfBug(bug) ?? null,
        service: serviceOfBug(bug) ?? null,
      };
    }),
    absent: absent.map(({ fact, isGone }) => ({ fact, isGone })),
    unread: answer.unread,
    unjudged: answer.unjudged,
    lastSteps: answer.lastSteps,
    limits,
  };
}
