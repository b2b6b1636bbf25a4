import type { BookRuleId, Finding } from "../../../rules/index.ts";
import { recogniseVariables, type Variables } from "../../../trace/index.ts";
import { idOf, withDetails, withParts } from "../../message-checks/index.ts";
import {
  isLogVariable,
  isWriteOf,
  isWriteOfVote,
  type ExecutedLines,
  type NodeVariableWrite,
} from "./executed-lines.ts";

/** For a node that seems to have lost state at a restart: what it has read back, and whether it has overwritten that. */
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
  if (write === undefined) {
    const [crashed, restarted] = lives.slice(-2);
    if (!crashed || !restarted || rule === "log-survives-restart") return finding;
    return withRestoredValues(finding, crashed.variables, restarted.firstVariables);
  }
  const { name, before, text, seq } = write;
  const cause = `when it restarts, it reads ${name} back as ${before}, and then sets it to ${text}`;
  const advice = "A node must set its initial values before it reads its saved state";
  const explained = withParts(finding, {
    cause,
    reason: "state-overwritten",
    possibleCauses: [],
    advice,
  });
  return { ...explained, clues: [{ kind: "write", name, seq }] };
}

function withRestoredValues(finding: Finding, atCrash: Variables, atStart: Variables): Finding {
  const term = recogniseVariables(atCrash).currentTerm?.name;
  const vote = [...atCrash.keys()].find((name) => isWriteOfVote({ name }));
  if (term === undefined || vote === undefined || atStart.size === 0) return finding;
  const [before, after] = [atCrash, atStart].map(
    (each) => `${term} ${each.get(term)} and ${vote} ${each.get(vote)}`,
  );
  const quoted = withDetails(finding, [`it crashed with ${before}, and restarted with ${after}`]);
  const isSwapped =
    atStart.get(term) === atCrash.get(vote) && atStart.get(vote) === atCrash.get(term);
  if (before === after || !isSwapped) return quoted;
  const cause = "it reads its term and its vote in another order than it saves them";
  const explained = withParts(quoted, { cause, reason: "state-swapped", possibleCauses: [] });
  return { ...explained, clues: [{ kind: "restart" }] };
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
