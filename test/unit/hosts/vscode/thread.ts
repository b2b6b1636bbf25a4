import type { JobName } from "../../../../src/hosts/vscode/ui/thread.ts";
import type { ThreadSpec } from "../../../../src/platform/node/index.ts";
import { workerFile } from "../../../support/entry-points.ts";

/** A job of the extension's worker. */
export function workerThread(job: JobName): ThreadSpec {
  return { module: workerFile, job };
}
