export { readAnswersFile, type AnswersFileContents } from "./read-answers-file.ts";
