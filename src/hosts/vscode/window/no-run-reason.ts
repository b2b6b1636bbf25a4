import type { Lab } from "../../../commands/index.ts";
import type { PanelClosedReason } from "../../../views/panel/index.ts";

/** Why the panel or the node output has no run to show. */
export function noRunReason({ state: { kind } }: Lab): PanelClosedReason {
  return kind === "starting" || kind === "stopping" ? kind : "noCluster";
}
