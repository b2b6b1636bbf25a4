import { isGenericName } from "../group-submissions.ts";
import {
  hasAllPoints,
  practiceOf,
  type DuplicateRunGroup,
  type FilledInReport,
  type MarkedClass,
  type MarkedItem,
  type MarkedRequirement,
  type MarkedSubmission,
} from "../marked-submission.ts";

/** The sign with which a table shows whether a requirement is met. */
export function verdictSymbol({
  verdict,
  points,
}: Pick<MarkedRequirement, "verdict" | "points">): string {
  return verdict === "missed" && points > 0 ? "½" : signs[verdict];
}

const signs = { met: "✓", missed: "✗", notJudged: "–" } as const;

/** A puzzle or a kind of question, as the results name it. Autograders know their tests by these names. */
export function practiceItemName({ kind, id }: Pick<MarkedItem, "kind" | "id">): string {
  return `${kind === "puzzle" ? "Puzzle" : "Questions"} ${id}`;
}

/** `8/10`. A submission that a person must mark has not got 0 points, so it shows none. */
export function formatPoints({ points, most, byHand }: MarkedSubmission): string {
  return byHand ? "by hand" : `${points}/${most}`;
}

/** The remarks for a result that has no columns for the name and the answers in a report. */
export function remarksWithReports({ remarks, reports }: MarkedSubmission): readonly string[] {
  return [...remarks, ...reports.map(reportText)];
}

function reportText({ file, name, studentNumber, asked, answered }: FilledInReport): string {
  const facts = [
    name === "" ? "no name" : `name "${name}"`,
    ...(studentNumber === "" ? [] : [`number "${studentNumber}"`]),
    ...(asked === 0 ? [] : [`${answered} of ${asked} answered`]),
  ];
  return `${file}: ${facts.join(", ")}.`;
}

/** The person's name. If the name of the upload tells nothing, it is the name that the student has typed. */
export function shownSubmissionName(submission: MarkedSubmission): string {
  const { name, folder, reports } = submission;
  if (!isGenericName(folder)) return name;
  const typed = [...reports.map((report) => report.name), ...(practiceOf(submission)?.names ?? [])];
  return typed.find((each) => each.trim() !== "") ?? name;
}

/** A unique name for each submission: the person, or the folder if two people have the same name. */
export function uniqueSubmissionNames(
  submissions: readonly MarkedSubmission[],
): ReadonlyMap<string, string> {
  const counts = new Map<string, number>();
  for (const name of submissions.map(shownSubmissionName))
    counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Map(
    submissions.map((submission) => {
      const name = shownSubmissionName(submission);
      return [submission.folder, counts.get(name) === 1 ? name : submission.folder];
    }),
  );
}

/** `30 submissions: 17 with full marks, 7 with less, 1 to be marked by hand, 5 that cannot be checked.` */
export function formatClassCounts({ submissions }: MarkedClass): string {
  const all = submissions.length;
  const full = submissions.filter(hasAllPoints).length;
  const byHand = submissions.filter((each) => each.byHand).length;
  const unread = submissions.filter(({ problem }) => problem !== null).length - byHand;
  const less = all - full - byHand - unread;
  const counts = [
    `${full} with full marks`,
    ...(less === 0 ? [] : [`${less} with less`]),
    ...(byHand === 0 ? [] : [`${byHand} to be marked by hand`]),
    ...(unread === 0 ? [] : [`${unread} that cannot be checked`]),
  ];
  return `${all} ${all === 1 ? "submission" : "submissions"}: ${counts.join(", ")}.`;
}

/** Asks the teacher to talk to these people. There may be a good reason, such as work in pairs. */
export function formatDuplicateGroup(
  { folders, reason }: DuplicateRunGroup,
  names: ReadonlyMap<string, string>,
): string {
  const people = folders.map((folder) => names.get(folder) ?? folder);
  const last = people.pop() ?? "";
  return `${people.join(", ")} and ${last} may have handed in the same run. ${reason} Ask them.`;
}

/** For each folder with a possible copy, the people who have the same run. */
export function possibleCopiesIn({
  submissions,
  likenesses,
}: Pick<MarkedClass, "submissions" | "likenesses">): ReadonlyMap<string, readonly string[]> {
  const names = uniqueSubmissionNames(submissions);
  const copies = new Map<string, readonly string[]>();
  for (const { folders } of likenesses) {
    for (const folder of folders) {
      const others = folders.flatMap((each) => (each === folder ? [] : (names.get(each) ?? each)));
      copies.set(folder, [...new Set([...(copies.get(folder) ?? []), ...others])]);
    }
  }
  return copies;
}
