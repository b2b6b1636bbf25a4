import {
  commands,
  env,
  RelativePattern,
  Uri,
  workspace,
  type Disposable,
  type ViewColumn,
  type WebviewPanel,
} from "vscode";
import { textOfBytes } from "../../../../platform/index.ts";
import { unreachable } from "../../../../raft/index.ts";
import { embeddedFiles, embedLimits, isEmbeddedRun } from "../../../../sources/saved/index.ts";
import { fieldsIn } from "../../report/index.ts";
import {
  clusterIdInReport,
  describeWriteError,
  findBrowser,
  ReportFile,
  reportStyles,
  sanitizeReportBody,
} from "../../report/node/index.ts";
import {
  decodeReportRequest,
  unknownHandIn,
  type ReportAction,
  type ReportPageRequest,
  type ReportUpdate,
  type ShownHandIn,
} from "../../pages/report/index.ts";
import type { CommandId } from "../../../../hosts/vscode/ui/command-table.ts";
import { notify } from "../../../../hosts/vscode/ui/notifications.ts";
import { onPageRequest, postToPage, showPage } from "../../../../hosts/vscode/ui/show-page.ts";
import { labReportUri } from "../lab-report.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import {
  pickPartToPrint,
  printInBrowser,
  revealOrDownloadFile,
  savePdf,
  type Download,
} from "./export-report.ts";
import type { PrintCopies } from "./node/print-copies.ts";

/** What was typed is saved at most this much later. So a large report is not written for every key. */
const saveMillis = 250;

/** What an editor needs of the checklist. */
export interface LabOfReport {
  /** The cluster in the folder of the nodes. */
  readonly cluster: string | undefined;
  /** Checks the lab again, because a report may have come into sight, or has changed. */
  refresh(): void;
  openMissingStep(): Promise<void>;
}

/** One report in its editor: the name and the answers are typed in place, and saved at once. */
export class ReportEditor {
  readonly uri: Uri;
  readonly #tab: WebviewPanel;
  readonly #context: WindowContext;
  readonly #printCopies: PrintCopies;
  /** Undefined if the report is not on disk, such as an old version from git. It can then only be read. */
  readonly #file: ReportFile | undefined;
  readonly #watcher: Disposable | undefined;
  #hasBrowser = false;
  #isClosed = false;
  #handIn: ShownHandIn | undefined;
  /** The cluster that the shown report is about. */
  #cluster: string | undefined;
  readonly #lab: LabOfReport;
  /** The number of the page's last change, and of the last one that the file has. */
  #turns = { typed: 0, saved: 0 };
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    uri: Uri,
    tab: WebviewPanel,
    context: WindowContext,
    printCopies: PrintCopies,
    lab: LabOfReport,
  ) {
    this.#lab = lab;
    this.uri = uri;
    this.#tab = tab;
    this.#context = context;
    this.#printCopies = printCopies;
    if (uri.scheme === "file") {
      this.#file = new ReportFile(uri.fsPath, (html) => this.#draw(html));
      this.#watcher = watch(uri, () => void this.#save());
    }
    onPageRequest(tab.webview, context.channel, decodeReportRequest, (request) =>
      this.#do(request),
    );
    showPage(tab.webview, context.extension.extensionUri, {
      name: "report",
      title: fileNameOf(uri),
      hasEmbeddedPictures: true,
    });
  }

  get column(): ViewColumn | undefined {
    return this.#isClosed ? undefined : this.#tab.viewColumn;
  }

  get isVisible(): boolean {
    return !this.#isClosed && this.#tab.visible;
  }

  showHandIn(handIn: ShownHandIn): void {
    this.#handIn = handIn;
    this.#post(handIn);
  }

  async replace<Result>(write: () => Promise<Result>): Promise<Result> {
    const result = await (this.#file?.replace(write) ?? write());
    await this.#save();
    return result;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#watcher?.dispose();
    await this.#save();
  }

  async #do(request: ReportPageRequest): Promise<void> {
    switch (request.kind) {
      case "ready":
        return await this.#begin();
      case "typed":
        // A draft has no cluster of its own.
        this.#file?.type(request.key, request.text, this.#cluster ?? this.#lab.cluster);
        this.#turns.typed = request.turn;
        this.#timer ??= setTimeout(() => void this.#save(), saveMillis);
        return;
      case "pressed":
        return await this.#press(request.action);
      default:
        return unreachable(request);
    }
  }

  async #begin(): Promise<void> {
    // A page that is loaded again counts its changes from the start.
    if (this.#turns.typed > 0) await this.#save();
    this.#turns = { typed: 0, saved: 0 };
    if (this.#handIn !== undefined) this.#post(this.#handIn);
    const { size } = await workspace.fs.stat(this.uri);
    const html =
      size > embedLimits.fileBytes ? "" : textOfBytes(await workspace.fs.readFile(this.uri));
    if (fieldsIn(html).length === 0) return await this.#giveWay();
    this.#hasBrowser = (await findBrowser()) !== undefined;
    if (this.#file === undefined) return await this.#draw(html);
    await this.#file.readAnew();
  }

  /** Somebody else's page has the name of a report. It opens as any other HTML file does. */
  async #giveWay(): Promise<void> {
    if (this.#file === undefined) {
      // This may be one side of a comparison. If this tab closed, the whole comparison would close.
      this.#tab.webview.html = "This is not a report that Raft Lab has written.";
      return;
    }
    await commands.executeCommand("vscode.openWith", this.uri, "default", this.column);
    this.#tab.dispose();
  }

  /** Saves what was typed, and shows what others have changed in the file. */
  async #save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const turns = this.#turns;
    const { typed } = turns;
    try {
      await this.#file?.save();
      if (typed > turns.saved) {
        this.#post({ kind: "saved", turn: typed });
        this.#lab.refresh();
      }
      turns.saved = Math.max(turns.saved, typed);
    } catch (error) {
      // While another program writes the file, it may be unreadable. That matters only if we have changes.
      if (typed === turns.saved) return;
      const why = describeWriteError(error);
      const text = `Your latest changes are not saved in ${fileNameOf(this.uri)}: ${why}.`;
      if (this.#isClosed) notify("error", text, []);
      else this.#post({ kind: "notSaved", text });
    }
  }

  async #draw(html: string): Promise<void> {
    const embedded = embeddedFiles(Buffer.from(html));
    const cluster = await clusterIdInReport(embedded);
    // What the list has said about the report of an earlier cluster is not true of this one.
    if (this.#cluster !== undefined && cluster !== this.#cluster && this.#handIn !== undefined) {
      this.showHandIn(unknownHandIn);
      this.#lab.refresh();
    }
    this.#cluster = cluster;
    this.#post({
      kind: "report",
      body: sanitizeReportBody(html),
      styles: reportStyles,
      fields: fieldsIn(html).map(({ kind, label, repeats, text }) => {
        return { key: { kind, label, repeats }, text };
      }),
      actions: this.#actions(embedded.some(isEmbeddedRun)),
      isReadOnly: this.#file === undefined,
      carries: embedded.length > 0,
    });
  }

  #actions(hasRun: boolean): ReportAction[] {
    if (this.#file === undefined) return [];
    const isRemote = env.remoteName !== undefined;
    // Any other report is about another run, perhaps another person's, which an update would replace.
    const isOfLab = this.uri.fsPath === labReportUri(this.#context.extension).fsPath;
    return [
      ...(isOfLab ? (["anew"] as const) : []),
      this.#hasBrowser ? "pdf" : isRemote ? "downloadPage" : "openPage",
      isRemote ? "downloadFile" : "showFile",
      ...(hasRun ? (["run"] as const) : []),
      ...(isOfLab ? (["other"] as const) : []),
    ];
  }

  async #press(action: ReportAction): Promise<void> {
    const file = this.#file;
    if (file === undefined) return;
    const { uri } = this;
    const run = (id: CommandId, argument: unknown) => commands.executeCommand<void>(id, argument);
    const download: Download = (name, bytes) => {
      this.#post({ kind: "download", name, base64: Buffer.from(bytes).toString("base64") });
    };
    const report = {
      uri,
      download,
      extension: this.#context.extension,
      printCopies: this.#printCopies,
    };
    switch (action) {
      case "pdf":
      case "openPage":
      case "downloadPage": {
        const html = await pickPartToPrint(await file.save());
        if (html === undefined) return;
        if (action !== "pdf") return await printInBrowser(html, report);
        return await savePdf(html, report, () => this.#lab.refresh());
      }
      case "showFile":
      case "downloadFile":
        await file.save();
        return await revealOrDownloadFile(uri, download);
      case "anew":
        return await run("raftLab.writeReport", { lab: true });
      case "other":
        return await run("raftLab.writeReport", { lab: false });
      case "step":
        return await this.#lab.openMissingStep();
      case "run":
        return await run("raftLab.openRun", uri);
      default:
        return unreachable(action);
    }
  }

  #post(update: ReportUpdate): void {
    if (!this.#isClosed) void postToPage(this.#tab, update);
  }
}

function watch(file: Uri, changed: () => void): Disposable {
  // The name of the file could be taken for a pattern, so we watch its whole folder.
  const watcher = workspace.createFileSystemWatcher(
    new RelativePattern(Uri.joinPath(file, ".."), "*"),
  );
  const look = ({ fsPath }: Uri): void => (fsPath === file.fsPath ? changed() : undefined);
  watcher.onDidChange(look);
  watcher.onDidCreate(look);
  return watcher;
}
