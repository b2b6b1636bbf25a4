export { readAnswersAt, type FoundAnswers } from "./read-answers-at.ts";
