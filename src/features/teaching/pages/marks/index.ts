export { decodeMarksRequest, type MarksRequest } from "./decode-request.ts";
export * from "./protocol.ts";
