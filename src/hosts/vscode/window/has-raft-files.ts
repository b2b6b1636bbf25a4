import { FileType, Uri, workspace, type TextDocument } from "vscode";
import { isMistakenForLog } from "../ui/document-start.ts";

/** Any project with a log or a Go file starts the extension, so the search must stay small. */
const maxFolders = 30;

/** Names that other programs hardly use. The name of a `.log` proves nothing. */
const raftNames =
  /(?:\.(?:state_machine|raft|rafttrace)|_\d{1,5}\.storage|^lab-report\.html|^raft-nodes\.jsonc|^raft-lines\.json)$/;

/** Whether a Raft file is open, or lies in a folder of the workspace or one level below. */
export async function hasRaftFiles(): Promise<boolean> {
  const roots = workspace.workspaceFolders ?? [];
  const found = await Promise.all(roots.map(({ uri }) => holdsRaftFile(uri, 1)));
  return found.includes(true) || workspace.textDocuments.some(isRaftDocument);
}

export function isRaftDocument(document: TextDocument): boolean {
  const isInWorkspace = workspace.getWorkspaceFolder(document.uri) !== undefined;
  return isInWorkspace && document.languageId.startsWith("raft-") && !isMistakenForLog(document);
}

async function holdsRaftFile(folder: Uri, levels: number): Promise<boolean> {
  const entries = await workspace.fs.readDirectory(folder).then(undefined, () => []);
  if (entries.some(([name]) => raftNames.test(name))) return true;
  if (levels === 0) return false;
  const below = entries
    .filter(([name, type]) => type === FileType.Directory && !name.startsWith("."))
    .slice(0, maxFolders)
    .map(([name]) => holdsRaftFile(Uri.joinPath(folder, name), levels - 1));
  return (await Promise.all(below)).includes(true);
}
