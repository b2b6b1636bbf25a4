import type { Member } from "../../../cluster/index.ts";
import { nodeSummary } from "../../../commands/index.ts";
import { lastIndex } from "../../../raft/index.ts";
import type { ClusterView, NodeView } from "../../../trace/index.ts";
import {
  configurationText,
  failureText,
  type FormatContext,
} from "../../../views/wording/sentences/index.ts";
import { escapeMarkdown } from "../../../views/wording/index.ts";
import type { NodeState } from "../ui/manifest.ts";

/** The row of a node in the tree. It is plain data, so that rows are easy to compare and to test. */
export interface NodeRow {
  readonly label: string;
  readonly description: string;
  /** Markdown. */
  readonly tooltip: string;
  /**
   * The names of an icon and of a theme colour. Each role has an icon of another shape, so nobody depends
   * on the colour.
   */
  readonly icon: string;
  readonly colour: string;
  readonly state: NodeState | "stopped";
  /** What a screen reader says. */
  readonly accessibleLabel: string;
}

export function nodeRow(member: Member, view: ClusterView, format: FormatContext): NodeRow {
  const node = view.nodes.get(member.id);
  const state = node?.life.kind ?? "crashed";
  const { word, icon, colour, facts } = nodeSummary(node, view);
  return {
    label: member.name,
    description: [word, ...facts].join(" · "),
    tooltip: tooltipOf(member, node, word, format),
    icon,
    colour,
    state,
    accessibleLabel: [member.name, word, ...facts].join(", "),
  };
}

/** The row of a node whose cluster has been stopped. */
export function stoppedRow({ name }: Member): NodeRow {
  const word = "stopped";
  return {
    label: name,
    description: word,
    tooltip: "",
    icon: "debug-stop",
    colour: "disabledForeground",
    state: "stopped",
    accessibleLabel: `${name}, ${word}`,
  };
}

/** The ids of the nodes whose rows have changed. */
export function changedNodes(
  before: ReadonlyMap<string, NodeRow>,
  after: ReadonlyMap<string, NodeRow>,
): readonly string[] {
  return [...after.keys()].filter((id) => !isSameRow(before.get(id), after.get(id)));
}

/** Tells whether the cluster is paused, or its speed. No row tells this, because it is true of all nodes. */
export function clusterSpeedText(view: ClusterView): string {
  if (view.paused) return "paused";
  return view.speed === 1 ? "" : `Speed: ${view.speed} ×`;
}

function isSameRow(one: NodeRow | undefined, other: NodeRow | undefined): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function tooltipOf(
  { name, address }: Member,
  node: NodeView | undefined,
  word: string,
  format: FormatContext,
): string {
  // The name of a student's own node comes from a file.
  const nameOf = (id: string) => escapeMarkdown(format.nameOf(id), "rendered");
  const lines = [`**${escapeMarkdown(name, "rendered")}** · ${word}`, ""];
  const line = (title: string, value: string | number) => lines.push(`- ${title}: ${value}`);
  if (address !== "") line("Address", address);
  if (node === undefined) return lines.join("\n");

  const nobody = "nobody";
  line("currentTerm", node.currentTerm);
  line("votedFor", node.votedFor === null ? nobody : nameOf(node.votedFor));
  line("Known leader", node.leaderId === null ? nobody : nameOf(node.leaderId));
  line("Last log index", lastIndex(node.log));
  line("commitIndex", node.commitIndex);
  const { voters } = node.configuration;
  if (voters.length > 0) {
    line("Configuration", configurationText(node.configuration, { ...format, nameOf }));
  }
  line("lastApplied", node.lastApplied);
  // The text of a failure comes from a file or the system. It must not be read as Markdown.
  if (node.life.kind === "failed") {
    lines.push("", escapeMarkdown(failureText(node.life.failure), "rendered"));
  }
  return lines.join("\n");
}
