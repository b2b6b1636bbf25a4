import { l10n, Uri, window, workspace } from "vscode";
import type { ReportOutcome, ReportRequest } from "../../../teaching/report/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { ReportWritten } from "../ui/api.ts";
import { reportArgument } from "../ui/arguments.ts";
import { confirmed, pickOne } from "../ui/ask.ts";
import { reportInThread } from "./report-in-thread.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { chooseSubject, sourceOf, type Subject } from "./report-source.ts";
import { showReport } from "./report-view.ts";
import { uriOf } from "../ui/uri-of.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";
import { threadFor } from "../ui/thread.ts";

/** The report that a user or a program wants. */
interface Wanted extends Pick<ReportRequest, "replaces" | "title" | "name"> {
  readonly subject: Subject;
  readonly out: Uri;
}

/**
 * Writes a lab report. A program names the file and gets an answer. A user chooses the subject and the
 * file, and then sees the report.
 */
export async function writeReport(
  raw: unknown,
  parts: Parts,
): Promise<ReportWritten | Refused | undefined> {
  const given = reportArgument(raw);
  if (given === null) return await writeByHand(parts);
  const { out, from, title, name, replaces } = given;
  const subject: Subject = from === null ? { kind: "shown" } : { kind: "file", uri: uriOf(from) };
  const about = { ...(title !== null && { title }), ...(name !== null && { name }) };
  const wanted = { subject, out: uriOf(out), replaces, ...about };
  return refusalOf(wanted, parts) ?? answerOf(await write(wanted, parts), wanted);
}

async function writeByHand(parts: Parts): Promise<ReportWritten | Refused | undefined> {
  const subject = await chooseSubject(parts);
  const out = subject && (await chosenFile());
  if (subject === undefined || out === undefined) return undefined;
  // The dialog has asked before it replaces the file. It has not asked about a folder of pictures beside
  // the file.
  const wanted = { subject, out, replaces: await isThere(out) };
  const refusal = refusalOf(wanted, parts);
  if (refusal !== undefined) return refusal;
  let outcome = await write(wanted, parts);
  if (outcome?.kind === "exists") {
    const question = l10n.t("{0} exists already.", workspace.asRelativePath(outcome.path));
    const detail = l10n.t("The pictures in it are replaced.");
    if (!(await confirmed({ question, detail, yes: l10n.t("Replace") }))) return undefined;
    outcome = await write({ ...wanted, replaces: true }, parts);
  }
  const answer = answerOf(outcome, wanted);
  if (answer !== undefined && "file" in answer) await showReport(out);
  return answer;
}

/** Refuses a report that cannot be written; undefined if it can. */
function refusalOf({ subject, out }: Wanted, { panel }: Parts): Refused | undefined {
  if (subject.kind === "shown" && panel.run === undefined) {
    return refuse(l10n.t("There is no run to write about. Start a cluster or open a run first."));
  }
  const isOnDisk =
    out.scheme === "file" && (subject.kind === "shown" || subject.uri.scheme === "file");
  if (!isOnDisk) return refuse(l10n.t("A report is made from files on disk, and written to disk."));
  if (/\.(?:html|md)$/i.test(out.path)) return undefined;
  return refuse(l10n.t("The name of the report must end with .html or .md."));
}

function write(wanted: Wanted, parts: Parts): Promise<ReportOutcome | undefined> {
  const { subject, out, ...rest } = wanted;
  const thread = threadFor("report", parts.extension);
  return withProgressIfLong(l10n.t("Writing the lab report"), async (signal, tell) => {
    const progress = (share: number): void => tell(`${Math.round(100 * share)} %`);
    try {
      const source = await sourceOf(subject, parts, signal);
      const { path, folder, release } = source;
      const strings = { ...l10n.bundle };
      const request = { source: path, folder, out: out.fsPath, strings, ...rest };
      try {
        return await reportInThread({ thread, request, signal, progress });
      } finally {
        await release();
      }
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
}

function answerOf(
  outcome: ReportOutcome | undefined,
  { out }: Pick<Wanted, "out">,
): ReportWritten | Refused | undefined {
  if (outcome === undefined) return undefined;
  const name = workspace.asRelativePath(out);
  switch (outcome.kind) {
    case "written":
      return { file: out.fsPath, figures: outcome.figures };
    case "exists":
      return refuse(l10n.t("{0} exists already.", workspace.asRelativePath(outcome.path)));
    case "noFiles":
      return refuse(l10n.t("The folder holds no file of a node, such as 127.0.0.1_8000.log."));
    case "unreadable":
      return refuse(l10n.t("The files cannot be read: {0}", outcome.reason));
    case "notWritten":
      return refuse(l10n.t("{0} cannot be written: {1}", name, outcome.reason));
    default:
      return unreachable(outcome);
  }
}

async function chosenFile(): Promise<Uri | undefined> {
  const folder = workspaceOnDisk();
  const forms = [
    {
      ending: "html",
      label: l10n.t("Print it, or hand it in"),
      detail: l10n.t("An HTML file with all pictures in it, in which you can type your answers"),
    },
    {
      ending: "md",
      label: l10n.t("Go on writing"),
      detail: l10n.t("A Markdown file, and a folder of pictures beside it"),
    },
  ] as const;
  const title = l10n.t("Write Lab Report");
  const placeholder = l10n.t("What do you want to do with it?");
  const form = await pickOne({ title, placeholder, items: forms, active: undefined });
  if (form === undefined) return undefined;
  return await window.showSaveDialog({
    title,
    filters: { [form.ending.toUpperCase()]: [form.ending] },
    ...(folder && { defaultUri: Uri.joinPath(folder, `lab-report.${form.ending}`) }),
  });
}

async function isThere(file: Uri): Promise<boolean> {
  return await workspace.fs.stat(file).then(
    () => true,
    () => false,
  );
}
