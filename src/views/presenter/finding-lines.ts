import type { Trouble } from "../../run/history/index.ts";
import type { FindingLine } from "../panel/index.ts";
import { otherwiseOf, sectionOf } from "./event-list.ts";
import { eventText } from "./event-text.ts";
import { inNames, type Words } from "./words.ts";

/** What the checks have found, as the panel shows it. */
export function findingLines(findings: readonly Trouble[], words: Words): readonly FindingLine[] {
  return findings.map((finding) => {
    const { check, text, details = otherwiseOf(check), at, because, method = null } = finding;
    return {
      check,
      text: inNames(text, words),
      details: inNames(details, words),
      section: sectionOf(finding),
      seq: at.seq + 1,
      because: because.map((event) => ({ seq: event.seq + 1, text: eventText(event, words) })),
      ...(finding.isHint === true && { isHint: true }),
      ...(method !== null && { method }),
    };
  });
}
