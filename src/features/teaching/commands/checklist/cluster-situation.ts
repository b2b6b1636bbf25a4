import { runNotice, type Lab } from "../../../../commands/index.ts";
import { currentClusterStatus, type LabWindowState } from "../../checklist/index.ts";

/** The list is about the user's own cluster, also while a simulation is in front of it. */
export function clusterSituation(lab: Lab): Pick<LabWindowState, "cluster" | "simulation"> {
  const { started, running } = lab;
  if (started.kind !== "running") return { cluster: started.kind === "idle" ? "none" : "busy" };
  const { watch, format } = started.running;
  const notice = runNotice(running?.run, lab);
  if (notice !== undefined) return { cluster: "hidden", simulation: notice.name };
  return { cluster: currentClusterStatus(watch.view, format.nameOf) };
}
