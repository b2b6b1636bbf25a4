import { posix } from "node:path";
import { shortLinesOf, type ProjectFile } from "./project-files.ts";

/**
 * The variables that Docker Compose gives to a node, as far as its code names them. A gateway has some of the
 * same names with other values, so the first service that sets most of them counts.
 */
export function findComposeVariables(
  code: readonly ProjectFile[],
  files: readonly ProjectFile[],
): ReadonlyMap<string, string> {
  const names = new Set(code.flatMap(({ text }) => text.match(/\b[A-Z][A-Z\d_]+/g) ?? []));
  const environments = files
    .filter(isComposeFile)
    .flatMap(({ text }) => environmentsIn(text))
    .map((variables) => variables.filter(([name]) => names.has(name)));
  return new Map(environments.toSorted((a, b) => b.length - a.length)[0]);
}

/** Whether Docker Compose tells the nodes apart by variables, and gives no service a command of its own. */
export function isConfiguredByVariables(
  code: readonly ProjectFile[],
  files: readonly ProjectFile[],
): boolean {
  const hasCommands = files.filter(isComposeFile).some(({ text }) => text.includes("command:"));
  return !hasCommands && findComposeVariables(code, files).size > 1;
}

function isComposeFile({ path }: ProjectFile): boolean {
  return /^(?:docker-)?compose\b/i.test(posix.basename(path));
}

/** The variables under each `environment:`, which is a list or a map. */
function environmentsIn(text: string): readonly (readonly (readonly [string, string])[])[] {
  const environments: (readonly [string, string])[][] = [];
  let current: (readonly [string, string])[] | undefined;
  for (const line of shortLinesOf(text).map((each) => each.trim())) {
    const [, name, value = ""] =
      /^(?:- ["']?)?([A-Z][A-Z\d_]+)(?:=|: +)["']?([^"'\s$]*)/.exec(line) ?? [];
    if (line.startsWith("environment:")) environments.push((current = []));
    else if (name !== undefined && value !== "") current?.push([name, value]);
    else if (/^[a-z]/.test(line)) current = undefined;
  }
  return environments;
}
