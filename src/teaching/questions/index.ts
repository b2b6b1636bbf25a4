export { questionKinds, type AskedPart, type Question, type QuestionKind } from "./question.ts";
