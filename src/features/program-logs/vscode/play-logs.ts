import { FileType, Range, Uri, ViewColumn, window, workspace, type TextDocument } from "vscode";
import { textOfBytes } from "../../../platform/index.ts";
import { firstMomentToShow } from "../../../run/history/index.ts";
import { Run } from "../../../run/index.ts";
import {
  formatDetectionBytes,
  isArchive,
  isNamedAsLog,
  fileNoticeText,
} from "../../../sources/file-text/index.ts";
import { logsSource, logsToPlay, maxBytesToPlay } from "../index.ts";
import { looksLikeRaftLog, type LabLog, type LineForm } from "../../../sources/other-logs/index.ts";
import { detectExportFormat } from "../../../sources/other-logs/node/index.ts";
import type { LogsPlayed } from "../../../hosts/vscode/ui/api.ts";
import { uriArgument } from "../../../hosts/vscode/ui/arguments.ts";
import { notify, refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import { withProgressIfLong } from "../../../hosts/vscode/ui/progress.ts";
import { activeFileUri } from "../../../hosts/vscode/ui/active-file-uri.ts";
import { fileNameOf, parseUriOrPath } from "../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { PanelLogLineSynchronizer } from "./log-line-synchronizer.ts";
import { askForFolder } from "../../../hosts/vscode/logs/ask-for-folder.ts";
import { formatSkippedFiles } from "../../../hosts/vscode/logs/skipped-files-message.ts";
import { loadLineForms } from "../../../hosts/vscode/logs/taught-forms.ts";

/** Plays logs on the panel: the given file, the logs in the given folder, or the file in front. */
export async function playLogs(
  raw: unknown,
  { panel }: Pick<WindowContext, "panel">,
): Promise<LogsPlayed | Refused | undefined> {
  const given = uriArgument(raw);
  const uri = given === null ? await activeLogOrPickFolder() : parseUriOrPath(given);
  if (given === null && uri === undefined) return undefined;
  if (uri === undefined) return refuse("Open a log first, or choose a folder with logs.");
  const name = workspace.asRelativePath(uri);
  const played = await withProgressIfLong(`Reading ${name}`, async (signal) => {
    try {
      const forms = await loadLineForms(uri);
      const found = await loadLogs(uri, forms, signal);
      if ("refused" in found) return found;
      if (found.logs.length === 0) return refuseUnknown(name, found.remarks);
      const logs = found.logs.map(({ content }) => content);
      const logFiles = found.logs.map((log) => log.name);
      const run = new Run(logsSource({ name: fileNameOf(uri), logs, forms, logFiles }));
      return { ...found, run, logged: await run.start(signal) };
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
  if (played === undefined || "refused" in played) return played;
  const { logs, remarks, run, logged } = played;
  if (remarks.length > 0) notify("information", remarks.join(" "), []);
  // The log stays in sight, because its lines and the panel follow each other.
  const isInFront = uri.toString() === activeFileUri()?.toString();
  if (isInFront && !panel.isOpen) panel.show(ViewColumn.Beside);
  panel.showOtherRun(run);
  panel.session?.seek(firstMomentToShow(run.history));
  const uris = new Map(logs.map((log) => [log.name, log.uri]));
  PanelLogLineSynchronizer.follow(panel, run, logged, uris);
  panel.refresh();
  return {
    files: logs.map((log) => log.uri.fsPath),
    events: logged.events.length,
    findings: logged.findings.map(({ code, text }) => ({ check: code, text })),
  };
}

/** The Explorer's menu lacks this command in a workspace without Raft files, so the palette asks for a folder. */
async function activeLogOrPickFolder(): Promise<Uri | undefined> {
  const activeUri = activeFileUri();
  const language = window.activeTextEditor?.document.languageId ?? "plaintext";
  const mayBeLog = /^(?:log|plaintext|json|csv|raft-)/.test(language);
  if (activeUri !== undefined && (mayBeLog || isNamedAsLog(fileNameOf(activeUri))))
    return activeUri;
  return await askForFolder("Play");
}

interface Log {
  readonly uri: Uri;
  /** The name by which the run knows the log. */
  readonly name: string;
  readonly content: LabLog | { readonly name: string; readonly text: string };
}

interface FoundLogs {
  readonly logs: readonly Log[];
  /** Sentences about the files that were skipped, or read only in part. */
  readonly remarks: readonly string[];
}

const megabyte = 1_000_000;
const maxMegabytes = maxBytesToPlay / megabyte;

/** A notification has room for the notices about this many files. */
const maxNotices = 3;

/** The editor's text counts for a file that is open, because it may not be saved. */
async function loadLogs(
  uri: Uri,
  forms: readonly LineForm[],
  signal: AbortSignal,
): Promise<FoundLogs | Refused> {
  const open = documentAt(uri);
  const isFolder =
    open === undefined && ((await workspace.fs.stat(uri)).type & FileType.Directory) !== 0;
  // The rows of an export must be sorted by node and time, which only the reader of files does.
  const start =
    open?.getText(new Range(0, 0, formatDetectionBytes, 0)).slice(0, formatDetectionBytes) ?? "";
  const isPlain =
    !isArchive(uri.path) &&
    (await detectExportFormat(uri.path, new TextEncoder().encode(start))) === null;
  if ((open !== undefined && isPlain) || uri.scheme !== "file") {
    return loadLogsViaEditor(uri, isFolder ? await namedLogsIn(uri) : [uri], forms);
  }
  const read = await logsToPlay(uri.fsPath, { forms, limit: maxBytesToPlay, signal });
  if (read.kind === "tooLarge") return refuseLarge(uri, read.bytes);
  const named = (file: string) =>
    isFolder ? file : fileNameOf(uri) + file.slice(uri.fsPath.length);
  const logs = read.found.logs.map((log) => {
    const [name, at] = [named(log.file), Uri.joinPath(uri, isFolder ? "." : "..", named(log.file))];
    const edited = documentAt(at);
    const content =
      edited?.isDirty === true && log.parts === undefined
        ? { name, text: edited.getText() }
        : { ...log, file: name };
    return { uri: at, name, content };
  });
  const notices = read.found.notices.filter(({ notice }) => notice.kind !== "utf16");
  const more = notices.length - maxNotices;
  const remarks = [
    ...notices
      .slice(0, maxNotices)
      .map(({ name, notice }) => `${named(name)}: ${fileNoticeText(notice)}`),
    ...(more > 0 ? [`Other files that were only partly read: ${more}.`] : []),
    ...formatSkippedFiles(isFolder ? read.found.skipped.map(({ file }) => file) : []),
  ];
  return { logs, remarks };
}

/** Reads files that are open or in a virtual workspace. Only the editor can read them. */
async function loadLogsViaEditor(
  asked: Uri,
  files: readonly Uri[],
  forms: readonly LineForm[],
): Promise<FoundLogs | Refused> {
  const logs: Log[] = [];
  let bytes = 0;
  for (const uri of files) {
    const open = documentAt(uri)?.getText();
    bytes += open?.length ?? (await workspace.fs.stat(uri)).size;
    if (bytes > maxBytesToPlay) return refuseLarge(asked, files.length === 1 ? bytes : null);
    const [name, text] = [fileNameOf(uri), open ?? textOfBytes(await workspace.fs.readFile(uri))];
    if (looksLikeRaftLog(text, forms)) logs.push({ uri, name, content: { name, text } });
  }
  return { logs, remarks: [] };
}

async function namedLogsIn(folder: Uri): Promise<readonly Uri[]> {
  const entries = await workspace.fs.readDirectory(folder);
  return entries
    .filter(([name, type]) => (type & FileType.File) !== 0 && isNamedAsLog(name))
    .map(([name]) => Uri.joinPath(folder, name));
}

function refuseLarge(uri: Uri, bytes: number | null): Refused {
  return refuse(
    `${workspace.asRelativePath(uri)} has ${bytes === null ? `more than ${maxMegabytes}` : Math.ceil(bytes / megabyte)} MB of logs, but the panel can play at most ${maxMegabytes} MB. Choose fewer logs, or check them with raft-lab check in a terminal.`,
  );
}

function refuseUnknown(name: string, remarks: readonly string[]): Refused {
  const text = `Raft Lab recognises no Raft events in ${name}. It reads logs from MIT 6.5840, etcd, TiKV, CockroachDB, hashicorp/raft, Kafka, NATS, RabbitMQ and MongoDB.`;
  return refuse([text, ...remarks].join(" "), {
    label: "Describe My Log Format",
    command: "raftLab.teachForm",
  });
}

function documentAt(uri: Uri): TextDocument | undefined {
  return workspace.textDocuments.find((each) => each.uri.toString() === uri.toString());
}
