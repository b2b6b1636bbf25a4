export { Watch } from "./watch.ts";
export type { Outcome } from "./outcomes.ts";
export { submit, type Submitted } from "./submit.ts";
export { Unpacker, Packer, type Pack } from "./packed-events.ts";
