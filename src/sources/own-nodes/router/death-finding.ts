import type { NodeId } from "../../../raft/index.ts";
import { cite, type Finding } from "../../../rules/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { ProcessDeath } from "../processes/index.ts";

export interface SightedDeath extends ProcessDeath {
  readonly lastLines: readonly string[];
}

const namesError = /error|exception|panic|fatal/i;
const longestQuote = 160;

/** The finding about a node whose process has failed. `node` counts from 0, and `at` is its crash. */
export function deathFinding(
  { how, place, lastLines }: SightedDeath,
  node: number,
  id: NodeId,
  at: TraceEvent,
): Finding {
  const errors = lastLines.filter((line) => namesError.test(line) && !/^\s/.test(line));
  // Python may fail once more while it ends after an exception, and that failure explains nothing.
  const error = errors.findLast((line) => !line.startsWith("Fatal Python error")) ?? errors.at(-1);
  const quote = error && (error.length > longestQuote ? `${error.slice(0, longestQuote)}…` : error);
  const name = /^\d/.test(id) ? `node ${id}` : id;
  return {
    ...cite("processes", "node-keeps-running"),
    certainty: "proved",
    text: `${name} dies with ${how}${quote === undefined ? "" : ` after it has printed "${quote}"`}`,
    ...(lastLines.length > 0 && { details: lastLines.join("\n") }),
    at,
    because: [],
    node,
    places: place === undefined ? [] : [place],
  };
}
