import { unreachable } from "../../raft/index.ts";
import type { Run } from "../../run/index.ts";
import type { Translate } from "../../views/wording/index.ts";
import type { NotificationAction } from "../host/host.ts";
import type { Lab } from "./lab.ts";
import type { ShownRun } from "./open-runs.ts";
import type { OtherRunKind } from "./other-run.ts";

/** What a surface says while it shows another run than the user's own cluster. */
export interface RunNotice {
  /** Such as "Branch 1 (simulated)", or "a lesson". */
  readonly name: string;
  /** Whole sentences that say what is shown. */
  readonly text: string;
  /** Undefined if there is nothing to return to. */
  readonly wayBack: WayBack | undefined;
}

export interface WayBack extends NotificationAction {
  /** The open run that it leads to. Missing if it closes the run that is shown. */
  readonly to?: { readonly id: number; readonly isOwnCluster: boolean };
}

/**
 * Names a run, and the way back from it, for the panel, the status bar, the side bar and the refusals. Undefined for
 * the user's own cluster. `kind` is given if the panel shows the run in place of a cluster.
 */
export function runNotice(
  run: Run | undefined,
  lab: Lab,
  t: Translate,
  kind: OtherRunKind | null = null,
): RunNotice | undefined {
  const [shown, own] = [lab.runs.of(run), ownRun(lab)];
  const isEarlier = shown?.running?.isSimulated === false && shown !== own;
  if (isEarlier && own !== undefined) return inPlaceOf(own, shown.name, t);
  if (kind !== null) return otherRunNotice(kind, t);
  if (run?.control === undefined || run.description.about?.kind !== "simulation") return undefined;
  const name = t("{0} (simulated)", shown?.name ?? t("Simulation"));
  if (own !== undefined) return inPlaceOf(own, name, t);
  return { name, text: t("This is {0}.", name), wayBack: shown && wayToOriginal(shown, lab, t) };
}

function inPlaceOf(own: ShownRun, name: string, t: Translate): RunNotice {
  const wayBack = {
    label: t("Back to Your Cluster"),
    command: "raftLab.showRun",
    argument: { isOwnCluster: true },
    to: { id: own.id, isOwnCluster: true },
  } as const;
  return { name, text: t("This is {0}, not your cluster.", name), wayBack };
}

/** The run of the cluster that the user has started last. It may have stopped. */
export function ownRun({ runs, latestStarted }: Lab): ShownRun | undefined {
  return latestStarted && runs.of(latestStarted.run);
}

/** The run from which all branches up to this one began. */
export function rootRunOf(shown: ShownRun): ShownRun {
  return shown.origin === null ? shown : rootRunOf(shown.origin.of);
}

/** A branch of the tour has its way back above the picture. */
function wayToOriginal(shown: ShownRun, { runs }: Lab, t: Translate): WayBack | undefined {
  const { id, name, isOfTour } = rootRunOf(shown);
  if (id === shown.id || isOfTour === true || runs.byId(id) === undefined) return undefined;
  const to = { id, isOwnCluster: false };
  return { label: t("Back to the Original"), command: "raftLab.showRun", argument: name, to };
}

function otherRunNotice(kind: OtherRunKind, t: Translate): RunNotice {
  const notice = (name: string, advice: string, wayBack: WayBack) => ({
    name,
    text: t("The panel shows {0}, not your cluster. {1}, then try again.", name, advice),
    wayBack,
  });
  switch (kind) {
    case "tour":
      return notice(t("the guided tour"), t("End the tour"), {
        label: t("End the Tour"),
        command: "raftLab.endTour",
      });
    case "scenario":
      return notice(t("a lesson"), t("Close the lesson"), {
        label: t("Close the Lesson"),
        command: "raftLab.closeScenario",
      });
    case "run":
      return notice(t("a saved run"), t("Close the run"), {
        label: t("Close the Run"),
        command: "raftLab.closeRun",
      });
    case "recording":
      return notice(t("a recorded test"), t("Close the test"), {
        label: t("Close the Test"),
        command: "raftLab.closeRun",
      });
    default:
      return unreachable(kind);
  }
}
