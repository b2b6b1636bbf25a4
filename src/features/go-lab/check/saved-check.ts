import { createHash } from "node:crypto";
import { readFile, realpath } from "node:fs/promises";
import { join } from "node:path";
import { isNotFoundError, withFileLock, writeAtomically } from "../../../platform/node/index.ts";
import type { LabCheck } from "../lab-check/index.ts";
import { userCacheFolder } from "../virtual/index.ts";
import { decodeCheck } from "./check-schema.ts";

/** The last check of the lab in this folder; undefined if there is none, or if it cannot be read. */
export async function loadSavedCheck(folder: string): Promise<LabCheck | undefined> {
  try {
    return decodeCheck(await jsonAt(await pathFor(folder)));
  } catch {
    return undefined;
  }
}

export type SaveCheckResult =
  | { readonly kind: "kept"; readonly check: LabCheck }
  /** `declined`: the change has answered undefined. */
  | { readonly kind: "declined" | "unwritable" };

/** Changes the check in the user's cache. The terminal and VS Code may both do so at the same time. */
export async function updateSavedCheck(
  folder: string,
  change: (saved: LabCheck | undefined) => LabCheck | undefined,
): Promise<SaveCheckResult> {
  try {
    const path = await pathFor(folder);
    return await withFileLock(path, async (): Promise<SaveCheckResult> => {
      const saved = decodeCheck(await jsonAt(path));
      const check = change(saved);
      if (check === undefined) return { kind: "declined" };
      if (check !== saved) await writeAtomically(path, JSON.stringify(check), "user");
      return { kind: "kept", check };
    });
  } catch {
    return { kind: "unwritable" };
  }
}

/** Undefined if the file is missing or damaged. */
async function jsonAt(path: string): Promise<unknown> {
  try {
    return JSON.parse(await readFile(path, "utf8"));
  } catch (error) {
    if (error instanceof SyntaxError || isNotFoundError(error)) return undefined;
    throw error;
  }
}

async function pathFor(folder: string): Promise<string> {
  const name = createHash("sha256")
    .update(await realpath(folder))
    .digest("hex");
  return join(await userCacheFolder("checks", process.env), `${name.slice(0, 32)}.json`);
}
