import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { blankCommentsAndStrings, findClosingBracket } from "./go-source.ts";
import { parseGo, type GoSyntax } from "./go-syntax.ts";

/** The Go files of one folder. */
export interface GoPackage {
  readonly folder: string;
  /** The text of all files that end with `_test.go`. */
  readonly tests: string;
  /** The text of all other files. */
  readonly text: string;
  /** The paths that the files import. */
  readonly imports: readonly string[];
}

/** Reads a package. A folder or a file that cannot be read counts as empty. */
export async function readPackage(folder: string): Promise<GoPackage> {
  const names = await goFilesIn(folder);
  const texts = await Promise.all(names.map((name) => goFileText(join(folder, name))));
  const isTest = (at: number): boolean => names[at]?.endsWith("_test.go") === true;
  return {
    folder,
    tests: texts.filter((_, at) => isTest(at)).join("\n"),
    text: texts.filter((_, at) => !isTest(at)).join("\n"),
    imports: [...new Set(texts.flatMap(importsIn))],
  };
}

/** Parses the Go files of folders whose names are wanted, and lists them by their paths. */
export async function parseFolders(
  folders: Iterable<string>,
  isWanted: (name: string) => boolean = () => true,
): Promise<readonly (readonly [path: string, syntax: GoSyntax])[]> {
  const files: [string, GoSyntax][] = [];
  for (const folder of folders) {
    for (const name of (await goFilesIn(folder)).filter(isWanted)) {
      const path = join(folder, name);
      files.push([path, await parseGo(await goFileText(path))]);
    }
  }
  return files;
}

/** Go ignores the files whose names begin with a dot or an underscore. */
async function goFilesIn(folder: string): Promise<readonly string[]> {
  const all = await readdir(folder).catch(() => []);
  return all.filter((name) => /^[^._].*\.go$/.test(name)).toSorted();
}

/** The text of a file; empty if it cannot be read. */
export function goFileText(path: string): Promise<string> {
  return readFile(path, "utf8").catch(() => "");
}

export function importsIn(text: string): readonly string[] {
  const code = blankCommentsAndStrings(text);
  return [...code.matchAll(/^import\b[ \t]*(\(?)/gm)].flatMap(({ 0: head, 1: bracket, index }) => {
    const begin = index + "import".length;
    const end =
      bracket === ""
        ? code.indexOf("\n", begin)
        : findClosingBracket(code, index + head.length - 1);
    const list = text.slice(begin, end === -1 ? undefined : end);
    return list.split("\n").flatMap((line) => /^[\w \t.(]*"([^"]+)"/.exec(line)?.[1] ?? []);
  });
}
