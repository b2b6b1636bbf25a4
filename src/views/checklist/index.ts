export { decodeChecklistRequest } from "./decode-request.ts";
export type * from "./protocol.ts";
