import type { Term } from "../../../raft/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import type { NodeDownEvent } from "./report-details.ts";

/** Says how a node goes down, as the start of a sentence. */
export function nodeDownText(
  { node, isScriptEnd }: NodeDownEvent,
  { t, nameOf }: FormatContext,
): string {
  return isScriptEnd ? t("{0} finishes its script", nameOf(node)) : t("{0} crashes", nameOf(node));
}

export function nodeDownHeading(
  { node, isScriptEnd }: NodeDownEvent,
  { t, nameOf }: FormatContext,
): string {
  return isScriptEnd
    ? t("The end of {0}'s script", nameOf(node))
    : t("The crash of {0}", nameOf(node));
}

export function leaderDownText(
  { node, isScriptEnd }: NodeDownEvent,
  term: Term,
  when: string,
  { t, nameOf }: FormatContext,
): string {
  return isScriptEnd
    ? t("{0}, the leader of term {1}, finishes its script at {2}.", nameOf(node), term, when)
    : t("{0}, the leader of term {1}, crashes at {2}.", nameOf(node), term, when);
}
