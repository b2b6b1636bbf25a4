export { decodePanelRequest } from "./protocol/decode-request.ts";
export {
  causeLabel,
  causeText,
  diagnosisText,
  endingText,
  placeText,
} from "./heads/diagnosis-words.ts";
export type { PageOrder } from "./protocol/orders.ts";
export * from "./protocol/protocol.ts";
