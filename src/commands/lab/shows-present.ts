import type { Panel } from "./panel.ts";
import type { RunningCluster } from "./running-cluster.ts";

/** True if the user sees this cluster in the panel, as it is now. A notification must not repeat the panel then. */
export function showsPresentOf({ run }: RunningCluster, panel: Panel): boolean {
  return panel.isVisible && panel.run === run && panel.session?.isPast !== true;
}
