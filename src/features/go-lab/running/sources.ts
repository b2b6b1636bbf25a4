import { readdir, stat } from "node:fs/promises";
import { isAbsolute, join } from "node:path";
import type { GoLab } from "../lab/lab.ts";
import { mainFileOf, serverProgramsOf } from "../lab/server-programs.ts";
import { runGo, type TestConfig } from "./run-tests.ts";

/** The folders of all packages that Go builds, then the other files that decide what it builds. */
const listed = `{{if not .Standard}}{{.Dir}}{{range .EmbedFiles}}
{{$.Dir}}/{{.}}{{end}}{{with .Module}}
{{.GoMod}}{{end}}{{end}}`;

/** The files and folders from which Go builds the tests of a lab; undefined if Go cannot tell. */
export async function listBuildSources(
  lab: GoLab,
  config: TestConfig,
): Promise<readonly string[] | undefined> {
  let output = "";
  const list = (folder: string, ...what: readonly string[]) =>
    runGo(["list", "-deps", "-f", listed, ...what], folder, {
      ...config,
      environment: { ...config.environment, ...lab.environment },
      onOutput: (text) => void (output += text),
    });
  if ((await list(lab.folder, "-test", ".")) !== 0) return undefined;
  for (const program of await serverProgramsOf(lab)) {
    if ((await list(lab.root, mainFileOf(lab, program))) !== 0) return undefined;
  }
  // Go may also print that it downloads a package.
  return [...new Set(output.split("\n"))].filter((line) => isAbsolute(line));
}

/** A text that changes when one of the sources changes, or when a folder gets another Go file. */
export async function fingerprintSources(sources: readonly string[]): Promise<string> {
  const files = await Promise.all(sources.map((path) => filesAt(path)));
  const states = await Promise.all(files.flat().map((path) => stateOfFile(path)));
  return states.join("\n");
}

/** The Go files of a folder. The tests may write other files there. */
function filesAt(path: string): Promise<readonly string[]> {
  return readdir(path).then(
    (names) => names.filter((name) => /\.(?:go|[chs])$/.test(name)).map((name) => join(path, name)),
    () => [path],
  );
}

async function stateOfFile(path: string): Promise<string> {
  const found = await stat(path, { bigint: true }).catch(() => undefined);
  return [path, found?.ino, found?.size, found?.mtimeNs].join(" ");
}
