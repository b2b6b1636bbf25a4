import { Uri } from "vscode";

/** Reads a URI or a path. A single letter before a colon is a drive, not the scheme of a URI. */
export function uriOf(text: string): Uri {
  return /^[a-z][a-z\d+.-]+:/i.test(text) ? Uri.parse(text) : Uri.file(text);
}
