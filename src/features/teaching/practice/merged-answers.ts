import {
  answersToKeep,
  nameKey,
  type GivenAnswer,
  type PracticeAnswers,
} from "../answers/index.ts";

/**
 * The stored answers together with newer ones. The newer name and moves replace the stored ones. The picks
 * for a question only grow, because the first answer to each part counts.
 */
export function mergedAnswers(stored: PracticeAnswers, newer: PracticeAnswers): PracticeAnswers {
  const questions = new Map(stored.questions);
  for (const [kind, given] of newer.questions) {
    const byNumber = new Map(questions.get(kind)?.map((answer) => [answer.number, answer]));
    for (const answer of given) {
      const first = byNumber.get(answer.number);
      if (first === undefined || continues(answer, first)) byNumber.set(answer.number, answer);
    }
    questions.set(kind, answersToKeep(kind, [...byNumber.values()]));
  }
  return {
    name: newer.name === "" ? stored.name : newer.name,
    puzzles: new Map([...stored.puzzles, ...newer.puzzles]),
    questions,
    lessons: [...new Set([...stored.lessons, ...newer.lessons])],
  };
}

function continues({ name, picks }: GivenAnswer, first: GivenAnswer): boolean {
  const beginning = picks.slice(0, first.picks.length);
  return (
    nameKey(name) === nameKey(first.name) &&
    JSON.stringify(beginning) === JSON.stringify(first.picks)
  );
}
