import { Uri, workspace, type Disposable, type TextDocument } from "vscode";

/**
 * Calls `found` when a Go file of a student's lab is open. Other Go programs load nothing more, so they do
 * not slow down VS Code.
 */
export function watchStudentLabs(found: () => Promise<void>): Disposable {
  let isFound = false;
  const see = async (document: TextDocument): Promise<void> => {
    if (isFound || !(await isOfLab(document))) return;
    isFound = true;
    await found();
  };
  for (const document of workspace.textDocuments) void see(document);
  return workspace.onDidOpenTextDocument((document) => void see(document));
}

/** Every edition of the lab keeps its network beside the packages that use it. */
async function isOfLab({ languageId, uri }: TextDocument): Promise<boolean> {
  if (languageId !== "go" || uri.scheme !== "file") return false;
  const root = uri.path.includes("/kvraft1/rsm/") ? "../../.." : "../..";
  return await workspace.fs.stat(Uri.joinPath(uri, root, "labrpc/labrpc.go")).then(
    () => true,
    () => false,
  );
}
