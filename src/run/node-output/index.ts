export { Account, type Standing } from "./account.ts";
export type { AccountLine, LineSign } from "./line.ts";
