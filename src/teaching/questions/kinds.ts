import type { Say } from "../../views/wording/index.ts";
import { electionQuestion } from "./election.ts";
import { lostQuestion } from "./lost.ts";
import type { Question, QuestionKind, QuestionMaker } from "./question.ts";
import { repairQuestion } from "./repair.ts";
import { replyQuestion } from "./reply.ts";
import { safeQuestion } from "./safe.ts";
import { togetherQuestion } from "./together.ts";

const makers: Record<QuestionKind, QuestionMaker> = {
  election: electionQuestion,
  reply: replyQuestion,
  repair: repairQuestion,
  together: togetherQuestion,
  safe: safeQuestion,
  lost: lostQuestion,
};

/** The question of a seed. Stored answers are marked later, so a seed must give the same question for ever. */
export function questionOf(kind: QuestionKind, seed: number, say: Say): Question {
  return makers[kind](seed, say);
}

export function questionTitleOf(kind: QuestionKind, say: Say): string {
  const titles: Record<QuestionKind, string> = {
    election: say("Who can be elected?"),
    reply: say("What does the node reply?"),
    repair: say("How is the log repaired?"),
    together: say("Can these logs coexist?"),
    safe: say("Which entries are safe?"),
    lost: say("Can this entry still be lost?"),
  };
  return titles[kind];
}
