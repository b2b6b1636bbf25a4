import { entryArgument, nodeArgument } from "../host/arguments.ts";
import type { CommandContext, CommandTable } from "../lab/command.ts";
import { selectedEntry, selectedNode } from "../lab/selected.ts";
import {
  addBookmark,
  goToBookmark,
  nextBookmark,
  previousBookmark,
  removeBookmark,
} from "./bookmark-commands.ts";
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
  "raftLab.backToCluster": (_raw, context) => showOtherRun({ isOwnCluster: true }, context),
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

/** Copies the state of a node as text, with the names of Figure 2. */
async function copyNodeState(raw: unknown, { host, panel }: CommandContext): Promise<unknown> {
  const { session } = panel;
  const node = nodeArgument(raw) ?? selectedNode(session);
  const text = node === null ? undefined : session?.textOf(node);
  if (text === undefined) return host.refuse("Select a node in the cluster panel first.");
  await host.copy(text);
  return { text };
}

/** Copies the command of an entry. */
async function copyEntry(raw: unknown, { host, panel }: CommandContext): Promise<unknown> {
  const { session } = panel;
  const index = entryArgument(raw) ?? selectedEntry(session);
  const text = index === null ? undefined : session?.commandAt(index);
  if (text === undefined) {
    return host.refuse("Select an entry in the cluster panel first.");
  }
  await host.copy(text);
  return { text };
}
