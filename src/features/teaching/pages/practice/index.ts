export type * from "./board.ts";
export { decodePracticeRequest } from "./decode-request.ts";
export type * from "./protocol.ts";
