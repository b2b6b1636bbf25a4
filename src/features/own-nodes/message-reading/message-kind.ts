import type { Request, MethodCorrection } from "../../message-checks/index.ts";
import { fieldsOfMessage, type MessageFields } from "./message-fields.ts";
import { memoizeByName, wordsOfIdentifier } from "./payload.ts";

export type RequestKind = Request["kind"];

export type MessageKind =
  /** `isClear` is false if a follower may send such a message, too: it has only a term and perhaps a commit. */
  | { readonly kind: "request"; readonly is: RequestKind; readonly isClear: boolean }
  /** `to` is undefined if the reply does not show what it answers. */
  | { readonly kind: "reply"; readonly to: RequestKind | undefined }
  | { readonly kind: "other" };

const replyWords =
  /reply|resp|rsp|result|answer|\b(?:res|n?ack|ok|no|yes|give|fail|failed|failure|success)\b|grant|reject|accept|den[iy]|refus/;

const clientWords =
  /\b(?:read|write|cas|get|set|put|ok|fail|error|redirect|forward|client|submit|command|exec|kv|key)/;

/** What the name of a message says. Only the last part of a path counts: a service may be named `Voting`. */
export const hintsOfName = memoizeByName((name) => {
  const text = wordsOfIdentifier(name.slice(name.lastIndexOf("/") + 1) || name).join(" ");
  const isNo = /reject|den[iy]|refus|fail|\b(?:nack|no|not)\b/.test(text);
  return {
    subject: subjectOf(text),
    isReply: replyWords.test(text),
    isRequest: /req|args|\bask/.test(text),
    /** Such a message may name a term and the end of a log, and be neither a vote nor an append. */
    isAside: /sync|catch|fetch|recover|status|state|join|timeout|read|forward|client/.test(text),
    isOfClient: clientWords.test(text),
    isForwarded: /\b(?:forward|client)/.test(text),
    /** The answer in the name. `ok` is none: Maelstrom ends every reply with it. */
    answer: isNo ? false : /grant|accept|success|\byes\b/.test(text) || undefined,
  };
});

/** Whether a message that is none of Raft seems to be a client's request, or the response to one. */
export function isClientMessage(name: string, { payload, numbers }: MessageFields): boolean {
  const { subject, isOfClient, isForwarded } = hintsOfName(name);
  const hasKey = Object.keys(payload).some((field) => /^key$/i.test(field));
  // Some programs put their term into every message.
  if (numbers.has("term")) return subject === undefined && isOfClient && hasKey;
  if (subject !== undefined) return subject === "AppendEntries" && isForwarded;
  // In a path such as /kv/{path1}, the last part is the key.
  return isOfClient || hasKey || name.split("/").some((part) => hintsOfName(part).isOfClient);
}

/** Whether a reply has no name of its own, as on a wire with calls. */
export function isReplyNamedAfterRequest(reply: string, request: string): boolean {
  return reply === request || reply === `${request} reply`;
}

function subjectOf(text: string): RequestKind | undefined {
  if (/snap/.test(text)) return "InstallSnapshot";
  if (/vot|elect|candida/.test(text)) return /\bpre/.test(text) ? "PreVote" : "RequestVote";
  return /append|heart|entr|replic|\b(?:log|hb|ae)/.test(text) ? "AppendEntries" : undefined;
}

/**
 * Guesses what a message is: by its fields, and by its name where these leave a doubt. `voteNames` has the name
 * of the first request for a vote, and for a trial vote. `isShared` is true if votes and appends both have this
 * set of fields: then the fields tell nothing.
 */
export function kindOfMessage(
  name: string,
  fields: MessageFields,
  voteNames: ReadonlyMap<RequestKind, string>,
  isShared: boolean,
  { is, answers: answered }: MethodCorrection = {},
): MessageKind {
  const { numbers, answers, entries } = fields;
  const hasTerm = numbers.get("term") !== undefined;
  if (answered !== undefined) return { kind: "reply", to: answered };
  if (is === "other" || (is !== undefined && !hasTerm)) return { kind: "other" };
  if (is !== undefined) return { kind: "request", is, isClear: true };
  const { subject, isReply, isRequest, isAside } = hintsOfName(name);
  const byFields = guessRequestKindByFields(fields);
  // A program with one struct for all messages has an answer in its requests, too, but never a yes.
  const hasAnswer = answers.size > 0 && (saysYes(fields) || byFields === undefined || !subject);
  if (isReply || hasAnswer) {
    const to = subject ?? (answers.has("voteGranted") && hasTerm ? "RequestVote" : undefined);
    const isOfRaft = to !== undefined || (hasTerm && !isAside);
    return isOfRaft ? { kind: "reply", to } : { kind: "other" };
  }
  const isVote = subject === "RequestVote" || subject === "PreVote";
  // A bare `vote` answers a request that has another name.
  const namesEnd = numbers.has("lastLogIndex") || numbers.has("lastLogTerm");
  const isBare = !isRequest && (isShared || !namesEnd);
  if (isVote && isBare && (voteNames.get(subject) ?? name) !== name) {
    return { kind: "reply", to: subject };
  }
  if (!hasTerm || (isAside && !isVote && !numbers.has("prevLogIndex"))) return { kind: "other" };
  const hasCommit = numbers.has("leaderCommit");
  const isEveryField = numbers.has("prevLogIndex") && numbers.has("lastLogTerm");
  const named = subject ?? (hasCommit ? "AppendEntries" : undefined);
  const isNameFirst =
    (isShared && (entries?.length ?? 0) === 0) ||
    isVote ||
    (subject !== undefined && (isEveryField || byFields === "RequestVote"));
  const kind = isNameFirst ? subject : (byFields ?? named);
  if (kind === undefined) return { kind: "other" };
  if (kind === "RequestVote" && fields.isTrial) {
    return { kind: "request", is: "PreVote", isClear: true };
  }
  const hasLog = numbers.has("prevLogIndex") || entries !== undefined;
  const isClear = kind === "AppendEntries" ? hasLog && answers.size === 0 : true;
  if (kind === "InstallSnapshot" && !numbers.has("lastIncludedIndex")) return { kind: "other" };
  return { kind: "request", is: kind, isClear };
}

/** Whether the name says vote and the fields say append, or the other way round. */
export function contradictsName(name: string, fields: MessageFields): boolean {
  const { numbers, entries, texts } = fields;
  const { subject } = hintsOfName(name);
  const isLikeVote = texts.has("candidate") || numbers.has("lastLogTerm");
  const isLikeAppend = entries !== undefined || numbers.has("leaderCommit");
  if (subject === "RequestVote" || subject === "PreVote") return isLikeAppend && !isLikeVote;
  const isOnlyVote = texts.has("candidate") && numbers.has("lastLogTerm") && !isLikeAppend;
  return subject === "AppendEntries" && isOnlyVote;
}

/**
 * Whether a message is a reply, although the student has said that its name is that of a request. Both may have
 * one name. `waiting` has the terms of the receiver's requests of this name that the sender has not answered.
 */
export function isReplyOfSameName(
  guessed: MessageFields,
  { is, request = {}, reply = {} }: MethodCorrection,
  waiting: readonly number[],
): boolean {
  const { payload } = guessed;
  const isThere = (name: string | null | undefined) => typeof name === "string" && name in payload;
  const { term: _term, entryTerm: _entryTerm, ...ofRequest } = request;
  const asks =
    guessRequestKindByFields(guessed) !== undefined || Object.values(ofRequest).some(isThere);
  const named = fieldsOfMessage(payload, reply);
  const said = isThere(reply.success) || isThere(reply.voteGranted) ? named : guessed;
  const isAwaited = waiting.some((term) => term === named.numbers.get("term"));
  if (asks) return isAwaited && saysYes(said);
  // Two candidates may ask each other in one term, but only a follower writes to that term's leader.
  return said.answers.size > 0 || (isAwaited && is === "AppendEntries");
}

function saysYes({ answers }: MessageFields): boolean {
  return [...answers].some(([meaning, said]) => said && meaning !== "refusal");
}

export function guessRequestKindByFields({
  numbers,
  entries,
  texts,
}: MessageFields): RequestKind | undefined {
  if (numbers.has("prevLogIndex")) return "AppendEntries";
  if (numbers.has("lastIncludedIndex")) return "InstallSnapshot";
  const hasEnd = numbers.has("lastLogIndex") && numbers.has("lastLogTerm");
  if (texts.has("candidate") && (hasEnd || !numbers.has("leaderCommit"))) return "RequestVote";
  if (entries !== undefined) return "AppendEntries";
  return hasEnd ? "RequestVote" : undefined;
}

/** Whether a message that is none of Raft by its name and fields may be a heartbeat, if a leader sends it. */
export function mayBeHeartbeat(
  name: string,
  { payload, numbers, answers }: MessageFields,
): boolean {
  const { subject, isReply, isAside, isOfClient } = hintsOfName(name);
  const hasOtherJob = subject !== undefined || isReply || isAside || isOfClient || answers.size > 0;
  const carriesData = Object.values(payload).some(
    (value) => typeof value === "object" && value !== null,
  );
  return numbers.get("term") !== undefined && !hasOtherJob && !carriesData;
}
