import { Location, Range, Uri, workspace } from "vscode";
import type { SourceLocation } from "../../../rules/index.ts";
import type { StudentLab } from "./labs.ts";

type CodeLocation = Pick<SourceLocation, "file" | "line"> & Partial<SourceLocation>;

/**
 * The range of a location in the student's source: the name of the function, or the code of the line.
 * Undefined if the lab has no such line. A saved run may name any path, so only Go files of the lab count.
 */
export async function toEditorLocation(
  location: CodeLocation,
  lab: StudentLab,
): Promise<Location | undefined> {
  const uri = Uri.joinPath(lab.uri, location.file);
  // Both paths are made in the same way, because the letter of a drive has two spellings.
  const [path, root] = [Uri.file(uri.fsPath).path, Uri.file(lab.root).path];
  const isOfLab = path.startsWith(`${root}/`) && path.endsWith(".go");
  const line = location.line - 1;
  const text = isOfLab ? (await linesOf(uri))[line] : undefined;
  if (text === undefined) return undefined;
  const name = location.precision === "function" ? (location.function ?? "") : "";
  const named = name === "" ? -1 : text.indexOf(`${name}(`);
  const [from, to] =
    named === -1
      ? [text.length - text.trimStart().length, text.trimEnd().length]
      : [named, named + name.length];
  return new Location(uri, new Range(line, from, line, to));
}

/** As `toEditorLocation`, for a file that was edited since. Undefined if the location's line itself has changed. */
export async function toEditorLocationAfterEdit(
  location: SourceLocation,
  lab: StudentLab,
): Promise<Location | undefined> {
  const first = await toEditorLocation({ ...location, line: 1 }, lab);
  const lines = first === undefined ? [] : await linesOf(first.uri);
  const [line] = lines
    .flatMap((text, at) => (text.trim() === location.code ? [at + 1] : []))
    .toSorted((one, other) => Math.abs(one - location.line) - Math.abs(other - location.line));
  return line === undefined ? undefined : await toEditorLocation({ ...location, line }, lab);
}

/** Go has built the file on the disk, so the numbers of lines are those of that file. */
async function linesOf(uri: Uri): Promise<readonly string[]> {
  try {
    return new TextDecoder().decode(await workspace.fs.readFile(uri)).split("\n");
  } catch {
    return [];
  }
}
