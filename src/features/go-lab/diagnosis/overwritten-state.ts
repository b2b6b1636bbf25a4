import type { BookRuleId, Finding } from "../../../rules/index.ts";
import { idOf, withParts } from "../../message-checks/index.ts";
import {
  isLogVariable,
  isWriteOf,
  isWriteOfVote,
  type ExecutedLines,
  type NodeVariableWrite,
} from "./executed-lines.ts";

/** Names the cause if a node has read back what it seems to have lost at a restart, and has then overwritten it. */
export function withOverwrittenState(finding: Finding, lines: ExecutedLines): Finding {
  const { rule, node, at, clues = [] } = finding;
  const isLost = rule === null ? undefined : lostVariables[rule];
  const mayBeUnread = clues.some(({ kind }) => kind === "restart");
  if (node === undefined || isLost === undefined || !mayBeUnread) return finding;
  const lives = lines.livesOf(idOf(node), at.seq);
  // The node may have saved the wrong value, and have restarted again.
  const write = lives
    .flatMap(({ writesAtStart }, life) => {
      const atCrash = lives[life - 1]?.variables;
      return writesAtStart.filter(({ name, before }) => before && before === atCrash?.get(name));
    })
    .findLast((each) => isLost(each) && !isRise(each));
  if (write === undefined) return finding;
  const { name, before, text, seq } = write;
  const cause = `when it restarts, it reads ${name} back as ${before}, and then sets it to ${text}`;
  const advice = "A node must set its initial values before it reads its saved state";
  const explained = withParts(finding, { cause, possibleCauses: [], advice });
  return { ...explained, clues: [{ kind: "write", name, seq }] };
}

const lostVariables: Partial<Record<BookRuleId, (write: NodeVariableWrite) => boolean>> = {
  "terms-never-go-back": (write) => isWriteOf("currentTerm", write),
  // A node that has lost its term clears its vote when it reaches that term again.
  "one-vote-per-term": (write) => isWriteOfVote(write) || isWriteOf("currentTerm", write),
  "log-survives-restart": ({ name, text }) => isLogVariable(name, text),
};

/** A node may begin with an election, or add an entry. It loses nothing by that. */
function isRise({ before = "", text }: NodeVariableWrite): boolean {
  return Number.parseInt(text) > Number.parseInt(before);
}
