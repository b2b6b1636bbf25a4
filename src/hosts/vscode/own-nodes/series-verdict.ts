import { l10n } from "vscode";
import type { Finding } from "../../../rules/index.ts";
import type { SeriesResult } from "../../../sources/own-nodes/index.ts";
import { inNames, type Words } from "../../../views/wording/sentences/index.ts";

export interface EndedSeries extends SeriesResult {
  readonly findings: readonly Pick<Finding, "certainty" | "text">[];
  readonly missing: readonly string[];
}

/** What a series of faults has shown, for a notification. It never says that the nodes are correct. */
export function seriesVerdict(series: EndedSeries, words: Words): string {
  const stopped = l10n.t("The test is over, and your nodes are stopped.");
  return [stopped, ...series.remarks, findingsText(series, words)].join(" ");
}

function findingsText({ ending, findings, missing }: EndedSeries, words: Words): string {
  const proved = findings.find(({ certainty }) => certainty === "proved");
  if (proved !== undefined) return l10n.t("They broke a rule: {0}", inNames(proved.text, words));
  const [hint] = findings;
  if (hint !== undefined) {
    return l10n.t("They may have broken a rule: {0}", inNames(hint.text, words));
  }
  if (ending === "noLeader") return l10n.t("Without a leader, no fault was tried.");
  if (ending === "nodesEnded") return l10n.t("It ended early, because no node was running.");
  return missing.length === 0
    ? l10n.t("It has no finding, but another run may show a fault.")
    : l10n.t("It has no finding, but not everything was judged: see the top of the panel.");
}
