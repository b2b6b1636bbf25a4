import { findNodeInPath, nodeOfFileName, sanitizeForDisplay } from "../../file-text/index.ts";

/** What sentences call the node that has written this file. */
export function nodeNameOf(file: string): string {
  return nodeOfFileName(file) ?? findNodeInPath(file)?.name ?? withoutEnding(file);
}

/** The same for a file that is printed in a terminal. An address tells the node, so its folder is only in the way. */
export function nodeNameOfPart(path: string): string {
  const name = /_\d{1,5}\.[a-z_]{3,13}$/.test(path) ? (path.split(/[\\/]/).at(-1) ?? path) : path;
  return sanitizeForDisplay(nodeNameOf(name));
}

export function withoutEnding(file: string): string {
  return file.replace(/(?<=.)\.[a-z]\w{0,19}$/i, "");
}
