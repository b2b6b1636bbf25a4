import {
  lastIndex,
  lastTerm,
  progressOf,
  type Message,
  type RaftState,
} from "../../../raft/index.ts";
import type { NodeStep } from "../../../trace/index.ts";
import type { FormatContext } from "./format-context.ts";

type Effect = readonly [name: string, text: string];

/**
 * What a message did to the variables of its receiver, as Figure 2 names them. A variable that stays has a reason if
 * the message alone shows it. The explanation of the step has the reasons of refusals.
 */
export function receiptEffects(
  step: NodeStep | undefined,
  format: FormatContext,
): readonly Effect[] {
  if (step?.input.kind !== "receive") return [];
  const { before, after } = step;
  const { message } = step.input;
  const { nameOf } = format;
  const effect = (
    name: string,
    valueOf: (state: RaftState) => string | number,
    why = "",
  ): Effect => {
    const [old, now] = [valueOf(before), valueOf(after)];
    if (old !== now) return [name, `${old} → ${now}`];
    return [name, why === "" ? `stays ${now}` : `stays ${now}: ${why}`];
  };
  const voteOf = ({ votedFor }: RaftState) => (votedFor === null ? "none" : nameOf(votedFor));
  const endOf = ({ log }: RaftState) => `up to ${lastIndex(log)} (term ${lastTerm(log)})`;
  const matchOf = ({ role }: RaftState) =>
    role.kind === "leader" ? (progressOf(role, message.from)?.matchIndex ?? 0) : 0;
  const nextOf = ({ role }: RaftState) =>
    role.kind === "leader" ? (progressOf(role, message.from)?.nextIndex ?? 0) : 0;
  const hasLed = before.role.kind === "leader" && after.role.kind === "leader";
  const why = reasonsToStay(message, step);
  return [
    effect("currentTerm", ({ currentTerm }) => currentTerm, why.term),
    effect("votedFor", voteOf, why.vote),
    effect("log", endOf, why.log),
    effect("commitIndex", ({ commitIndex }) => commitIndex, why.commit),
    ...(hasLed
      ? [
          effect(`nextIndex[${nameOf(message.from)}]`, nextOf),
          effect(`matchIndex[${nameOf(message.from)}]`, matchOf, why.match),
        ]
      : []),
    ...(after.role.kind === "leader"
      ? []
      : [["election timer", timerText(message, step)] as const]),
  ];
}

/** Each reset draws a new timeout, which may end at the same time as the old one. */
function timerText({ kind }: Message, { before, after }: NodeStep): string {
  if (before.role.kind === "leader") return "starts: a leader has none";
  if (before.random !== after.random) return "is reset";
  if (kind === "RequestVote") return "runs on: only a granted vote resets it";
  return kind === "AppendEntries" ? "runs on: only the current leader resets it" : "runs on";
}

/** Each reason holds only if its variable stays. It is empty if it is not known. */
function reasonsToStay(message: Message, { before, after }: NodeStep) {
  const isOld = message.term < before.currentTerm;
  const isNewer = message.term > before.currentTerm;
  const term = isNewer ? "" : "the message has no newer term";
  const vote = message.kind === "RequestVote" || isNewer ? "" : "the message asks for no vote";
  if (isOld) return { term, vote: "", log: "", commit: "", match: "" };
  if (message.kind === "AppendEntries") {
    const log = message.entries.length === 0 ? "the message has no entries" : "";
    const commit = message.leaderCommit <= before.commitIndex ? "leaderCommit is not higher" : "";
    return { term, vote, log, commit, match: "" };
  }
  if (message.kind !== "AppendEntriesReply" || after.role.kind !== "leader")
    return { term, vote, log: "", commit: "", match: "" };
  const commit = lastIndex(after.log) === after.commitIndex ? "all entries are committed" : "";
  const match = message.outcome.success
    ? "the reply confirms nothing new"
    : "the reply is a refusal";
  return { term, vote, log: "", commit, match };
}
