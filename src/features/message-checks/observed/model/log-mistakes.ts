import type { Entry, LogIndex } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import type { IndexVariable, PossibleCause } from "../../../../rules/index.ts";
import type { MistakeDescription } from "./mistake-description.ts";
import type { AppendHistory, HandledAppend } from "./append-history.ts";
import { isHeartbeat } from "./calls.ts";
import { callerClue, handlerClue, possibleCause, restartClues, unreadStateCause } from "./clues.ts";
import type { Call, NodeNumber, PersistedState } from "./facts.ts";
import { lastIndexOf } from "./indexed-log.ts";
import {
  logEndText,
  loggedEntryText,
  sentFieldText,
  sentPreviousText,
  sentValue,
} from "./sent-value-text.ts";
import type { LogEnd, LogSlice, RebuiltLog } from "./rebuilt-log.ts";

/** Why a node's messages contradict its rebuilt log. */
export interface LogMistake extends MistakeDescription {
  readonly rule:
    | "log-is-what-was-accepted"
    | "log-survives-restart"
    | "previous-entry-is-checked"
    | "request-describes-own-log";
  readonly node: NodeNumber;
  /** The call that went wrong; null if no call did. */
  readonly call: Call | null;
}

/** A mistake, and the message that has revealed it. */
export type RevealedLogMistake = LogMistake & { readonly at: TraceEvent | undefined };

/** A node at the moment when it contradicts its rebuilt log. */
export interface SuspectNode {
  readonly node: NodeNumber;
  readonly log: RebuiltLog;
  readonly history: AppendHistory;
  /** Whether any node has applied the right entries after a repeated request. */
  readonly survivesRepeats: boolean;
  /** Whether any node has applied the right entries after a request with the placeholder. */
  readonly survivesPlaceholder: boolean;
  /** What the node had saved when it last crashed. */
  readonly saved: PersistedState | undefined;
}

/** A candidate names an entry with which its log cannot end. */
export function wrongLastEntry(suspect: SuspectNode, call: Call, claim: LogEnd): LogMistake {
  const { node, log, history } = suspect;
  const { term } = call.request;
  const shown = `it asks for votes in term ${term} with ${sentFieldText(call, "lastLogIndex")} and ${sentFieldText(call, "lastLogTerm")}`;
  const wrongTerm = wrongCandidacy(node, log, call, "lastLogTerm");
  const wrongIndex = wrongLastIndex(suspect, call);
  // No entry of the candidate's term exists before its election.
  if (claim.term >= term) return wrongTerm;
  if (claim.index >= log.minLastIndex) {
    const otherwise = claim.index > log.maxLastIndex ? wrongIndex : wrongTerm;
    return extraEntry(suspect, claim, shown) ?? otherwise;
  }
  const endsWithLateRequest = history.short?.index === claim.index;
  // An entry that another message has shown since is still there.
  const isThere = history.shown > claim.index && !endsWithLateRequest;
  if (isThere || log.lacks(claim.index, claim.term)) return wrongIndex;
  const lost = lostEntry(suspect, claim.index + 1, shown);
  if (lost === undefined) return wrongIndex;
  if (lost.rule === "log-survives-restart" || endsWithLateRequest) return lost;
  return orElse(lost, possibleCause("its LastLogIndex is wrong", callerClue(call)));
}

/** The evidence leaves another cause open, so the mistake's own cause is only a possible one. */
function orElse(mistake: LogMistake, other: PossibleCause): LogMistake {
  const { cause, possibleCauses = [] } = mistake;
  const own = cause === undefined ? possibleCauses : [possibleCause(cause)];
  return { ...mistake, cause: undefined, reason: undefined, possibleCauses: [...own, other] };
}

/** A candidate names another index than that of its last entry. */
export function wrongLastIndex({ node, log }: SuspectNode, call: Call): LogMistake {
  return wrongCandidacy(node, log, call, "lastLogIndex");
}

function wrongCandidacy(
  node: NodeNumber,
  log: RebuiltLog,
  call: Call,
  field: "lastLogIndex" | "lastLogTerm",
): LogMistake {
  const own =
    log.oldestEnd === undefined ? `entry ${log.minLastIndex}` : loggedEntryText(log.oldestEnd);
  const end = log.end === undefined ? `reaches ${own}` : logEndText(log.end);
  const shown =
    log.end === undefined && log.minLastIndex === 0
      ? "its messages show no such entry"
      : `by its messages, its log ${end}`;
  const text = `node ${node} asks for votes in term ${call.request.term} with ${sentFieldText(call, field)}, but ${shown}`;
  const advice = "The request must name the last entry of the log";
  return wrongRequest(node, call, { text, advice });
}

/** A leader names or sends an entry that its log cannot have. */
export function wrongEntrySent(
  suspect: SuspectNode,
  call: Call,
  { term, prevLogIndex, entries }: LogSlice,
  lacked: LogEnd,
): LogMistake {
  const { node, log } = suspect;
  const { index } = lacked;
  const held = log.termAt(index);
  const sends = `node ${node} sends ${call.method} in term ${term}`;
  const shown = `it sends ${loggedEntryText(lacked)} as the leader of term ${term}`;
  const entry = entries[index - prevLogIndex - 1];
  if (entry === undefined) return wrongPreviousEntry(suspect, call, lacked);
  const isPlaceholder = entry.kind === "noOp" && entry.term === 0;
  if (isPlaceholder) {
    const text = `${sends} with an empty entry of term 0 as entry ${index}`;
    const advice = `The Entries must begin after ${sentFieldText(call, "prevLogIndex")}, and leave out the placeholder`;
    return wrongRequest(node, call, { text, advice }, ["nextIndex"]);
  }
  const isStampedAnew = lacked.term === term && isSameCommand(entry, log.entryAt(index));
  if (isStampedAnew) {
    const text = `${sends} with entry ${index} stamped as term ${term}, but that entry is of term ${held}`;
    return wrongRequest(node, call, { text, advice: keepsTerm });
  }
  const kept = extraEntry(suspect, lacked, shown) ?? findMovedEntry(suspect, call, index, entry);
  if (kept !== undefined) return kept;
  if (index > log.maxLastIndex) {
    const sentTerm = lacked.term === 0 ? (call.request.negativeEntryTerm ?? 0) : lacked.term;
    const text = `node ${node} leads term ${term}, but its new entry ${index} has the term ${sentTerm}`;
    const possibleCauses = [
      possibleCause("it does not give a new entry its currentTerm", { kind: "start" }),
      possibleCause("it has stored an entry that it did not accept"),
    ];
    return { rule: "request-describes-own-log", node, text, possibleCauses, call };
  }
  const text = `${sends} with ${loggedEntryText(lacked)}, but its entry ${index} is of term ${held}`;
  const possibleCauses = [
    possibleCause(`${sentFieldText(call, "prevLogIndex")} does not fit the entries`),
    possibleCause("its log has changed"),
  ];
  return wrongRequest(node, call, { text, possibleCauses });
}

const keepsTerm = "An entry must keep the term in which it was created";

/** A leader names a previous entry that its log cannot have. */
function wrongPreviousEntry(suspect: SuspectNode, call: Call, previous: LogEnd): LogMistake {
  const { node, log } = suspect;
  const { term } = call.request;
  const isBeyondLog = previous.index > log.maxLastIndex;
  const own = isBeyondLog
    ? `by its messages, its log ${logEndText({ index: log.maxLastIndex })}`
    : `that entry is of term ${log.termAt(previous.index)}`;
  const text = `node ${node} sends ${call.method} in term ${term} with ${sentPreviousText(call)}, but ${own}`;
  const wrong = wrongRequest(node, call, { text }, isBeyondLog ? ["nextIndex"] : []);
  const isOfNoEntry = (sentValue(call, "prevLogTerm") ?? 0) < 0;
  if (previous.term === term || isOfNoEntry) return wrong;
  const shown = `it sends ${sentPreviousText(call)} as the leader of term ${term}`;
  return extraEntry(suspect, previous, shown) ?? wrong;
}

/** How far from its position we look for an entry that is sent or applied at a wrong index. */
const farthestMove = 100;

/** A leader sends an entry of its log at another index; undefined if its log has no such entry. */
export function findMovedEntry(
  { node, log }: SuspectNode,
  call: Call,
  index: LogIndex,
  entry: Entry,
): LogMistake | undefined {
  const actualIndex = findIndexNear(index, (each) => {
    return log.termAt(each) === entry.term && isSameCommand(entry, log.entryAt(each));
  });
  return actualIndex === undefined ? undefined : misplacedEntry(node, call, index, actualIndex);
}

/** A request puts the leader's entry `actualIndex` at `index`. */
export function misplacedEntry(
  node: NodeNumber,
  call: Call,
  index: LogIndex,
  actualIndex: LogIndex,
): LogMistake {
  const text = `node ${node} sends its entry ${actualIndex} as entry ${index} in ${call.method}`;
  const advice = "PrevLogIndex must be the index just before the first of the Entries";
  return wrongRequest(node, call, { text, advice }, ["nextIndex"]);
}

/** A follower says success, although its log lacks the entry before the new ones. */
export function wrongSuccess(suspect: SuspectNode, call: Call, previous: LogEnd): LogMistake {
  const { node, log } = suspect;
  const { index } = previous;
  const isShort = index > log.maxLastIndex;
  const isEmpty = isHeartbeat(call);
  const own = isShort
    ? `by its messages, its log ${logEndText({ index: log.maxLastIndex })}`
    : `its entry ${index} is of term ${log.termAt(index)}`;
  const request = isEmpty ? "a heartbeat" : call.method;
  const text = `node ${node} replies with success to ${request} from node ${call.from} with ${sentPreviousText(call)}, but ${own}`;
  const wrong = wrongCheck(node, call, { text, advice: "It must refuse" });
  // Only a duplicate of the same term can pass for the previous entry.
  const mayBeRepeated = isShort && log.termAt(log.maxLastIndex) === previous.term;
  const shown = `it accepts ${sentPreviousText(call)}`;
  return (mayBeRepeated ? extraEntry(suspect, previous, shown) : undefined) ?? wrong;
}

/** A follower refuses, although its log has the entry before the new ones. */
export function wrongRefusal({ node }: SuspectNode, call: Call, previous: LogEnd): LogMistake {
  const reason =
    previous.index === 0 ? "every log matches there" : "its messages show that it holds that entry";
  const text = `node ${node} refuses ${call.method} from node ${call.from} with ${sentPreviousText(call)} again and again, although ${reason}`;
  if (call.reply?.term === 0) {
    const possibleCauses = [
      possibleCause("the handler does not fill in the reply that it is given"),
    ];
    return wrongCheck(node, call, {
      text: `${text}, and its reply has the term 0`,
      possibleCauses,
    });
  }
  return wrongCheck(node, call, { text });
}

/** Why a node refuses a request after an entry that it has accepted; undefined if its past gives no reason. */
export function explainMissedEntry(
  suspect: SuspectNode,
  refused: Call,
  previous: LogEnd,
): LogMistake | undefined {
  const { log, history } = suspect;
  const { index } = previous;
  const shown = `it refuses ${sentPreviousText(refused)}`;
  const { replaced, repeated, extended, short, hasRestarted } = history;
  const mayBeCutOff = short !== undefined && index > short.index;
  if (hasRestarted || mayBeCutOff) return lostEntry(suspect, index, shown);
  const cameWithLastEntries =
    extended !== undefined && extended.first <= index && index <= extended.index;
  if (!cameWithLastEntries) return undefined;
  const { call } = extended;
  const hadConflict = replaced?.call === call;
  const mayAppendRepeats = repeated !== undefined && !suspect.survivesRepeats && !hadConflict;
  // The copies would have moved an earlier entry to this index. Its term must explain the refusal.
  if (mayAppendRepeats && log.termAt(index - repeated.count) !== previous.term) {
    return appendedAgain(repeated, shown);
  }
  const lost = lostEntry(suspect, index, shown);
  if (lost === undefined) return undefined;
  if (hadConflict) {
    const text = `node ${call.to} replies with success to entry ${replaced.index} from node ${call.from}, which conflicts with its own entry there, but later ${shown}`;
    return {
      ...lost,
      text,
      reason: "conflict-kept",
      cause: "it has not replaced its entries with the new ones",
    };
  }
  const mayBeStampedAnew = call.request.term !== previous.term;
  if (mayBeStampedAnew) return orElse(lost, possibleCause("it has stored it with another term"));
  const hasAcceptedPreviousEntry = history.shown !== 0;
  if (hasAcceptedPreviousEntry) return lost;
  const checks = handlerClue(call);
  return orElse(lost, possibleCause("it checks the previous entry wrongly", checks));
}

/** Why a node has panicked at the end of a list of this length; undefined if the list need not be its log. */
export function explainShortLogPanic(suspect: SuspectNode, length: number): LogMistake | undefined {
  const { log, history } = suspect;
  // The list may begin with a placeholder. Even if it does not, it lacks the entry `length` + 1.
  const isTooShort = length < log.minLastIndex;
  const reachesLastRequest = length >= (history.extended?.first ?? Infinity) - 1;
  if (!isTooShort || !reachesLastRequest) return undefined;
  const shown = `it panics at the end of a list of length ${length}`;
  return lostEntry(suspect, length + 1, shown);
}

/** A node applies another command than the one that it has accepted at this index. */
export function wrongCommand(suspect: SuspectNode, index: LogIndex, command: string): LogMistake {
  const { node, log, history } = suspect;
  const { replaced, repeated, extended } = history;
  const shown = `it applies ${command} as entry ${index}`;
  if (replaced !== undefined && hasCommand(replaced.removed[index - replaced.index], command)) {
    return conflictKept(replaced, `${shown}, which is its old entry`);
  }
  const placeholder = command === "<nil>" ? placeholderStored(suspect, shown) : undefined;
  if (placeholder !== undefined) return placeholder;
  const actualIndex = findIndexNear(index, (each) => hasCommand(log.entryAt(each), command));
  const isAppliedTooLate = actualIndex !== undefined && actualIndex < index;
  if (repeated !== undefined && isAppliedTooLate) {
    return appendedAgain(
      repeated,
      `${shown}, although it has accepted ${command} as entry ${actualIndex}`,
    );
  }
  const own = log.entryAt(index);
  const elsewhere = actualIndex === undefined ? "" : `, and ${command} as entry ${actualIndex}`;
  const text = `node ${node} applies ${command} as entry ${index}, but its messages show ${own?.kind === "command" ? own.command : "no command"} there${elsewhere}`;
  const stores =
    extended === undefined
      ? []
      : [possibleCause("it stores entries at the wrong index", handlerClue(extended.call))];
  const applies = possibleCause("it applies entries with the wrong index", { kind: "apply" });
  const possibleCauses = [...stores, applies];
  return {
    rule: "log-is-what-was-accepted",
    node,
    text,
    possibleCauses,
    call: extended?.call ?? null,
  };
}

/** Why the log has an entry that it should lack; undefined if its past gives no reason. */
function extraEntry(
  suspect: SuspectNode,
  { index, term }: LogEnd,
  shown: string,
): LogMistake | undefined {
  const { log, history, survivesRepeats } = suspect;
  const { replaced, repeated, extended, refused } = history;
  const isBeyondLog = index > log.maxLastIndex;
  const wasToBeRemoved = replaced?.removed[index - replaced.index]?.term === term;
  if (wasToBeRemoved) return conflictKept(replaced, shown);
  const placeholder = isBeyondLog || term === 0 ? placeholderStored(suspect, shown) : undefined;
  if (placeholder !== undefined) return placeholder;
  const held = log.termAt(Math.min(index, log.maxLastIndex)) ?? term;
  const hasTermOfSender = extended?.call.request.term === term;
  if (hasTermOfSender && !isBeyondLog && held < term) {
    const { call } = extended;
    const text = `node ${call.to} takes entry ${index} of term ${held} from the leader of term ${term}, but later ${shown}`;
    return wrongStore(call, { text, advice: keepsTerm });
  }
  // Copies move the later entries up, so an index then has an earlier entry than it should.
  const isEarlierEntry = term > 0 && (isBeyondLog ? term <= held : term < held);
  const copiesReachIndex = repeated !== undefined && index - log.maxLastIndex <= repeated.count;
  if (isEarlierEntry && copiesReachIndex && !survivesRepeats) {
    return appendedAgain(
      repeated,
      `${shown}, although it has accepted only ${log.maxLastIndex} entries`,
    );
  }
  const wasRefused = refused?.index === index;
  if (!wasRefused || !isBeyondLog) return undefined;
  const { call } = refused;
  const text = `node ${call.to} refuses entry ${index} from node ${call.from}, but later ${shown}`;
  const cause = "it stores the entries and does not say success";
  return wrongStore(call, { text, reason: "stores-but-refuses", cause });
}

/** Why the log lacks an entry that it should have; undefined if its past gives no reason. */
function lostEntry(suspect: SuspectNode, index: LogIndex, shown: string): LogMistake | undefined {
  const { short, extended, hasRestarted, mayBeEmptied } = suspect.history;
  if (hasRestarted) return lostAtRestart(suspect, index, shown);
  if (short !== undefined && short.index < index) {
    const { call } = short;
    const text = `node ${call.to} holds entries up to ${suspect.log.minLastIndex} when it gets ${call.method} from node ${call.from} that ends with entry ${short.index}, and later ${shown}`;
    const cause = "it has cut its log, although no entry conflicts";
    const clues = [{ kind: "handler", method: call.method, log: "cut" }] as const;
    return { ...wrongStore(call, { text, reason: "cut-without-conflict", cause }), clues };
  }
  if (extended === undefined) return undefined;
  const { call, first, index: last } = extended;
  const entries = first === last ? `entry ${last}` : `entries ${first} to ${last}`;
  const text = `node ${call.to} replies with success to ${entries} from node ${call.from}, but later ${shown}`;
  const cause = `it has not stored entry ${index}`;
  if (!mayBeEmptied) return wrongStore(call, { text, reason: "entry-not-stored", cause });
  const cut = possibleCause("a heartbeat has cut its log although no entry conflicts");
  return wrongStore(call, { text, possibleCauses: [cut, possibleCause(cause)] });
}

function lostAtRestart(
  { node, log, saved }: SuspectNode,
  index: LogIndex,
  shown: string,
): LogMistake {
  const placed = saved?.placed;
  const last = placed && lastIndexOf(placed);
  const text = `node ${node} had entries up to ${log.minLastIndex} before it crashed, but after the restart ${shown}`;
  const mistake = { rule: "log-survives-restart", node, text, call: null } as const;
  const save = { kind: "save" } as const;
  const read = { kind: "restart" } as const;
  if (saved === undefined)
    return { ...mistake, reason: "nothing-saved", cause: "it has saved nothing", clues: [save] };
  if (last === undefined) {
    const possibleCauses = [
      possibleCause("it does not save its log", save),
      unreadStateCause("it does not read its log back"),
    ];
    return { ...mistake, possibleCauses };
  }
  const snapshotIndex = placed?.start ?? 0;
  const lacksOnlySnapshot = snapshotIndex > 0 && index - 1 === last - snapshotIndex;
  if (lacksOnlySnapshot) {
    const cause = `it has lost its snapshot's index ${snapshotIndex}, and counts only the entries after it`;
    return { ...mistake, reason: "snapshot-index-lost", cause, clues: restartClues };
  }
  if (last >= index)
    return {
      ...mistake,
      reason: "log-not-read",
      cause: "it has saved the log, but not read it back",
      clues: [read],
    };
  const start = { kind: "start" } as const;
  // The code that saves has written a log, so a call of it is missing where the entry was added.
  const clues = [log.termAt(index) === log.ownTerm ? start : added];
  return {
    ...mistake,
    reason: "saved-log-short",
    cause: `its saved log ${logEndText({ index: last })}`,
    clues,
  };
}

/** A follower must save its log before this handler returns. */
const added = handlerClue({ method: "AppendEntries" });

/** A leader has crashed with committed entries that it has not saved. */
export function unsavedByLeader(
  node: NodeNumber,
  saved: LogIndex,
  committed: LogIndex,
): LogMistake {
  const text = `node ${node} has committed up to entry ${committed} as a leader, but when it crashes its saved log ${logEndText({ index: saved })}`;
  const advice = "Start must save the entry that it appends";
  const clues = [{ kind: "start" }] as const;
  return { rule: "log-survives-restart", node, text, advice, call: null, clues };
}

/** Some followers write the leader's placeholder over their own. Others append it, which shifts their log. */
function placeholderStored(
  { history: { withPlaceholder: call }, survivesPlaceholder }: SuspectNode,
  shown: string,
): LogMistake | undefined {
  if (call === undefined || survivesPlaceholder) return undefined;
  const text = `node ${call.to} gets the placeholder at index 0 from node ${call.from}, with PrevLogIndex -1, and later ${shown}`;
  const possibleCauses = [possibleCause(`node ${call.to} stores the placeholder as an entry`)];
  const advice = "The leader's nextIndex must begin at its last index + 1, and never go below 1";
  return wrongRequest(call.from, call, { text, possibleCauses, advice }, ["nextIndex"]);
}

/** A restarted candidate names a last entry before one that it has applied. */
export function appliedButLost(call: Call, applied: LogIndex): LogMistake {
  const { from: node } = call;
  const text = `node ${node} had applied entry ${applied} before it crashed, but after the restart it asks for votes with ${sentFieldText(call, "lastLogIndex")}`;
  const possibleCauses = [
    possibleCause("it does not save its log after each change", added),
    unreadStateCause("it does not read its log back"),
    possibleCause("only its LastLogIndex is wrong"),
  ];
  return { rule: "log-survives-restart", node, text, possibleCauses, call: null };
}

function conflictKept({ call, index }: HandledAppend, shown: string): LogMistake {
  const text = `node ${call.to} replies with success to entry ${index} from node ${call.from}, which conflicts with its own entry there, but later ${shown}`;
  const advice = "It must remove the conflicting entry and all that follow it";
  return wrongStore(call, { text, advice });
}

export function appendedAgain({ call, index }: HandledAppend, shown: string): LogMistake {
  const text = `node ${call.to} gets entry ${index} again from node ${call.from}, and later ${shown}`;
  const cause = "it appends entries that its log already has";
  return wrongStore(call, { text, reason: "appended-again", cause });
}

function wrongStore(call: Call, description: MistakeDescription): LogMistake {
  const clues = [handlerClue(call)];
  return { rule: "log-is-what-was-accepted", node: call.to, ...description, call, clues };
}

function wrongCheck(node: NodeNumber, call: Call, description: MistakeDescription): LogMistake {
  const clues = [handlerClue(call)];
  return { rule: "previous-entry-is-checked", node, ...description, call, clues };
}

function wrongRequest(
  node: NodeNumber,
  call: Call,
  description: MistakeDescription,
  variables: readonly IndexVariable[] = [],
): LogMistake {
  const clues = [callerClue(call, variables)];
  return { rule: "request-describes-own-log", node, ...description, call, clues };
}

/** The nearest other index that fits. */
function findIndexNear(index: LogIndex, fits: (index: LogIndex) => boolean): LogIndex | undefined {
  for (let distance = 1; distance <= farthestMove; distance++) {
    const actualIndex = [index - distance, index + distance].find(fits);
    if (actualIndex !== undefined) return actualIndex;
  }
  return undefined;
}

export function hasCommand(entry: Entry | undefined, command: string): boolean {
  return entry?.kind === "command" && entry.command === command;
}

export function isSameCommand(one: Entry, other: Entry | undefined): boolean {
  if (one === other) return true;
  if (one.kind !== "command" || other?.kind !== "command") return one.kind === other?.kind;
  return one.command === other.command;
}
