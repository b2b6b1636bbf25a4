export { decodeAnswerRequest, type AnswerRequest } from "./decode-request.ts";
export type * from "./protocol.ts";
