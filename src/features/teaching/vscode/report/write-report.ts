import { Uri, window, workspace } from "vscode";
import { argumentFields } from "../../../../commands/index.ts";
import type { ScoreRegression } from "../../report/index.ts";
import { reportExtensions } from "../../report/node/index.ts";
import { unreachable } from "../../../../raft/index.ts";
import type { ReportWritten } from "../../../../hosts/vscode/ui/api.ts";
import { reportArgument } from "../../../../hosts/vscode/ui/arguments.ts";
import { askToConfirm, pickOne } from "../../../../hosts/vscode/ui/ask.ts";
import {
  notify,
  notifyWithButtons,
  refuse,
  showDoneStatus,
  type Refused,
} from "../../../../hosts/vscode/ui/notifications.ts";
import { withProgressIfLong } from "../../../../hosts/vscode/ui/progress.ts";
import { threadFor } from "../../../../hosts/vscode/ui/thread.ts";
import { fileNameOf, parseUriOrPath } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";
import { labReportUri } from "../lab-report.ts";
import { isLastRunOfOwnProgram } from "../../../../hosts/vscode/window/last-run.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { notifyOfBackup } from "./export-report.ts";
import { findLabReportSubject, practiceAnswersUri, uriExists } from "./lab-subject.ts";
import type { ReportEditors } from "./report-editors.ts";
import { reportInThread } from "./report-in-thread.ts";
import type { ReportResult, ReportTask } from "./report-job.ts";
import { chooseSubject, prepareReportFiles, type ReportSubject } from "./report-source.ts";

/** The report that a user or a program wants. */
interface WriteRequest extends Pick<
  ReportTask,
  "replaces" | "keepsBetter" | "title" | "name" | "answers" | "isOfLab"
> {
  readonly subject: ReportSubject;
  readonly out: Uri;
}

interface WriteContext extends WindowContext {
  readonly editors: ReportEditors;
}

type Result = ReportWritten | Refused | undefined;

/**
 * Writes a lab report. A program names the file and gets a result. `{ lab: true }` writes the lab's own report
 * and opens it, and so does a user who looks at the lab's cluster. Anybody else chooses the subject and the file.
 */
export async function writeReportCommand(raw: unknown, context: WriteContext): Promise<Result> {
  const given = reportArgument(raw);
  if (given === null) {
    const { lab } = argumentFields(raw);
    if (lab === true) return await writeOfLab(await findLabReportSubject(context), context);
    const { run } = context.panel;
    const subject =
      lab !== false && run !== undefined ? await findLabReportSubject(context) : undefined;
    const ofLab = subject?.kind === "run" ? subject.run : context.lab.latestStarted?.run;
    const isShown = subject !== undefined && ofLab === run;
    return await (isShown ? writeOfLab(subject, context) : writeByHand(context));
  }
  const { out, from, title, name, replaces } = given;
  const { run } = context.panel;
  const subject: ReportSubject | undefined =
    from === null ? run && { kind: "run", run } : { kind: "file", uri: parseUriOrPath(from) };
  if (subject === undefined) {
    return refuse("There is no run to write about. Start a cluster or open a run first.");
  }
  const about = { ...(title !== null && { title }), ...(name !== null && { name }) };
  const wanted = { subject, out: parseUriOrPath(out), replaces, ...about };
  return refusalOf(wanted) ?? toResult(await write(wanted, context), wanted);
}

async function writeOfLab(
  subject: ReportSubject | undefined,
  context: WriteContext,
): Promise<Result> {
  const out = labReportUri(context.extension);
  if (subject === undefined) {
    // The student may have brought the report from another computer.
    if (await uriExists(out)) await context.editors.show(out);
    const start = { label: "Start Raft Cluster", command: "raftLab.startCluster" } as const;
    return refuse("No cluster has run here yet, so there is nothing new to report.", start);
  }
  await workspace.fs.createDirectory(Uri.joinPath(out, ".."));
  const wanted = { subject, out, replaces: true, isOfLab: true, ...ownWork() };
  const result = await writeAfterAsking(wanted, context);
  // If the report is open already, it may look just as before.
  if (result?.kind === "written") showDoneStatus("The lab report has been written.");
  return await shown(toResult(result, wanted), out, context);
}

async function writeByHand(context: WriteContext): Promise<Result> {
  const answers = practiceAnswersUri();
  const hasPractised = answers !== undefined && (await uriExists(answers));
  const subject = await chooseSubject(context, hasPractised, await findLabReportSubject(context));
  const out = subject && (await chosenFile());
  if (subject === undefined || out === undefined) return undefined;
  // The dialog has asked before it replaces the file. It has not asked about a folder of pictures beside
  // the file.
  const replaces = await uriExists(out);
  // Any other subject may be somebody else's work.
  const isOwn =
    subject.kind === "run" ? subject.run === context.lab.run : subject.isClusterHistory === true;
  const wanted = { subject, out, replaces, ...(isOwn && ownWork()) };
  const refusal = refusalOf(wanted);
  if (refusal !== undefined) return refusal;
  return await shown(toResult(await writeAfterAsking(wanted, context), wanted), out, context);
}

/** Writes a user's report, but asks before it replaces pictures or a better report. Undefined if they decline. */
async function writeAfterAsking(
  wanted: WriteRequest,
  context: WriteContext,
): Promise<ReportResult | undefined> {
  const result = await write({ ...wanted, keepsBetter: true }, context);
  if (result?.kind !== "exists") return result;
  const isConfirmed = await (result.loss === undefined
    ? askToConfirm({
        question: `${workspace.asRelativePath(result.path)} already exists.`,
        detail: "The pictures in it will be replaced.",
        yes: "Replace",
      })
    : confirmLoss(result.loss, wanted.out, context));
  return isConfirmed ? await write({ ...wanted, replaces: true }, context) : undefined;
}

async function confirmLoss(
  loss: ScoreRegression,
  out: Uri,
  { editors }: WriteContext,
): Promise<boolean> {
  const { points, steps } = loss;
  const question =
    points !== null && points.new < points.old
      ? `Your report earns ${points.old} of ${points.max} points. Replace it with one that earns ${points.new}?`
      : "Replace your report with one that shows less of your work?";
  const detail = [
    `${fileNameOf(out)} does better than the new report in:`,
    ...steps.map((title) => `• ${title}`),
    "",
    "If you replace it, a copy is kept as a .bak file.",
  ].join("\n");
  // Enter presses the first button, so that one must lose nothing.
  const [keep, replace] = [{ label: "Keep and Open" }, { label: "Replace" }];
  const button = await notifyWithButtons("warning", question, [keep, replace], {
    modal: true,
    detail,
  });
  if (button === keep) await editors.show(out);
  return button === replace;
}

/** What a report shows beside its subject, if that is the user's own work. */
function ownWork(): Pick<WriteRequest, "answers"> {
  const answers = practiceAnswersUri();
  return answers ? { answers: answers.fsPath } : {};
}

async function shown(result: Result, out: Uri, { editors }: WriteContext): Promise<Result> {
  if (result === undefined || "refused" in result) return result;
  if (!/\.pdf$/i.test(out.path)) await editors.show(out);
  else notify("information", `The PDF is saved as ${workspace.asRelativePath(out)}.`, []);
  return result;
}

/** Refuses a report that cannot be written; undefined if it can. */
function refusalOf({ subject, out }: WriteRequest): Refused | undefined {
  // A run that we have kept lies in our storage, which is on disk whatever its scheme says.
  const isOnDisk = (uri: Uri): boolean => ["file", "vscode-userdata"].includes(uri.scheme);
  if (out.scheme !== "file" || (subject.kind === "file" && !isOnDisk(subject.uri))) {
    return refuse("A report can only be made from files on disk, and saved to disk.");
  }
  if (reportExtensions.some((ending) => out.path.toLowerCase().endsWith(ending))) return undefined;
  return refuse("The name of the report must end with .html, .pdf or .md.");
}

function write(wanted: WriteRequest, context: WriteContext): Promise<ReportResult | undefined> {
  const { subject, out, ...rest } = wanted;
  const { extension, editors } = context;
  const thread = threadFor("report", extension);
  const taskFolder = workspaceOnDisk()?.fsPath;
  return withProgressIfLong("Writing the lab report", async (signal, reportProgress) => {
    const progress = (share: number): void => reportProgress(`${Math.round(100 * share)} %`);
    try {
      const { path, folder, release } = await prepareReportFiles(subject, context, signal);
      const request = {
        ...rest,
        ...(taskFolder !== undefined && { taskFolder }),
        isOwnProgram: isLastRunOfOwnProgram(extension),
        source: path,
        folder,
        out: out.fsPath,
      };
      try {
        return await editors.replace(out, () =>
          reportInThread({ thread, request, signal, progress }),
        );
      } finally {
        await release();
      }
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
}

function toResult(result: ReportResult | undefined, { out }: WriteRequest): Result {
  if (result === undefined) return undefined;
  switch (result.kind) {
    case "written":
      notifyOfBackup(result.keptAs);
      notifyOfEarlier(result.earlierAnswers);
      return { file: out.fsPath, figures: result.figures };
    case "exists":
      return refuse(`${workspace.asRelativePath(result.path)} already exists.`);
    case "wrongTask":
      return refuseTask(result);
    case "unreadTask":
      return refuse(`${result.problem}.`);
    case "noFiles":
      return refuse("The folder has no node files, such as 127.0.0.1_8000.log.");
    case "unreadable":
      return refuse(`The files cannot be read: ${result.reason}`);
    case "noBrowser":
      return refuse(
        "A PDF needs Chrome, Edge or Chromium. Write an HTML report, and print that instead.",
      );
    case "notPrinted":
      return refuse(`The PDF was not saved. ${result.reason}`);
    case "notWritten":
      return refuse(`${workspace.asRelativePath(out)} cannot be written: ${result.reason}.`);
    default:
      return unreachable(result);
  }
}

function notifyOfEarlier(count: number): void {
  if (count === 0) return;
  const text =
    "The questions have changed. Your answers to the earlier ones are in a section of their own.";
  notify("information", text, []);
}

function refuseTask({ task, line, text }: Extract<ReportResult, { kind: "wrongTask" }>): Refused {
  const name = workspace.asRelativePath(task);
  const refused = `The task ${name} has a mistake in line ${line}. ${text}`;
  void notifyWithButtons("warning", refused, [{ label: "Open" }]).then(async (button) => {
    if (button !== undefined) await window.showTextDocument(Uri.file(task));
  });
  return { refused };
}

async function chosenFile(): Promise<Uri | undefined> {
  const folder = workspaceOnDisk();
  const forms = [
    {
      ending: "html",
      label: "HTML",
      detail: "One file to fill in here and hand in, or to save as PDF",
    },
    {
      ending: "md",
      label: "Markdown",
      detail: "A text to edit freely, with a folder of pictures beside it",
    },
  ] as const;
  const title = "Write Lab Report";
  const placeholder = "Which format do you want?";
  const form = await pickOne({ title, placeholder, items: forms, active: undefined });
  if (form === undefined) return undefined;
  return await window.showSaveDialog({
    title,
    filters: { [form.ending.toUpperCase()]: [form.ending] },
    ...(folder && { defaultUri: Uri.joinPath(folder, `lab-report.${form.ending}`) }),
  });
}
