export type * from "./board.ts";
export type * from "./protocol.ts";
