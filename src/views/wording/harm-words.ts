import { unreachable } from "../../raft/index.ts";
import type { Diagnosis, Harm } from "../../rules/index.ts";
import type { Say } from "./say.ts";

export function harmTitle({ kind }: Harm, say: Say): string {
  switch (kind) {
    case "twoCommands":
      return say("Your Raft can apply two different commands as one entry.");
    case "outOfOrder":
      return say("Your Raft can apply entries out of order.");
    case "twoLeaders":
      return say("Your Raft can elect two leaders in one term.");
    case "wrongSnapshot":
      return say("Your Raft can give its service a wrong snapshot.");
    case "panic":
      return say("Your Raft can panic.");
    case "hang":
      return say("Your Raft can hang.");
    default:
      return unreachable(kind);
  }
}

/** The harm and its numbered steps, for a view without lists; empty if the diagnosis has none. */
export function harmTexts({ harm }: Pick<Diagnosis, "harm">, say: Say): readonly string[] {
  return harm === undefined
    ? []
    : [harmTitle(harm, say), ...harm.steps.map((step, at) => `${at + 1}. ${step}`)];
}
