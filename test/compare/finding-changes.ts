import * as v from "valibot";
import { changesBetween, formatChanges, type Change } from "./changes.ts";
import { paragraphs } from "./part.ts";

const locatedSchema = v.object({
  file: v.string(),
  line: v.nullable(v.number()),
  message: v.string(),
});

/** An element of `check --format json`. */
export const findingSchema = v.object({
  ...locatedSchema.entries,
  code: v.string(),
  severity: v.string(),
  related: v.optional(v.array(locatedSchema), []),
});

export type Finding = v.InferOutput<typeof findingSchema>;

/** What one version of `check` says about one input. */
export interface Checked {
  readonly findings: readonly Finding[];
  /** The exit code, and the lines that say what was read and compared. */
  readonly summary: string;
}

/** Changes of the same kind are listed once. */
interface KindOfChange extends Change {
  readonly kind: string;
}

export interface FindingChanges {
  /** The errors and warnings of a faulty input that now has none. */
  readonly allLost: readonly KindOfChange[];
  /** Errors and warnings of any other faulty input that are gone or have a lower severity. */
  readonly lost: readonly KindOfChange[];
  /** Errors and warnings of a healthy input that are new or have a higher severity. */
  readonly gained: readonly KindOfChange[];
  readonly others: readonly KindOfChange[];
}

export function findingChanges(
  { subject, isHealthy }: { readonly subject: string; readonly isHealthy: boolean },
  before: Checked,
  now: Checked,
): FindingChanges {
  const [lost, gained, others]: [KindOfChange[], KindOfChange[], KindOfChange[]] = [[], [], []];
  for (const [earlier, later] of changedPairs(before.findings, now.findings)) {
    const change = { subject, removed: linesOf(earlier), added: linesOf(later) };
    const kind = [earlier, later].map((each) => `${each?.severity} ${each?.code}`).join();
    const rise = rankOf(later) - rankOf(earlier);
    if (!isHealthy && rise < 0) lost.push({ ...change, kind });
    else if (isHealthy && rise > 0) gained.push({ ...change, kind });
    else if (earlier === undefined || later === undefined) others.push({ ...change, kind });
    else others.push(...rewordings(subject, change.removed.join("\n"), change.added.join("\n")));
  }
  others.push(...rewordings(subject, before.summary, now.summary));
  return hasErrorOrWarning(now)
    ? { allLost: [], lost, gained, others }
    : { allLost: lost, lost: [], gained, others };
}

export function hasErrorOrWarning({ findings }: Checked): boolean {
  return findings.some((finding) => rankOf(finding) > 0);
}

/** The lines of a change are those of its first subject. For the others, they differ in numbers and names. */
export function formatFindingChanges(all: readonly FindingChanges[]): string {
  const list = (title: string, key: keyof FindingChanges) => {
    const kinds = Map.groupBy(
      all.flatMap((each) => each[key]),
      ({ kind }) => kind,
    );
    const changes = [...kinds.values()].flatMap((alike) =>
      alike.map((change) => ({ ...(alike[0] ?? change), subject: change.subject })),
    );
    return paragraphs(`${title}: ${changes.length}`, formatChanges(changes));
  };
  return paragraphs(
    list("Lost on faulty inputs that now have no error or warning", "allLost"),
    list("Lost on faulty inputs that still have one", "lost"),
    list("Gained by healthy inputs", "gained"),
    list("Other changes", "others"),
  );
}

type Pair = readonly [before: Finding | undefined, now: Finding | undefined];

/** Pairs the findings of one rule at one line, and leaves out those that are equal. */
function changedPairs(before: readonly Finding[], now: readonly Finding[]): readonly Pair[] {
  const keyOf = (finding: Finding) => `${locationOf(finding)} ${finding.code}`;
  const [earlier, later] = [
    Map.groupBy(without(before, now), keyOf),
    Map.groupBy(without(now, before), keyOf),
  ];
  return [...new Set([...earlier.keys(), ...later.keys()])].flatMap((key) => {
    const [one = [], other = []] = [earlier, later].map((findings) =>
      findings.get(key)?.toSorted((a, b) => rankOf(b) - rankOf(a)),
    );
    const length = Math.max(one.length, other.length);
    return Array.from({ length }, (_, at): Pair => [one[at], other[at]]);
  });
}

/** Each of `others` removes at most one equal finding. */
function without(findings: readonly Finding[], others: readonly Finding[]): readonly Finding[] {
  const textOf = (finding: Finding) => linesOf(finding).join("\n");
  const left = new Map(
    [...Map.groupBy(others, textOf)].map(([text, { length }]) => [text, length]),
  );
  return findings.filter((finding) => {
    const count = left.get(textOf(finding)) ?? 0;
    left.set(textOf(finding), count - 1);
    return count <= 0;
  });
}

/** Texts that differ only in their numbers and file names are of one kind. */
function rewordings(subject: string, before: string, now: string): readonly KindOfChange[] {
  const wordsOf = (lines: readonly string[]) =>
    lines.flatMap((line) => line.split(" ")).filter((word) => !/\d|\.\w/.test(word));
  return changesBetween(subject, before, now).map((change) => {
    const kind = JSON.stringify([wordsOf(change.removed), wordsOf(change.added)]);
    return { ...change, kind };
  });
}

function rankOf(finding: Finding | undefined): number {
  return ["warning", "error"].indexOf(finding?.severity ?? "") + 1;
}

function linesOf(finding: Finding | undefined): readonly string[] {
  if (finding === undefined) return [];
  const { severity, code, message, related } = finding;
  return [
    `${locationOf(finding)} ${severity} ${code} ${message}`,
    ...related.map((each) => `    ${locationOf(each)} ${each.message}`),
  ];
}

function locationOf({ file, line }: Pick<Finding, "file" | "line">): string {
  return line === null ? file : `${file}:${line}`;
}
