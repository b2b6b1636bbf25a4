import { FileType, Uri, workspace } from "vscode";

/** The folder itself, or the folder of a file. */
export async function folderAt(uri: Uri): Promise<Uri> {
  const { type } = await workspace.fs.stat(uri);
  return (type & FileType.Directory) === 0 ? Uri.joinPath(uri, "..") : uri;
}
