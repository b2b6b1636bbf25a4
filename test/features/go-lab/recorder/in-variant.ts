import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { findGo } from "../../../../src/features/go-lab/index.ts";
import { makeReusedFolder } from "./reused-folder.ts";

/** Works in a copy of a released lab, changed by a file of `verdicts`. */
export async function inVariant<Result>(
  variant: string,
  work: (lab: { readonly folder: string; readonly go: string }) => Promise<Result>,
): Promise<Result> {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const root = await makeReusedFolder();
  try {
    await cp(join(import.meta.dirname, "../../../released/225f3d1/6-go-lab"), root, {
      recursive: true,
    });
    const changes = join(import.meta.dirname, "verdicts", `${variant}.diff`);
    await promisify(execFile)("git", ["apply", changes], { cwd: root });
    return await work({ folder: join(root, "raft"), go });
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}
