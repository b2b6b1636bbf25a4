import { readdir, writeFile } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { goFileText } from "../lab/go-package.ts";
import { parseGo } from "../lab/go-syntax.ts";
import type { GoLab } from "../lab/lab.ts";
import { studentFoldersOf } from "../lab/student-folders.ts";
import type { ProbedStatement } from "./probed-statement.ts";
import { withProbes } from "./probes.ts";

/** The student's code with probes, which sleep until `RAFTLAB_INSIGHT=1` wakes them. */
export interface ProbedCode {
  /** Entries for `Replace`, to be laid over all others. */
  readonly replaced: Readonly<Record<string, string>>;
  readonly statements: readonly ProbedStatement[];
  /** Says which files have no probes, in one sentence for each. */
  readonly missing: readonly string[];
}

/** `overlay` is the `Replace` that has the code of the probes. The copies are written into `folder`. */
export async function probedCode(
  lab: GoLab,
  overlay: Readonly<Record<string, string>>,
  folder: string,
): Promise<ProbedCode> {
  const replaced: Record<string, string> = {};
  const statements: ProbedStatement[] = [];
  const missing: string[] = [];
  for (const own of await probedFoldersOf(lab)) {
    const names = (await readdir(own)).filter((name) => /^[^._].*\.go$/.test(name));
    for (const name of names.toSorted()) {
      const path = join(own, name);
      const text = await goFileText(overlay[path] ?? path);
      if (comesWithLab(name, text)) continue;
      const file = relative(lab.folder, path).replaceAll(sep, "/");
      const { root, hasErrors } = await parseGo(text);
      if (hasErrors) {
        missing.push(`The lines that ran in ${file} are not recorded: Raft Lab cannot parse it.`);
        continue;
      }
      const isOfRaft = own === lab.raftFolder;
      const probed = withProbes(root, { text, file, module: lab.module, isOfRaft }, statements);
      if (probed === undefined) continue;
      replaced[path] = join(folder, `probed-${Object.keys(replaced).length}.go`);
      await writeFile(replaced[path], probed);
    }
  }
  return { replaced, statements, missing };
}

/** In a lab on top of Raft, the service and its clerk get probes, too. */
export async function probedFoldersOf(lab: GoLab): Promise<readonly string[]> {
  return lab.folder === lab.raftFolder ? [lab.folder] : await studentFoldersOf(lab);
}

/** The tester's files lie among the student's. `rfsrv` is its service on top of Raft since 2025. */
function comesWithLab(name: string, text: string): boolean {
  if (name.endsWith("_test.go") || name === "persister.go") return true;
  return name !== "raft.go" && /\*testing\.T\b|\*rfsrv\)/.test(text);
}
