import type { FormattedLabResult } from "../../wording/index.ts";

/** All that the page shows. The host has formatted it. */
export interface LabResultUpdate {
  /** The URI of the lab's folder. The page keeps it, so that it shows the same lab after a reload. */
  readonly folder: string;
  readonly name: string;
  /** Null until the first check has built the tests. */
  readonly result: FormattedLabResult | null;
  readonly isOld: boolean;
  /** Says that the result is old, or how far the check is; empty if there is nothing to say. */
  readonly status: string;
  readonly isRunning: boolean;
  /** What Go has said if it could not build the tests; otherwise empty. */
  readonly output: string;
  readonly buttons: readonly LabResultButton[];
  readonly labels: Readonly<Record<"debug" | "show", string>>;
}

export interface LabResultButton {
  readonly action: "own" | "race" | "real" | "stop";
  readonly label: string;
  readonly isPrimary: boolean;
}
