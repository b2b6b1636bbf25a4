import { visible } from "../../../../cluster/index.ts";
import {
  mainLostPointsReason,
  practiceOf,
  type MarkedClass,
  type MarkedItem,
  type MarkedRequirement,
  type MarkedSubmission,
} from "../marked-submission.ts";
import {
  formatClassCounts,
  formatDuplicateGroup,
  formatPoints,
  practiceItemName,
  remarksWithReports,
  uniqueSubmissionNames,
  verdictSymbol,
} from "./summary.ts";

const columns = 80;
const indent = "    ";
const maxNameWidth = 26;
const pointsWidth = "by hand".length;

/** The table of marks for a terminal of 80 columns. Below each submission it says why points are missing. A long name has a line of its own. */
export function formatMarksTable(marked: MarkedClass): string {
  const { task, submissions, likenesses, notes } = marked;
  const names = uniqueSubmissionNames(submissions);
  const heads = task.requirements.map(({ id }) => id);
  const rest = ["", ...heads, " ".repeat(pointsWidth)].join("  ").length;
  const room = Math.min(maxNameWidth, columns - rest);
  const shown = submissions.map(({ folder }) => visible(names.get(folder) ?? folder));
  const width = Math.max("submission".length, ...shown.map(widthOf).filter((each) => each <= room));
  const lines = submissions.flatMap((submission, at) => {
    const cells = heads.map((head) => {
      const found = submission.requirements.find(({ id }) => id === head);
      return centred(found === undefined ? " " : verdictSymbol(found), head.length);
    });
    const name = shown[at] ?? "";
    const ownLine = widthOf(name) > width ? [name] : [];
    const row = [
      padded(ownLine.length === 0 ? name : "", width),
      ...cells,
      formatPoints(submission).padStart(pointsWidth),
    ];
    return [...ownLine, row.join("  "), ...reasonLines(submission, names)];
  });
  const said = [
    ...likenesses.map((duplicateGroup) => formatDuplicateGroup(duplicateGroup, names)),
    ...notes,
  ];
  const paragraphs = said.flatMap((text) => ["", ...wrapped(visible(text).split(" "), "")]);
  const head = [padded("submission", width), ...heads, "points".padStart(pointsWidth)].join("  ");
  return [head, ...lines, ...paragraphs, "", formatClassCounts(marked), ""].join("\n");
}

/** One submission, with a line for each requirement. */
export function formatSubmissionMarks(submission: MarkedSubmission): string {
  const { requirements, problem, byHand, points, most, uncounted } = submission;
  const lines = requirements.flatMap((each) => {
    const items = each.place === null ? undefined : each.practice?.items;
    return items?.map((item) => lineOf(item, `${practiceItemName(item)}: `)) ?? lineOf(each, "");
  });
  const all = [
    ...(problem === null ? lines : [problem]),
    ...remarksWithReports(submission),
    ...uncounted,
    ...(byHand ? [] : [`${points} of ${most} points.`]),
  ];
  return `${all.flatMap((line) => wrapped(visible(line).split(" "), "")).join("\n")}\n`;
}

function lineOf(marked: MarkedRequirement | MarkedItem, name: string): string {
  return `${verdictSymbol(marked)} ${name}${marked.reason} (${marked.points} of ${marked.most})`;
}

/**
 * The lines that explain a submission. If its row does not show the folder, they end with it. The name of the
 * folder is never broken at its spaces.
 */
function reasonLines(
  submission: MarkedSubmission,
  names: ReadonlyMap<string, string>,
): readonly string[] {
  const { folder } = submission;
  const remarks = remarksWithReports(submission);
  const [main, missing] = [mainLostPointsReason(submission), practiceOf(submission)?.missing];
  const together = (...said: readonly string[]) => said.filter(Boolean).join(" ");
  const paragraphs = (
    missing === undefined ? [together(main, ...remarks)] : [main, ...missing, together(...remarks)]
  ).filter(Boolean);
  return paragraphs.flatMap((text, at) => {
    const words = visible(text).split(" ");
    const namesFolder = at === paragraphs.length - 1 && names.get(folder) !== folder;
    return wrapped(namesFolder ? [...words, `(${visible(folder)})`] : words);
  });
}

function wrapped(words: readonly string[], start = indent): readonly string[] {
  const lines: string[] = [];
  let line = start;
  for (const word of words) {
    const isFirst = line === start || line === indent;
    if (!isFirst && widthOf(line) + 1 + widthOf(word) > columns) {
      lines.push(line);
      line = indent + word;
    } else line += isFirst ? word : ` ${word}`;
  }
  return [...lines, line];
}

function padded(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - widthOf(text)));
}

function centred(sign: string, width: number): string {
  const before = Math.floor((width - 1) / 2);
  return " ".repeat(before) + sign + " ".repeat(width - 1 - before);
}

/**
 * How many columns a text takes in a terminal. East Asian characters take two, and combining marks take none.
 */
function widthOf(text: string): number {
  let width = 0;
  for (const character of text) {
    if (/\p{M}/u.test(character)) continue;
    width +=
      /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u.test(
        character,
      )
        ? 2
        : 1;
  }
  return width;
}
