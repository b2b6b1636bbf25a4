export { routerLimits, type RouterLimits } from "./limits.ts";
export type { Launcher, RunningNode } from "./node-processes.ts";
export { openRoutedSource, type ReadyNodes } from "./routed-source.ts";
