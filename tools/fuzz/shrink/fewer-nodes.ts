import type { NodeId } from "../../../src/raft/index.ts";
import type { Deed, Schedule } from "./schedule.ts";

/** The schedules that remain without one of the first nodes, and then those without two. */
export function* schedulesOfFewer(schedule: Schedule): Generator<Schedule> {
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
function withoutNode({ world, deeds }: Schedule, gone: number): Schedule {
  const newName = (node: NodeId): NodeId => {
    const number = Number(node.slice(1));
    return number > gone ? `n${number - 1}` : node;
  };
  const left = deeds.filter((deed) => !nodesOf(deed).includes(`n${gone}`));
  return {
    world: { ...world, size: world.size - 1 },
    deeds: left.map((deed) => renamed(deed, newName)),
  };
}

function nodesOf(deed: Deed): readonly NodeId[] {
  return [
    ...("node" in deed ? [deed.node] : []),
    ...("from" in deed ? [deed.from] : []),
    ...("to" in deed ? [deed.to] : []),
  ];
}

function renamed(deed: Deed, newName: (node: NodeId) => NodeId): Deed {
  switch (deed.kind) {
    case "deliver":
      return { ...deed, from: newName(deed.from), to: newName(deed.to) };
    case "transfer":
      return { ...deed, to: newName(deed.to) };
    case "wait":
    case "add":
      return deed;
    default:
      return { ...deed, node: newName(deed.node) };
  }
}
