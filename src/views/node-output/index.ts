export { decodeNodeOutputRequest } from "./decode-request.ts";
export * from "./protocol.ts";
