import { Uri, type ExtensionContext } from "vscode";
import { workspaceOrStorage } from "../../../hosts/vscode/ui/workspace-on-disk.ts";

/** The file of the lab's report. Without a workspace folder, it lies beside the lab, in our storage. */
export function labReportUri(extension: ExtensionContext): Uri {
  return Uri.joinPath(workspaceOrStorage(extension), "lab-report.html");
}
