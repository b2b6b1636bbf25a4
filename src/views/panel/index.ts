export { decodePanelRequest } from "./protocol/decode-request.ts";
export * from "./protocol/protocol.ts";
