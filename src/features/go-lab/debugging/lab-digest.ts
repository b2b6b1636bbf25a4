import { createHash } from "node:crypto";
import { findCorrections, noCorrections } from "../../message-checks/index.ts";
import { readPackage } from "../lab/go-package.ts";
import type { GoLab } from "../lab/lab.ts";
import { probedFoldersOf } from "../lines/probed-code.ts";

/** A short text that changes with each edit of the student's code, of the tests or of the conventions. */
export async function digestOfLab(lab: GoLab): Promise<string> {
  const hash = createHash("sha256");
  for (const folder of new Set([lab.folder, ...(await probedFoldersOf(lab))])) {
    const { text, tests } = await readPackage(folder);
    hash.update(text).update(tests);
  }
  const corrections = await findCorrections(lab.folder);
  if (corrections !== noCorrections) {
    hash.update(JSON.stringify({ ...corrections, methods: [...corrections.methods] }));
  }
  return hash.digest("hex").slice(0, 16);
}
