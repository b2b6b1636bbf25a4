export { decodeChecklistRequest, type ChecklistRequest } from "./decode-request.ts";
export type * from "./protocol.ts";
