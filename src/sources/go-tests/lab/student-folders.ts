import { join } from "node:path";
import { readPackage } from "./go-package.ts";
import type { GoLab } from "./lab.ts";

/** The packages that come with the lab, and in which the student writes nothing. */
const ofCourse = /^(?:labgob|labrpc|raftapi|tester1|kvtest1|models1?|porcupine|linearizability)\b/;

/** The folders of the student's packages that the tests use: first Raft, then the service, then the others. */
export async function studentFoldersOf(
  lab: Pick<GoLab, "module" | "raftFolder" | "root" | "serviceFolders">,
): Promise<readonly string[]> {
  const prefix = lab.module === "" ? "" : `${lab.module}/`;
  const candidates = new Set([lab.raftFolder, ...lab.serviceFolders]);
  const folders: string[] = [];
  for (const folder of candidates) {
    const { text, imports } = await readPackage(folder);
    // Without a module, an import of Go's library looks like one of the lab.
    if (text !== "") folders.push(folder);
    for (const path of imports.filter((each) => each.startsWith(prefix))) {
      const inside = path.slice(prefix.length);
      if (!ofCourse.test(inside)) candidates.add(join(lab.root, inside));
    }
  }
  return folders;
}
