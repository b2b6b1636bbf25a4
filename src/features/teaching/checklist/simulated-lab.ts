import { firstDifference, lastIndex } from "../../../raft/index.ts";
import type { NodeView } from "../../../trace/index.ts";
import type { LogLag } from "../report/index.ts";
import type { ClusterRuns } from "./cluster-runs.ts";
import { labProgressOf, type LabWork } from "./lab-work.ts";
import type { LabProgress } from "./progress.ts";

type WorkBesideCluster = Pick<
  LabWork,
  "task" | "taskFile" | "cluster" | "practice" | "report" | "answers"
>;

/** Marks a lab whose cluster is simulated. It has no files, so its run is all the evidence, as in its report. */
export function simulatedLabProgress(
  work: WorkBesideCluster,
  runs: ClusterRuns,
  logs: readonly NamedLog[],
): LabProgress {
  return labProgressOf(
    {
      ...work,
      evidence: { found: new Map(), isOfOwnFiles: false, uncounted: [] },
      names: new Map(),
      hasBegun: true,
      logs: logs.map(({ name }) => `${name}.log`),
      lags: lagsIn(logs),
      catchUp: undefined,
      fileError: undefined,
      isOwnProgram: false,
      isRaftosAtFault: false,
    },
    runs,
  );
}

interface NamedLog extends Pick<NodeView, "log"> {
  readonly name: string;
}

function lagsIn(logs: readonly NamedLog[]): readonly LogLag[] | undefined {
  const [longest] = logs.toSorted((one, other) => lastIndex(other.log) - lastIndex(one.log));
  if (longest === undefined) return [];
  if (logs.some(({ log }) => firstDifference(log, longest.log) <= lastIndex(log))) return undefined;
  return logs
    .map(({ name, log }) => ({ node: name, entries: lastIndex(longest.log) - lastIndex(log) }))
    .filter(({ entries }) => entries > 0);
}
