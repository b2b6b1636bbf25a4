import { invariant } from "../../../../raft/index.ts";
import { embeddedRunName, embedFileAsHtml } from "../../../../sources/saved/packed/index.ts";
import { openRunFromBytes } from "../../../../sources/saved/reading/index.ts";
import type { DrawnPicture, PictureRequest } from "../../../../views/pictures/index.ts";
import {
  answersFileName,
  serializeAnswers,
  type PracticeAnswers,
  type PracticeTask,
} from "../../answers/index.ts";
import { withChecksum } from "../page/checksum.ts";
import { practiceSection } from "../practice-section.ts";
import { reportOfPractice } from "../report-of-practice.ts";
import { reportOfRun, type ReportOptions } from "../report-of-run.ts";
import { toHtml } from "../to-html.ts";
import { withStudentInput, type TypedField } from "../with-student-input.ts";
import { storedLabHtml } from "./lab-in-report.ts";

export interface SimulatedLab {
  /** The text of the cluster's `.rafttrace`; null if the task asks for no cluster. */
  readonly run: string | null;
  readonly questions: readonly string[];
  readonly fields: readonly TypedField[];
  readonly practice: PracticeAnswers;
  readonly practiceTask: PracticeTask | undefined;
  /** The lab as the page stores it. With it, the student can go on in another browser. */
  readonly stored: string;
}

export type DrawAll = (requests: readonly PictureRequest[]) => Promise<readonly DrawnPicture[]>;

const hint =
  "To change your name or an answer, pick this file with Load My Answers in the page of your lab, and download the report again.";

/** The HTML of the report. It is made from the very run that it embeds. */
export async function simulatedLabReport(lab: SimulatedLab, drawAll: DrawAll): Promise<string> {
  const { run, practice: answers, practiceTask, questions } = lab;
  // A page draws in a thread, so the pictures are filled in afterwards.
  const blanks = new Map<PictureRequest, DrawnPicture>();
  const draw = (request: PictureRequest) => {
    const blank = { svg: "", width: 0, height: 0 };
    blanks.set(request, blank);
    return blank;
  };
  const { section } = practiceSection({ kind: "answers", answers, problems: [] }, practiceTask);
  const hasPractice = section.blocks.length > 0;
  const options = { questions, draw, ...(hasPractice && { practice: section }) };
  const made = run === null ? reportOfPractice(options) : await reportOfTrace(run, options);
  const pictures = await drawAll([...blanks.keys()]);
  for (const [at, blank] of [...blanks.values()].entries()) Object.assign(blank, pictures[at]);
  const report = withStudentInput({ ...made, labels: { ...made.labels, hint } }, lab.fields);
  const html = toHtml(report, [
    ...(run === null ? [] : [await embedFileAsHtml(embeddedRunName, run)]),
    ...(hasPractice ? [await embedFileAsHtml(answersFileName, serializeAnswers(answers))] : []),
    storedLabHtml(lab.stored),
  ]);
  // A page from plain http has no digest. Without one, VS Code keeps a copy before it replaces the report.
  return "subtle" in crypto ? await withChecksum(html) : html;
}

async function reportOfTrace(trace: string, options: ReportOptions) {
  const opened = await openRunFromBytes(new TextEncoder().encode(trace));
  invariant(opened.kind === "run" && opened.problem === null, "we can read the run that we wrote");
  return reportOfRun({ ...opened, files: null, problem: null }, options);
}
