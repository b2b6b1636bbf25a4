import {
  slice,
  type Entry,
  type Message,
  type Persistent,
  type RaftState,
} from "../../raft/index.ts";
import type { GameHistory, GameRequest } from "./game-history.ts";
import type { WinCondition } from "./scenario.ts";

// The parts of `Game.key`. They leave out times, ids and the numbers of messages, because these depend on
// the order of the moves and decide nothing.

export function persistentStateKey({
  currentTerm,
  votedFor,
  log,
}: Omit<Persistent, "snapshot">): string {
  return `${currentTerm} ${votedFor} ${entriesKey(slice(log, 1))}`;
}

export function stateKey(state: RaftState): string {
  return `${persistentStateKey(state)} ${state.commitIndex} ${roleKey(state)}`;
}

function roleKey({ role }: RaftState): string {
  if (role.kind === "follower") return "follower";
  if (role.kind === "candidate") return `candidate ${[...role.votes].toSorted().join()}`;
  const { pending, round, acknowledged } = role.reading;
  const peers = role.progress.map(({ peer, nextIndex, matchIndex, isProbing }) => {
    return `${nextIndex} ${matchIndex} ${isProbing} ${acknowledged.get(peer) ?? 0}`;
  });
  const reads = pending.map((read) => `${read.from} ${read.index} ${read.round}`);
  return `leader ${peers.join()} ${round} ${reads.join()}`;
}

export function messageKey(message: Message): string {
  if (message.kind !== "AppendEntries") return JSON.stringify(message);
  return JSON.stringify({ ...message, entries: entriesKey(message.entries) });
}

export function requestKey({ node, operation, answer, mustSee }: GameRequest): string {
  return `${node} ${JSON.stringify([operation, answer])} ${mustSee?.index}`;
}

/** The part of the past on which the condition depends, beyond what nodes and clients still know. */
export function historyKey(condition: WinCondition, history: GameHistory): string {
  switch (condition.kind) {
    case "majorityOverwritten":
      return history.onMajority
        .map(({ index, entry }) => `${index} ${entriesKey([entry])}`)
        .toSorted()
        .join();
    case "breaks":
      return [...history.pastFacts].toSorted().join();
    case "confirmedLost":
      return history.confirmed.map(({ confirmedIn }) => confirmedIn).join();
    default:
      return "";
  }
}

function entriesKey(entries: readonly Entry[]): string {
  return entries
    .map((entry) => {
      if (entry.kind !== "command") return entry.term;
      const { term, command, session } = entry;
      return `${term}${command}${session === undefined ? "" : `${session.client} ${session.sequence}`}`;
    })
    .join();
}
