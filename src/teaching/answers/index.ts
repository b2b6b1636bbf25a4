export { answersText } from "./answers-text.ts";
export {
  answerLimits,
  answersFileName,
  nextQuestionNumber,
  noAnswers,
  withAnswer,
  withLesson,
  withSolution,
  withStudentName,
  type GivenAnswer,
  type PracticeAnswers,
} from "./answers.ts";
export { isAnsweredRight } from "./asked.ts";
export { nameKey, questionSeed } from "./names.ts";
export { isOwnPuzzle, ownPuzzleId, type PracticeTask } from "./practice-task.ts";
export { readAnswers, type ReadAnswers } from "./read-answers.ts";
