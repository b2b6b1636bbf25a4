import { l10n } from "vscode";
import { unreachable } from "../../../raft/index.ts";
import { refuse, type Offer, type Refused } from "../ui/notifications.ts";
import { guestOf, type Guest } from "./guest.ts";
import type { ClusterPanel } from "./panel.ts";

// While the cluster runs on, the panel may show the past, the guided tour, a scenario, a saved run or a
// recorded test. The user does not see the cluster then, so a command must not change it.

/** What the user sees in the panel. It counts as `live` if the panel is not visible. */
type Shown = "live" | "past" | Guest;

export function shownBy(panel: ClusterPanel): Shown {
  // If the panel is hidden, the user sees the tree and the status bar. They show the cluster as it is now.
  if (!panel.isVisible) return "live";
  return guestOf(panel) ?? (panel.session?.isPast === true ? "past" : "live");
}

/** Makes the panel show the cluster as it is now. */
export function returnToLive(panel: ClusterPanel): void {
  if (panel.guest !== undefined) panel.explore(undefined);
  panel.session?.goLive();
  panel.refresh();
}

/**
 * Refuses a command while the panel shows another run. Only the user may close that run, because closing it
 * loses it.
 */
export function refuseOverGuest(guest: Guest): Refused {
  switch (guest) {
    case "tour":
      return refuse(
        l10n.t("The panel shows the guided tour, not your cluster. End the tour, then try again."),
        offer(l10n.t("End the Tour"), "raftLab.endTour"),
      );
    case "scenario":
      return refuse(
        l10n.t("The panel shows a scenario, not your cluster. Close the scenario, then try again."),
        offer(l10n.t("Close the Scenario"), "raftLab.closeScenario"),
      );
    case "run":
      return refuse(
        l10n.t("The panel shows a saved run, not your cluster. Close the run, then try again."),
        offer(l10n.t("Close the Run"), "raftLab.closeRun"),
      );
    case "recording":
      return refuse(
        l10n.t(
          "The panel shows a recorded test, not your cluster. Close the test, then try again.",
        ),
        offer(l10n.t("Close the Test"), "raftLab.closeRun"),
      );
    default:
      return unreachable(guest);
  }
}

function offer(label: string, command: Offer["command"]): Offer {
  return { label, command };
}

export function isGuest(shown: Shown): shown is Guest {
  return shown !== "live" && shown !== "past";
}
