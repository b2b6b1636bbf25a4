import { Uri, type ExtensionContext } from "vscode";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";

/** The file of the lab's report. Without a workspace folder, it lies beside the lab, in our storage. */
export function labReportOf({ storageUri, globalStorageUri }: ExtensionContext): Uri {
  const folder = workspaceOnDisk() ?? storageUri ?? globalStorageUri;
  return Uri.joinPath(Uri.file(folder.fsPath), "lab-report.html");
}
