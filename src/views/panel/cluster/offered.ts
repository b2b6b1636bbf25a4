import type { PanelCommand } from "../protocol/commands.ts";
import type { Source } from "../protocol/source.ts";

/** These commands need the clock, the disk or the inner state of a node. Another program gives us none. */
export const onlyForOurNodes: readonly PanelCommand[] = [
  "pauseCluster",
  "resumeCluster",
  "transferLeadership",
  "timeOutNode",
  "crashMidWrite",
  "addNode",
  "removeNode",
  "duplicateMessage",
  "openNodeAccount",
  "openReplicatedLog",
  "checkCluster",
];

/** Leaves out the buttons that can never work with these nodes. */
export function offeredBy<Button extends { readonly command: PanelCommand }>(
  { isObserved }: Source,
  buttons: readonly Button[],
): readonly Button[] {
  return isObserved ? buttons.filter(({ command }) => !onlyForOurNodes.includes(command)) : buttons;
}
