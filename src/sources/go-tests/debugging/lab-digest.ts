import { createHash } from "node:crypto";
import { readPackage } from "../lab/go-package.ts";
import type { GoLab } from "../lab/lab.ts";

/** A short text that changes with each edit of the student's code or of the tests. */
export async function digestOfLab(
  lab: Pick<GoLab, "folder" | "raftFolder" | "serviceFolders">,
): Promise<string> {
  const hash = createHash("sha256");
  for (const folder of new Set([lab.folder, lab.raftFolder, ...lab.serviceFolders])) {
    const { text, tests } = await readPackage(folder);
    hash.update(text).update(tests);
  }
  return hash.digest("hex").slice(0, 16);
}
