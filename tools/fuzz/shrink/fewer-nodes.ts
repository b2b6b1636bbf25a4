import type { NodeId } from "../../../src/raft/index.ts";
import type { Schedule, Stimulus } from "./schedule.ts";

/** The schedules that remain without one of the first nodes, and then those without two. */
export function* schedulesWithFewerNodes(schedule: Schedule): Generator<Schedule> {
  const { size } = schedule.world;
  if (size < 2) return;
  for (let one = size; one >= 1; one--) yield withoutNode(schedule, one);
  if (size < 3) return;
  // Leaving out two nodes may work where one does not: a majority is 3 of 5 nodes and still 3 of 4,
  // but 2 of 3.
  for (let one = size; one >= 1; one--) {
    for (let other = one - 1; other >= 1; other--) {
      yield withoutNode(withoutNode(schedule, one), other);
    }
  }
}

/** Leaves out one node. Renames the nodes after it, because nodes are called n1, n2 and so on. */
function withoutNode({ world, stimuli }: Schedule, gone: number): Schedule {
  const newName = (node: NodeId): NodeId => {
    const number = Number(node.slice(1));
    return number > gone ? `n${number - 1}` : node;
  };
  const left = stimuli.filter((stimulus) => !nodesOf(stimulus).includes(`n${gone}`));
  return {
    world: { ...world, size: world.size - 1 },
    stimuli: left.map((stimulus) => renamed(stimulus, newName)),
  };
}

function nodesOf(stimulus: Stimulus): readonly NodeId[] {
  return [
    ...("node" in stimulus ? [stimulus.node] : []),
    ...("from" in stimulus ? [stimulus.from] : []),
    ...("to" in stimulus ? [stimulus.to] : []),
  ];
}

function renamed(stimulus: Stimulus, newName: (node: NodeId) => NodeId): Stimulus {
  switch (stimulus.kind) {
    case "deliver":
      return { ...stimulus, from: newName(stimulus.from), to: newName(stimulus.to) };
    case "transfer":
      return { ...stimulus, to: newName(stimulus.to) };
    case "wait":
    case "add":
      return stimulus;
    default:
      return { ...stimulus, node: newName(stimulus.node) };
  }
}
