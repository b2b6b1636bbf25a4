import { indexOfQuorum, newestConfiguration } from "./configuration.ts";
import type { LeaderReadState, LeaderRole, RaftState } from "./state.ts";
import type { Message } from "./messages.ts";
import { send, setRole, type Step } from "./step.ts";
import type { Millis, NodeId, Term } from "./units.ts";

// Rounds of AppendEntries, numbered within a term. A reply names the round of its request. So the leader
// knows up to what time the sender still followed it. If a quorum replies to a round, the leadership is
// confirmed (dissertation §6.4).

/** The state at the beginning of a leader's term: there are no reads, and no round has been sent. */
export const initialReadState: LeaderReadState = {
  pending: [],
  round: 0,
  acknowledged: new Map(),
  sent: [],
  isLeaseGivenUp: false,
};

/**
 * Begins a new round if reads wait for one, or if leases are on. The waiting reads join the round. They were
 * asked for before the round is sent, so every reply to the round is newer than these reads.
 */
export function beginRound(step: Step): void {
  const { role } = step.state;
  if (role.kind !== "leader" || !wantsRound(step, role)) return;
  const { reading } = role;
  const round = reading.round + 1;
  const pending = reading.pending.map((read) =>
    read.index !== null && read.round === null ? { ...read, round } : read,
  );
  const sent = [...reading.sent, { round, time: step.now }];
  updateReadState(step, role, {
    ...reading,
    pending,
    round,
    sent: withoutExpiredRounds(step, sent),
  });
}

/** The number of the round for AppendEntries; undefined if there are no reads and no leases. */
export function roundToSend({ state }: Step): number | undefined {
  const { role } = state;
  if (role.kind !== "leader" || role.reading.round === 0) return undefined;
  const isNeeded = role.reading.pending.length > 0 || leaseMillis(state) !== null;
  return isNeeded ? role.reading.round : undefined;
}

/**
 * The number of the round for a reply. A refusal carries it, too, because it also shows that this node
 * follows the leader. Rounds are counted within a term, so a reply to a request of an earlier term carries
 * none.
 */
export function roundForReply(
  { state }: Step,
  { term, round }: { readonly term: Term; readonly round?: number },
): number | undefined {
  return term === state.currentTerm ? round : undefined;
}

type MessageWithRound = Extract<Message, { readonly round?: number }>;

/** Sends a message with the number of its round, if it has one. */
export function sendInRound(
  step: Step,
  round: number | undefined,
  message: MessageWithRound,
): void {
  send(step, round === undefined ? message : { ...message, round });
}

/** Records that a peer has answered a round. A late reply about an earlier round changes nothing. */
export function recordRoundReply(step: Step, from: NodeId, round: number): void {
  const { role } = step.state;
  if (role.kind !== "leader") return;
  const { reading } = role;
  // Ignores a round that this leader has not sent: nobody can have answered it.
  if (round > reading.round || round <= (reading.acknowledged.get(from) ?? 0)) return;
  const acknowledged = new Map(reading.acknowledged).set(from, round);
  updateReadState(step, role, { ...reading, acknowledged });
}

/** The newest round that a quorum, including this leader, has answered. */
export function confirmedRound(state: RaftState): number {
  const { id, role } = state;
  if (role.kind !== "leader") return 0;
  const { round, acknowledged } = role.reading;
  return indexOfQuorum(newestConfiguration(state), (node) =>
    node === id ? round : (acknowledged.get(node) ?? 0),
  );
}

/**
 * Whether the leader has a lease: for now, no other node can have become leader (dissertation §6.4.1). A
 * quorum has answered a round that was *sent* so recently that none of these nodes votes for another one yet.
 * This holds even if their clocks run faster than ours, within the allowed drift.
 */
export function hasLease({ state, now }: Step): boolean {
  const { role } = state;
  const millis = leaseMillis(state);
  if (role.kind !== "leader" || millis === null || role.reading.isLeaseGivenUp) return false;
  const round = confirmedRound(state);
  const sent = role.reading.sent.find((each) => each.round === round);
  return sent !== undefined && now - sent.time < millis;
}

/**
 * Ends the lease for the rest of the term. The leader has asked another node to stand, which may be elected
 * at once.
 */
export function giveUpLease(step: Step): void {
  const { role } = step.state;
  if (role.kind !== "leader") return;
  updateReadState(step, role, { ...role.reading, isLeaseGivenUp: true });
}

function wantsRound({ state }: Step, { reading }: LeaderRole): boolean {
  if (leaseMillis(state) !== null) return true;
  return reading.pending.some(({ index, round }) => index !== null && round === null);
}

/** Forgets the rounds that were sent too long ago for a lease. */
function withoutExpiredRounds(step: Step, sent: LeaderReadState["sent"]): LeaderReadState["sent"] {
  const millis = leaseMillis(step.state);
  return millis === null ? [] : sent.filter(({ time }) => step.now - time < millis);
}

/**
 * How long a lease lasts; null without leases. A lease needs check-quorum, because followers must not vote
 * for others while they hear the leader.
 */
function leaseMillis({ extensions, timing }: Step["state"]): Millis | null {
  const { lease, checkQuorum } = extensions;
  if (lease === undefined || !checkQuorum) return null;
  return timing.electionTimeoutMillis.min * (1 - lease.clockDrift);
}

function updateReadState(step: Step, role: LeaderRole, reading: LeaderReadState): void {
  setRole(step, { ...role, reading });
}
