import { commands, env, Uri, workspace, type ExtensionContext } from "vscode";
import { withoutAppendix } from "../../report/index.ts";
import { findBrowser, printPdf, sanitizeReportPage } from "../../report/node/index.ts";
import { pickOne } from "../../../../hosts/vscode/ui/ask.ts";
import { notify, notifyWithButtons, refuse } from "../../../../hosts/vscode/ui/notifications.ts";
import { withProgress } from "../../../../hosts/vscode/ui/progress.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { openInBrowser } from "./node/open-in-browser.ts";
import type { PrintCopies } from "./node/print-copies.ts";

// Turns a report into what a student hands in, and brings that to the student's own computer.

/** Lets the editor's page save a file. In a remote window, only that page runs on the user's computer. */
export type Download = (name: string, bytes: Uint8Array) => void;

interface OpenReport {
  readonly uri: Uri;
  readonly download: Download;
  readonly extension: ExtensionContext;
  readonly printCopies: PrintCopies;
}

/** Asks whether to print the appendix, if there is one. Returns the HTML to print, or undefined if the user cancels. */
export async function pickPartToPrint(html: string): Promise<string | undefined> {
  const main = withoutAppendix(html);
  if (main === html) return html;
  const picked = await pickOne({
    title: "Lab Report",
    placeholder: "Choose what to print",
    active: undefined,
    items: [
      {
        label: "Main part",
        detail: "Your answers, the elections, the entries and the nodes' files",
        html: main,
      },
      {
        label: "Main part and appendix",
        detail: "Also the details, such as more of the nodes' output",
        html,
      },
    ],
  });
  return picked?.html;
}

/** Prints the report to a PDF beside it. If that fails, offers to print it in the user's own browser. */
export async function savePdf(
  html: string,
  report: OpenReport,
  onSaved: () => void,
): Promise<void> {
  const browser = await findBrowser();
  if (browser === undefined) return await printInBrowser(html, report);
  const out = Uri.joinPath(report.uri, "..", `${stemOf(report.uri)}.pdf`);
  const name = fileNameOf(out);
  const printed = await withProgress(`Saving ${name}`, (signal) =>
    printPdf(html, out.fsPath, { browser, signal }).catch((error: unknown) => {
      if (signal.aborted) return undefined;
      throw error;
    }),
  );
  if (printed === undefined) return;
  const isRemote = env.remoteName !== undefined;
  if (printed.kind === "notWritten") {
    refuse(`${name} cannot be written: ${printed.reason}.`);
  } else if (printed.kind === "notPrinted") {
    const label = isRemote ? "Download to Print" : "Open in Browser to Print";
    const text = `The PDF was not saved. ${printed.reason}`;
    if ((await notifyWithButtons("warning", text, [{ label }])) !== undefined)
      await printInBrowser(html, report);
  } else {
    onSaved();
    notifyOfBackup(printed.keptAs);
    const reveal = () => revealOrDownloadFile(out, report.download);
    const buttons = isRemote
      ? [{ label: "Download", press: reveal }]
      : [
          { label: "Open", press: () => openInBrowser(out) },
          { label: "Show File", press: reveal },
        ];
    const text = `The PDF is saved as ${workspace.asRelativePath(out)}.`;
    await (await notifyWithButtons("information", text, buttons))?.press();
  }
}

/** Gives the user's own browser the harmless part of the report, because the file may be somebody else's. */
export async function printInBrowser(html: string, report: OpenReport): Promise<void> {
  const name = `print-${stemOf(report.uri)}.html`;
  const page = Buffer.from(sanitizeReportPage(html));
  if (env.remoteName !== undefined) return report.download(name, page);
  const folder = Uri.joinPath(report.uri, "..").fsPath;
  const fallback = Uri.joinPath(report.extension.globalStorageUri, "print").fsPath;
  await openInBrowser(Uri.file(await report.printCopies.write(name, page, folder, fallback)));
}

/** Shows a file in its folder, or downloads it if that folder is on another computer. */
export async function revealOrDownloadFile(file: Uri, download: Download): Promise<void> {
  if (env.remoteName === undefined) await commands.executeCommand("revealFileInOS", file);
  else download(fileNameOf(file), await workspace.fs.readFile(file));
}

export function notifyOfBackup(keptAs: string | null): void {
  if (keptAs === null) return;
  // A notification shows only its first line until it is expanded, so the name comes first.
  const text = `${fileNameOf(Uri.file(keptAs))} is a copy of the old file. It may contain work that the new one lacks.`;
  notify("information", text, []);
}

function stemOf(file: Uri): string {
  return fileNameOf(file).replace(/\.html?$/i, "");
}
