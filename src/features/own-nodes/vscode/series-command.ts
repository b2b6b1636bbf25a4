import { returnToLive } from "../../../commands/index.ts";
import { seriesStepText } from "../index.ts";
import { causeHeading, diagnosisHeadline, rowStatusText } from "../../../views/wording/index.ts";
import type { SeriesRun } from "../../../hosts/vscode/ui/api.ts";
import {
  notify,
  refuse,
  showDoneStatus,
  type Refused,
} from "../../../hosts/vscode/ui/notifications.ts";
import { withProgress } from "../../../hosts/vscode/ui/progress.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import { drawSeed, NodesInThread } from "./nodes-in-thread.ts";

/** Runs the standard series of faults on the student's own nodes. Then it stops them, and says what it found. */
export async function runFaultSeries(
  _raw: unknown,
  { lab, panel }: Pick<WindowContext, "lab" | "panel">,
): Promise<SeriesRun | Refused | undefined> {
  const { running } = lab;
  const nodes = running?.cluster;
  if (running === undefined || !(nodes instanceof NodesInThread)) {
    return refuse("This tests your own nodes. Start them first.", {
      label: "Start My Own Nodes…",
      command: "raftLab.startOwnNodes",
    });
  }
  if (nodes.hasSeries) return refuse("The test with faults is already running.");
  returnToLive(panel);
  const result = await withProgress("Testing with faults", (signal, reportProgress) =>
    nodes.runSeries(
      drawSeed(),
      (step) => reportProgress(seriesStepText(step, running.format.nameOf)),
      signal,
    ),
  );
  if (result.ending === "cancelled") {
    if (running.run.isGoingOn) showDoneStatus("The test is cancelled. All links are healed.");
    return undefined;
  }
  // Only the end of the run checks all that the clients were told, and finds the first cause.
  if (lab.latestStarted === running) await lab.stopStarted();
  const { findings } = running.history;
  const [diagnosis] = running.run.description.diagnoses ?? [];
  const isInSight = diagnosis !== undefined && panel.isVisible && panel.run === running.run;
  const { summary } = nodes;
  if (summary !== undefined && !isInSight) {
    const cause = diagnosis?.cause;
    const text = [
      ...summary.rows.map((row) => `${row.title}: ${rowStatusText(row)}.`),
      "The panel shows why.",
      ...(cause ? [causeHeading(diagnosis), diagnosisHeadline(diagnosis)] : []),
      "Your nodes are stopped.",
    ];
    const isQuiet = summary.rows.every(({ status }) => status === "yes");
    const save = { label: "Save Run…", command: "raftLab.saveRun" } as const;
    notify(isQuiet ? "information" : "warning", text.join(" "), [save]);
  }
  return { ending: result.ending, findings: findings.map(({ code }) => code) };
}
