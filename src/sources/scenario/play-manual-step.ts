import { unreachable, type NodeId } from "../../raft/index.ts";
import type { ManualStep } from "./scenario.ts";
import type { ScenarioCluster } from "./scenario-cluster.ts";

/** Carries out the step. If that is impossible, it returns why. */
export function playManualStep(step: ManualStep, cluster: ScenarioCluster): string | undefined {
  const { manualScheduler } = cluster;
  if (manualScheduler === null) return "this scenario is not played by hand";
  switch (step.kind) {
    case "wake": {
      const asleep = cluster.choose(step.nodes).find((node) => !cluster.wake(node));
      return asleep && `${asleep} has no deadline`;
    }
    case "sync":
      for (const node of cluster.choose(step.nodes)) manualScheduler.finish(node, step.isOnce);
      return undefined;
    case "deliver": {
      const links = linksOf(cluster.choose(step.from), cluster.choose(step.to));
      const { number } = step;
      const count = links.filter(([from, to]) =>
        number === null
          ? manualScheduler.deliver(from, to) > 0
          : manualScheduler.deliverNumber(from, to, number),
      ).length;
      return count === 0 ? "no such message is on its way" : undefined;
    }
    case "lose": {
      const links = linksOf(cluster.choose(step.from), cluster.choose(step.to));
      const { number } = step;
      if (number === undefined) {
        for (const [from, to] of links) manualScheduler.lose(from, to);
        return undefined;
      }
      const lost = links.filter(([from, to]) => manualScheduler.loseNumber(from, to, number));
      return lost.length === 0 ? "no such message is on its way" : undefined;
    }
    case "talk":
      return talk(cluster.choose(step.nodes), cluster);
    case "elect": {
      const voters = cluster.choose(step.by);
      const loser = cluster.choose(step.node).find((node) => !elect(node, voters, cluster));
      return loser && `${loser} does not win`;
    }
    default:
      return unreachable(step);
  }
}

/**
 * A node starts at most this many elections. The first ones can fail: voters may be in a newer term, or may
 * first need to be asked whether the node could win.
 */
const maxElections = 10;

function elect(node: NodeId, voters: readonly NodeId[], cluster: ScenarioCluster): boolean {
  const { manualScheduler } = cluster;
  const others = voters.filter((voter) => voter !== node);
  const isLeading = (): boolean => cluster.stateOf(node)?.role.kind === "leader";
  for (let i = 0; i < maxElections && !isLeading(); i++) {
    cluster.wake(node);
    // With PreVote, the node asks twice: first whether it could win, and then for the votes.
    for (let question = 0; question < 2 && !isLeading(); question++) {
      manualScheduler?.finish(node);
      for (const voter of others) manualScheduler?.deliver(node, voter);
      for (const voter of others) manualScheduler?.finish(voter);
      for (const voter of others) if (!isLeading()) manualScheduler?.deliver(voter, node);
    }
  }
  return isLeading();
}

/** Nodes with a bug may never stop sending messages, so `talk` gives up after this many rounds. */
const maxRounds = 1000;

function talk(nodes: readonly NodeId[], { manualScheduler }: ScenarioCluster): string | undefined {
  const links = linksOf(nodes, nodes);
  for (let round = 0; round < maxRounds; round++) {
    for (const node of nodes) manualScheduler?.finish(node);
    const open = links.filter(([from, to]) => manualScheduler?.hasInFlight(from, to) === true);
    if (open.length === 0) return undefined;
    for (const [from, to] of open) manualScheduler?.deliver(from, to);
  }
  return `the nodes are still sending messages after ${maxRounds} rounds`;
}

function linksOf(
  froms: readonly NodeId[],
  tos: readonly NodeId[],
): readonly (readonly [NodeId, NodeId])[] {
  return froms.flatMap((from) => tos.filter((to) => to !== from).map((to) => [from, to] as const));
}
