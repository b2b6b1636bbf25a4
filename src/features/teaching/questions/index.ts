export { generateQuestion, questionTitleOf } from "./generate-question.ts";
export { checkPartAnswer, isRightAnswer } from "./check-answer.ts";
export {
  questionKinds,
  type PartWithAnswer,
  type Question,
  type QuestionKind,
} from "./question.ts";
