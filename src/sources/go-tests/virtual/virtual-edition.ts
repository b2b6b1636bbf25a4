import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { GoLab } from "../lab/lab.ts";
import { inOneProcess } from "./one-process.ts";
import { sharedVariablesNotice } from "./package-variables.ts";

/** What a lab needs for virtual time besides the patched Go, or why it cannot have virtual time. */
export type VirtualEdition =
  | {
      readonly kind: "ready";
      /**
       * More entries for `Replace` in the file for `go build -overlay`. The recorder patches none of these
       * files. Some exist only in the overlay, where `go vet` does not find them, so Go needs `-vet=off`.
       */
      readonly replaced: Readonly<Record<string, string>>;
      /** Tells the user how the student's code may behave otherwise than in real time. */
      readonly notices: readonly string[];
    }
  | {
      readonly kind: "unavailable";
      /** One sentence. */
      readonly why: string;
    };

/**
 * One scheduler must see all nodes. Until 2025 they run in the test's process anyway. The servers of 2026
 * are brought into it, so no program of the servers is built. The copies for that are written into `folder`.
 */
export async function virtualEditionFor(lab: GoLab, folder: string): Promise<VirtualEdition> {
  if (lab.shape === "oneProcess") return { kind: "ready", replaced: {}, notices: [] };
  const files = await inOneProcess(lab);
  if (typeof files === "string") return { kind: "unavailable", why: files };
  const replaced: Record<string, string> = {};
  for (const [at, [path, text]] of [...files].entries()) {
    const copy = join(folder, `one-process-${at}.go`);
    await writeFile(copy, text);
    replaced[path] = copy;
  }
  const notice = await sharedVariablesNotice(lab);
  return { kind: "ready", replaced, notices: notice === undefined ? [] : [notice] };
}
