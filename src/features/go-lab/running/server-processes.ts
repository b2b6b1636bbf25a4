import { chmod, mkdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { GoLab } from "../lab/lab.ts";
import { mainFileOf, serverProgramsOf } from "../lab/server-programs.ts";

/** How the servers' programs are built, and how the test finds them. */
export interface ServerPrograms {
  /** The folder in which the programs will be. */
  readonly folder: string;
  /** The folder in which the test runs. */
  readonly testFolder: string;
  /** For each program, the parameters for `go build` in the folder of the module. */
  readonly builds: readonly (readonly string[])[];
  /** Parameters for `go test`. */
  readonly test: readonly string[];
}

/**
 * Since 2026 each server is a process of its own. The tester looks for the servers' programs in src/main,
 * above the folder in which the test runs. In the student's folder, that is the student's own build,
 * which may be old. So we build the programs again into `folder`, and the test runs in a folder beside it.
 */
export async function prepareServers(lab: GoLab, folder: string): Promise<ServerPrograms> {
  const testFolder = join(folder, "src", basename(lab.folder));
  const main = join(folder, "src", "main");
  await mkdir(testFolder, { recursive: true });
  await mkdir(main, { recursive: true });
  const runner = join(folder, "run-test");
  await writeFile(runner, `#!/bin/sh\ncd '${testFolder.replaceAll("'", `'\\''`)}' && exec "$@"\n`);
  await chmod(runner, 0o755);
  return {
    folder: main,
    testFolder,
    builds: (await serverProgramsOf(lab)).map((name) => [
      "-o",
      join(main, name),
      mainFileOf(lab, name),
    ]),
    test: ["-exec", `'${runner}'`],
  };
}
