export { quotedStartOf, jsonObjectOf, tooDeepText, type JsonObject } from "./json-object.ts";
export { OpenQuestions } from "./open-questions.ts";
