import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isUnrecordedInRealTime, type GoLab } from "../lab/lab.ts";
import type { VirtualNotice } from "../request/search.ts";
import { patchForSingleProcess } from "./single-process-patch.ts";
import { sharedVariablesNotice } from "./package-variables.ts";

/** What a lab needs for virtual time besides the patched Go, or why it cannot have virtual time. */
export type VirtualEdition =
  | {
      readonly kind: "ready";
      /**
       * Entries that are laid over the recorder's `Replace` in the file for `go build -overlay`. Some files
       * exist only in the overlay, where `go vet` does not find them, so Go needs `-vet=off`.
       */
      readonly replaced: Readonly<Record<string, string>>;
      /** Say what differs from real time, or from the tester that we know. */
      readonly notices: readonly VirtualNotice[];
    }
  | {
      readonly kind: "unavailable";
      /** Whole sentences. */
      readonly why: string;
    };

/**
 * One scheduler must see all nodes. Until 2025 they run in the test's process anyway. The servers of 2026
 * are brought into it, so no program of the servers is built. The copies for that are written into `folder`.
 * `overlay` is the recorder's `Replace`, and `hasOtherTypes` is as in `patchForSingleProcess`.
 */
export async function virtualEditionFor(
  lab: GoLab,
  folder: string,
  overlay: Readonly<Record<string, string>> = {},
  hasOtherTypes = false,
): Promise<VirtualEdition> {
  if (lab.shape === "oneProcess") return { kind: "ready", replaced: {}, notices: [] };
  const found = await patchForSingleProcess(lab, overlay, hasOtherTypes);
  if (found.kind === "unknown") {
    return {
      kind: "unavailable",
      why: `${unknownTester(found.difference)} ${realTimeFallbackText(lab)}`,
    };
  }
  const replaced: Record<string, string> = {};
  for (const [at, [path, text]] of [...found.files].entries()) {
    const copy = join(folder, `one-process-${at}.go`);
    await writeFile(copy, text);
    replaced[path] = copy;
  }
  const notices: VirtualNotice[] = [];
  if (found.differences.length > 0) {
    const text = `${unknownTester(found.differences.join(", and "))} Everything still works, but seeds take longer.`;
    notices.push({ about: "otherTester", text });
  }
  const text = await sharedVariablesNotice(lab);
  if (text !== undefined) notices.push({ about: "packageVariables", text });
  return { kind: "ready", replaced, notices };
}

/** Says what a lab keeps without virtual time. */
export function realTimeFallbackText(lab: GoLab): string {
  const works = isUnrecordedInRealTime(lab) ? "The plain tests" : "Recording and the diagnosis";
  return `${works} still work, but virtual time, seeds and the debugger do not.`;
}

function unknownTester(difference: string): string {
  return `This tester differs from those that Raft Lab knows: ${difference}.`;
}
