import type { Commands } from "../window/command.ts";
import { openLastRun, openRun } from "./open-run.ts";
import { saveRun } from "./save-run.ts";

export const savedCommands = {
  "raftLab.saveRun": saveRun,
  "raftLab.openRun": openRun,
  "raftLab.openLastRun": openLastRun,
} satisfies Commands;
