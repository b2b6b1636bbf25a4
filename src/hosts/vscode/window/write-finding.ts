import { l10n, type LogOutputChannel } from "vscode";
import { detailsOf, type Finding } from "../../../rules/index.ts";
import { eventText, inNames, type Words } from "../../../views/wording/sentences/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { timeText } from "../../../views/wording/index.ts";

/**
 * Writes a finding to the output, with a line for each event that proves it, and with what the broken rule
 * leads to.
 */
export function writeFinding(channel: ErrorOutput, finding: Finding, words: Words): void {
  const { code, section, text, because, at } = finding;
  const proof = [...because, at].map((event) => `\n    ${proofText(event, words)}`).join("");
  const told = inNames(text, words);
  const head = l10n.t("Finding ({0}): {1} The events that prove it:", code, told);
  const consequence = l10n.t("Why it matters ({0}): {1}", section, detailsOf(finding));
  channel.error(`${head}${proof}\n    ${consequence}`);
}

/** The part of the output that takes errors. */
type ErrorOutput = Pick<LogOutputChannel, "error">;

function proofText(event: TraceEvent, words: Words): string {
  const time = timeText(event.time);
  return l10n.t("event {0}, at {1}: {2}", event.seq, time, eventText(event, words));
}
