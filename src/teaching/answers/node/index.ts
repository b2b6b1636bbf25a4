export { readAnswersAt, type AnswersFileContents } from "./read-answers-at.ts";
