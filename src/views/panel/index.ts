export { decodePanelRequest } from "./decode-request.ts";
export type { PageOrder } from "./orders.ts";
export * from "./protocol.ts";
