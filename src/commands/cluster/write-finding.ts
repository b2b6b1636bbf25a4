import { detailsOf, type Finding } from "../../rules/index.ts";
import {
  eventText,
  replaceIdsWithNames,
  type FormatContext,
} from "../../views/wording/sentences/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { timeText } from "../../views/wording/index.ts";
import type { HostOutput } from "../host/host.ts";

/**
 * Writes a finding to the output, with a line for each event that proves it, and with what the broken rule
 * leads to.
 */
export function writeFinding(
  output: Pick<HostOutput, "error">,
  finding: Finding,
  format: FormatContext,
): void {
  const { code, section, text, because, at } = finding;
  const proof = [...because, at].map((event) => `\n    ${proofText(event, format)}`).join("");
  const formatted = replaceIdsWithNames(text, format);
  const head = `Finding (${code}): ${formatted} The events that prove it:`;
  const consequence = `Why it matters (${section}): ${detailsOf(finding)}`;
  output.error(`${head}${proof}\n    ${consequence}`);
}

function proofText(event: TraceEvent, format: FormatContext): string {
  const time = timeText(event.time);
  return `event ${event.seq}, at ${time}: ${eventText(event, format)}`;
}
