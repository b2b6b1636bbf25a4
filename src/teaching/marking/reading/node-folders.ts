import { isMembersFile, nodeOf } from "../../../sources/files/index.ts";
import { folderOf, nameOf, type HeldFile } from "./held-file.ts";

export interface NodeFolder {
  readonly path: string;
  readonly files: readonly HeldFile[];
}

/**
 * The folders that hold node files. The folder with the most node files comes first. If numbers are equal,
 * the folder that lies less deep comes first, and then the larger one.
 */
export function foldersWithNodes(files: readonly HeldFile[]): readonly NodeFolder[] {
  const isOfNode = (name: string) => nodeOf(name) !== null;
  const found = foldersBy(files, (name) => isOfNode(name) || isMembersFile(name));
  return found.filter((folder) => folder.files.some((file) => isOfNode(nameOf(file))));
}

/** The folders with any logs. Students who write their own Raft program may give its logs any name. */
export function foldersWithLogs(files: readonly HeldFile[]): readonly NodeFolder[] {
  return foldersBy(files, (name) => /\.(?:log|out)$/i.test(name));
}

function foldersBy(
  files: readonly HeldFile[],
  isWanted: (name: string) => boolean,
): readonly NodeFolder[] {
  const folders = new Map<string, HeldFile[]>();
  for (const file of files) {
    const name = nameOf(file);
    if (!isWanted(name)) continue;
    const folder = folderOf(file);
    const held = folders.get(folder) ?? [];
    folders.set(folder, held);
    held.push(file);
  }
  const countOf = (folder: NodeFolder) =>
    folder.files.filter((file) => nodeOf(nameOf(file)) !== null).length;
  const bytesOf = (folder: NodeFolder) => folder.files.reduce((sum, { bytes }) => sum + bytes, 0);
  const depthOf = (folder: NodeFolder) => (folder.path === "" ? 0 : folder.path.split("/").length);
  return Array.from(folders, ([path, held]) => ({ path, files: held })).toSorted(
    (one, other) =>
      countOf(other) - countOf(one) ||
      depthOf(one) - depthOf(other) ||
      bytesOf(other) - bytesOf(one),
  );
}
