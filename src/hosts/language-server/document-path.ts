import { fileURLToPath } from "node:url";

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
