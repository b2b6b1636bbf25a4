import { visible } from "../../../cluster/index.ts";
import { itemsOf } from "../evidence/practice.ts";
import { practiceOf, reasonsOf, type MarkedClass } from "../marked.ts";

/**
 * A table for a spreadsheet, with a row for each submission. The byte order mark at the start tells Excel
 * that the text is in UTF-8.
 */
export function csvText({ task, submissions, likenesses }: MarkedClass): string {
  const heads = task.requirements.map(({ id }) => id).filter((id) => id !== "practice");
  const items = task.practice === undefined ? [] : itemsOf(task.practice);
  const rows = submissions.map((submission) => {
    const { name, folder, points, most, requirements, remarks, byHand } = submission;
    const alike = likenesses.find(({ folders }) => folders.includes(folder));
    // The teacher fills in these cells. A 0 could get into the grade book unnoticed.
    const given = (earned: number) => (byHand ? "" : earned);
    return [
      name,
      folder,
      given(points),
      most,
      ...heads.map((head) => given(requirements.find(({ id }) => id === head)?.points ?? 0)),
      ...items.map((_, at) => practiceOf(submission)?.items[at]?.points ?? given(0)),
      reasonsOf(submission).join(" "),
      remarks.join(" "),
      alike === undefined ? "" : alike.folders.filter((each) => each !== folder).join("; "),
    ];
  });
  const head = [
    "submission",
    "folder",
    "points",
    "of",
    ...heads,
    ...items.map(({ kind, id }) => `${kind} ${id}`),
    "reason",
    "remarks",
    "same run as",
  ];
  return `\ufeff${[head, ...rows].map((row) => row.map(cellText).join(",")).join("\r\n")}\r\n`;
}

function cellText(cell: string | number): string {
  if (typeof cell === "number") return String(cell);
  const text = visible(cell);
  // Spreadsheets treat a text that begins with one of these characters as a formula. A formula could read the
  // other cells and send them away.
  const safe = /^\s*[=+\-@＝＋－＠]/.test(text) ? `'${text}` : text;
  return /[",\r\n;]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
