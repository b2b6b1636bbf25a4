import type { CommandHandlers } from "../window/command.ts";
import { runFaultSeries } from "./series-command.ts";
import { openNodesFile, startOwnNodes } from "./start-command.ts";

/** The commands that only a student's own nodes have. Those of a cluster act on them, too. */
export const ownNodesCommands = {
  "raftLab.startOwnNodes": startOwnNodes,
  "raftLab.runFaultSeries": runFaultSeries,
  "raftLab.openNodesFile": openNodesFile,
} satisfies CommandHandlers;
