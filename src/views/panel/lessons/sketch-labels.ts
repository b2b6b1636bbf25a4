import { unreachable } from "../../../raft/index.ts";
import { nodeNameLookup, voteTallies } from "../cluster/node-status.ts";
import type { NodePicture, PanelPicture } from "../protocol/protocol.ts";
import type { SketchClient, SketchPicture } from "../protocol/beat-picture.ts";

type Cluster = Pick<PanelPicture, "members" | "nodes" | "facts">;

/** The texts of a node in the simple picture. They use no word before the picture draws its part. */
export interface FormattedSketchNode {
  readonly inside: string;
  readonly term: string;
  readonly label: string;
  /** All that the picture shows of the node, for a screen reader. */
  readonly spoken: string;
}

export function formatSketchNode(
  node: NodePicture,
  sketch: SketchPicture,
  cluster: Cluster,
): FormattedSketchNode {
  const { parts, values, logs } = sketch;
  const [hasRoles, isUp] = [parts.includes("roles"), node.life === "running"];
  const name = hasRoles ? nodeNameLookup(cluster)(node.id) : "server";
  // A candidate counts its own vote only when it has saved it. The picture shows no disks.
  const { counted } = voteTallies(node, cluster)[0];
  const votes = counted <= 1 ? "1 vote" : `${counted} votes`;
  const role = isUp ? (hasRoles ? formatRole(node) : "") : "crashed";
  const tally = isUp && hasRoles && node.role === "candidate" ? votes : "";
  const term = isUp && parts.includes("terms") ? `term ${node.currentTerm}` : "";
  const value = values[node.id];
  const entries = (logs[node.id] ?? []).map(({ text, isCommitted }) =>
    isCommitted ? text : `${text} (not final)`,
  );
  const log = entries.length === 0 ? "" : `log: ${entries.join(", ")}`;
  const holds = value === undefined || value === "" ? "" : `holds ${value}`;
  const number =
    hasRoles || cluster.nodes.length === 1 ? "" : ` ${cluster.nodes.indexOf(node) + 1}`;
  return {
    inside: value ?? name,
    term,
    label: joined(value === undefined ? [role, tally] : [name, isUp ? tally : role], " · "),
    spoken: joined([name + number, role, tally, term, holds, log], ", "),
  };
}

/** A node is called a follower only once it has a leader to follow. */
function formatRole({ role, leaderId }: NodePicture): string {
  if (role === "follower") return leaderId === null ? "" : "follower";
  return role === "leader" ? "leader" : "candidate";
}

/** What the screen of a client shows. */
export function formatClientState({ state }: SketchClient): string {
  switch (state) {
    case "idle":
      return "";
    case "waiting":
      return "waits";
    case "confirmed":
      return "OK";
    case "failed":
      return "failed";
    default:
      return unreachable(state);
  }
}

/** One line for each node, client and cut. A screen reader gets the lines that have changed since the last beat. */
export function sketchScreenReaderLines(
  sketch: SketchPicture,
  cluster: Cluster,
): readonly string[] {
  const nameOf = nodeNameLookup(cluster);
  const [side] = cluster.facts.sides;
  return [
    ...cluster.nodes.map((node) => formatSketchNode(node, sketch, cluster).spoken),
    ...sketch.clients.flatMap((client) =>
      client.state === "idle" ? [] : `${client.name}: ${formatClientState(client)}`,
    ),
    ...(side === undefined
      ? []
      : [`Cut off from the others: ${side.nodes.map(nameOf).join(", ")}`]),
  ];
}

function joined(texts: readonly string[], between: string): string {
  return texts.filter((text) => text !== "").join(between);
}
