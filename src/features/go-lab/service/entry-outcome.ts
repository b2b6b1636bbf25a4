import type { LogIndex, Millis } from "../../../raft/index.ts";
import type { ProposedEntry, RequestAttempt, ServiceGroup, ServiceRequest } from "./history.ts";

/** `open`: no node has applied its index. `unknown`: the commands do not show which entry was applied there. */
export type EntryOutcome = "committed" | "replaced" | "open" | "unknown";

export function entryOutcomeOf(entry: ProposedEntry, group: ServiceGroup): EntryOutcome {
  const { index, term, command, request } = entry;
  const applied = group.committed.get(index);
  // Without any applied entry, the recorder may have missed the place where the service reads applyCh.
  if (applied === undefined) return group.committed.size === 0 ? "unknown" : "open";
  if (applied !== command) {
    // Only a later leader can replace an entry. Otherwise the service has changed the command after Start.
    return group.turns.some((turn) => turn.isLeader && turn.term > term) ? "replaced" : "unknown";
  }
  const hasTwin = group.proposed
    .get(index)
    ?.some((other) => other.command === command && other.request !== request);
  return hasTwin === true ? "unknown" : "committed";
}

/** An entry that a request has become, with its attempt. */
export interface AttemptedEntry {
  readonly entry: ProposedEntry;
  readonly attempt: RequestAttempt;
}

/** Each index once: an attempt that is sent again may get the index of the entry that it replaces. */
export function committedEntriesOf({ attempts }: ServiceRequest): readonly AttemptedEntry[] {
  const all = attempts.flatMap((attempt) => attempt.entries.map((entry) => ({ entry, attempt })));
  const committed = all.filter(
    ({ entry, attempt }) => entryOutcomeOf(entry, attempt.group) === "committed",
  );
  const keyOf = ({ entry, attempt }: AttemptedEntry) => `${attempt.group.name} ${entry.index}`;
  return [...new Map(committed.map((each) => [keyOf(each), each])).values()];
}

/** The attempt whose reply the caller has got last. */
export function lastAnsweredAttempt({ attempts }: ServiceRequest): RequestAttempt | undefined {
  const heard = attempts.filter(({ returned }) => returned?.isOk === true);
  return heard.toSorted((one, other) => timeBack(one) - timeBack(other)).at(-1);
}

function timeBack({ returned }: RequestAttempt): Millis {
  return returned?.time ?? 0;
}

/** When the service at the attempt's node got the entry, or a snapshot that covers it; undefined if it has not. */
export function appliedTimeOf({ life }: RequestAttempt, index: LogIndex): Millis | undefined {
  return life?.applied.get(index) ?? life?.loads.find((load) => load.index >= index)?.time;
}

/** When the attempt's node learnt that it no longer leads in the entry's term. */
export function stepDownOf({ group, node, time, life }: RequestAttempt, { term }: ProposedEntry) {
  return group.turns.find((turn) => {
    const isOver = turn.term > term || (turn.term === term && !turn.isLeader && turn.time > time);
    return turn.node === node && isOver && turn.time < (life?.until ?? Infinity);
  });
}
