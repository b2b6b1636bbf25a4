export { decodeFollowRequest } from "./decode-request.ts";
export * from "./protocol.ts";
