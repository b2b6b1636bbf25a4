import { unreachable, type NodeId } from "../../../raft/index.ts";
import type { PanelModel } from "../model.ts";
import { filterAvailableButtons } from "../cluster/available-commands.ts";
import { linkState } from "../cluster/link-status.ts";
import type { PanelAction } from "../cluster/panel-action.ts";
import {
  hasDiagnosis,
  isLive,
  isWatchOnly,
  traitsOf,
  type FlightEnd,
  type FlightPicture,
  type NodePicture,
  type PanelPicture,
} from "../protocol/protocol.ts";
import { shownLeaderIn } from "../cluster/voting.ts";

export type InspectorTab = "node" | "entry" | "message" | "findings" | "rules";

export const inspectorTabs = ["node", "entry", "message", "findings", "rules"] as const;

/** The tab that shows the selected thing. */
export function tabOf(selection: PanelModel["selection"]): InspectorTab {
  switch (selection?.kind) {
    case "entry":
      return "entry";
    case "message":
    case "link":
      return "message";
    case "finding":
      return "findings";
    case "rules":
      return "rules";
    case "node":
    case "restart":
    case undefined:
      return "node";
    default:
      return unreachable(selection);
  }
}

/** The node that the inspector shows: the selected one, else the leader, else the first. */
export function inspectedNode(
  picture: PanelPicture,
  selection: PanelModel["selection"],
): NodePicture | undefined {
  const wanted = selection?.kind === "node" ? selection.node : undefined;
  const found = picture.nodes.find(({ id }) => id === wanted);
  return found ?? shownLeaderIn(picture) ?? picture.nodes[0];
}

/**
 * True if the nodes have files that the user can open. The files of a stopped cluster are still
 * there.
 */
export function hasNodeFiles(source: PanelPicture["source"]): boolean {
  return source.hasControl && traitsOf(source).hasNodeFiles;
}

/**
 * The buttons that apply to a node now; its menu has the other actions. There are none if the user can only watch, as in
 * a scenario, a saved run, or a run that has failed.
 */
export function nodeActions(node: NodePicture, picture: PanelPicture): readonly PanelAction[] {
  const { source } = picture;
  if (isWatchOnly(source) || hasDiagnosis(source) || !isLive(source)) return [];
  const others = picture.members.filter(({ id }) => id !== node.id);
  const isIsolated = others.every(
    ({ id }) => linkState(picture, { from: node.id, to: id }) === "cut",
  );
  const isUp = node.life === "running";
  const target = { node: node.id };
  // Each button keeps its place, so that the next one does not slide under the pointer.
  const actions: readonly PanelAction[] = [
    isUp
      ? { command: "crashNode", icon: "zap", text: "Crash", key: "X", isEnabled: true, target }
      : {
          command: "restartNode",
          icon: "debug-restart",
          text: "Restart",
          key: "X",
          isEnabled: true,
          target,
        },
    {
      command: "isolateNode",
      icon: "circle-slash",
      text: "Isolate",
      key: "I",
      isEnabled: !isIsolated,
      target,
    },
    { command: "submitEntryToNode", icon: "add", text: "Submit Here", isEnabled: isUp, target },
  ];
  return filterAvailableButtons(source, actions);
}

/** The tab to which a key leads, as in every list of tabs; undefined for all other keys. */
export function tabAfterKey(tab: InspectorTab, key: string): InspectorTab | undefined {
  const at = inspectorTabs.indexOf(tab);
  switch (key) {
    case "ArrowRight":
      return inspectorTabs[(at + 1) % inspectorTabs.length];
    case "ArrowLeft":
      return inspectorTabs.at(at - 1);
    case "Home":
      return inspectorTabs[0];
    case "End":
      return inspectorTabs.at(-1);
    default:
      return undefined;
  }
}

/** What became of a message, in a few words. */
export function formatMessageStatus(flight: FlightPicture, time: number): string {
  const { sent, arrival, end } = flight;
  if (end !== null && end.time <= time) {
    return endText(flight, end);
  }
  if (time < sent) return "not sent yet";
  if (arrival === null) return "in flight";
  const left = Math.max(0, Math.round(arrival - time));
  return left === 0 ? "about to arrive" : `in flight, ${left} ms left`;
}

function endText({ sent }: FlightPicture, { time, how }: FlightEnd): string {
  switch (how) {
    case "received":
      return `received after ${Math.round(time - sent)} ms`;
    case "lost":
      return "lost in the network";
    case "cut":
      return "lost: the link is cut";
    case "down":
      return "lost: the receiver is down";
    case "disconnected":
      return "lost: the connection broke";
    case "byHand":
      return "dropped by hand";
    default:
      return unreachable(how);
  }
}

/**
 * The peers of a leader in the order of the members, with the leader's nextIndex and matchIndex for
 * each.
 */
export function peersOf(
  node: NodePicture,
  { members }: Pick<PanelPicture, "members">,
): readonly { readonly id: NodeId; readonly nextIndex: number; readonly matchIndex: number }[] {
  return members.flatMap(({ id }) => {
    const peer = node.peers?.[id];
    return peer === undefined || id === node.id ? [] : [{ id, ...peer }];
  });
}
