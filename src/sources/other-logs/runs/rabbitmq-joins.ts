import type { NodeStatement } from "./node-statement.ts";
import { otherNodesNamedIn } from "./rename-nodes.ts";

type Statements = readonly NodeStatement[];

/**
 * A new node of RabbitMQ leads a metadata store of its own, and deletes it when it joins a cluster. This leaves out
 * the lines of each deleted store that no line connects with another node.
 */
export function withoutStoresBeforeJoin(logs: readonly Statements[]): readonly Statements[] {
  const all = logs.flat();
  const contacts = all.filter(({ said }) => otherNodesNamedIn(said).length > 0);
  const ofOwnStores = new Set<NodeStatement>();
  for (const [node, lines] of Map.groupBy(all, (at) => at.node)) {
    const times = contacts
      .filter((at) => at.node === node || otherNodesNamedIn(at.said).includes(node))
      .map(({ time }) => time ?? 0);
    let [first, from] = [0, -Infinity];
    for (const [position, { said, time: to }] of lines.entries()) {
      if (said.kind !== "stops" || !said.deletesData || to === null) continue;
      if (!times.some((time) => time > from && time <= to))
        for (const at of lines.slice(first, position + 1)) ofOwnStores.add(at);
      [first, from] = [position + 1, to];
    }
  }
  return logs
    .map((log) => log.filter((at) => !ofOwnStores.has(at)))
    .filter((log) => log.length > 0);
}
