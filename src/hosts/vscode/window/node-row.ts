import { l10n } from "vscode";
import type { Member } from "../../../cluster/index.ts";
import { lastIndex, unreachable, type Role } from "../../../raft/index.ts";
import type { ClusterView, NodeView } from "../../../trace/index.ts";
import {
  configurationText,
  failureText,
  roleText,
  type Words,
} from "../../../views/wording/sentences/index.ts";
import { escapeMarkdown } from "../../../views/wording/index.ts";
import { say } from "../ui/say.ts";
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
  readonly state: NodeState;
  /** What a screen reader says. */
  readonly accessibleLabel: string;
}

export function nodeRow(member: Member, node: NodeView | undefined, words: Words): NodeRow {
  const state = node?.life.kind ?? "crashed";
  const { word, icon, colour } = lookOf(state, node);
  const facts =
    node === undefined
      ? []
      : [
          l10n.t("term {0}", node.currentTerm),
          ...(state === "running" ? [l10n.t("commit {0}", node.commitIndex)] : []),
        ];
  return {
    label: member.name,
    description: [word, ...facts].join(" · "),
    tooltip: tooltipOf(member, node, word, words),
    icon,
    colour,
    state,
    accessibleLabel: [member.name, word, ...facts].join(", "),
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
export function clusterText(view: ClusterView): string {
  if (view.paused) return l10n.t("The cluster is paused: timers and messages are frozen.");
  return view.speed === 1 ? "" : l10n.t("Speed: {0} ×", view.speed);
}

function isSameRow(one: NodeRow | undefined, other: NodeRow | undefined): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

interface Look {
  readonly word: string;
  readonly icon: string;
  readonly colour: string;
}

function lookOf(state: NodeState, node: NodeView | undefined): Look {
  switch (state) {
    case "crashed":
      return { word: l10n.t("crashed"), icon: "circle-slash", colour: "disabledForeground" };
    case "failed":
      return { word: l10n.t("stopped by an error"), icon: "error", colour: "errorForeground" };
    case "running":
      return node === undefined || node.role !== "follower" || isVoterItself(node)
        ? runningLook(node?.role ?? "follower")
        : notVoting(node);
    default:
      return unreachable(state);
  }
}

function runningLook(role: Role["kind"]): Look {
  return { word: roleText(role, { say }), ...roleLook(role) };
}

/** True if the node's vote counts, by the configuration in its own log (§6). */
function isVoterItself({ id, configuration }: NodeView): boolean {
  return configuration.voters.includes(id) || configuration.outgoing.includes(id);
}

function notVoting({ id, configuration }: NodeView): Look {
  const word = configuration.learners.includes(id) ? l10n.t("learner") : l10n.t("not a member");
  return { word, icon: "circle-large-outline", colour: "charts.blue" };
}

function roleLook(role: Role["kind"]): Omit<Look, "word"> {
  switch (role) {
    case "leader":
      return { icon: "raftlab-crown", colour: "charts.green" };
    case "candidate":
      return { icon: "megaphone", colour: "charts.orange" };
    case "follower":
      return { icon: "circle-large-filled", colour: "charts.blue" };
    default:
      return unreachable(role);
  }
}

function tooltipOf(
  { name, address }: Member,
  node: NodeView | undefined,
  word: string,
  words: Words,
): string {
  // The name of a student's own node comes from a file.
  const nameOf = (id: string) => escapeMarkdown(words.nameOf(id), "rendered");
  const lines = [`**${escapeMarkdown(name, "rendered")}** · ${word}`, ""];
  const line = (title: string, value: string | number) => lines.push(`- ${title}: ${value}`);
  if (address !== "") line(l10n.t("Address"), address);
  if (node === undefined) return lines.join("\n");

  const nobody = l10n.t("nobody");
  line("currentTerm", node.currentTerm);
  line("votedFor", node.votedFor === null ? nobody : nameOf(node.votedFor));
  line(l10n.t("Known leader"), node.leaderId === null ? nobody : nameOf(node.leaderId));
  line(l10n.t("Last log index"), lastIndex(node.log));
  line("commitIndex", node.commitIndex);
  const { voters } = node.configuration;
  if (voters.length > 0) {
    line(l10n.t("Configuration"), configurationText(node.configuration, { ...words, nameOf }));
  }
  line("lastApplied", node.lastApplied);
  // The text of a failure comes from a file or the system. It must not be read as Markdown.
  if (node.life.kind === "failed") {
    lines.push("", escapeMarkdown(failureText(node.life.failure, words), "rendered"));
  }
  return lines.join("\n");
}
