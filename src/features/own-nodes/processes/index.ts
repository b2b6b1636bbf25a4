export type { ProcessLaunchConfig } from "./launch.ts";
export {
  NodeProcess,
  type ProcessDeath,
  type ProcessEnd,
  type ProcessListener,
} from "./node-process.ts";
export { LineSplitter } from "./line-splitter.ts";
