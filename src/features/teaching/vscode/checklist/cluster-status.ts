import { runNotice, type Lab, type RunningCluster } from "../../../../commands/index.ts";
import { isQuorum, majorityOf, type Configuration, type NodeId } from "../../../../raft/index.ts";
import type { HistoryPartId } from "../../../../sources/saved/index.ts";
import type { RunInMemory } from "../../checklist/node/index.ts";
import type { LabWindowState, LiveClusterStatus } from "../../checklist/index.ts";
import { leaderIn, type ClusterView } from "../../../../trace/index.ts";

/** The state of a running cluster, as far as it decides what the student can do next. */
export function currentClusterStatus(
  view: ClusterView,
  nameOf: (node: NodeId) => string,
): LiveClusterStatus {
  const nodes = [...view.nodes.values()];
  const isUp = (node: NodeId): boolean => view.nodes.get(node)?.life.kind === "running";
  const leader = leaderIn(view);
  const follower = nodes.findLast(({ id }) => isUp(id) && id !== leader?.id);
  return {
    isPaused: view.paused,
    hasCutLinks: view.cutLinks.size > 0 || view.disturbances.some(({ loss }) => loss >= 1),
    hasMajority: nodes.some(({ id, configuration }) => isUp(id) && isQuorum(configuration, isUp)),
    canLoseNode:
      leader !== undefined &&
      isQuorum(leader.configuration, (node) => node !== leader.id && isUp(node)),
    running: nodes.filter(({ id }) => isUp(id)).length,
    crashesToLoseMajority: Math.max(
      0,
      ...(leader === undefined ? nodes : [leader]).map(({ configuration }) =>
        crashesToLoseMajority(configuration, isUp),
      ),
    ),
    leader: leader === undefined ? null : nameOf(leader.id),
    follower: follower && nameOf(follower.id),
    down: nodes.filter(({ id }) => !isUp(id)).map(({ id }) => nameOf(id)),
  };
}

/** A joint configuration needs both of its majorities, so the weaker one decides. */
function crashesToLoseMajority(
  { voters, outgoing }: Configuration,
  isUp: (node: NodeId) => boolean,
): number {
  const groups = outgoing.length === 0 ? [voters] : [voters, outgoing];
  return Math.min(...groups.map((ids) => ids.filter(isUp).length - majorityOf(ids.length) + 1));
}

/** The list is about the user's own cluster, also while a simulation is in front of it. */
export function clusterSituation(lab: Lab): Pick<LabWindowState, "cluster" | "simulation"> {
  const { started, running } = lab;
  if (started.kind !== "running") return { cluster: started.kind === "idle" ? "none" : "busy" };
  const { watch, format } = started.running;
  const notice = runNotice(running?.run, lab);
  if (notice !== undefined) return { cluster: "hidden", simulation: notice.name };
  return { cluster: currentClusterStatus(watch.view, format.nameOf) };
}

/** `id` is where the run of the started cluster is being saved. */
export function runInMemory(
  running: RunningCluster | undefined,
  id: HistoryPartId | undefined,
): RunInMemory | undefined {
  if (running === undefined || id === undefined) return undefined;
  const { run, history, watch } = running;
  const opened = {
    about: null,
    members: run.members,
    history,
    get verdicts() {
      return watch.verdicts;
    },
  };
  return { id, opened, hasEnded: () => watch.isEnded };
}
