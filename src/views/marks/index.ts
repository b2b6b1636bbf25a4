export { decodeMarksRequest } from "./decode-request.ts";
export * from "./protocol.ts";
