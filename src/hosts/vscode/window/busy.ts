import { l10n } from "vscode";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "./parts.ts";

export function refuseBusy({ lab }: Pick<Parts, "lab">): Refused {
  if (lab.started.kind !== "running") {
    return refuse(l10n.t("A cluster is still starting or stopping. Try again in a moment."));
  }
  return refuse(
    l10n.t("A cluster is already running. Stop it first."),
    { label: l10n.t("Show Cluster Panel"), command: "raftLab.showPanel" },
    { label: l10n.t("Stop Raft Cluster"), command: "raftLab.stopCluster" },
  );
}
