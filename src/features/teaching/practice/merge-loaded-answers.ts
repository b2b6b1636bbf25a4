import { isAnsweredRight, nameKey, type PracticeAnswers } from "../answers/index.ts";
import { questionKinds } from "../questions/index.ts";
import { mergedAnswers } from "./merged-answers.ts";

/** True if both have a name, and no name in common. An earlier name counts, because a student may correct it. */
export function areFromDifferentStudents(one: PracticeAnswers, other: PracticeAnswers): boolean {
  const [names, otherNames] = [namesIn(one), namesIn(other)];
  return (
    names.length > 0 && otherNames.length > 0 && !names.some((name) => otherNames.includes(name))
  );
}

/**
 * The stored answers together with those of a file that the student has loaded. Neither side loses a point:
 * stored moves stay if `isWon` says that they win, and of two answers to one question the right one stays.
 */
export function mergeLoadedAnswers(
  stored: PracticeAnswers,
  loaded: PracticeAnswers,
  isWon: (puzzle: string) => boolean,
): PracticeAnswers {
  const questions = new Map(stored.questions);
  for (const kind of questionKinds) {
    const kept = stored.questions.get(kind)?.filter((own) => {
      const other = loaded.questions.get(kind)?.find(({ number }) => number === own.number);
      if (other === undefined || JSON.stringify(other) === JSON.stringify(own)) return true;
      return isAnsweredRight(kind, own) || !isAnsweredRight(kind, other);
    });
    if (kept !== undefined) questions.set(kind, kept);
  }
  const puzzles = new Map(
    [...loaded.puzzles].filter(([id]) => !stored.puzzles.has(id) || !isWon(id)),
  );
  const name = stored.name === "" ? loaded.name : stored.name;
  return mergedAnswers({ ...stored, questions }, { ...loaded, name, puzzles });
}

function namesIn({ name, questions }: PracticeAnswers): readonly string[] {
  const names = new Set([name, ...[...questions.values()].flat().map((given) => given.name)]);
  return [...names].map(nameKey).filter((key) => key !== "");
}
