export { questionOf, questionTitleOf } from "./kinds.ts";
export { isRightAnswer, outcomeOf } from "./outcome.ts";
export {
  questionKinds,
  type PartWithAnswer,
  type Question,
  type QuestionKind,
} from "./question.ts";
