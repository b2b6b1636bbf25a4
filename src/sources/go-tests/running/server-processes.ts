import { chmod, mkdir, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { GoLab } from "../lab/lab.ts";

/** How the servers' program is built, and how the test finds it. */
export interface ServerProgram {
  /** Where the program will be. */
  readonly path: string;
  /** The folder in which the test runs. */
  readonly testFolder: string;
  /** Parameters for `go build`, in the folder of the module. */
  readonly build: readonly string[];
  /** Parameters for `go test`. */
  readonly test: readonly string[];
}

/**
 * Since 2026 each server is a process of its own. The tester looks for the servers' program in src/main,
 * above the folder in which the test runs. In the student's folder, that is the student's own build,
 * which may be old. So we build the program again into `folder`, and the test runs in a folder beside it.
 */
export async function prepareServers(lab: GoLab, folder: string): Promise<ServerProgram> {
  const testFolder = join(folder, "src", basename(lab.folder));
  const path = join(folder, "src", "main", "raft1d");
  await mkdir(testFolder, { recursive: true });
  await mkdir(dirname(path), { recursive: true });
  const runner = join(folder, "run-test");
  await writeFile(runner, `#!/bin/sh\ncd '${testFolder.replaceAll("'", `'\\''`)}' && exec "$@"\n`);
  await chmod(runner, 0o755);
  return {
    path,
    testFolder,
    build: ["-o", path, join(lab.root, "main", "raft1d.go")],
    test: ["-exec", `'${runner}'`],
  };
}
