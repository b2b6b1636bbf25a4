import type { LabLog } from "../../other-logs/index.ts";
import type { FileNotice } from "./notice.ts";

/** A log of another program. The notice says if the log was read only in part, or is in UTF-16. */
export interface LogReadResult {
  readonly document: LabLog;
  readonly notice: FileNotice | null;
}
