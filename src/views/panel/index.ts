export { decodePanelRequest, type PanelRequest } from "./protocol/decode-request.ts";
export * from "./protocol/protocol.ts";
