import type { NodeId } from "../../../raft/index.ts";
import { citeRule, type Finding } from "../../../rules/index.ts";
import { withRemark } from "../../message-checks/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { ProcessDeath } from "../processes/index.ts";
import { setupName } from "../setup/index.ts";

export interface ObservedProcessDeath extends ProcessDeath {
  readonly lastLines: readonly string[];
  /** True if a call that we have only guessed may have killed the node. */
  readonly isAfterTrial: boolean;
}

const namesError = /error|exception|panic|fatal/i;
const maxQuoteLength = 160;

const raceExcuse =
  "It had led, and was no longer the leader when it asked. A leader can be replaced at any moment, so catch this error";

/** Names our own calls as a possible cause. The last sentence has no full stop. */
export function trialExcuse(effect: string): string {
  return `Raft Lab had sent it trial calls to learn how a client writes and reads, and one of these guesses may have ${effect}. To avoid them, describe the calls under "client" in ${setupName}`;
}

/** The finding about a node whose process has failed. `node` counts from 0, and `at` is its crash. */
export function processDeathFinding(
  { how, location, lastLines, isAfterTrial }: ObservedProcessDeath,
  node: number,
  id: NodeId,
  at: TraceEvent,
  hasLed: boolean,
): Finding {
  const errors = lastLines.filter((line) => namesError.test(line) && !/^\s/.test(line));
  // Python may fail once more while it ends after an exception, and that failure explains nothing.
  const error = errors.findLast((line) => !line.startsWith("Fatal Python error")) ?? errors.at(-1);
  const quote =
    error && (error.length > maxQuoteLength ? `${error.slice(0, maxQuoteLength)}…` : error);
  const name = /^\d/.test(id) ? `node ${id}` : id;
  // Only timing decides this, and raftos's own example does not guard against it.
  const isRace = hasLed && error?.startsWith("raftos.exceptions.NotALeaderException") === true;
  const excuse = isAfterTrial ? trialExcuse("killed it") : isRace ? raceExcuse : "";
  const finding: Finding = {
    ...citeRule("processes", "node-keeps-running"),
    certainty: excuse === "" ? "proved" : "likely",
    text: `${name} dies with ${how}${quote === undefined ? "" : ` after it has printed "${quote}"`}`,
    ...(lastLines.length > 0 && { details: lastLines.join("\n") }),
    at,
    because: [],
    node,
    places: location === undefined ? [] : [location],
  };
  return excuse === "" ? finding : withRemark(finding, excuse);
}
