import type { FindingShown } from "../../../hosts/vscode/ui/api.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import type { ClusterPanel } from "../../../hosts/vscode/window/panel.ts";
import type { RecordingProblem } from "./problems.ts";

/** Shows on the panel the moment in which a problem was found. */
export function showFinding(
  problem: RecordingProblem | undefined,
  panel: Pick<ClusterPanel, "showOtherRun" | "refresh" | "session">,
): FindingShown | Refused {
  const run = problem?.run.deref();
  if (problem === undefined || run === undefined) {
    return refuse("This recording is no longer kept. Record the test again.");
  }
  const { seq } = problem;
  panel.showOtherRun(run);
  panel.session?.seek(seq);
  panel.refresh();
  return { event: seq };
}
