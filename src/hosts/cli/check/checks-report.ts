import type { TraceCheckResult } from "../../../sources/files/index.ts";
import { oneLine } from "../../../sources/files/node/index.ts";

const verdictLabels = { holds: "holds", broken: "broken", notJudged: "cannot be checked" } as const;

/**
 * Prints a line for each check: first the broken ones, then those that hold, then those that cannot be
 * decided. The last line counts them.
 */
export function formatChecksReport(results: readonly TraceCheckResult[]): string {
  const width = Math.max(0, ...results.map(({ id }) => id.length));
  const of = (kind: TraceCheckResult["verdict"]["kind"]) =>
    results.filter(({ verdict }) => verdict.kind === kind);
  const lines = [...of("broken"), ...of("holds"), ...of("notJudged")].map((each) => {
    const label = verdictLabels[each.verdict.kind].padEnd(verdictLabels.notJudged.length);
    return `${label}  ${each.id.padEnd(width)}  ${oneLine(reasonOf(each))}`;
  });
  const counts = (["holds", "broken", "notJudged"] as const).map(
    (kind) => `${verdictLabels[kind]}: ${of(kind).length}`,
  );
  return [...lines, `${counts.join(", ")}.`, ""].join("\n");
}

function reasonOf({ claim, section, verdict }: TraceCheckResult): string {
  if (verdict.kind === "broken") return `${verdict.finding.text} (Raft ${section})`;
  if (verdict.kind === "holds") return `${claim} (Raft ${section})`;
  return `It needs events that these files do not record: ${verdict.missing.join(", ")}.`;
}
