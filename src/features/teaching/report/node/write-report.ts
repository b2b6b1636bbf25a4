import { mkdir, stat } from "node:fs/promises";
import { basename, dirname, extname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { errorName } from "../../../../cluster/index.ts";
import { notUtf8, strictTextOfBytes } from "../../../../platform/index.ts";
import {
  embedLimits,
  htmlOfReport,
  isReportAt,
  reportTooLargeMessage,
  openClusterHistory,
} from "../../../../sources/saved/index.ts";
import { detectReportFormat } from "../../../../sources/file-text/index.ts";
import { loadPictureRenderer, type PictureRequest } from "../../../../views/pictures/index.ts";
import { pathExists, writeAtomically } from "../../../../platform/node/index.ts";
import type { PracticeTask } from "../../answers/index.ts";
import { readAnswersFile } from "../../answers/node/index.ts";
import type { Report } from "../model.ts";
import { figuresIn } from "../outline.ts";
import { fieldsIn, isAnswerField, type ReportField } from "../page/fields.ts";
import { extractReportTitle } from "../page/sanitize-page.ts";
import { hasValidChecksum, withChecksum } from "../page/checksum.ts";
import { practiceSection } from "../practice-section.ts";
import {
  findScoreRegression,
  type ReportScorer,
  type ScoreRegression,
} from "../score-regression.ts";
import { ownNodesContradictionSections } from "../report-of-files.ts";
import { reportOfPractice } from "../report-of-practice.ts";
import { reportOfRun, type ReportOptions } from "../report-of-run.ts";
import { reportOfClusterHistory } from "../report-of-cluster-history.ts";
import { toHtml } from "../to-html.ts";
import { hasAnswers, toMarkdown } from "../to-markdown.ts";
import { withStudentInput } from "../with-student-input.ts";
import {
  continuesOldReport,
  embedAttachments,
  preservesPracticeAnswers,
} from "./embed-attachments.ts";
import { findBrowser } from "./find-browser.ts";
import { printPdf } from "./print-pdf.ts";
import {
  readEmbeddedSource,
  readReportSource,
  type ReadSourceOptions,
} from "./read-report-source.ts";
import { createBackupCopy, describeWriteError, readReportFile } from "./report-io.ts";

/** A report can be written to files with these endings. */
export const reportExtensions = [".html", ".md", ".pdf"] as const;

/** Contains only plain data, so that it can be posted to a worker thread. */
export interface ReportRequest {
  /** A saved run, a folder with the files of nodes, a file with answers, or an HTML report. */
  readonly source: string;
  /** The folder in which the nodes of the run have their files now; null if there is none. */
  readonly folder: string | null;
  /** The path of the report. It ends with one of `reportExtensions`. */
  readonly out: string;
  readonly title?: string;
  readonly name?: string;
  /** The teacher's questions. If there are any, they replace ours. */
  readonly questions?: readonly string[];
  /** The puzzles and kinds of questions of the task. Without it, the report shows all that were done. */
  readonly practice?: PracticeTask | undefined;
  /** The path of the student's file with answers. If it exists, it replaces any that the source has. */
  readonly answers?: string;
  /** Whether an existing report may be replaced. What somebody has typed into it is kept. */
  readonly replaces: boolean;
  /** If true, an HTML report is not replaced by a worse one, so that the caller can ask first. It needs `score`. */
  readonly keepsBetter?: boolean;
}

interface WritingOptions extends ReadSourceOptions {
  /** Compares an HTML report with the one that it replaces. If the old one is better, a copy of it is kept. */
  readonly score?: ReportScorer;
}

export type ReportOutcome =
  | {
      readonly kind: "written";
      readonly figures: number;
      /** The number of answers whose questions the old report asked, and the new one does not. */
      readonly earlierAnswers: number;
      /** The path of a copy of the replaced file, if it held more than the new one keeps. */
      readonly keptAs: string | null;
    }
  /** Nothing was written, because `path` exists already. With `loss`, it is a better report. */
  | { readonly kind: "exists"; readonly path: string; readonly loss?: ScoreRegression }
  | { readonly kind: "noFiles"; readonly runs: readonly string[] }
  | { readonly kind: "unreadable"; readonly reason: string }
  | { readonly kind: "noBrowser" }
  | { readonly kind: "notPrinted"; readonly reason: string }
  | { readonly kind: "notWritten"; readonly reason: string };

/**
 * Makes a report and writes it. Call it in a thread or process of its own, because drawing the pictures
 * blocks. The promise rejects only if `signal` is aborted.
 */
export async function writeReport(
  request: ReportRequest,
  options: WritingOptions = {},
): Promise<ReportOutcome> {
  const { source, out, replaces, title, name, questions = [] } = request;
  const form = extname(out).toLowerCase();
  // If a path cannot even be looked at, writing will fail and say why.
  for (const path of replaces ? [] : form === ".md" ? [out, picturesFolder(out)] : [out]) {
    if (await pathExists(path)) return { kind: "exists", path };
  }
  const browser = form === ".pdf" ? await findBrowser() : null;
  if (browser === undefined) return { kind: "noBrowser" };
  const page = await pageAt(source);
  if (typeof page === "object" && page !== null) return page;
  const print = async (html: string, path: string): Promise<ReportOutcome> => {
    const printed = await printPdf(html, out, { browser: path, signal: options.signal });
    if (printed.kind !== "printed") return printed;
    const figures = html.split("<figure").length - 1;
    return { kind: "written", figures, earlierAnswers: 0, keptAs: printed.keptAs };
  };
  // A report is printed as it is, so that the PDF also has what somebody has changed by hand.
  const isUnchanged = title === undefined && name === undefined && questions.length === 0;
  if (browser !== null && page !== null && isUnchanged) return await print(page, browser);
  try {
    const made = await make(request, page, options);
    if (made.kind !== "made") return made;
    const { report, embedded } = made;
    const fields = page === null ? [] : fieldsIn(page);
    if (browser !== null) return await print(toHtml(withStudentInput(report, fields)), browser);
    return form === ".md"
      ? await writeMarkdown(withStudentInput(report, fields), out)
      : await writeHtml({ report, embedded, fields }, request, options);
  } catch (error) {
    options.signal?.throwIfAborted();
    // Only errors of the system are about the file. Any other one is a mistake of ours.
    if (!(error instanceof Error && ("code" in error || "file" in error))) throw error;
    return { kind: "notWritten", reason: describeWriteError(error) };
  }
}

type Unreadable = Extract<ReportOutcome, { readonly kind: "unreadable" }>;

/** The HTML of a source that is itself a report; null for any other source. */
async function pageAt(source: string): Promise<string | Unreadable | null> {
  if (!(await isReportAt(source))) return null;
  try {
    const bytes = await readReportFile(source);
    if (bytes === null) return null;
    const html = htmlOfReport(bytes);
    // The student's answers go into the new report.
    if (strictTextOfBytes(bytes) === undefined)
      return { kind: "unreadable", reason: `It ${notUtf8}.` };
    if (fieldsIn(html).length > 0) return html;
    const reason =
      (await stat(source)).size > embedLimits.fileBytes
        ? reportTooLargeMessage
        : detectReportFormat(bytes) === null
          ? "It is not a report that Raft Lab has written."
          : "It has only the text of a report. Use the .html file that Raft Lab wrote.";
    return { kind: "unreadable", reason };
  } catch (error) {
    return { kind: "unreadable", reason: errorName(error) };
  }
}

/** Makes the report without anything that a student has typed. `page` is the source, if that is a report. */
async function make(
  request: ReportRequest,
  page: string | null,
  { progress = () => {}, signal, remarked = () => {} }: ReadSourceOptions,
) {
  const { source, folder, out, name } = request;
  const readOptions = {
    progress: (share: number) => progress(share / 2),
    remarked,
    ...(signal && { signal }),
  };
  const found = await (page === null
    ? readReportSource(source, folder, readOptions)
    : readEmbeddedSource(page, readOptions));
  if (found.kind !== "source") return found;
  if (found.run?.problem != null) remarked(found.run.problem);
  const isHtml = extname(out).toLowerCase() === ".html";
  const own = request.answers === undefined ? null : await readAnswersFile(request.answers);
  const answers = own ?? found.answers;
  const clusterHistory = await openClusterHistory(found.clusterHistory ?? [], readOptions);
  const { parts } = clusterHistory;
  const { earlierTasks = [] } = found;
  const originals = {
    ...found.originals,
    parts,
    earlierTasks,
    answers: answers?.text ?? undefined,
  };
  const embedded = isHtml ? await embedAttachments(originals) : { elements: [], leftOut: [] };
  const practice = answers && practiceSection(answers.read, request.practice);
  const drawing = await loadPictureRenderer();
  signal?.throwIfAborted();
  const title = request.title ?? (page === null ? undefined : extractReportTitle(page));
  const { questions = [] } = request;
  const options: ReportOptions = {
    ...(title !== undefined && { title }),
    ...(name !== undefined && { name }),
    questions: questions.length > 0 || page === null ? questions : questionsIn(page),
    ...(practice && { practice: practice.section }),
    leftOut: [...clusterHistory.problems, ...embedded.leftOut, ...found.remarks],
    draw: (picture: PictureRequest) => drawing.draw(picture),
  };
  const { run, lab } = found;
  const contradictions = run === null ? [] : ownNodesContradictionSections(run, lab);
  const made =
    run !== null
      ? reportOfRun({ ...run, files: lab.view(), contradictions, earlierTasks }, options)
      : lab.checked.length === 0 && practice !== undefined
        ? reportOfPractice(options)
        : reportOfClusterHistory(clusterHistory, lab, options);
  const report = practice?.name ? { ...made, likelyName: practice.name } : made;
  progress(0.9);
  // Drawing blocks this thread. Waiting here lets a cancellation arrive that was sent meanwhile.
  await setImmediate();
  signal?.throwIfAborted();
  return { kind: "made", report, embedded: embedded.elements } as const;
}

function questionsIn(page: string): readonly string[] {
  return fieldsIn(page).flatMap(({ kind, label }) => (kind === "answer" ? [label] : []));
}

interface NewPage {
  readonly report: Report;
  readonly embedded: readonly string[];
  /** The fields of the source, if that is a report. */
  readonly fields: readonly ReportField[];
}

const notOverwritten = { kind: "notWritten", reason: `it ${notUtf8}` } as const;

async function writeHtml(
  page: NewPage,
  { out, keepsBetter = false }: ReportRequest,
  { score, signal }: WritingOptions,
): Promise<ReportOutcome> {
  // The old file is read only now, because the student may have gone on typing.
  const bytes = await readReportFile(out);
  const old = bytes === null ? null : strictTextOfBytes(bytes);
  if (old === undefined) return notOverwritten;
  const others = fieldsIn(old ?? "").filter(({ label, text }) => {
    return !page.fields.some((each) => each.label === label && each.text === text);
  });
  const report = withStudentInput(page.report, [...page.fields, ...others]);
  const html = await withChecksum(toHtml(report, page.embedded));
  const loss =
    old === null || score === undefined ? null : await findScoreRegression(old, html, score);
  signal?.throwIfAborted();
  if (loss !== null && keepsBetter) return { kind: "exists", path: out, loss };
  const needsCopy = old !== null && (loss !== null || (await holdsMore(old, html)));
  const keptAs = needsCopy ? await createBackupCopy(out) : null;
  await writeAtomically(out, html);
  const asked = new Set(others.flatMap(({ kind, label }) => (kind === "answer" ? [label] : [])));
  const moved = fieldsIn(html).filter(
    ({ kind, label }) => kind === "earlierAnswer" && asked.has(label),
  );
  return {
    kind: "written",
    figures: figuresIn(report).length,
    earlierAnswers: moved.length,
    keptAs,
  };
}

/**
 * Whether an old report holds work that the new one lacks: changes by hand, practice, or the run that its answers
 * are about. Otherwise a student who plays with a new cluster could lose the finished lab with one click.
 */
async function holdsMore(old: string, html: string): Promise<boolean> {
  if (!(await hasValidChecksum(old)) || !(await preservesPracticeAnswers(html, old))) return true;
  const isAnswered = fieldsIn(old).some((field) => isAnswerField(field) && field.text !== "");
  return isAnswered && !(await continuesOldReport(html, old));
}

async function writeMarkdown(report: Report, out: string): Promise<ReportOutcome> {
  const folder = picturesFolder(out);
  const { text, pictures } = toMarkdown(report, basename(folder));
  const old = strictTextOfBytes((await readReportFile(out)) ?? Buffer.alloc(0));
  if (old === undefined) return notOverwritten;
  const keptAs = old !== text && hasAnswers(old, report) ? await createBackupCopy(out) : null;
  if (!(await pathExists(folder))) await mkdir(folder);
  for (const { name, picture } of pictures) await writeAtomically(join(folder, name), picture.svg);
  // The text is written last. So if it exists, all of its pictures exist, too.
  await writeAtomically(out, text);
  return { kind: "written", figures: pictures.length, earlierAnswers: 0, keptAs };
}

/** The folder for the pictures of a Markdown report. It lies beside the report. */
function picturesFolder(out: string): string {
  return join(dirname(out), `${basename(out, extname(out))}-pictures`);
}
