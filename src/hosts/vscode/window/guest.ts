import type { ClusterPanel } from "./panel.ts";

/** What users call a run that the panel shows in place of their cluster. A stopped cluster is a `run`. */
export type Guest = "tour" | "scenario" | "run" | "recording";

/** Null if the panel shows the lab's cluster. */
export function guestOf({ guest, guide }: Pick<ClusterPanel, "guest" | "guide">): Guest | null {
  if (guest === undefined) return null;
  if (guide !== undefined) return "tour";
  const { about, file } = guest.description;
  const kind = file === undefined ? about?.kind : undefined;
  return kind === "scenario" || kind === "recording" ? kind : "run";
}
