export { openCallsWire } from "./calls-wire.ts";
export { whyNoDetour } from "./detours.ts";
