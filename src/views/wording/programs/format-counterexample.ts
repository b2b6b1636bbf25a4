import { unreachable } from "../../../raft/index.ts";
import { isOnlyFailure, type Cause, type Diagnosis, type Violation } from "../../../rules/index.ts";
import { alignColumns } from "../align-columns.ts";
import {
  formatCauseLocation,
  locationLine,
  type FormattedLocation,
} from "./format-cause-location.ts";
import { formatLogs, type FormattedLogs } from "./format-logs.ts";

/** The steps to a failure of a short test, as every host shows them. */
export interface FormattedCounterexample {
  readonly title: string;
  readonly steps: readonly FormattedStep[];
  readonly logs: FormattedLogs | null;
}

export interface FormattedStep {
  readonly text: string;
  /** Marks the mistake; empty for any other step. */
  readonly label: string;
  readonly location: FormattedLocation | null;
  readonly reasons: readonly string[];
}

/** `reasons` explain the marked step. They may quote the variables of that moment, so they are shown at that step. */
export function formatCounterexample(
  violation: Violation,
  diagnosis: Pick<Diagnosis, "cause" | "earlier">,
  reasons: readonly string[] = [],
): FormattedCounterexample {
  const { mistake, logs } = violation;
  const steps = violation.steps.map((text, at): FormattedStep => {
    if (at !== mistake?.step) return { text, label: "", location: null, reasons: [] };
    const origin = diagnosis.earlier?.isOrigin === true ? diagnosis.earlier : null;
    const cause = isCauseInCounterexample(violation, origin) ? origin : diagnosis.cause;
    const location = cause && formatCauseLocation(cause);
    // The last step is the failure itself, and an unseen mistake may have led to it.
    const isLast = at === violation.steps.length - 1;
    const isFailure =
      (cause !== null && isOnlyFailure(cause)) || (isLast && location?.role !== "mistake");
    return { text, label: isFailure ? "Failure:" : "Mistake:", location, reasons };
  });
  return { title: violationTitle(violation), steps, logs: logs ? formatLogs(logs) : null };
}

/** Whether a step already states the fact and the first location of this cause. */
export function isCauseInCounterexample(
  violation: Violation | undefined,
  cause: Cause | null,
): boolean {
  return cause !== null && violation?.mistake?.check === cause.check;
}

/** The title, the steps and the logs, for a terminal. */
export function counterexampleLines({
  title,
  steps,
  logs,
}: FormattedCounterexample): readonly string[] {
  const width = String(steps.length).length;
  const stepLines = steps.flatMap(({ text, label, location, reasons }, at) => {
    const number = `${String(at + 1).padStart(width)}.`;
    if (label === "") return [`  ${number} ${text}`];
    const below = [...(location === null ? [] : [locationLine(location)]), ...reasons];
    return [
      `> ${number} ${label} ${text}`,
      ...below.map((line) => `    ${" ".repeat(width)}${line}`),
    ];
  });
  if (logs === null) return [title, ...stepLines];
  const table = alignColumns([logs.head, ...logs.rows.map(({ name, cells }) => [name, ...cells])]);
  return [title, ...stepLines, logs.caption, ...table.map((row) => `  ${row}`)];
}

export function violationTitle({ kind }: Violation): string {
  switch (kind) {
    case "twoCommands":
      return "Your Raft can apply two different commands as one entry.";
    case "outOfOrder":
      return "Your Raft can apply entries out of order.";
    case "twoLeaders":
      return "Your Raft can elect two leaders in one term.";
    case "wrongSnapshot":
      return "Your Raft can give its service a wrong snapshot.";
    case "panic":
      return "Your Raft can panic.";
    case "hang":
      return "Your Raft can hang.";
    case "wrongIndex":
      return "Your Raft can apply a command at a different index than Start returned.";
    default:
      return unreachable(kind);
  }
}

/** The violation and its numbered steps, for a view without lists; empty if the diagnosis has none. */
export function violationTexts({ harm }: Pick<Diagnosis, "harm">): readonly string[] {
  return harm === undefined
    ? []
    : [violationTitle(harm), ...harm.steps.map((step, at) => `${at + 1}. ${step}`)];
}
