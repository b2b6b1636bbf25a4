import { lastIndex, slice } from "../../../src/raft/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import type { HeadlineClaim } from "../../../src/views/panel/cluster/headline-note.ts";
import type { EpisodeRow } from "../../../src/views/panel/index.ts";
import { isMajority, votersOf } from "../simulated-truth.ts";
import {
  areSame,
  leadsIn,
  newestLeaderAt,
  nodesIn,
  numbersIn,
  type Oracle,
  type Shown,
} from "./oracle.ts";

// The oracles of the headline read the words, as a user does.

export interface ShownNote extends Shown {
  readonly text: string;
  /** The row of the last entry that a leader has appended. Its own oracle tests it. */
  readonly lastRow: Pick<EpisodeRow, "entry" | "text"> | undefined;
}

function read(shown: ShownNote) {
  const { now, text } = shown;
  const leader = newestLeaderAt(now);
  const nodes = nodesIn(text);
  const [node = ""] = nodes;
  const configuration = now.configurations.get(leader?.id ?? "");
  return { ...shown, leader, configuration, node, nodes, numbers: numbersIn(text) };
}

function of(isTrue: Oracle<ReturnType<typeof read>>): Oracle<ShownNote> {
  return (shown) => isTrue(read(shown));
}

/** Whether any node has appended the command that the text names. */
function wasAppended(text: string, events: readonly TraceEvent[]): boolean {
  const turn = /y="(\d+)"/.exec(text)?.[1] ?? never();
  return events
    .flatMap((event) => (event.kind === "appended" ? event.entries : []))
    .some((entry) => entry.kind === "command" && entry.command.includes(`"y": "${turn}"`));
}

export const headlineOracles: Record<HeadlineClaim, Oracle<ShownNote>> = {
  lastEntry: of(({ truth, now, text, lastRow }) => {
    const name = lastRow?.entry?.text.replace(/….*/, "") ?? "no entry";
    const fate = lastRow?.text.replace(/ on \d of \d nodes$/, "") ?? "no fate";
    const [, where, number] = / (at|up to) index (\d+)\.$/.exec(text) ?? [];
    if (where === undefined) return text.startsWith(name) && text.endsWith(` ${fate}.`);
    const index = Number(number);
    const entry = truth.committed.get(index);
    const turn = /y="(\d+)"/.exec(text)?.[1];
    const isThere =
      where === "at"
        ? entry?.kind === "command" && entry.command.includes(`"y": "${turn}"`)
        : text.includes(` ${fate},`) && entry?.term === lastRow?.entry?.term;
    // The index tells the entry from others with its command, so its term is left out.
    const command = name.replace(/ \(term.*/, "");
    return (
      text.startsWith(command) && / committed/.test(fate) && index <= now.commitIndex && isThere
    );
  }),
  notAcceptedYet: of(
    ({ truth, now, text }) => !wasAppended(text, truth.run.events.slice(0, now.seq)),
  ),
  notStored: of(({ truth, text }) => !wasAppended(text, truth.run.events)),
  noEntries: of(({ now }) =>
    [...now.logs.values()].every((log) => slice(log, 1).every(({ kind }) => kind !== "command")),
  ),
  // The value of `y` is the turn in which the entry was submitted.
  commandCommitted: of(({ truth, now, text }) => {
    const commands = [...truth.committed].flatMap(([index, entry]) =>
      index <= now.commitIndex && entry.kind === "command" ? [entry.command] : [],
    );
    return commands.at(-1)?.includes(`"y": "${/y="(\d+)"/.exec(text)?.[1]}"`) === true;
  }),
  committedUpTo: of(({ now, numbers: [index = 0] }) => index > 0 && index <= now.commitIndex),
  waiting: of(
    ({ leader, numbers: [count = 0] }) =>
      count <= lastIndex(leader?.log ?? never()) - (leader?.commitIndex ?? 0),
  ),
  overwritten: of(({ truth, now, text, nodes }) => {
    const turn = /y="(\d+)"/.exec(text)?.[1] ?? never();
    const losers = truth.run.events.slice(0, now.seq).flatMap((event) => {
      if (event.kind !== "truncated") return [];
      const before = truth.moments.findLast(({ seq }) => seq <= event.seq) ?? never();
      const isLost = slice(before.logs.get(event.node) ?? never(), event.from).some(
        (entry, at) =>
          entry.kind === "command" &&
          entry.command.includes(`"y": "${turn}"`) &&
          !truth.isCommitted(now, event.from + at, entry.term),
      );
      return isLost ? [event.node] : [];
    });
    return losers.length > 0 && nodes.every((id) => losers.includes(id));
  }),
  replaced: of(({ truth, now, text, node }) => {
    const turn = /y="(\d+)"/.exec(text)?.[1];
    const isIt = (entry: { kind: string; command?: string }) =>
      entry.command?.includes(`"y": "${turn}"`) === true;
    const held = truth.moments
      .filter(({ seq }) => seq <= now.seq)
      .map(({ logs }) => logs.get(node));
    const wasHeld = [...new Set(held)].some((log) => log !== undefined && slice(log, 1).some(isIt));
    const isCommitted = [...truth.committed].some(
      ([index, entry]) => index <= now.commitIndex && isIt(entry),
    );
    // A client may send the command again after its first entry is lost.
    const isResent = truth.run.events.some(
      (event) =>
        event.kind === "requested" && event.requests.some(({ session }) => session !== undefined),
    );
    return (
      wasHeld &&
      !text.includes("was committed, but") &&
      (!text.includes("never committed") || !isCommitted || isResent)
    );
  }),
  noneRunning: of(({ now }) => now.states.size === 0),
  noneElectable: of(({ truth, now }) => !truth.survives(now, 0)),
  nextCandidate: of(({ truth, now }) => {
    const next = truth.run.events
      .slice(now.seq)
      .find(({ kind }) => kind === "woke" || kind === "crashed");
    const state = truth.at(next?.seq ?? 0).states.get(next?.node ?? "");
    if (next?.kind !== "woke" || state?.role.kind !== "follower") return undefined;
    const isVoter = votersOf(truth.at(next.seq).configurations.get(next.node)).includes(next.node);
    // The timer may be that of a read.
    if (state.electionDeadline > next.time || !isVoter) return undefined;
    const { role } = truth.at(next.seq + 1).states.get(next.node) ?? {};
    return role && (role.kind !== "follower" || role.preVotes !== undefined);
  }),
  candidates: of(({ now, nodes, numbers, text }) => {
    const term = Number(/erm (\d+)/.exec(text)?.[1]);
    const candidates = [...now.states.values()].filter(
      ({ role, currentTerm }) => role.kind === "candidate" && currentTerm === term,
    );
    if (nodes.length === 0) return candidates.length === numbers[1];
    const { role } = now.states.get(nodes[0] ?? "") ?? never();
    const voters = now.configurations.get(nodes[0] ?? "")?.voters ?? [];
    const votes = voters.filter((id) => role.kind === "candidate" && role.votes.has(id)).length;
    return (
      areSame(
        nodes,
        candidates.map(({ id }) => id),
      ) && votes === numbers[1]
    );
  }),
  changingMembers: of(({ leader, configuration, numbers }) => {
    const { voters = [], outgoing = [] } = configuration ?? {};
    if (numbers.length === 0) return outgoing.length > 0;
    const isChanging = leader?.role.kind === "leader" && leader.role.change !== null;
    return (
      isChanging && numbers.join() === [Math.floor(voters.length / 2) + 1, voters.length].join()
    );
  }),
  isolated: of(
    ({ truth, now, node, nodes }) =>
      !truth.reachesMajority(now, node) &&
      isMajority(now.configurations.get(node), [...now.states.keys()]) &&
      nodes.every((id) => now.states.has(id)),
  ),
  newerTerm: of(
    ({ truth, now, leader = never(), nodes }) =>
      truth.reachesMajority(now, leader.id) &&
      !truth.canCommit(now, leader.id) &&
      nodes.every((id) => (now.states.get(id)?.currentTerm ?? 0) > leader.currentTerm),
  ),
  noMajority: of(({ truth, now, leader }) => !truth.survives(now, 0, leader?.id)),
  stale: of(
    ({ truth, now, node, numbers: [term = 0] }) =>
      leadsIn(now.states.get(node), term) && !truth.canCommit(now, node),
  ),
  down: of(
    ({ now, nodes, numbers: [count = nodes.length] }) =>
      nodes.every((id) => !now.states.has(id)) && count <= now.members.length - now.states.size,
  ),
  survives: of(
    ({ truth, now, leader, text, numbers: [crashes = 0] }) =>
      truth.survives(now, crashes, leader?.id) &&
      (text.includes("at least") || !truth.survives(now, crashes + 1, leader?.id)),
  ),
  fragile: of(
    ({ truth, now, leader }) =>
      truth.survives(now, 0, leader?.id) && !truth.survives(now, 1, leader?.id),
  ),
  deaf: of(
    ({ now, nodes: [node, leader] }) =>
      now.cuts.has(`${leader} ${node}`) && now.states.has(node ?? ""),
  ),
  unheard: of(({ now, nodes: [leader, node] }) => now.cuts.has(`${node} ${leader}`)),
  linkFaults: of(({ truth, now }) => {
    const last = truth.run.events
      .slice(0, now.seq)
      .findLast(({ kind }) => kind === "disturbed" || kind === "allHealed");
    return last?.kind === "disturbed";
  }),
  learners: of(({ now, nodes, leader }) =>
    [...now.states.keys()]
      .filter((id) => leader === undefined || id === leader.id)
      .some((id) => areSame(nodes, now.configurations.get(id)?.learners ?? [])),
  ),
  lagging: of(({ now, leader = never(), node, numbers: [count = 0] }) => {
    const behind = (id: string) =>
      lastIndex(leader.log) - lastIndex(now.logs.get(id) ?? leader.log);
    return node === ""
      ? count <= now.members.filter((id) => behind(id) > 0).length
      : behind(node) === count;
  }),
};

function never(): never {
  throw new Error("the note needs this node");
}
