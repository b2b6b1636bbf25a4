import { invariant } from "../../raft/index.ts";
import type { Refused } from "../host/command-results.ts";
import { seesPanel } from "../host/caller.ts";
import type { CallContext } from "../lab/command.ts";
import { kindOfOtherRun, type OtherRunKind } from "../lab/other-run.ts";
import type { Panel } from "../lab/panel.ts";
import { runNotice } from "../lab/run-notice.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";

// While the cluster runs on, the panel may show the past, the guided tour, a scenario, a saved run or a
// recorded test. The user does not see the cluster then, so a command must not change it.

/** What the user sees in the panel. It counts as `live` if the panel is not visible. */
type PanelContentKind = "live" | "past" | OtherRunKind;

export function panelContentKind(panel: Panel): PanelContentKind {
  // If the panel is hidden, the user sees the tree and the status bar. They show the cluster as it is now.
  if (!panel.isVisible) return "live";
  return kindOfOtherRun(panel) ?? (panel.session?.isPast === true ? "past" : "live");
}

/** What the caller of a command sees. The side bar shows the cluster as it is now, and a program sees no panel. */
export function contentSeenBy({ caller, panel }: CallContext): PanelContentKind {
  return seesPanel[caller] ? panelContentKind(panel) : "live";
}

/**
 * Where an action happens that the user has chosen in the past. A branch has no files, so a live cluster asks. Enter
 * takes the first answer, and only a user who acts on the panel itself is likely to mean its moment.
 */
export async function chooseBranchOrPresent(
  running: RunningCluster,
  { host, lab, caller }: CallContext,
  closeSignal: AbortSignal,
): Promise<"branch" | "present" | undefined> {
  if (running.isSimulated && running !== lab.latestStarted) return "branch";
  const branch = {
    label: "At the Moment Shown",
    description: "in a simulated branch; your cluster is not changed",
    where: "branch",
  } as const;
  const present = {
    label: "Now, in Your Cluster",
    description: "returns to the present",
    where: "present",
  } as const;
  const question = { title: "The panel shows the past", placeholder: "When should this happen?" };
  const both = caller === "panel" ? [branch, present] : [present, branch];
  const items = running.isOwnProgram ? [present] : both;
  return (await host.pickOne({ ...question, items, active: undefined, closeSignal }))?.where;
}

/** Makes the panel show the cluster as it is now. */
export function returnToLive(panel: Panel): void {
  if (panel.otherRun !== undefined) panel.showOtherRun(undefined);
  panel.session?.goLive();
  panel.refresh();
}

/**
 * Refuses a command while the panel shows another run. Only the user may close that run, because closing it
 * loses it.
 */
export function refuseWhileOtherRunShown(
  kind: OtherRunKind,
  { host, lab, panel }: CallContext,
): Refused {
  const notice = runNotice(panel.run, lab, kind);
  invariant(notice?.wayBack !== undefined, "another run can be closed");
  return host.refuse(notice.text, notice.wayBack);
}

export function isOtherRun(shown: PanelContentKind): shown is OtherRunKind {
  return shown !== "live" && shown !== "past";
}
