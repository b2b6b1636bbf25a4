import type { CommandTable } from "../lab/command.ts";
import {
  addBookmark,
  goToBookmark,
  nextBookmark,
  previousBookmark,
  removeBookmark,
} from "./bookmark-commands.ts";
import { copyEntry, copyNodeState } from "./copy-commands.ts";
import {
  goLive,
  nextEvent,
  playOrPause,
  previousEvent,
  showPanel,
  stepBack,
  stepForward,
} from "./panel-commands.ts";
import { runUntil } from "./run-until.ts";
import { showOtherRun } from "./show-other-run.ts";

/** The commands about the moment that the panel shows, in whichever run. */
export const timelineCommands = {
  "raftLab.showRun": showOtherRun,
  "raftLab.showPanel": showPanel,
  "raftLab.playOrPause": playOrPause,
  "raftLab.stepForward": stepForward,
  "raftLab.stepBack": stepBack,
  "raftLab.nextEvent": nextEvent,
  "raftLab.previousEvent": previousEvent,
  "raftLab.goLive": goLive,
  "raftLab.addBookmark": addBookmark,
  "raftLab.removeBookmark": removeBookmark,
  "raftLab.nextBookmark": nextBookmark,
  "raftLab.previousBookmark": previousBookmark,
  "raftLab.goToBookmark": goToBookmark,
  "raftLab.runUntil": runUntil,
  "raftLab.copyNodeState": copyNodeState,
  "raftLab.copyEntry": copyEntry,
} satisfies CommandTable;
