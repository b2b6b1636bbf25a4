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
export { isGarbledName, nameKey, questionSeed, wordsOfName } from "./names.ts";
export { playedAgain } from "./played-again.ts";
export {
  customPuzzleId,
  isCustomPuzzle,
  type AssignedPuzzle,
  type PracticeTask,
} from "./practice-task.ts";
export { holdsAnswers, readAnswers, type ReadAnswers } from "./read-answers.ts";
