import { checkCluster } from "./check-command.ts";
import { pauseCluster, resumeCluster, setSpeed } from "./clock-commands.ts";
import { addNode, removeNode } from "./membership-commands.ts";
import { dropMessage, duplicateMessage, holdMessage } from "./message-commands.ts";
import {
  cutLink,
  disturbNetwork,
  healEverything,
  healLink,
  isolateNode,
  partition,
} from "./network-commands.ts";
import {
  crashMidWrite,
  crashNode,
  restartNode,
  takeSnapshot,
  timeOutNode,
  transferLeadership,
} from "./node-commands.ts";
import { openNodeAccount, openReplicatedLog } from "./open-node-file.ts";
import { readValue } from "./read-command.ts";
import { submitEntry, submitEntryToNode } from "./submit-command.ts";

/**
 * The commands to a running cluster. They are part of its bundle, because they are of no use without a
 * cluster. Each takes its argument, the cluster, and the parts of the extension.
 */
export const clusterCommands = {
  crashNode,
  restartNode,
  transferLeadership,
  takeSnapshot,
  submitEntry,
  submitEntryToNode,
  pauseCluster,
  resumeCluster,
  setSpeed,
  openNodeAccount,
  openReplicatedLog,
  checkCluster,
  readValue,
  addNode,
  removeNode,
  partition,
  isolateNode,
  healEverything,
  cutLink,
  healLink,
  disturbNetwork,
  dropMessage,
  duplicateMessage,
  holdMessage,
  timeOutNode,
  crashMidWrite,
} as const;

export type ClusterCommand = keyof typeof clusterCommands;
