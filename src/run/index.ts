export { Watch } from "./watch.ts";
export type { Outcome } from "./outcomes.ts";
