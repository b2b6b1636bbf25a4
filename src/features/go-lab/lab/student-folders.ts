import { join } from "node:path";
import { readPackage } from "./go-package.ts";
import type { GoLab } from "./lab.ts";

/** The packages that come with the lab, and in which the student writes nothing. */
const ofCourse = /^(?:labgob|labrpc|raftapi|tester1|kvtest1|models1?|porcupine|linearizability)\b/;

/** The folders of the student's packages: those of `first`, and then those that they import. */
export async function studentFoldersOf(
  lab: GoLab,
  first: readonly string[] = [lab.raftFolder, ...lab.serviceFolders],
): Promise<readonly string[]> {
  const candidates = new Set(first);
  const folders: string[] = [];
  for (const folder of candidates) {
    const { text, imports } = await readPackage(folder);
    // Without a module, an import of Go's library looks like one of the lab.
    if (text !== "") folders.push(folder);
    for (const each of studentFoldersAmong(imports, lab)) candidates.add(each);
  }
  return folders;
}

export function studentFoldersAmong(
  imports: readonly string[],
  { module, root }: GoLab,
): readonly string[] {
  const prefix = module === "" ? "" : `${module}/`;
  return imports
    .flatMap((path) => (path.startsWith(prefix) ? [path.slice(prefix.length)] : []))
    .flatMap((inside) => (ofCourse.test(inside) ? [] : [join(root, inside)]));
}
