import type { LabLog } from "../index.ts";
import type { FileNotice } from "../../file-text/index.ts";

/** A log of another program. The notice says if the log was read only in part, or is in UTF-16. */
export interface LogReadResult {
  readonly document: LabLog;
  readonly notice: FileNotice | null;
}
