import { visible } from "../../../../cluster/index.ts";
import { parseCourseSiteFileNames } from "../course-site-file-names.ts";
import { listPracticeItems } from "../evidence/practice.ts";
import { lostPointsReasons, practiceOf, type MarkedClass } from "../marked-submission.ts";
import { answerSheetOf } from "./answer-sheet.ts";
import { remarksWithReports, shownSubmissionName } from "./summary.ts";

/** The marks for a spreadsheet, with a row for each submission. */
export function csvText({ task, submissions, likenesses }: MarkedClass): string {
  const heads = task.requirements.map(({ id }) => id).filter((id) => id !== "practice");
  const items = task.practice === undefined ? [] : listPracticeItems(task.practice);
  const ids = siteIdsOf(submissions);
  const rows = submissions.map((submission) => {
    const { folder, points, most, requirements, byHand } = submission;
    const alike = likenesses.find(({ folders }) => folders.includes(folder));
    // The teacher fills in these cells. A 0 could get into the grade book unnoticed.
    const given = (earned: number) => (byHand ? "" : earned);
    return [
      shownSubmissionName(submission),
      folder,
      given(points),
      most,
      ...heads.map((head) => given(requirements.find(({ id }) => id === head)?.points ?? 0)),
      ...items.map((_, at) => practiceOf(submission)?.items[at]?.points ?? given(0)),
      lostPointsReasons(submission).join(" "),
      remarksWithReports(submission).join(" "),
      alike === undefined ? "" : alike.folders.filter((each) => each !== folder).join("; "),
      ids.get(folder) ?? "",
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
    "id",
  ];
  return fileText([head, ...rows].map((row) => row.map(cellText)));
}

/** The answers for a spreadsheet, with a row for each report and a column for each question. New columns go last. */
export function answersCsvText(marked: Pick<MarkedClass, "submissions" | "likenesses">): string {
  const sheet = answerSheetOf(marked);
  const ids = siteIdsOf(marked.submissions);
  const head = [
    "submission",
    "folder",
    "report",
    "name",
    "student number",
    ...sheet.questions,
    "points",
    "of",
    "run",
    "same run as",
    "id",
  ];
  const rows = sheet.rows.map((row) => [
    ...[row.person, row.folder, row.file].map(cellText),
    ...[row.name, row.studentNumber, ...row.answers].map(typedCell),
    ...[row.points ?? "", row.most, row.summary, row.sameRunAs.join("; ")].map(cellText),
    cellText(ids.get(row.folder) ?? ""),
  ]);
  return fileText([head.map(cellText), ...rows]);
}

/** By folder, the id under which the course site knows the student. A teacher needs it to upload the marks. */
function siteIdsOf(submissions: MarkedClass["submissions"]): ReadonlyMap<string, string> {
  const sites = parseCourseSiteFileNames(submissions.map(({ folder }) => folder));
  return new Map(Array.from(sites, ([folder, { id }]) => [folder, id]));
}

/** The byte order mark at the start tells Excel that the text is in UTF-8. */
function fileText(rows: readonly (readonly string[])[]): string {
  return `\ufeff${rows.map((row) => row.join(",")).join("\r\n")}\r\n`;
}

/** A spreadsheet would drop the zeros of `007`, round a long number, and make a date of `2/3`. */
function typedCell(typed: string): string {
  const text = typed.replace(/[^\n\u200c\u200d]+/g, (part) => visible(part.replaceAll("\t", " ")));
  const looksLikeValue = /^[\d.(][\d .,:/%()eE+-]*$/.test(text);
  const staysAsItIs = /^(?:0|[1-9]\d{0,10})$/.test(text);
  return guarded(looksLikeValue && !staysAsItIs ? `'${text}` : text);
}

function cellText(cell: string | number): string {
  return typeof cell === "number" ? String(cell) : guarded(visible(cell));
}

function guarded(text: string): string {
  // Spreadsheets treat a text that begins with one of these characters as a formula. A formula could read the
  // other cells and send them away.
  const safe = /^\s*[=+\-@＝＋－＠]/.test(text) ? `'${text}` : text;
  return /[",\r\n;]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
