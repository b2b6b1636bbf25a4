import type { FindingLine } from "../../panel/index.ts";
import { detailsOf, type Finding } from "../../../rules/index.ts";
import {
  eventText,
  replaceIdsWithNames,
  type FormatContext,
} from "../../wording/sentences/index.ts";

/** What the checks have found, as the panel shows it. */
export function findingLines(
  findings: readonly Finding[],
  format: FormatContext,
): readonly FindingLine[] {
  return findings.map((finding) => {
    const { code, section, text, at, because, method, places: [location] = [] } = finding;
    return {
      check: code,
      text: replaceIdsWithNames(text, format),
      details: replaceIdsWithNames(detailsOf(finding), format),
      section,
      seq: at.seq + 1,
      because: because.map((event) => ({ seq: event.seq + 1, text: eventText(event, format) })),
      ...(finding.certainty === "likely" && { isHint: true }),
      ...(method !== undefined && { method }),
      ...(location && { location }),
      ...hangOf(finding),
    };
  });
}

/** The panel marks a node that hangs, but not on a guess. */
function hangOf({ rule, certainty, node, at }: Finding): Pick<FindingLine, "hang"> {
  if (rule !== "no-deadlock" || certainty !== "proved") return {};
  return node === undefined ? {} : { hang: { node: `n${node}`, time: at.time } };
}
