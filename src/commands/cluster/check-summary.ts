import type { LogIndex, NodeId } from "../../raft/index.ts";
import type { Difference } from "../../sources/live/index.ts";
import type { FormatContext } from "../../views/wording/sentences/index.ts";
import { showOutputAction, type NotificationAction } from "../host/host.ts";
import { formatNodeCount } from "../host/sizes.ts";

/** A difference that the comparison of the files has found, in words. */
export interface FormattedDifference {
  readonly node: NodeId;
  readonly file: string;
  readonly text: string;
  /** The line with the difference; null if no single line shows it. */
  readonly line: number | null;
  /** The index of the entry that belongs in the first line of the file. */
  readonly firstEntry: LogIndex;
}

export interface ClusterCheckResult {
  /** What the checks have found, as sentences. */
  readonly findings: readonly string[];
  readonly differences: readonly FormattedDifference[];
  readonly events: number;
  /** How many nodes have files. Those of a simulation have none. */
  readonly nodes: number;
}

export interface CheckNotification {
  readonly severity: "information" | "warning" | "error";
  readonly text: string;
  readonly offers: readonly NotificationAction[];
}

/**
 * Puts the result of a check into one notification: the first problem, and how many more there are. An
 * edited file is no fault of Raft, so the text does not call it a finding.
 */
export function checkSummary(
  { findings, differences, events, nodes }: ClusterCheckResult,
  format: FormatContext,
): CheckNotification {
  const more = findings.length + differences.length - 1;
  const withMore = (text: string): string => (more > 0 ? `${text} (And ${more} more.)` : text);
  const [finding] = findings;
  if (finding !== undefined) {
    const text = withMore(`A rule of Raft is broken: ${finding}`);
    return { severity: "error", text, offers: [showOutputAction()] };
  }
  const [difference] = differences;
  const noViolationText = `No rule was broken in ${events} events.`;
  if (difference === undefined) {
    const text = `No rule was broken in ${events} events, and the files of ${formatNodeCount(nodes)} agree.`;
    return { severity: "information", text: nodes === 0 ? noViolationText : text, offers: [] };
  }
  return {
    severity: differences.some(isSourceOfTruth) ? "error" : "warning",
    text: `${withMore(formatFileDifference(difference, format))} ${noViolationText}`,
    offers: [...openLineActions(difference), showOutputAction()],
  };
}

/** True for the files that a node reads when it starts. The node writes all other files anew from them. */
function isSourceOfTruth({ file }: FormattedDifference): boolean {
  return file.endsWith(".wal") || file.endsWith(".snapshot");
}

/** A sentence that names the node and the file. */
export function formatFileDifference(
  { node, file, text }: FormattedDifference,
  format: FormatContext,
): string {
  return `${format.nameOf(node)}: ${file} ${text}`;
}

/** Null if no single line shows the difference. */
export function differenceLineNumber(difference: Difference): number | null {
  return "line" in difference ? difference.line : null;
}

/** A button that opens the log at the line. */
function openLineActions({
  node,
  file,
  line,
  firstEntry,
}: FormattedDifference): readonly NotificationAction[] {
  if (line === null || !file.endsWith(".log")) return [];
  const argument = { node, index: firstEntry + line - 1 };
  return [{ label: `Open Line ${line}`, command: "raftLab.openReplicatedLog", argument }];
}
