export { serializeAnswers } from "./serialize-answers.ts";
export {
  answerLimits,
  answersFileName,
  answersToKeep,
  includesAllAnswers,
  isAnsweredRight,
  isAnswersFile,
  nextQuestionNumber,
  noAnswers,
  withAnswer,
  withLesson,
  withSolution,
  withStudentName,
  type GivenAnswer,
  type PracticeAnswers,
} from "./answers.ts";
export { isGarbledName, nameKey, questionSeed, wordsOfName } from "./student-names.ts";
export { replayPuzzle } from "./replay-puzzle.ts";
export {
  customPuzzleId,
  isCustomPuzzle,
  type AssignedPuzzle,
  type PracticeTask,
} from "./practice-task.ts";
export { holdsAnswers, readAnswers, type ReadAnswersResult } from "./read-answers.ts";
