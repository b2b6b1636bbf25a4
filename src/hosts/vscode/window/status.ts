import type { RunNotice } from "../../../commands/index.ts";
import { isStaleLeaderIn } from "../../../run/history/index.ts";
import { unreachable } from "../../../raft/index.ts";
import type { ClusterView, NodeView } from "../../../trace/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import { escapeUiText } from "../ui/plain-text.ts";

/** What the status bar says of the cluster. */
export interface StatusBarContent {
  readonly text: string;
  readonly tooltip: string;
  /** What a screen reader says. */
  readonly accessibleLabel: string;
}

/** The facts from which the text is made. */
export interface StatusBarInput {
  readonly view: ClusterView;
  readonly leader: NodeView | undefined;
  readonly format: FormatContext;
  /** Undefined for the user's own cluster. */
  readonly notice?: RunNotice | undefined;
}

export function statusBarContent({
  view,
  leader: newest,
  format,
  notice,
}: StatusBarInput): StatusBarContent {
  const running = [...view.nodes.values()].filter(({ life }) => life.kind === "running");
  const stale = running.filter((node) => isStaleLeaderIn(view, node));
  const staleNames = stale.map(({ id }) => format.nameOf(id));
  const leader = stale.some((node) => node === newest) ? undefined : newest;
  const parts =
    leader === undefined
      ? ["no leader", ...termOf(running)]
      : [format.nameOf(leader.id), `term ${leader.currentTerm}`];
  parts.push(...staleNames.map((name) => `${name} is stale`));
  const icon = view.paused
    ? "debug-pause"
    : leader === undefined
      ? "circle-slash"
      : "raftlab-crown";
  const sentences = [
    ...(notice === undefined ? [] : [notice.name]),
    leader === undefined
      ? "Raft: no leader"
      : `Raft: ${format.nameOf(leader.id)} is the leader in term ${leader.currentTerm}`,
    ...staleNames.map((name) => `${name} is a stale leader: it can commit nothing`),
    `${running.length} of ${view.nodes.size} nodes are running`,
    ...(view.paused ? ["the cluster is paused"] : []),
    ...(view.speed === 1 ? [] : [`the speed is ${view.speed}`]),
  ];
  const state = parts.join(" · ");
  const text = notice === undefined ? state : `${notice.name}: ${state}`;
  return {
    text: `$(${icon}) ${escapeUiText(text)}`,
    tooltip: sentences.join("\n"),
    accessibleLabel: sentences.join(", "),
  };
}

/** The text while a cluster starts or stops. */
export function transitionalStatus(kind: "starting" | "stopping"): StatusBarContent {
  const text = transitionText(kind);
  return { text: `$(loading~spin) ${text}`, tooltip: text, accessibleLabel: text };
}

function transitionText(kind: "starting" | "stopping"): string {
  switch (kind) {
    case "starting":
      return "Raft: starting";
    case "stopping":
      return "Raft: stopping";
    default:
      return unreachable(kind);
  }
}

/** The newest term that a running node knows. */
function termOf(running: readonly NodeView[]): readonly string[] {
  if (running.length === 0) return [];
  return [`term ${Math.max(...running.map(({ currentTerm }) => currentTerm))}`];
}
