import {
  entryAt,
  lastIndex,
  slice,
  termAt,
  type Entry,
  type Log,
} from "../../../src/raft/index.ts";
import type { NodeBadge } from "../../../src/views/panel/ring/node-badge.ts";
import { votersOf } from "../simulated-truth.ts";
import type { OraclesByKind, Shown } from "./oracle.ts";

/** The commands of a log, with their indexes, newest first. */
function commandsIn(log: Log | undefined): readonly (Entry & { readonly index: number })[] {
  if (log === undefined) return [];
  const entries = slice(log, log.start + 1, lastIndex(log));
  return entries
    .flatMap((entry, at) =>
      entry.kind === "command" ? [{ ...entry, index: log.start + 1 + at }] : [],
    )
    .toReversed();
}

/** Whether a badge's text has the numbers of this command. The commands of these runs differ in them. */
function isNameOf(text: string, entry: Entry | undefined): boolean {
  return (
    entry?.kind === "command" && text.match(/\d+/g)?.join() === entry.command.match(/\d+/g)?.join()
  );
}

export const badgeOracles: OraclesByKind<NodeBadge, Shown & { readonly node: string }> = {
  votes: ({ granted, needed }, { now, node }) => {
    const role = now.states.get(node)?.role;
    const voters = votersOf(now.configurations.get(node));
    if (needed !== Math.floor(voters.length / 2) + 1) return false;
    if (role?.kind === "leader") return granted === needed;
    return (
      role?.kind === "candidate" && granted === voters.filter((id) => role.votes.has(id)).length
    );
  },
  vote: ({ candidate }, { now, node }) => {
    const state = now.states.get(node);
    return state?.role.kind === "follower" && state.votedFor === candidate;
  },
  entry: ({ command, term, status, knowsCommit }, { truth, now, node }) => {
    const state = now.states.get(node);
    const log = now.logs.get(node);
    const inSnapshot = [...truth.committed].filter(
      ([index, { kind }]) => index <= (log?.start ?? 0) && kind === "command",
    );
    const commands = [
      ...commandsIn(log),
      ...inSnapshot.map(([index, entry]) => ({ ...entry, index })).toReversed(),
    ];
    const own = commands.find((each) => each.term === term && isNameOf(command, each));
    if (own === undefined) return false;
    // The disk of a node that is down may have more entries than its node had confirmed.
    if (state !== undefined && own !== commands[0]) return false;
    const isEverCommitted = truth.committed.get(own.index)?.term === term;
    return (
      (status === "committed") === truth.isCommitted(now, own.index, term) &&
      !(status === "doomed" && isEverCommitted) &&
      knowsCommit === own.index <= (state?.commitIndex ?? 0)
    );
  },
  deleted: ({ command, term }, { truth, now, node }) => {
    const log = now.states.get(node)?.log;
    const earlier = truth.moments.filter(({ seq }) => seq < now.seq).toReversed();
    const endOf = (each?: Log) => each && `${lastIndex(each)} ${termAt(each, lastIndex(each))}`;
    const before = earlier
      .map(({ logs }) => logs.get(node))
      .find((each) => endOf(each) !== endOf(log));
    const own = commandsIn(before).find((each) => each.term === term && isNameOf(command, each));
    return own !== undefined && log !== undefined && entryAt(log, own.index)?.term !== term;
  },
};
