import { fileURLToPath } from "node:url";
import { fileKindOfName, findNodeInPath } from "../../sources/file-text/index.ts";

/** The folder of a document, and the document's file name in that folder. */
export interface DocumentPath {
  /** The folder's URI, without a slash at its end. Documents with the same folder are checked together. */
  readonly folder: string;
  readonly file: string;
}

/** An unsaved document has no neighbouring files, so its own URI serves as its folder. */
export function splitDocumentUri(uri: string): DocumentPath {
  const slash = uri.lastIndexOf("/");
  const file = decoded(uri.slice(Math.max(slash, uri.indexOf(":")) + 1));
  const isAlone = slash === -1 || uri.startsWith("untitled:");
  return { folder: isAlone ? uri : uri.slice(0, slash), file };
}

/** A log in the folder of its node belongs to the folder that holds all nodes. Its `file` then has slashes. */
export function splitLogUri(uri: string): DocumentPath {
  const path = splitDocumentUri(uri);
  if (fileKindOfName(path.file) === "log") return path;
  return pathsFromAbove(uri, findNodeInPath(decoded(uri))?.depth ?? 0).at(-1) ?? path;
}

/** True if both name the same file, perhaps from different folders. */
export function isSameDocument(one: DocumentPath, other: DocumentPath): boolean {
  return `${decoded(one.folder)}/${one.file}` === `${decoded(other.folder)}/${other.file}`;
}

/** The document as it is named from each of the folders above its own, the nearest first. */
export function pathsFromAbove(uri: string, count: number): readonly DocumentPath[] {
  let path = splitDocumentUri(uri);
  return Array.from({ length: count }, () => {
    const above = splitDocumentUri(path.folder);
    return (path = { folder: above.folder, file: `${above.file}/${path.file}` });
  });
}

export function folderUri(uri: string): string {
  return uri.endsWith("/") ? uri.slice(0, -1) : uri;
}

/** `file` has slashes if it lies in a folder below. */
export function fileUriInFolder(folder: string, file: string): string {
  return `${folder}/${file.split("/").map(encodeURIComponent).join("/")}`;
}

/** The folder's path on disk; null if the folder is not on disk. */
export function folderPathOnDisk(folder: string): string | null {
  if (!folder.startsWith("file:")) return null;
  try {
    return fileURLToPath(`${folder}/`);
  } catch {
    return null;
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // The text contains a plain percent sign, so it was not URI-encoded.
    return text;
  }
}
