import type { Coverage } from "../observed/index.ts";
import type { Translate } from "../../../views/wording/index.ts";

/** The end of a report on somebody else's program. A result without errors means little without the rest. */
export interface VerdictSummary {
  /** One sentence. */
  readonly result: string;
  /** What has happened, such as `3 elections` or `no restart`. Empty if nothing was read. */
  readonly exercised: readonly string[];
  readonly gaps: readonly VerdictGap[];
  /** Other sentences that limit the result. */
  readonly notes: readonly string[];
}

/** Something that was not read or not checked, or that was only guessed. */
export interface VerdictGap {
  /** What and how much, such as `Not read: 3 messages of Sync.` */
  readonly head: string;
  /** Why, in whole sentences. */
  readonly text?: string | undefined;
  readonly example?: string;
  /** The line for the user's file, in a whole sentence. */
  readonly advice?: string | undefined;
  /** The lines for the user's file, if the advice announces several. */
  readonly lines?: readonly string[];
}

/** A student reads the summary after every run. */
const maxGaps = 4;

/** The summary for a terminal. The lines may quote outside text. */
export function verdictLines(summary: VerdictSummary, t: Translate): readonly string[] {
  return [summary.result, ...exercisedLine(summary, t), ...coverageGapLines(summary, t)];
}

/** The gaps, and then the notes that say something else. */
export function coverageGapLines(
  { gaps, notes }: Pick<VerdictSummary, "gaps" | "notes">,
  t: Translate,
): readonly string[] {
  const shown = gaps.slice(0, maxGaps);
  const more = gaps.slice(maxGaps).map(({ head }) => head);
  const limits = [
    ...shown.flatMap(({ head, text, example, advice, lines = [] }) => [
      text === undefined ? head : `${head} ${text}`,
      ...(example === undefined ? [] : [`  ${t("For example: {0}", example)}`]),
      ...(advice === undefined ? [] : [`  ${advice}`]),
      ...lines.map((line) => `    ${line}`),
    ]),
    ...(more.length === 0 ? [] : [[...new Set(more)].join(" ")]),
  ];
  const stated = shown.flatMap(({ text, advice }) =>
    advice === undefined ? [text] : [text, `${text} ${advice}`],
  );
  return [...limits, ...notes.filter((note) => !stated.includes(note))];
}

/** The summary for a notification. It only says that there are gaps, and `where` says where to read them. */
export function verdictBrief(summary: VerdictSummary, where: string, t: Translate): string {
  const rest = hasGaps(summary) ? [where] : [];
  return [summary.result, ...exercisedLine(summary, t), ...rest].join(" ");
}

export function hasGaps({ gaps, notes }: VerdictSummary): boolean {
  return gaps.length > 0 || notes.length > 0;
}

function exercisedLine({ exercised }: VerdictSummary, t: Translate): readonly string[] {
  return exercised.length === 0 ? [] : [t("Exercised: {0}.", exercised.join(", "))];
}

export function findingCounts(errors: number, hints: number, t: Translate): string {
  return [
    errors === 1 ? t("1 error") : t("{0} errors", errors),
    hints === 1 ? t("1 hint") : t("{0} hints", hints),
  ].join(", ");
}

/** What the nodes have done. Zeros are named, because the rules about them had nothing to check. */
export function formatExercised({ exercised }: Coverage, t: Translate): readonly string[] {
  const { elections, commits, restarts, snapshots } = exercised;
  return [
    [t("no election"), t("1 election")][elections] ?? t("{0} elections", elections),
    [t("no commit"), t("1 commit")][commits] ?? t("{0} commits", commits),
    [t("no restart"), t("1 restart")][restarts] ?? t("{0} restarts", restarts),
    [t("no snapshot"), t("1 snapshot")][snapshots] ?? t("{0} snapshots", snapshots),
  ];
}

/** The unread messages with one example, then the rules that could not be checked, then the guesses. */
export function verdictGapsIn(
  { unread, unjudged, guesses }: Coverage,
  t: Translate,
): readonly VerdictGap[] {
  const [mostCommon] = unread.toSorted((one, other) => other.count - one.count);
  const count = unread.reduce((sum, each) => sum + each.count, 0);
  const names = [...new Set(unread.map(({ name }) => name))].join(", ");
  const ofUnread = unjudged.filter(({ text }) => unread.some((each) => each.text === text));
  const rulesText = (rules: number) =>
    rules === 1 ? t("Not checked: 1 rule.") : t("Not checked: {0} rules.", rules);
  const sinceRestartText = (rules: number) =>
    rules === 1
      ? t("Not checked after the restart: 1 rule.")
      : t("Not checked after the restart: {0} rules.", rules);
  const hindered = ofUnread.flatMap(({ rules }) => rules).length;
  const head = [
    count === 1
      ? t("Not read: 1 message ({0}).", names)
      : t("Not read: {0} messages ({1}).", count, names),
    ...(hindered === 0 ? [] : [rulesText(hindered)]),
  ].join(" ");
  return [
    ...(mostCommon === undefined
      ? []
      : [{ head, text: mostCommon.text, example: mostCommon.example, advice: mostCommon.advice }]),
    ...unjudged
      .filter((each) => !ofUnread.includes(each))
      .map(({ rules, text, advice, since }) => ({
        head: (since === "restart" ? sinceRestartText : rulesText)(rules.length),
        text,
        advice,
      })),
    ...guesses.map(({ text, advice }) => ({
      head: t("Not certain: some rules depend on a guess."),
      text,
      advice,
    })),
  ];
}
