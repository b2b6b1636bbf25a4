import { addToGroup, getOrInsert } from "../../../platform/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import { nameKey } from "../answers/index.ts";
import type { FilledInReport, MarkedSubmission } from "./marked-submission.ts";
import { uniqueSubmissionNames } from "./results/summary.ts";
import { picturePlaceholder } from "./filled-in-reports.ts";

/** If all answers together are shorter, two students may have typed the same by chance. */
const minAnswersLength = 80;

/** How each part of a report is compared. An empty key equals no other. */
const keysByPart: Readonly<Record<string, (report: FilledInReport) => string>> = {
  name: ({ name }) => nameKey(name),
  "student number": ({ studentNumber }) => studentNumber.trim(),
  answers: ({ answers }) => {
    const text = answers
      .map(({ answer }) => answer)
      .join(" ")
      .replace(/\s+/g, " ")
      .trim();
    // Pictures are not compared, so they may differ.
    return text.length < minAnswersLength || text.includes(picturePlaceholder)
      ? ""
      : text.toLowerCase();
  },
};

/** Names the submissions into whose reports the same was typed. Their runs may differ, and no points change. */
export function duplicateReportNotes(submissions: readonly MarkedSubmission[]): readonly string[] {
  const people = uniqueSubmissionNames(submissions);
  const partsByPeople = new Map<string, Set<string>>();
  for (const [part, keyOf] of Object.entries(keysByPart)) {
    const peopleByKey = new Map<string, string[]>();
    for (const { folder, reports } of submissions) {
      for (const key of new Set(reports.map(keyOf)))
        addToGroup(peopleByKey, key, people.get(folder) ?? folder);
    }
    for (const [key, group] of peopleByKey) {
      if (key !== "" && group.length > 1)
        getOrInsert(partsByPeople, joinWithAnd(group), () => new Set()).add(part);
    }
  }
  return Array.from(
    partsByPeople,
    ([names, parts]) => `The reports of ${names} have the same ${joinWithAnd([...parts])}.`,
  );
}
