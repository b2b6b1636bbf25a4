import type { LogIndex } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { AppliedCommands } from "./applied-commands.ts";
import { isHeartbeat } from "./calls.ts";
import type { Call, ClusterFact, NodeNumber, PersistedState } from "./facts.ts";
import { ShiftedEntryTracker } from "./shifted-entry-tracker.ts";
import {
  appendedAgain,
  appliedButLost,
  explainMissedEntry,
  explainShortLogPanic,
  findMovedEntry,
  isSameCommand,
  unsavedByLeader,
  wrongEntrySent,
  wrongLastEntry,
  wrongLastIndex,
  wrongRefusal,
  wrongSuccess,
  type LogMistake,
  type RevealedLogMistake,
  type SuspectNode,
} from "./log-mistakes.ts";
import type { Panic } from "./program-faults.ts";
import {
  isMoreUpToDate,
  lastIndexOfSlice,
  type LogEnd,
  type LogSlice,
  type RebuiltLog,
} from "./rebuilt-log.ts";
import { logSliceOfCall, type RebuiltLogs } from "./rebuilt-logs.ts";
import { faultsIn } from "./test-end.ts";

/** A reply that contradicts the log, but may have a harmless reason. */
interface OddReply {
  readonly mistake: RevealedLogMistake;
  readonly prevLogIndex: LogIndex;
  /** Whether the node has lost an entry. Otherwise it checks the previous entry wrongly. */
  readonly isLoss: boolean;
  count: number;
}

/** A wrong reply to a request explains a failed test only if the node has kept giving it, this often. */
const minRepeats = 3;

/** At most this many applied entries wait for a handler to end. */
const maxUnchecked = 100;

/**
 * Compares what each node sends, answers and applies with its rebuilt log. It keeps only the first
 * contradiction: after that, the rebuilt logs are no longer the logs of the nodes.
 */
export class LogAudit {
  readonly #logs: RebuiltLogs;
  #mistake: RevealedLogMistake | undefined;
  readonly #oddReplies = new Map<NodeNumber, OddReply>();
  /** Requests that are wrong only if their receiver takes them at their word. */
  readonly #careless = new WeakMap<Call, RevealedLogMistake>();
  readonly #saved = new Map<NodeNumber, PersistedState>();
  readonly #savedAtCrash = new Map<NodeNumber, PersistedState | undefined>();
  readonly #lastApplied = new Map<NodeNumber, LogIndex>();
  /** For each node that has crashed: the last entry that it had applied. */
  readonly #appliedAtCrash = new Map<NodeNumber, LogIndex>();
  readonly #lastSent = new Map<NodeNumber, TraceEvent | undefined>();
  /** The highest leaderCommit that each node has heard. */
  readonly #committed = new Map<NodeNumber, LogIndex>();
  /** The last index that the newest leader has sent to any node. */
  #reach: LogEnd = { index: 0, term: 0 };
  readonly #firstEntries = new ShiftedEntryTracker();
  readonly #applied = new AppliedCommands();
  /** A node may apply an entry before its reply shows that it has accepted the entry. */
  #unchecked: readonly Extract<ClusterFact, { readonly kind: "applied" }>[] = [];
  /** A candidate seems to have lost the entries after `index`. If it still has them, its request was wrong. */
  #otherwise: { readonly index: LogIndex; readonly mistake: RevealedLogMistake } | undefined;
  #survivesRepeats = false;
  #survivesPlaceholder = false;
  #hasSnapshots = false;
  #hasSentEntries = false;
  #hasAccepted = false;
  #acceptsHeartbeats = false;
  /** Some programs do not count empty entries in the indexes that they give to the tester. */
  #hasEmptyEntries = false;
  /** Whether the program counts its entries in a way that we do not understand. */
  #isForeign = false;

  constructor(logs: RebuiltLogs) {
    this.#logs = logs;
  }

  /** Whether the rebuilt logs can still be taken for the logs of the nodes. */
  get isSound(): boolean {
    return this.#mistake === undefined && !this.#isForeign;
  }

  get isForeign(): boolean {
    return this.#isForeign;
  }

  /** The first mistake of the test. It is complete only when the test has ended. */
  get mistake(): RevealedLogMistake | undefined {
    if (this.#isForeign) return undefined;
    const lasting = [...this.#oddReplies.values()].find((oddReply) => {
      return oddReply.isLoss || oddReply.count >= minRepeats;
    });
    const misplaced = this.#hasEmptyEntries ? undefined : this.#firstEntries.mistake;
    return misplaced ?? this.#mistake ?? lasting?.mistake;
  }

  /** Gets each fact before the rebuilt logs do. */
  take(fact: ClusterFact): void {
    if (this.#otherwise !== undefined) this.#reconsider(fact, this.#otherwise);
    if (!this.isSound) return;
    if (fact.kind === "saved") this.#saved.set(fact.node, fact.state);
    if (fact.kind === "applied") this.#lastApplied.set(fact.node, fact.index);
    if (fact.kind === "crashed") this.#checkCrash(fact.node);
    if (fact.kind === "snapshotTaken" || fact.kind === "restored") this.#hasSnapshots = true;
    if (fact.kind === "started" && fact.isLeader) {
      this.#firstEntries.start(fact, this.#logs.of(fact.node));
    }
    if (fact.kind === "applied" && fact.isSummary !== true) {
      this.#unchecked = [...this.#unchecked.slice(-maxUnchecked), fact];
    }
    if (this.#unchecked.length > 0) this.#checkUnchecked(fact.kind === "testEnded");
    for (const panic of faultsIn(fact, "panic")) this.#checkPanic(panic);
    if (fact.kind !== "called" && fact.kind !== "answered") return;
    const { call } = fact;
    const slice = logSliceOfCall(call);
    if (fact.kind === "called" && call.request.kind === "RequestVote") this.#checkCandidate(call);
    else if (slice !== undefined && fact.kind === "called") this.#checkLeader(call, slice);
    else if (slice !== undefined) this.#checkFollower(call, slice);
  }

  /** A node that has committed its own entries may crash before any message shows that it has not saved them. */
  #checkCrash(node: NodeNumber): void {
    const saved = this.#saved.get(node);
    this.#savedAtCrash.set(node, saved);
    this.#appliedAtCrash.set(node, this.#lastApplied.get(node) ?? 0);
    const log = this.#logs.of(node);
    // After a snapshot, the indexes of a saved log are only a guess.
    if (saved?.placed?.start !== 0 || this.#hasSnapshots || this.#logs.isChanging(node)) return;
    const { length } = saved.placed.entries;
    const lacksPromised = length < log.promised;
    const lacksOwnEntry = log.ownTerm !== undefined && log.termAt(length + 1) === log.ownTerm;
    if (!lacksPromised || !lacksOwnEntry) return;
    const at = this.#lastSent.get(node);
    this.#mistake ??= { ...unsavedByLeader(node, length, log.promised), at };
  }

  /** A follower that has dropped entries panics when it applies them, before any message can show the loss. */
  #checkPanic({ node, length }: Panic): void {
    if (length === undefined || this.#hasSnapshots) return;
    // Each node that has got a request may be the one, if the stack does not tell.
    const nodes = node === undefined ? [...this.#committed.keys()] : [node];
    if (nodes.some((each) => this.#logs.isChanging(each))) return;
    const [mistake] = nodes.flatMap(
      (each) => explainShortLogPanic(this.#suspect(each), length) ?? [],
    );
    if (mistake !== undefined) this.#mistake ??= shownByReply(mistake);
  }

  #checkCandidate(call: Call): void {
    const claim = this.#logs.claimIn(call);
    if (claim === undefined) return;
    const contradictsLog = this.#logs.settled(call.from, call)?.mayEndWith(claim) === false;
    if (!contradictsLog) {
      this.#checkRestarted(call, claim);
      return;
    }
    const mistake = wrongLastEntry(this.#suspect(call.from), call, claim);
    this.#mistake ??= { ...mistake, at: call.requestEvent };
    const seemsToLackEntries = claim.index < this.#logs.of(call.from).minLastIndex;
    if (!seemsToLackEntries) return;
    const otherwise = wrongLastIndex(this.#suspect(call.from), call);
    this.#otherwise = { index: claim.index, mistake: { ...otherwise, at: call.requestEvent } };
  }

  /** If we cannot read a node's replies, only what it has applied shows which entries it had. */
  #checkRestarted(call: Call, claim: LogEnd): void {
    const applied = this.#appliedAtCrash.get(call.from) ?? 0;
    const lacksApplied = claim.index < applied;
    if (!lacksApplied || this.#hasSnapshots || this.#hasAccepted) return;
    this.#mistake ??= { ...appliedButLost(call, applied), at: call.requestEvent };
  }

  /** A node that names or accepts an entry as the previous one has not lost it. */
  #reconsider(
    fact: ClusterFact,
    { index, mistake }: { index: LogIndex; mistake: RevealedLogMistake },
  ): void {
    if (fact.kind !== "called" && fact.kind !== "answered") return;
    const { from, to, reply } = fact.call;
    const slice = logSliceOfCall(fact.call);
    if (slice === undefined || (fact.kind === "called" ? from : to) !== mistake.node) return;
    if (fact.kind === "answered" && reply?.isGranted !== true) return;
    if (slice.prevLogIndex > index) this.#mistake = mistake;
    if (lastIndexOfSlice(slice) > index || fact.kind === "called") this.#otherwise = undefined;
  }

  #checkLeader(call: Call, slice: LogSlice): void {
    const { term, prevLogIndex, entries } = slice;
    const at = call.requestEvent;
    if (entries.length > 0) this.#lastSent.set(call.from, at);
    const reach = { index: lastIndexOfSlice(slice), term };
    if (isMoreUpToDate(reach, this.#reach)) this.#reach = reach;
    this.#hasSentEntries ||= entries.length > 0;
    this.#hasEmptyEntries ||= entries.some((entry) => entry.kind !== "command" && entry.term > 0);
    const log = this.#logs.settled(call.from, call);
    if (log?.ownTerm !== term) return;
    this.#firstEntries.send(call, slice);
    const lacked = log.firstLacked(slice);
    if (lacked === undefined) {
      this.#checkCommands(call, slice, log);
      return;
    }
    // A leader cannot name the term of an entry that its snapshot has replaced.
    const mayBeInSnapshot = lacked.term === 0 && lacked.index <= log.promised;
    if (isHeartbeat(call) && mayBeInSnapshot) return;
    const mistake = { ...wrongEntrySent(this.#suspect(call.from), call, slice, lacked), at };
    const namesEntryOfEmptyLog = log.maxLastIndex === 0 && lacked.index === prevLogIndex;
    if (isHeartbeat(call) || namesEntryOfEmptyLog) this.#careless.set(call, mistake);
    else this.#mistake ??= mistake;
  }

  /** The terms of the entries fit the leader's log. Their commands may still be those of other indexes. */
  #checkCommands(call: Call, { prevLogIndex, entries }: LogSlice, log: RebuiltLog): void {
    const position = entries.findIndex((entry, each) => {
      return !isSameCommand(entry, log.entryAt(prevLogIndex + 1 + each) ?? entry);
    });
    const entry = entries[position];
    const moved =
      entry && findMovedEntry(this.#suspect(call.from), call, prevLogIndex + 1 + position, entry);
    if (moved !== undefined) this.#mistake ??= { ...moved, at: call.requestEvent };
  }

  #checkFollower(call: Call, slice: LogSlice): void {
    const { to, request, reply } = call;
    const { term, prevLogIndex, prevLogTerm } = slice;
    const committed = this.#committed.get(to) ?? 0;
    const heard = request.kind === "AppendEntries" ? (request.leaderCommit ?? 0) : 0;
    this.#committed.set(to, Math.max(committed, heard));
    const isAccepted = reply?.isGranted === true;
    const isRefusedForLog = reply?.isGranted === false && reply.term === term;
    this.#hasAccepted ||= isAccepted;
    const careless = this.#careless.get(call);
    if (careless !== undefined) {
      if (isRefusedForLog) this.#mistake ??= careless;
      // Leader and follower agree on an index for the empty log that is not 0.
      else this.#isForeign = isAccepted && !isHeartbeat(call);
      return;
    }
    if (isAccepted) {
      this.#settleOddReply(to, slice);
      this.#checkCopies(call, slice);
    }
    const log = this.#logs.settled(to, call);
    if (log === undefined || prevLogTerm === undefined) return;
    const previous = { index: prevLogIndex, term: prevLogTerm };
    // Figure 2: reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm.
    if (isAccepted && log.lacks(prevLogIndex, prevLogTerm)) {
      const mistake = wrongSuccess(this.#suspect(to), call, previous);
      if (isHeartbeat(call)) this.#noteOddReply(call, previous, mistake);
      else this.#mistake ??= { ...mistake, at: call.replyEvent };
    }
    if (isAccepted || !log.holds(prevLogIndex, prevLogTerm)) return;
    // A node that was killed replies with an empty message, too. But its program has said success before.
    const isNeverFilledIn = reply?.isGranted === false && reply.term === 0 && !this.#hasAccepted;
    if (isNeverFilledIn && !isHeartbeat(call)) {
      this.#noteOddReply(call, previous, wrongRefusal(this.#suspect(to), call, previous));
    } else if (isRefusedForLog)
      this.#checkRefusal(call, previous, Math.min(committed, log.minLastIndex));
  }

  /** The follower refuses, although it holds the previous entry. Its log is committed up to `committed`. */
  #checkRefusal(call: Call, previous: LogEnd, committed: LogIndex): void {
    // Some followers never say success to a heartbeat.
    if (isHeartbeat(call) && !this.#acceptsHeartbeats) return;
    // Many followers refuse a request that begins before their commitIndex or their snapshot.
    const isEarly = previous.index < committed;
    if (isEarly && this.#hasSnapshots) return;
    const suspect = this.#suspect(call.to);
    const loss = isEarly ? undefined : explainMissedEntry(suspect, call, previous);
    const mistake = loss ?? wrongRefusal(suspect, call, previous);
    this.#noteOddReply(call, previous, mistake, { isLoss: loss !== undefined });
  }

  /** A leader may hold a command twice. So a saved copy counts only beyond all that the leader has sent. */
  #checkCopies(call: Call, slice: LogSlice): void {
    const saved = this.#saved.get(call.to)?.placed;
    const { term, prevLogIndex, entries } = slice;
    const [first] = entries;
    if (saved?.start !== 0 || this.#hasSnapshots || first?.kind !== "command") return;
    const { length } = saved.entries;
    const endsInNewestTerm = term === this.#reach.term && saved.entries.at(-1)?.term === term;
    const isLongerThanSent = length > this.#reach.index;
    if (!endsInNewestTerm || !isLongerThanSent) return;
    const [index, copy] = [prevLogIndex + 1, length - entries.length + 1];
    const isAt = (position: LogIndex): boolean => isSameCommand(first, saved.entries[position - 1]);
    const isSavedTwice = copy > index && isAt(index) && isAt(copy);
    if (!isSavedTwice) return;
    const mistake = appendedAgain({ call, index }, `it has saved a copy as entry ${copy}`);
    this.#mistake ??= { ...mistake, at: call.replyEvent };
  }

  #noteOddReply(call: Call, previous: LogEnd, mistake: LogMistake, { isLoss = false } = {}): void {
    const before = this.#oddReplies.get(call.to);
    const isFirstLoss = isLoss && before?.isLoss !== true;
    if (before === undefined || isFirstLoss) {
      const shown = { ...mistake, at: call.replyEvent };
      this.#oddReplies.set(call.to, {
        mistake: shown,
        prevLogIndex: previous.index,
        isLoss,
        count: 1,
      });
    } else before.count++;
  }

  /** The node accepts a request, which shows whether its odd reply has done any harm. */
  #settleOddReply(node: NodeNumber, slice: LogSlice): void {
    const { prevLogIndex, prevLogTerm, entries } = slice;
    const isMatch = this.#logs.of(node).holds(prevLogIndex, prevLogTerm ?? 0);
    // Some followers say success only to a heartbeat that does not match, to make the leader read the reply.
    this.#acceptsHeartbeats ||= entries.length === 0 && isMatch;
    const oddReply = this.#oddReplies.get(node);
    if (oddReply === undefined) return;
    const hasEntry = isMatch && prevLogIndex >= oddReply.prevLogIndex;
    const takesEntries = entries.length > 0;
    const wasHarmless = hasEntry || (!oddReply.isLoss && takesEntries);
    const neededEntryAgain =
      oddReply.isLoss && takesEntries && lastIndexOfSlice(slice) >= oddReply.prevLogIndex;
    if (wasHarmless) this.#oddReplies.delete(node);
    else if (neededEntryAgain) this.#mistake ??= oddReply.mistake;
  }

  #checkUnchecked(isEnd: boolean): void {
    const facts = this.#unchecked;
    const waits = (node: NodeNumber): boolean => !isEnd && this.#logs.isChanging(node);
    this.#unchecked = facts.filter(({ node }) => waits(node));
    for (const { node, index, command } of facts) {
      if (!waits(node) && !this.#hasEmptyEntries) this.#checkApplied(node, index, command);
    }
  }

  #checkApplied(node: NodeNumber, index: LogIndex, command: string): void {
    // The entries travel in a form that we cannot read.
    this.#isForeign ||= !this.#hasSentEntries && this.#logs.of(node).ownTerm === undefined;
    const log = this.#logs.of(node);
    const entry = index <= log.minLastIndex ? log.entryAt(index) : undefined;
    const wanted = entry?.kind === "command" ? entry.command : undefined;
    const { repeated, withPlaceholder } = this.#logs.historyOf(node);
    const { since = index } = repeated ?? {};
    const isRight = wanted === command;
    this.#survivesPlaceholder ||= isRight && withPlaceholder !== undefined;
    this.#survivesRepeats ||= isRight && index > since;
    const oddReply = this.#oddReplies.get(node);
    const seemedLost = oddReply?.isLoss === true && oddReply.prevLogIndex === index;
    if (seemedLost && isRight && !this.#logs.isChanging(node)) this.#oddReplies.delete(node);
    const mistake = this.#applied.take(this.#suspect(node), index, command, wanted);
    if (mistake !== undefined) this.#mistake ??= shownByReply(mistake);
  }

  #suspect(node: NodeNumber): SuspectNode {
    const [log, history] = [this.#logs.of(node), this.#logs.historyOf(node)];
    return {
      node,
      log,
      history,
      survivesRepeats: this.#survivesRepeats,
      survivesPlaceholder: this.#survivesPlaceholder,
      saved: this.#savedAtCrash.get(node),
    };
  }
}

/** An applied command or a panic is no message, so the reply of the handler that went wrong stands for it. */
function shownByReply(mistake: LogMistake): RevealedLogMistake {
  return { ...mistake, at: mistake.call?.replyEvent };
}
