import { lastIndex } from "./log.ts";
import { progressOf } from "./progress.ts";
import { endTransfer } from "./roles.ts";
import { giveUpLease } from "./read-rounds.ts";
import { leaderOf } from "./state.ts";
import { otherVoters, send, setRole, type Step } from "./step.ts";
import type { NodeId } from "./units.ts";

// Transfer of the leadership (dissertation §3.10): the leader brings another node up to date, and then asks
// it to stand for election at once.

/**
 * Starts to hand the leadership to `to`. Until this succeeds, or an election timeout has passed, the leader
 * accepts no commands.
 */
export function transferLeadership(step: Step, to: NodeId): void {
  const { role, timing } = step.state;
  if (role.kind !== "leader") {
    const outcome = { kind: "notLeader", leaderId: leaderOf(step.state) } as const;
    step.effects.push({ kind: "transferEnded", outcome });
    return;
  }
  if (!otherVoters(step).includes(to)) {
    step.effects.push({ kind: "transferEnded", outcome: { kind: "noPeer", to } });
    return;
  }
  endTransfer(step, "replaced");
  const deadline = step.now + timing.electionTimeoutMillis.max;
  setRole(step, { ...role, transfer: { to, deadline } });
  sendTimeoutNowIfCaughtUp(step, to);
}

/**
 * Called when `from` has acknowledged more entries. If the leadership goes to this node, and it has the whole
 * log, it is asked to stand for election now.
 */
export function sendTimeoutNowIfCaughtUp(step: Step, from: NodeId): void {
  const { role, log, id, currentTerm } = step.state;
  if (role.kind !== "leader" || role.transfer?.to !== from) return;
  if (progressOf(role, from)?.matchIndex !== lastIndex(log)) return;
  giveUpLease(step);
  send(step, { kind: "TimeoutNow", from: id, to: from, term: currentTerm });
}
