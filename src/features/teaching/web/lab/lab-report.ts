import {
  CannotUnpack,
  embeddedFiles,
  htmlOfReport,
} from "../../../../sources/saved/packed/index.ts";
import {
  answersFileName,
  noAnswers,
  readAnswers,
  withStudentName,
  type PracticeAnswers,
} from "../../answers/index.ts";
import { isPracticeOnly } from "../../marking/index.ts";
import { fieldsIn } from "../../report/index.ts";
import { simulatedLabReport, type DrawAll } from "../../report/simulated/index.ts";
import type { LabCluster } from "./lab-cluster.ts";
import { parseLab, serializeLab, type StoredLab } from "./stored-lab.ts";
import type { PageLabState } from "./page-lab-state.ts";

/** The HTML of the lab as it is at the time of the call. */
export async function writeLabReport(
  { task, stored, name }: PageLabState,
  cluster: LabCluster,
  practice: PracticeAnswers,
  drawAll: DrawAll,
): Promise<string> {
  const fields = [
    { kind: "name", label: "", text: name.trim() } as const,
    { kind: "studentNumber", label: "", text: stored.studentNumber } as const,
    ...stored.answers.map(({ question, answer, cluster: about }) => {
      return {
        kind: "answer",
        label: question,
        text: answer.trim(),
        ...(about && { cluster: about }),
      } as const;
    }),
  ];
  // The fields hold the answers, so that an answer that is changed in VS Code comes back, too.
  const withoutTexts = serializeLab({
    ...stored,
    writer: undefined,
    studentNumber: "",
    answers: [],
    report: null,
  });
  const run = isPracticeOnly(task) ? null : await cluster.trace();
  const { questions, practice: practiceTask } = task;
  return await simulatedLabReport(
    { run, questions, fields, practice, practiceTask, stored: withoutTexts },
    drawAll,
  );
}

/** The lab and the exercises in a report that `writeLabReport` has made. Undefined if a part of them is damaged. */
export async function readLabReport(
  bytes: Uint8Array,
  storedText: string,
): Promise<{ readonly stored: StoredLab; readonly practice: PracticeAnswers } | undefined> {
  const [lab, practice] = [parseLab(storedText), await practiceIn(bytes)];
  if (lab === undefined || practice === undefined) return undefined;
  const fields = fieldsIn(htmlOfReport(bytes)).filter(({ text }) => text !== "");
  const textOf = (kind: string) => fields.find((field) => field.kind === kind)?.text ?? "";
  const answers = fields
    .filter(({ kind }) => kind === "answer" || kind === "earlierAnswer")
    .map(({ label, text, cluster }) => ({ question: label, answer: text, cluster }));
  return {
    stored: { ...lab, studentNumber: textOf("studentNumber"), answers },
    practice: withStudentName(practice, textOf("name")),
  };
}

async function practiceIn(bytes: Uint8Array): Promise<PracticeAnswers | undefined> {
  const file = embeddedFiles(bytes).find(({ name }) => name === answersFileName);
  try {
    const read = file && readAnswers(await file.unpack());
    return read === undefined ? noAnswers : read.kind === "answers" ? read.answers : undefined;
  } catch (error) {
    if (error instanceof CannotUnpack) return undefined;
    throw error;
  }
}

/** What the student has typed into two copies of a lab. Where both have a text, that of `first` stays. */
export function mergedTexts(
  first: StoredLab,
  second: StoredLab,
): Pick<StoredLab, "studentNumber" | "answers"> {
  const typed = first.answers.filter(({ answer }) => answer.trim() !== "");
  const added = second.answers.filter(({ question }) =>
    typed.every((each) => each.question !== question),
  );
  return {
    studentNumber: first.studentNumber || second.studentNumber,
    answers: [...typed, ...added],
  };
}

export function differingAnswerCount(own: StoredLab, reported: StoredLab): number {
  return own.answers.filter(({ question, answer }) => {
    const other = reported.answers.find((each) => each.question === question);
    return other !== undefined && answer.trim() !== "" && answer.trim() !== other.answer;
  }).length;
}
