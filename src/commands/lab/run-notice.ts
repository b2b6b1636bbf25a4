import { unreachable } from "../../raft/index.ts";
import type { Run } from "../../run/index.ts";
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
  kind: OtherRunKind | null = null,
): RunNotice | undefined {
  const [shown, own] = [lab.runs.of(run), ownRun(lab)];
  const isEarlier = shown?.running?.isSimulated === false && shown !== own;
  if (isEarlier && own !== undefined) return inPlaceOf(own, shown.name);
  if (kind !== null) return otherRunNotice(kind);
  if (shown !== undefined && shown === own) return undefined;
  if (run?.control === undefined || run.description.about?.kind !== "simulation") return undefined;
  const name = `${shown?.name ?? "Simulation"} (simulated)`;
  if (own !== undefined) return inPlaceOf(own, name);
  return { name, text: `This is ${name}.`, wayBack: shown && wayToOriginal(shown, lab) };
}

function inPlaceOf(own: ShownRun, name: string): RunNotice {
  const wayBack = {
    label: "Back to Your Cluster",
    command: "raftLab.showRun",
    argument: { isOwnCluster: true },
    to: { id: own.id, isOwnCluster: true },
  } as const;
  return { name, text: `This is ${name}, not your cluster.`, wayBack };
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
function wayToOriginal(shown: ShownRun, { runs }: Lab): WayBack | undefined {
  const { id, name, isOfTour } = rootRunOf(shown);
  if (id === shown.id || isOfTour === true || runs.byId(id) === undefined) return undefined;
  const to = { id, isOwnCluster: false };
  return { label: "Back to the Original", command: "raftLab.showRun", argument: name, to };
}

function otherRunNotice(kind: OtherRunKind): RunNotice {
  const notice = (name: string, advice: string, wayBack: WayBack) => ({
    name,
    text: `The panel shows ${name}, not your cluster. ${advice}, then try again.`,
    wayBack,
  });
  switch (kind) {
    case "tour":
      return notice("the guided tour", "End the tour", {
        label: "End the Tour",
        command: "raftLab.endTour",
      });
    case "scenario":
      return notice("a lesson", "Close the lesson", {
        label: "Close the Lesson",
        command: "raftLab.closeScenario",
      });
    case "run":
      return notice("a saved run", "Close the run", {
        label: "Close the Run",
        command: "raftLab.closeRun",
      });
    case "recording":
      return notice("a recorded test", "Close the test", {
        label: "Close the Test",
        command: "raftLab.closeRun",
      });
    default:
      return unreachable(kind);
  }
}
