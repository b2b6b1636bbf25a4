export { decodeLabResultRequest, type LabResultRequest } from "./decode-request.ts";
export type * from "./protocol.ts";
