export { NodeOutput } from "./node-output.ts";
export type { NodeOutputLine, LineSign } from "./line.ts";
