export { decodeNodeOutputRequest, type NodeOutputRequest } from "./decode-request.ts";
export * from "./protocol.ts";
