export { boardOf } from "./board-of.ts";
export { isRuleBroken } from "./effects-of.ts";
export { playFrame, type FrameScript } from "./play-frame.ts";
export { boardFrameOf, lastMoveText } from "./frame-of.ts";
export { boardMessageOf } from "./board-message.ts";
export { offersOf } from "./offers-of.ts";
export { stakeOf, stakesOf, type EntryAtStake } from "./stake-of.ts";
export { winOf } from "./win-of.ts";
