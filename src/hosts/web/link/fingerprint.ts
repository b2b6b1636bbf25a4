import { lastIndex, lastTerm } from "../../../raft/index.ts";
import type { Moment } from "../../../trace/index.ts";
import { serializeLink, type Link } from "./link.ts";

/**
 * Six letters and digits for a link's actions and the picture at its moment. If a release changes the simulator
 * or a lesson, the same link gives another fingerprint. Links store it, so what goes into it must never change.
 */
export function fingerprint({ do: actions, at }: Link, { view, inFlight }: Moment): string {
  const nodes = [...view.nodes.values()].map((node) => {
    const { id, life, role, currentTerm, votedFor, log, commitIndex } = node;
    return [id, life.kind, role, currentTerm, votedFor, lastIndex(log), lastTerm(log), commitIndex];
  });
  const flights = [...inFlight.values()].map(({ message: { kind, from, to }, arrival }) => {
    return [kind, from, to, arrival];
  });
  const lines = [...nodes, ...flights].map((words) => words.join(" ")).toSorted();
  // FNV-1a
  let hash = 0x81_1c_9d_c5;
  for (const sign of [serializeLink({ do: actions, at }), ...lines].join("\n")) {
    hash = Math.imul(hash ^ (sign.codePointAt(0) ?? 0), 0x01_00_01_93);
  }
  return (hash >>> 0).toString(36).padStart(6, "0").slice(-6);
}
