import { addToGroup } from "../../../platform/index.ts";
import { answersFileName, nameKey, wordsOfName } from "../answers/index.ts";
import { practiceOf, type MarkedSubmission } from "./marked-submission.ts";
import { formatTruncatedList } from "./reading/unmarkable-reason.ts";
import { uniqueSubmissionNames } from "./results/summary.ts";

/**
 * Tells the teacher where the names in the files with answers are not as expected. That changes no points:
 * people have nicknames and namesakes, and work in pairs. Equal moves say nothing, because short solutions
 * are the same for everybody.
 */
export function withNameRemarks(
  submissions: readonly MarkedSubmission[],
): readonly MarkedSubmission[] {
  const people = uniqueSubmissionNames(submissions);
  const foldersBy = new Map<string, string[]>();
  for (const submission of submissions) {
    for (const key of keysOf(submission)) addToGroup(foldersBy, key, submission.folder);
  }
  return submissions.map((submission) => {
    const others = new Set(keysOf(submission).flatMap((key) => foldersBy.get(key) ?? []));
    others.delete(submission.folder);
    const sharing = formatTruncatedList(
      Array.from(others, (folder) => people.get(folder) ?? folder),
    );
    const remarks = [
      ...submission.remarks,
      ...remarksOnNames(submission, submission.name),
      ...(others.size === 0 ? [] : [`The same name is in the answers of ${sharing}.`]),
    ];
    return { ...submission, remarks };
  });
}

/** `person` is null if we do not know whose submission it is. Then the remark gives the name in any case. */
export function remarksOnNames(
  submission: MarkedSubmission,
  person: string | null,
): readonly string[] {
  const [name = "", ...earlier] = practiceOf(submission)?.names ?? [];
  const isExpected = name === "" || (person !== null && mayBeSame(name, person));
  const others = earlier.filter((each) => !mayBeCorrected(each, name));
  const under = others.map((each) => (each === "" ? "no name" : `"${each}"`));
  return [
    ...(isExpected ? [] : [`The name in ${answersFileName} is "${name}".`]),
    ...(others.length === 0
      ? []
      : [`Some answers were given under ${formatTruncatedList(under)}.`]),
  ];
}

function keysOf(submission: MarkedSubmission): readonly string[] {
  return (practiceOf(submission)?.names ?? []).map(nameKey).filter((key) => key !== "");
}

/** Course sites write `Berg, Anna`, `berganna` or `aberg42`. So one word of the name is enough. */
function mayBeSame(name: string, other: string): boolean {
  const words = plainWordsOf(other);
  const joined = words.join("");
  return plainWordsOf(name).some(
    (word) => words.includes(word) || (word.length >= 3 && joined.includes(word)),
  );
}

/** Whether words were only added or removed, or a letter was mistyped. Many people share one word of a name. */
function mayBeCorrected(before: string, now: string): boolean {
  if (!mayBeSame(before, now)) return false;
  const [one, other] = [plainWordsOf(before), plainWordsOf(now)];
  if (surplusOf(one, other) === 0 || surplusOf(other, one) === 0) return true;
  const [letters, otherLetters] = [one.join("").split(""), other.join("").split("")];
  return surplusOf(letters, otherLetters) <= 1 && surplusOf(otherLetters, letters) <= 1;
}

/** How many of these are left if each of the others takes one equal item away. */
function surplusOf(items: readonly string[], others: readonly string[]): number {
  return others.reduce((left, other) => {
    const at = left.indexOf(other);
    return at === -1 ? left : left.toSpliced(at, 1);
  }, items).length;
}

function plainWordsOf(name: string): readonly string[] {
  return wordsOfName(name).map((word) => word.normalize("NFD").replace(/\p{M}/gu, ""));
}
