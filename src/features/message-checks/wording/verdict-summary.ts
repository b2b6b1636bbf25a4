import type { Coverage } from "../observed/index.ts";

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
export function verdictLines(summary: VerdictSummary): readonly string[] {
  return [summary.result, ...exercisedLine(summary), ...coverageGapLines(summary)];
}

/** The gaps, and then the notes that say something else. */
export function coverageGapLines({
  gaps,
  notes,
}: Pick<VerdictSummary, "gaps" | "notes">): readonly string[] {
  const shown = gaps.slice(0, maxGaps);
  const more = gaps.slice(maxGaps).map(({ head }) => head);
  const limits = [
    ...shown.flatMap(({ head, text, example, advice, lines = [] }) => [
      text === undefined ? head : `${head} ${text}`,
      ...(example === undefined ? [] : [`  For example: ${example}`]),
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
export function verdictBrief(summary: VerdictSummary, where: string): string {
  const rest = hasGaps(summary) ? [where] : [];
  return [summary.result, ...exercisedLine(summary), ...rest].join(" ");
}

export function hasGaps({ gaps, notes }: VerdictSummary): boolean {
  return gaps.length > 0 || notes.length > 0;
}

function exercisedLine({ exercised }: VerdictSummary): readonly string[] {
  return exercised.length === 0 ? [] : [`Exercised: ${exercised.join(", ")}.`];
}

export function findingCounts(errors: number, hints: number): string {
  return [
    errors === 1 ? "1 error" : `${errors} errors`,
    hints === 1 ? "1 hint" : `${hints} hints`,
  ].join(", ");
}

/** What the nodes have done. Zeros are named, because the rules about them had nothing to check. */
export function formatExercised({ exercised }: Coverage): readonly string[] {
  const { elections, commits, restarts, snapshots } = exercised;
  return [
    ["no election", "1 election"][elections] ?? `${elections} elections`,
    ["no commit", "1 commit"][commits] ?? `${commits} commits`,
    ["no restart", "1 restart"][restarts] ?? `${restarts} restarts`,
    ["no snapshot", "1 snapshot"][snapshots] ?? `${snapshots} snapshots`,
  ];
}

/** The unread messages with one example, then the rules that could not be checked, then the guesses. */
export function verdictGapsIn({ unread, unjudged, guesses }: Coverage): readonly VerdictGap[] {
  const [mostCommon] = unread.toSorted((one, other) => other.count - one.count);
  const count = unread.reduce((sum, each) => sum + each.count, 0);
  const names = [...new Set(unread.map(({ name }) => name))].join(", ");
  const ofUnread = unjudged.filter(({ text }) => unread.some((each) => each.text === text));
  const rulesText = (rules: number) =>
    rules === 1 ? "Not checked: 1 rule." : `Not checked: ${rules} rules.`;
  const sinceRestartText = (rules: number) =>
    rules === 1
      ? "Not checked after the restart: 1 rule."
      : `Not checked after the restart: ${rules} rules.`;
  const hindered = ofUnread.flatMap(({ rules }) => rules).length;
  const head = [
    count === 1 ? `Not read: 1 message (${names}).` : `Not read: ${count} messages (${names}).`,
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
      head: "Not certain: some rules depend on a guess.",
      text,
      advice,
    })),
  ];
}
