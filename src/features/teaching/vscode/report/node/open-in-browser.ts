import { spawn } from "node:child_process";
import { once } from "node:events";
import { win32 } from "node:path";
import { env, type Uri } from "vscode";

/**
 * Opens an HTML file in the user's own browser, or a PDF in their viewer.
 *
 * VS Code hands Windows the file's URL, in which Windows cannot decode letters outside ASCII
 * (microsoft/vscode 88273). A user's folder often has such a letter, so Explorer then gets the path itself.
 */
export async function openInBrowser(file: Uri, platform = process.platform): Promise<void> {
  if (platform === "win32" && /\P{ASCII}/u.test(file.fsPath)) await openWithExplorer(file.fsPath);
  else await env.openExternal(file);
}

async function openWithExplorer(path: string): Promise<void> {
  const explorer = win32.join(process.env["SystemRoot"] ?? "C:\\Windows", "explorer.exe");
  // Without quotation marks, Explorer splits the path at a comma. No path of Windows contains such a mark.
  const child = spawn(explorer, [`"${path}"`], {
    windowsVerbatimArguments: true,
    detached: true,
    stdio: "ignore",
  });
  child.unref();
  await once(child, "spawn");
}
