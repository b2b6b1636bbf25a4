export { Account, type Standing } from "./node-output.ts";
export type { AccountLine, LineSign } from "./line.ts";
