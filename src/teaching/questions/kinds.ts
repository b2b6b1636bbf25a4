import { invariant } from "../../raft/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { electionQuestion } from "./election.ts";
import type { Question, QuestionKind, QuestionMaker } from "./question.ts";
import { repairQuestion } from "./repair.ts";
import { replyQuestion } from "./reply.ts";

const makers: Partial<Record<QuestionKind, QuestionMaker>> = {
  election: electionQuestion,
  reply: replyQuestion,
  repair: repairQuestion,
};

/** The question of a seed. Stored answers are marked later, so a seed must give the same question for ever. */
export function questionOf(kind: QuestionKind, seed: number, say: Say): Question {
  const make = makers[kind];
  invariant(make !== undefined, `questions of the kind ${kind} have a maker`);
  return make(seed, say);
}

export function titleOf(kind: QuestionKind, say: Say): string {
  const titles: Record<QuestionKind, string> = {
    election: say("Who can be elected?"),
    reply: say("What does the node reply?"),
    repair: say("How is the log repaired?"),
    together: say("Can these logs occur together?"),
    safe: say("Which entries are safe?"),
    lost: say("Can this entry still be lost?"),
  };
  return titles[kind];
}
