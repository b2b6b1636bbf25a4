export { decodePanelRequest } from "./protocol/decode-request.ts";
export {
  causeLabel,
  causeText,
  diagnosisText,
  endingText,
  placeText,
} from "./heads/diagnosis-words.ts";
export * from "./protocol/protocol.ts";
