import { workspace } from "vscode";
import type { Lab } from "../../../commands/index.ts";
import type { PanelClosedReason } from "../../../views/panel/index.ts";

/** Why the panel or the node output has no run to show. */
export function noRunReason({ state: { kind } }: Lab): PanelClosedReason {
  if (kind === "starting" || kind === "stopping") return kind;
  return workspace.isTrusted ? "noCluster" : "untrusted";
}
