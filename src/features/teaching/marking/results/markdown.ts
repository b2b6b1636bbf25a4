import { mainLostPointsReason, practiceOf, type MarkedClass } from "../marked-submission.ts";
import { escapeMarkdown } from "../../../../views/wording/index.ts";
import {
  formatClassCounts,
  formatDuplicateGroup,
  formatPoints,
  remarksWithReports,
  uniqueSubmissionNames,
  verdictSymbol,
} from "./summary.ts";

/** The table of marks as Markdown. Texts from submissions are escaped, so that they do not become markup. */
export function markdownText(marked: MarkedClass): string {
  const { task, submissions, likenesses, notes } = marked;
  const names = uniqueSubmissionNames(submissions);
  const heads = ["submission", ...task.requirements.map(({ id }) => id), "points", "reason"];
  const rows = submissions.map((submission) => {
    const { folder, requirements } = submission;
    const cells = task.requirements.map(({ id }) => {
      const found = requirements.find((each) => each.id === id);
      return found === undefined ? "" : verdictSymbol(found);
    });
    const missing = practiceOf(submission)?.missing ?? [];
    const name = plain(names.get(folder) ?? folder);
    return [
      name,
      ...cells,
      formatPoints(submission),
      plain(
        [mainLostPointsReason(submission), ...missing, ...remarksWithReports(submission)].join(" "),
      ),
    ];
  });
  const between = heads.map((_, at) => (at === 0 || at === heads.length - 1 ? "---" : ":-:"));
  const table = [heads, between, ...rows].map((row) => `| ${row.join(" | ")} |`);
  const said = [
    ...likenesses.map((duplicateGroup) => formatDuplicateGroup(duplicateGroup, names)),
    ...notes,
  ];
  const paragraphs = said.map((text) => `\n${plain(text)}`);
  return [`# Marks`, "", formatClassCounts(marked), "", ...table, ...paragraphs, ""].join("\n");
}

function plain(text: string): string {
  return escapeMarkdown(text, "source");
}
