import type { CommandsOf } from "../../../hosts/vscode/window/command.ts";
import type { WindowFeature } from "../../../hosts/vscode/window/window-feature.ts";
import { goToOwnCode } from "./go-to-own-code.ts";
import { runFaultSeries } from "./series-command.ts";
import { openNodesFile, startOwnNodes } from "./start-command.ts";

/** The commands that only a student's own nodes have. Those of a cluster act on them, too. */
const commands: CommandsOf<"ownNodes"> = {
  "raftLab.startOwnNodes": startOwnNodes,
  "raftLab.runFaultSeries": runFaultSeries,
  "raftLab.openNodesFile": openNodesFile,
};

export const ownNodesInWindow: WindowFeature = { commands, goToCode: { ownNodes: goToOwnCode } };
