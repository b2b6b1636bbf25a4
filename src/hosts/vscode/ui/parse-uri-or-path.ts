import { Uri } from "vscode";

/** Reads a URI or a path. A single letter before a colon is a drive, not the scheme of a URI. */
export function parseUriOrPath(text: string): Uri {
  return /^[a-z][a-z\d+.-]+:/i.test(text) ? Uri.parse(text) : Uri.file(text);
}

/** The last part of a URI's path: the name of its file or folder. */
export function fileNameOf({ path }: Uri): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
