import { electionQuestion } from "./election-question.ts";
import { entryLossQuestion } from "./entry-loss-question.ts";
import type { Question, QuestionKind, QuestionMaker } from "./question.ts";
import { repairQuestion } from "./repair-question.ts";
import { replyQuestion } from "./reply-question.ts";
import { safeEntriesQuestion } from "./safe-entries-question.ts";
import { possibleLogsQuestion } from "./possible-logs-question.ts";

const makers: Record<QuestionKind, QuestionMaker> = {
  election: electionQuestion,
  reply: replyQuestion,
  repair: repairQuestion,
  together: possibleLogsQuestion,
  safe: safeEntriesQuestion,
  lost: entryLossQuestion,
};

/** The question of a seed. Stored answers are marked later, so a seed must give the same question for ever. */
export function generateQuestion(kind: QuestionKind, seed: number): Question {
  return makers[kind](seed);
}

export function questionTitleOf(kind: QuestionKind): string {
  const titles: Record<QuestionKind, string> = {
    election: "Who can be elected?",
    reply: "What does the node reply?",
    repair: "How is the log repaired?",
    together: "Can these logs coexist?",
    safe: "Which entries are safe?",
    lost: "Can this entry still be lost?",
  };
  return titles[kind];
}
