import { commands, env, l10n, ViewColumn, window, workspace, type Uri } from "vscode";
import { choose } from "../ui/notifications.ts";

/** Opens a report that was written: Markdown with its preview beside it, HTML as a page to read. */
export async function showReport(file: Uri): Promise<void> {
  if (file.path.toLowerCase().endsWith(".md")) {
    await window.showTextDocument(file, { viewColumn: ViewColumn.Active, preview: false });
    await commands.executeCommand("markdown.showPreviewToSide", file);
    return;
  }
  const name = workspace.asRelativePath(file);
  const options = { enableScripts: false, localResourceRoots: [], retainContextWhenHidden: true };
  const view = window.createWebviewPanel("raftLab.report", name, ViewColumn.Active, options);
  view.webview.html = asPreview(new TextDecoder().decode(await workspace.fs.readFile(file)));
  void offerBrowser(file);
}

async function offerBrowser(file: Uri): Promise<void> {
  const button = { label: l10n.t("Open in Browser") };
  // A browser on another machine could not read the file.
  const buttons = env.remoteName === undefined ? [button] : [];
  const text = l10n.t("To fill in and print the report, open it in a browser.");
  if ((await choose("information", text, buttons)) !== undefined) await env.openExternal(file);
}

/**
 * Removes the fields for answers and the hint about printing. Answers typed here would be lost when the
 * file opens in a browser, and VS Code cannot print.
 */
function asPreview(html: string): string {
  return html
    .replaceAll('contenteditable="true"', 'aria-readonly="true"')
    .replace(/<p class="hint">[^<]*<\/p>/, "");
}
