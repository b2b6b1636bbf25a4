import assert from "node:assert/strict";
import {
  lastIndex,
  slice,
  termAt,
  type Entry,
  type Message,
  type RaftState,
} from "../../../src/raft/index.ts";
import type { ElectionObstacle } from "../../../src/run/history/index.ts";
import type { FormattedEpisode } from "../../../src/views/presenter/panel/episode-rows.ts";
import type {
  EntryClaim,
  NodeClaim,
  ReceiptClaim,
  RowClaim,
} from "../../../src/views/presenter/panel/row-claim.ts";
import {
  agreedVoters,
  isDoomed,
  isSafe,
  presentLogs,
  termsOf,
  wouldVote,
} from "../election-search.ts";
import { canTalk, isMajority, votersOf, type TrueMoment } from "../simulated-truth.ts";
import { couldWinWithout, type ShownEntry } from "./entry-oracles.ts";
import {
  areSame,
  holdsForAll,
  leadsIn,
  matchIndexOf,
  newestLeaderAt,
  nodesIn,
  numbersIn,
  type Oracle,
  type Shown,
} from "./oracle.ts";

// The oracles of the rows read the words, as a user does.

export interface ShownRow extends Shown {
  readonly row: Pick<
    FormattedEpisode,
    "entry" | "isOngoing" | "moments" | "saidAt" | "seq" | "text"
  >;
}

/** A row with a time must be true at that time, however much later it is shown. */
function read({ truth, now, row }: ShownRow) {
  const said = row.isOngoing === true ? now : truth.at(row.saidAt);
  const [nodes, numbers] = [nodesIn(row.text), numbersIn(row.text)];
  const [node = ""] = nodes;
  const event = truth.run.events[row.seq - 1] ?? assert.fail();
  const before = truth.moments.findLast(({ seq }) => seq < row.saidAt) ?? said;
  return { truth, now, shown: now, row, said, before, node, nodes, numbers, event };
}

type Reading = ReturnType<typeof read>;

function ofRow(isTrue: Oracle<Reading>): Oracle<ShownRow> {
  return (shown) => isTrue(read(shown));
}

function ofEntry(
  isTrue: Oracle<Reading & ShownEntry & { readonly holders: readonly string[] }>,
): Oracle<ShownRow> {
  return ofRow((reading) => {
    const { truth, now, said, event, row } = reading;
    assert(row.entry !== undefined && event.kind === "appended");
    const [index, term] = [event.first, row.entry.term];
    if (row.entry.isCommitted !== truth.isCommitted(now, index, term)) return false;
    if (row.entry.isDoomed === true && !isDoomed(index, term, now, truth)) return false;
    if (!row.entry.text.includes("(term") && hasNamesake(event.entries[0], now)) return false;
    return isTrue({
      ...reading,
      now: said,
      index,
      term,
      holders: truth.knownHolders(said, index, term),
    });
  });
}

/** Whether a log has the same command in another term. A user would take the row to be about that entry, too. */
function hasNamesake(own: Entry | undefined, { states }: TrueMoment): boolean {
  if (own?.kind !== "command") return false;
  return [...states.values()]
    .flatMap(({ log }) => slice(log, log.start + 1))
    .some(
      (each) => each.kind === "command" && each.command === own.command && each.term !== own.term,
    );
}

/** The rivals win as things stand, after only the restarts and the heal that the row names. */
function rivalsCouldWin(entry: Reading & ShownEntry): boolean {
  const { now, truth, row } = entry;
  const [who = "", condition = ""] = row.text.slice(row.text.indexOf(":")).split(" could ");
  const [voters, logs] = [agreedVoters(now, truth), presentLogs(now, truth)];
  const logOf = (id: string) => logs[voters.indexOf(id)];
  const restarting = condition.startsWith("restart") ? who : condition;
  // Three or more nodes are only counted.
  const isUp = (id: string) =>
    now.states.has(id) || nodesIn(restarting).includes(id) || numbersIn(restarting).length > 0;
  const winners = voters.filter((id) => {
    const votes = voters
      .filter((voter) => isUp(voter) && wouldVote(logOf(voter), logOf(id)))
      .filter((voter) => condition.includes("heal") || canTalk(now, id, voter));
    return isUp(id) && couldWinWithout([id], entry) && votes.length * 2 > voters.length;
  });
  const leader = newestLeaderAt(now);
  const hasWon = (id: string) => id === leader?.id && leader.currentTerm > entry.term;
  return (
    !nodesIn(who).some(hasWon) &&
    nodesIn(restarting).every((id) => !now.states.has(id)) &&
    nodesIn(who).every((id) => winners.includes(id)) &&
    winners.length >= (numbersIn(who)[0] ?? 1)
  );
}

const isCommitted = ({ truth, now, index, term }: ShownEntry, more = 0) =>
  truth.isCommitted(now, index + more, term);

/** The last copy may have gone with a node that was removed, and so later than the row says. */
const isNeverCommitted = ({ truth, shown, index, term }: ShownEntry & Pick<Reading, "shown">) =>
  truth.knownHolders(shown, index, term).length === 0 && truth.committed.get(index)?.term !== term;

/** More than three nodes are only counted. */
const namesHolders = ({
  nodes,
  holders,
  row,
}: {
  nodes: readonly string[];
  holders: readonly string[];
  row: ShownRow["row"];
}) => (nodes.length === 0 ? row.text.includes(`${holders.length} nodes`) : areSame(nodes, holders));

/** The entries that leaders have appended for the same request of a client, up to the moment shown. */
function triesOf({ truth, event }: Reading, seq: number): number {
  const [own] =
    event.kind === "appended" ? event.entries : event.kind === "requested" ? event.requests : [];
  const client = own !== undefined && "session" in own ? own.session?.client : undefined;
  return truth.run.events
    .slice(0, seq)
    .filter((each) => each.kind === "requested")
    .filter(({ requests }) => requests.some(({ session }) => client && session?.client === client))
    .length;
}

const entryOracles: Record<EntryClaim, Oracle<ShownRow>> = {
  committed: ofEntry((entry) => isCommitted(entry)),
  committedOnRetry: ofEntry((entry) => isCommitted(entry) && triesOf(entry, entry.row.seq) > 1),
  committedAlong: ofEntry(
    (entry) =>
      isCommitted(entry) &&
      entry.truth.committed.get(entry.now.commitIndex)?.term === entry.numbers[0],
  ),
  committedOnSome: ofEntry(
    (entry) =>
      isCommitted(entry) &&
      [entry.holders.length, entry.now.members.length].join() === entry.numbers.join(),
  ),
  doomed: ofEntry(
    (entry) =>
      isDoomed(entry.index, entry.term, entry.now, entry.truth) &&
      namesHolders(entry) &&
      entry.row.entry?.isDoomed === true,
  ),
  safe: ofEntry(({ index, term, now, truth }) => isSafe(index, term, now, truth)),
  canBeLost: ofEntry(
    (entry) => !isSafe(entry.index, entry.term, entry.now, entry.truth) && rivalsCouldWin(entry),
  ),
  canBeOverwritten: ofEntry((entry) => {
    const { index, term, now, truth, node } = entry;
    const state = now.states.get(node);
    const leadsNewerTerm = state?.role.kind === "leader" && state.currentTerm > term;
    return leadsNewerTerm && couldWinWithout([node], entry) && !isSafe(index, term, now, truth);
  }),
  oldOnMajority: ofEntry(
    ({ now, truth, term, holders }) =>
      holders.some((id) => isMajority(now.configurations.get(id), holders)) &&
      truth.leaders.some(({ seq, currentTerm }) => seq <= now.seq && currentTerm > term),
  ),
  stuck: ofEntry(
    (entry) =>
      namesHolders(entry) && !entry.holders.some((id) => entry.truth.canCommit(entry.now, id)),
  ),
  needsCopies: ofEntry((entry) => {
    const { now, term, holders, numbers } = entry;
    const leader = [...now.states.values()].find((state) => leadsIn(state, term));
    const { voters = [], outgoing = [] } = now.configurations.get(leader?.id ?? "") ?? {};
    const copies = holders.filter((id) => voters.includes(id)).length + (numbers.at(-1) ?? 0);
    return (
      namesHolders(entry) && outgoing.length === 0 && copies === Math.floor(voters.length / 2) + 1
    );
  }),
  awaitsReply: ofEntry((entry) => {
    const { now, index, term, nodes, holders } = entry;
    const leader = now.states.get(nodes.at(-1) ?? "") ?? assert.fail();
    const configuration = now.configurations.get(leader.id);
    const counted = holders.filter((id) => matchIndexOf(leader, id) >= index);
    return (
      namesHolders({ ...entry, nodes: nodes.slice(0, -1) }) &&
      leadsIn(leader, term) &&
      counted.includes(leader.id) &&
      isMajority(configuration, holders) &&
      !isMajority(configuration, counted)
    );
  }),
  uncommitted: ofEntry((entry) => namesHolders(entry) && !isCommitted(entry)),
  lost: ofEntry(isNeverCommitted),
  replacedByRetry: ofEntry((entry) => isNeverCommitted(entry) && triesOf(entry, entry.now.seq) > 1),
  inNoLog: ofEntry(({ truth, now, index, term }) => truth.holders(now, index, term).length === 0),
  mayBeOnDisk: ofEntry(({ now, nodes, holders }) => {
    const wasWriting = (id: string) => {
      const { savedIndex, log } = now.lastStates.get(id) ?? assert.fail();
      return !now.states.has(id) && savedIndex < lastIndex(log);
    };
    return nodes.length === 0 ? undefined : holders.length === 0 && nodes.every(wasWriting);
  }),
  burstCommitted: ofEntry((entry) => isCommitted(entry, entry.numbers[0])),
  burstCounts: ofEntry((entry) => {
    const { truth, now, index, term, row, numbers } = entry;
    const committed = Number(/(\d+) (?:is|are) committed/.exec(row.text)?.[1] ?? 0);
    const last = index + (numbers[0] ?? 0);
    return (
      (committed === 0 || isCommitted(entry, committed - 1)) &&
      !isCommitted(entry, committed) &&
      (!row.text.includes("deleted") || truth.knownHolders(now, last, term).length === 0)
    );
  }),
};

function ofReceipt(
  isTrue: Oracle<Reading & { message: Message; was: RaftState; is: RaftState }>,
): Oracle<ShownRow> {
  return ofRow((reading) => {
    const { truth, event, before, said, node } = reading;
    assert(event.kind === "received");
    const originalOf = (id: number): number => {
      const copied = truth.run.events.find(
        (each) => each.kind === "duplicated" && each.copy === id,
      );
      return copied?.kind === "duplicated" ? originalOf(copied.id) : id;
    };
    const id = originalOf(event.id);
    if (reading.row.text.includes("duplicate") === (id === event.id)) return false;
    const sent = truth.run.events.find((each) => each.kind === "sent" && each.id === id);
    const [was, is] = [before.states.get(node), said.states.get(node)];
    // The node may crash in the same step.
    if (sent?.kind !== "sent" || was === undefined || is === undefined) return undefined;
    return isTrue({ ...reading, message: sent.message, was, is });
  });
}

const keepsLog = ({ truth, was, is }: { truth: Shown["truth"]; was: RaftState; is: RaftState }) =>
  termsOf(was.log, truth).every((term, at) => termsOf(is.log, truth)[at] === term);

const receiptOracles: Record<ReceiptClaim, Oracle<ShownRow>> = {
  oldTerm: ofReceipt(
    ({ message, was, is }) => message.term < was.currentTerm && was.log === is.log,
  ),
  noMatch: ofReceipt(
    ({ message, was, is }) =>
      message.kind === "AppendEntries" &&
      termAt(was.log, message.prevLogIndex) !== message.prevLogTerm &&
      was.log === is.log,
  ),
  logStays: ofReceipt(({ was, is }) => was.log === is.log),
  replaces: ofReceipt((receipt) => !keepsLog(receipt)),
  appends: ofReceipt(
    (receipt) => keepsLog(receipt) && lastIndex(receipt.is.log) > lastIndex(receipt.was.log),
  ),
  oldSnapshot: ofReceipt(({ was, is }) => was.snapshot === is.snapshot && was.log === is.log),
  newSnapshot: ofReceipt(
    ({ message, was }) =>
      message.kind === "InstallSnapshot" && message.lastIncludedIndex > was.commitIndex,
  ),
  votes: ofReceipt(
    ({ message, is }) => is.votedFor === message.from && is.currentTerm === message.term,
  ),
  hasVoted: ofReceipt(
    ({ message, nodes, was }) =>
      was.currentTerm === message.term && was.votedFor === nodes[1] && nodes[1] !== message.from,
  ),
  hasNewerLog: ofReceipt(({ message, truth, was, is }) => {
    assert(message.kind === "RequestVote");
    const candidate = Array.from({ length: message.lastLogIndex }, () => message.lastLogTerm);
    const hasVoted = is.currentTerm === message.term && is.votedFor === message.from;
    return !wouldVote(termsOf(was.log, truth), candidate) && !hasVoted;
  }),
  newTerm: ofReceipt(
    ({ numbers, was, is }) => is.currentTerm === numbers[0] && was.currentTerm < is.currentTerm,
  ),
  wins: ofReceipt(({ was, is }) => was.role.kind === "candidate" && is.role.kind === "leader"),
  commits: ofReceipt(
    ({ numbers, was, is }) => is.commitIndex === numbers[0] && was.commitIndex < is.commitIndex,
  ),
};

function votersFor(candidate: string, term: number, { seq }: TrueMoment, { truth }: Shown) {
  return truth.ids.filter((id) =>
    truth.moments.some((moment) => {
      const voter = moment.states.get(id);
      return moment.seq <= seq && voter?.currentTerm === term && voter.votedFor === candidate;
    }),
  );
}

interface Candidacy {
  readonly node: string;
  readonly term: number;
  /** The moments at which the node was this candidate, up to the moment shown. */
  readonly during: readonly TrueMoment[];
  /** The moment after its end, in the whole run. */
  readonly after: TrueMoment | undefined;
  /** It began amid other actions of the user, so no moment shows the cluster as it was then. */
  readonly isUnseen: boolean;
}

/** A candidate that crashes before it has saved its term can stand in that term again. */
function candidaciesOf({ truth, now, row }: ShownRow): readonly Candidacy[] {
  const starts = row.moments.flatMap((seq) => {
    const event = truth.run.events[seq - 1];
    return event?.kind === "roleChanged" && event.role === "candidate" ? [event] : [];
  });
  const all = starts.map(({ node, term, seq }) => {
    const later = truth.moments.filter((moment) => moment.seq > seq);
    const end = later.findIndex(({ states }) => {
      const state = states.get(node);
      return state?.role.kind !== "candidate" || state.currentTerm !== term;
    });
    const during = later
      .slice(0, end === -1 ? undefined : end)
      .filter((each) => each.seq <= now.seq);
    const rest = truth.run.events.slice(seq, later[0]?.seq);
    const isUnseen = rest.some(({ kind }) =>
      /Healed|partitioned|started|crashed|nodeAdded/.test(kind),
    );
    return { node, term, during, after: later[end], isUnseen };
  });
  // A row of failed elections also holds the events of a hopeless one that goes on.
  const goesOn = ({ node, term }: Candidacy) => {
    const state = now.states.get(node);
    return state?.role.kind === "candidate" && state.currentTerm === term;
  };
  const isOver = ({ term }: Candidacy) =>
    !all.some((other) => other.term === term && goesOn(other));
  return row.isOngoing === true ? all : all.filter(isOver);
}

/** The candidacies that the reason of a row is about. */
function explainedCandidaciesOf(shown: ShownRow): readonly Candidacy[] {
  const all = candidaciesOf(shown);
  const last = [...new Set(all.map(({ term }) => term))].at(-1);
  return shown.row.text.includes("in the last") ? all.filter(({ term }) => term === last) : all;
}

/** An open election has its obstacle now. A failed one had it at some time. */
function ofCandidates(
  isKept: (node: RaftState, moment: TrueMoment, shown: Shown) => boolean,
): Oracle<ShownRow> {
  return (shown) => {
    const { row, now } = shown;
    const candidacies = explainedCandidaciesOf(shown).filter(({ during, after }) =>
      row.isOngoing === true
        ? during.includes(now)
        : during.length > 0 && after !== undefined && after.seq <= now.seq,
    );
    if (candidacies.length === 0 || candidacies.some(({ isUnseen }) => isUnseen)) return undefined;
    const terms = new Set(candidacies.map(({ term }) => term));
    const hadObstacle = ({ node, during }: Candidacy) =>
      (row.isOngoing === true ? [now] : during).some((moment) =>
        isKept(moment.states.get(node) ?? assert.fail(), moment, shown),
      );
    if (row.isOngoing === true) return candidacies.every(hadObstacle);
    return [...terms].every((term) =>
      candidacies.filter((each) => each.term === term).some(hadObstacle),
    );
  };
}

/** Whether the candidate's own voters and the running nodes that pass the test give it a majority. */
function findsMajority(
  candidate: RaftState,
  moment: TrueMoment,
  { truth }: Shown,
  isWilling: (voter: RaftState) => boolean,
): boolean {
  const willing = [...moment.states.values()].filter(isWilling).map(({ id }) => id);
  return truth.reachesMajority(moment, candidate.id, willing);
}

function endsWith(
  isEnd: (state: RaftState | undefined, term: number) => boolean,
): Oracle<ShownRow> {
  return (shown) =>
    holdsForAll(
      explainedCandidaciesOf(shown).filter(
        ({ after }) => after !== undefined && after.seq <= shown.now.seq,
      ),
      ({ node, term, after }) => isEnd(after?.states.get(node), term),
    );
}

export const obstacleOracles: Record<ElectionObstacle, Oracle<ShownRow>> = {
  noMajorityUp: ofCandidates(
    ({ id }, { configurations, states }) => !isMajority(configurations.get(id), [...states.keys()]),
  ),
  noMajorityReached: ofCandidates(
    ({ id }, moment, { truth }) => !truth.reachesMajority(moment, id),
  ),
  // A simulation has no sockets.
  noConnection: () => false,
  removed: ofCandidates(({ id }, { configurations, members }) => {
    const accepting = members.filter((other) => votersOf(configurations.get(other)).includes(id));
    return !isMajority(configurations.get(id), accepting);
  }),
  logBehind: ofCandidates((candidate, moment, shown) => {
    const terms = ({ log }: RaftState) => termsOf(log, shown.truth);
    const isWilling = (voter: RaftState) => wouldVote(terms(voter), terms(candidate));
    // A voter in a newer term refuses before it compares the logs. A vote that it has given before still counts.
    const given = votersFor(candidate.id, candidate.currentTerm, moment, shown);
    const inTime = [...moment.states.values()]
      .filter(
        ({ id, currentTerm }) =>
          currentTerm <= candidate.currentTerm && canTalk(moment, candidate.id, id),
      )
      .map(({ id }) => id);
    return (
      isMajority(moment.configurations.get(candidate.id), [...given, ...inTime]) &&
      !findsMajority(candidate, moment, shown, isWilling)
    );
  }),
  termBehind: ofCandidates((candidate, moment, shown) => {
    const terms = ({ log }: RaftState) => termsOf(log, shown.truth);
    const isAhead = (voter: RaftState) => voter.currentTerm > candidate.currentTerm;
    const isWilling = (voter: RaftState) =>
      !isAhead(voter) && wouldVote(terms(voter), terms(candidate));
    return (
      [...moment.states.values()].some(isAhead) &&
      !findsMajority(candidate, moment, shown, isWilling)
    );
  }),
  splitVote: ofCandidates(({ currentTerm: term }, moment, shown) => {
    const { truth, now } = shown;
    const isWon = truth.leaders.some(
      (leader) => leader.currentTerm === term && leader.seq <= now.seq,
    );
    return (
      !isWon && truth.ids.filter((id) => votersFor(id, term, moment, shown).length > 0).length > 1
    );
  }),
  votesTaken: ofCandidates((candidate, moment, shown) => {
    const terms = ({ log }: RaftState) => termsOf(log, shown.truth);
    const isTaken = ({ currentTerm, votedFor }: RaftState) =>
      currentTerm === candidate.currentTerm && votedFor !== null && votedFor !== candidate.id;
    const isWilling = (voter: RaftState) =>
      !isTaken(voter) &&
      voter.currentTerm <= candidate.currentTerm &&
      wouldVote(terms(voter), terms(candidate));
    return (
      [...moment.states.values()].some(isTaken) &&
      !findsMajority(candidate, moment, shown, isWilling)
    );
  }),
  crashed: endsWith((state) => state?.role.kind !== "leader" && state?.role.kind !== "candidate"),
  overtaken: endsWith((state, term) => state === undefined || state.currentTerm > term),
};

const hasFailed: Oracle<ShownRow> = (shown) =>
  holdsForAll(
    candidaciesOf(shown),
    ({ node, term, after }) => !leadsIn(after?.states.get(node), term),
  );

const stepsDown = ({ before, said, node }: Reading) =>
  before.states.get(node)?.role.kind === "leader" && said.states.get(node)?.role.kind !== "leader";

/** The node has lost as many entries as the row says, and the leader of its term has another one in place of the first. */
function isDeletion({
  truth,
  event,
  before,
  said,
  nodes: [node = "", leader],
  row,
}: Reading): boolean {
  assert(event.kind === "truncated");
  const [was, is] = [
    before.states.get(node) ?? assert.fail(),
    said.lastStates.get(node) ?? assert.fail(),
  ];
  const count = 1 + Number(/and (\d+) more/.exec(row.text)?.[1] ?? 0);
  return (
    row.text.includes("uncommitted") !==
      truth.isCommitted(said, event.from, termAt(was.log, event.from) ?? 0) &&
    lastIndex(was.log) - event.from + 1 === count &&
    termAt(was.log, event.from) !== termAt(is.log, event.from) &&
    truth.leaders.some(({ id, currentTerm }) => id === leader && currentTerm === is.currentTerm)
  );
}

const nodeOracles: Record<NodeClaim, Oracle<ShownRow>> = {
  resent: ofRow((row) => triesOf(row, row.row.seq) > 1),
  resentToHolder: ofRow((row) => {
    const { event, truth, said, node } = row;
    assert(event.kind === "requested");
    const command = event.requests[0]?.command;
    const holdsIt = truth.run.events
      .slice(0, event.seq)
      .some(
        (each) =>
          each.kind === "appended" &&
          each.entries.some(
            (entry, at) =>
              entry.kind === "command" &&
              entry.command === command &&
              truth.holders(said, each.first + at, entry.term).includes(node),
          ),
      );
    return triesOf(row, row.row.seq) > 1 && holdsIt;
  }),
  won: ofRow((row) => {
    const { said, node, numbers } = row;
    const [term = 0, votes] = numbers;
    const needed = Math.floor((said.configurations.get(node)?.voters.length ?? 0) / 2) + 1;
    const hasWon = row.truth.leaders.some(
      (each) => each.id === node && each.currentTerm === term && each.seq === said.seq,
    );
    return (
      hasWon &&
      (votes === undefined ||
        (votes === needed && votersFor(node, term, said, row).length >= votes))
    );
  }),
  asks: ofRow(({ now, nodes, row }) => {
    const term = Number(/in term (\d+)/.exec(row.text)?.[1]);
    const isCandidate = (state?: RaftState) =>
      state?.role.kind === "candidate" && state.currentTerm === term;
    const candidates = [...now.states.values()].filter(isCandidate);
    return nodes.length === 0
      ? (numbersIn(row.text)[0] ?? Infinity) <= candidates.length
      : nodes.every((id) => isCandidate(now.states.get(id)));
  }),
  failed: hasFailed,
  severalFailed: hasFailed,
  restarted: ofRow(({ said, node, event }) => event.kind === "started" && said.states.has(node)),
  keptVote: ofRow(
    ({ event, nodes: [node, candidate] }) =>
      event.kind === "started" && event.node === node && event.saved.votedFor === candidate,
  ),
  restartedBehind: ofRow(
    ({ truth, said, node }) => !truth.holders(said, said.commitIndex).includes(node),
  ),
  gotSnapshot: ofRow(
    ({ said, node, numbers }) => (said.states.get(node)?.snapshot?.index ?? 0) >= (numbers[0] ?? 1),
  ),
  caughtUp: ofRow(
    ({ truth, said, node, numbers }) =>
      truth.holders(said, said.commitIndex).includes(node) &&
      lastIndex((said.lastStates.get(node) ?? assert.fail()).log) === numbers[0],
  ),
  newMembers: ofRow(({ said, event, numbers }) => {
    const state = said.states.get(event.node ?? "");
    const placed = state?.configurations.at(-1);
    if (state === undefined || placed === undefined) return undefined;
    const { voters, outgoing } = placed.configuration;
    const majority = [Math.floor(voters.length / 2) + 1, voters.length];
    return (
      placed.index <= state.commitIndex &&
      outgoing.length === 0 &&
      majority.join() === numbers.join()
    );
  }),
  notAdded: ofRow(({ truth, said, node, event, row }) => {
    assert(event.kind === "nodeRemoved");
    const own = truth.run.events.filter((each) => "action" in each && each.action === event.action);
    const outcome = own.find((each) => each.kind === "membershipEnded")?.outcome.kind;
    return (
      own.some((each) => each.kind === "nodeAdded" && each.member === node) &&
      !said.members.includes(node) &&
      row.text.includes("one change at a time") === (outcome === "busy") &&
      row.text.includes("did not catch up") === (outcome === "timedOut")
    );
  }),
  crashes: ofRow(({ truth, row, said, node }) => {
    const isBack = truth.run.events
      .slice(row.seq, said.seq)
      .some((each) => each.kind === "started");
    return isBack ? undefined : !said.states.has(node);
  }),
  deletes: ofRow(isDeletion),
  refusesAsNonLeader: ofRow(({ said, node }) => said.lastStates.get(node)?.role.kind !== "leader"),
  refusesInTransfer: ofRow(({ truth, event, node }) => {
    assert(event.kind === "answered");
    const request = truth.run.events.find(
      (each) => each.kind === "requested" && each.requests.some(({ id }) => id === event.action),
    );
    const { role } =
      truth.at((request ?? assert.fail()).seq + 1).lastStates.get(node) ?? assert.fail();
    return role.kind === "leader" && role.transfer !== null;
  }),
  deposed: ofRow((row) => {
    const { truth, said, nodes, numbers } = row;
    const hadTerm = ({ seq, states }: TrueMoment) =>
      seq <= said.seq && states.get(nodes[1] ?? "")?.currentTerm === numbers[0];
    return (
      stepsDown(row) &&
      said.states.get(row.node)?.currentTerm === numbers[0] &&
      truth.moments.some(hadTerm)
    );
  }),
  notAnswered: ofRow((row) => {
    const { role, timing } = row.before.states.get(row.node) ?? assert.fail();
    const since = row.said.time - timing.electionTimeoutMillis.max;
    const answering =
      role.kind === "leader" ? role.progress.filter(({ heard }) => (heard ?? -1) >= since) : [];
    const nodes = [row.node, ...answering.map(({ peer }) => peer)];
    return stepsDown(row) && !isMajority(row.before.configurations.get(row.node), nodes);
  }),
  leftCluster: ofRow(
    (row) => stepsDown(row) && !votersOf(row.said.configurations.get(row.node)).includes(row.node),
  ),
  // Every command sets `y`, and every read asks for it.
  readValue: ofRow(({ truth, event, row }) => {
    assert(event.kind === "answered" && event.answer.kind === "read");
    const { index } = event.answer;
    const commands = [...truth.committed].flatMap(([at, entry]) =>
      at <= index && entry.kind === "command" ? [entry.command] : [],
    );
    const value = /"y": ("\d+")/.exec(commands.at(-1) ?? "")?.[1] ?? "not set";
    return row.text.includes(`a read of y: ${value}`);
  }),
  readUnconfirmed: ofRow(({ before, node }) => before.states.get(node)?.role.kind === "leader"),
  readWithoutLeader: ofRow(({ said, node }) => said.states.get(node)?.role.kind !== "leader"),
};

export const rowOracles: Record<RowClaim, Oracle<ShownRow>> = {
  ...entryOracles,
  ...receiptOracles,
  ...obstacleOracles,
  ...nodeOracles,
};
