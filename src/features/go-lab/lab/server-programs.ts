import { readdir } from "node:fs/promises";
import { join, posix, relative, sep } from "node:path";
import { goFileText, importsIn, readPackage } from "./go-package.ts";
import type { GoLab } from "./lab.ts";
import { studentFoldersAmong, studentFoldersOf } from "./student-folders.ts";

/**
 * The programs of the servers that the lab's tests start, such as `kvraft1d` for main/kvraft1d.go. The tests
 * name a program, or it imports their package. We leave the others alone: a later lab may not build yet.
 */
export async function serverProgramsOf(lab: GoLab): Promise<readonly string[]> {
  if (lab.shape === "oneProcess") return [];
  const { text, tests } = await readPackage(lab.folder);
  const own = `"${posix.join(lab.module, ...relative(lab.root, lab.folder).split(sep))}"`;
  const programs: string[] = [];
  for (const file of (await readdir(join(lab.root, "main"))).toSorted()) {
    if (!file.endsWith("d.go")) continue;
    const name = file.slice(0, -".go".length);
    const isNamed = (text + tests).includes(`"${name}"`);
    if (isNamed || (await goFileText(mainFileOf(lab, name))).includes(own)) programs.push(name);
  }
  return programs;
}

/** The folders of the student's packages from which these programs are built. */
export async function serverFoldersOf(lab: GoLab): Promise<readonly string[]> {
  const programs = await serverProgramsOf(lab);
  const texts = await Promise.all(programs.map((name) => goFileText(mainFileOf(lab, name))));
  return await studentFoldersOf(lab, studentFoldersAmong(texts.flatMap(importsIn), lab));
}

export function mainFileOf({ root }: GoLab, program: string): string {
  return join(root, "main", `${program}.go`);
}
