import type { Term } from "../../../raft/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import type { NodeDownEvent } from "./report-details.ts";

/** Says how a node goes down, as the start of a sentence. */
export function nodeDownText(
  { node, isScriptEnd }: NodeDownEvent,
  { nameOf }: FormatContext,
): string {
  return isScriptEnd ? `${nameOf(node)} finishes its script` : `${nameOf(node)} crashes`;
}

export function nodeDownHeading(
  { node, isScriptEnd }: NodeDownEvent,
  { nameOf }: FormatContext,
): string {
  return isScriptEnd ? `The end of ${nameOf(node)}'s script` : `The crash of ${nameOf(node)}`;
}

export function leaderDownText(
  { node, isScriptEnd }: NodeDownEvent,
  term: Term,
  when: string,
  { nameOf }: FormatContext,
): string {
  return isScriptEnd
    ? `${nameOf(node)}, the leader of term ${term}, finishes its script at ${when}.`
    : `${nameOf(node)}, the leader of term ${term}, crashes at ${when}.`;
}
