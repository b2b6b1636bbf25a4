import type { Commands } from "../window/command.ts";
import { closeSimulation } from "../window/show-run.ts";
import { goOnFromHere } from "./go-on.ts";
import { leaveOutRule } from "./leave-out-rule.ts";
import { startSimulation } from "./start-simulation.ts";

export const simulationCommands = {
  "raftLab.startSimulation": startSimulation,
  "raftLab.leaveOutRule": leaveOutRule,
  "raftLab.goOnFromHere": goOnFromHere,
  "raftLab.closeSimulation": (_raw, parts) => closeSimulation(parts),
} satisfies Commands;
