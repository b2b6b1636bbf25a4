export { decodePanelRequest } from "./decode-request.ts";
export { causeLabel, causeText, diagnosisText, endingText, placeText } from "./diagnosis-words.ts";
export type { PageOrder } from "./orders.ts";
export * from "./protocol.ts";
