import { join } from "node:path";
import type { JobName } from "../../../../src/hosts/vscode/ui/thread.ts";
import type { ThreadSpec } from "../../../../src/platform/node/index.ts";

/** A job of the extension's worker, run from its sources. */
export function sourceThread(job: JobName): ThreadSpec {
  return { module: join(import.meta.dirname, "../../../../src/hosts/vscode/worker.ts"), job };
}
