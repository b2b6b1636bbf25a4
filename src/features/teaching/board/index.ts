export { createBoard } from "./create-board.ts";
export { isRuleBroken } from "./move-remarks.ts";
export { playFrame, type FrameScript } from "./play-frame.ts";
export { createBoardFrame, lastMoveText } from "./board-frame.ts";
export { boardMessageOf } from "./board-message.ts";
export { listMoveOffers } from "./move-offers.ts";
export { findGoalEntries, findGoalEntry, type GoalEntry } from "./goal-entries.ts";
export { describeWin } from "./describe-win.ts";
