import type { Term } from "../../raft/index.ts";
import type { Words } from "../../views/wording/sentences/index.ts";
import type { Fall } from "./story.ts";

/** Says how a node goes down, as the start of a sentence. */
export function fallText({ node, isScriptEnd }: Fall, { say, nameOf }: Words): string {
  return isScriptEnd
    ? say("{0} finishes its script", nameOf(node))
    : say("{0} crashes", nameOf(node));
}

export function fallHeading({ node, isScriptEnd }: Fall, { say, nameOf }: Words): string {
  return isScriptEnd
    ? say("The end of {0}'s script", nameOf(node))
    : say("The crash of {0}", nameOf(node));
}

export function leaderFallText(
  { node, isScriptEnd }: Fall,
  term: Term,
  when: string,
  { say, nameOf }: Words,
): string {
  return isScriptEnd
    ? say("{0}, the leader of term {1}, finishes its script at {2}.", nameOf(node), term, when)
    : say("{0}, the leader of term {1}, crashes at {2}.", nameOf(node), term, when);
}
