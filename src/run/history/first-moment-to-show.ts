import type { Diagnosis } from "../../rules/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { History } from "./history.ts";

/** The events that happen when the tester shuts down its cluster. */
const shutdownEventKinds: ReadonlySet<TraceEvent["kind"]> = new Set([
  "crashed",
  "dropped",
  "linkCut",
  "testEnded",
] satisfies TraceEvent["kind"][]);

/** How many of the last events we search for the moment before the shutdown. */
const maxShutdownEvents = 1000;

/**
 * The moment of a recording to show first: that of the first diagnosis, else the first certain finding, else
 * the last moment before the tester shut down the cluster.
 */
export function firstMomentToShow(history: History, diagnoses: readonly Diagnosis[] = []): number {
  const { count, findings, start } = history;
  const [first] = diagnoses;
  if (first !== undefined && first.seq > start.seq) return Math.min(first.seq, count);
  const provedFinding = findings.find(
    ({ at, certainty }) => certainty === "proved" && at.seq >= start.seq,
  );
  if (provedFinding !== undefined) return provedFinding.at.seq + 1;
  const last = history
    .events(count - maxShutdownEvents, count)
    .findLast(({ kind }) => !shutdownEventKinds.has(kind));
  return last === undefined ? count : last.seq + 1;
}
