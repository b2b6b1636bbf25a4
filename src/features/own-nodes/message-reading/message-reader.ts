import type { LogIndex, Message, NodeId, Term } from "../../../raft/index.ts";
import { BoundedMap } from "../../../rules/checks/index.ts";
import type { Diagnosis, Finding } from "../../../rules/index.ts";
import {
  replyMessage,
  requestMessage,
  type Call,
  type Coverage,
  type EvidenceGap,
  type NodeNumber,
  type Corrections,
  type MethodCorrection,
} from "../../message-checks/index.ts";
import type { MessageId, TraceEvent } from "../../../trace/index.ts";
import { setupName } from "../setup/index.ts";
import { ReplyInterpreter, type ReplyMeaning } from "./reply-interpreter.ts";
import { RpcCallTracker } from "./call-tracker.ts";
import { FieldSetTracker } from "./field-sets.ts";
import { EvidenceGapReporter } from "./evidence-gaps.ts";
import { MessageGuessCounter, type MessageGuess } from "./guesses.ts";
import { fieldsOfMessage, type MessageFields } from "./message-fields.ts";
import {
  hintsOfName,
  isClientMessage,
  isReplyNamedAfterRequest,
  isReplyOfSameName,
  kindOfMessage,
  mayBeHeartbeat,
  type RequestKind,
} from "./message-kind.ts";
import { ReplyMatcher, type OpenRequest, type RequestWithReply } from "./reply-matcher.ts";
import { shortPayload } from "./payload.ts";
import { StartupPingDetector } from "./pings.ts";
import { ReplyFlagLearner } from "./reply-flags.ts";
import { maxTrackedIndex, RequestNormalizer } from "./request-normalizer.ts";
import type { MessageReaderContext, RoutedMessage } from "./routed-message.ts";
import { SenderValidator } from "./senders.ts";
import { NodeStateRecorder } from "./node-state-recorder.ts";
import { MessageRuleRunner } from "./message-rule-runner.ts";
import { PreVoteClassifier } from "./pre-vote-classifier.ts";

/** A message with its fields. Its name includes the type in its fields, if one call serves for several jobs. */
interface ParsedMessage extends RoutedMessage {
  readonly fields: MessageFields;
  readonly correction: MethodCorrection | undefined;
}

/** What happens when a message arrives or is lost. */
type InFlightMessage =
  | { readonly kind: "request"; readonly asked: OpenRequest }
  | { readonly kind: "reply"; readonly call: Call; readonly isShown: boolean };

/** So many requests are remembered for a reply that names its request. */
const maxRemembered = 5000;

const maxNameLength = 120;

const allKinds = ["RequestVote", "PreVote", "AppendEntries", "InstallSnapshot"] as const;

/** Reads the messages of a student's nodes, on any wire. It adds them to the trace, and has the rules check them. */
export class MessageReader {
  readonly #run: MessageReaderContext;
  readonly #corrections: Corrections;
  readonly #gaps: EvidenceGapReporter = new EvidenceGapReporter((fact) =>
    this.#ruleRunner.state(fact),
  );
  readonly #guesses = new MessageGuessCounter();
  readonly #replyInterpreter = new ReplyInterpreter();
  readonly #flags = new ReplyFlagLearner((fact) => this.#ruleRunner.state(fact));
  readonly #replyMatcher = new ReplyMatcher();
  readonly #fieldSets = new FieldSetTracker();
  readonly #senders = new SenderValidator();
  readonly #pings = new StartupPingDetector();
  readonly #requests: RequestNormalizer;
  readonly #callTracker: RpcCallTracker;
  readonly #nodes: NodeStateRecorder;
  readonly #ruleRunner: MessageRuleRunner;
  readonly #voteForms: PreVoteClassifier;
  /** The requests that are heartbeats only because a winner sends them. Their replies cause no finding. */
  readonly #unnamedBeats = new WeakSet<Call>();
  readonly #inFlight = new Map<MessageId, InFlightMessage>();
  readonly #asked = new BoundedMap<MessageId, OpenRequest>(maxRemembered, ({ shown }) => {
    return "entries" in shown ? 1 + shown.entries.length / 100 : 1;
  });
  readonly #voteNames = new Map<RequestKind, string>();
  /** The newest term in which each node has surely led. */
  readonly #led = new Map<NodeNumber, Term>();
  readonly #started = new Set<NodeNumber>();
  /** Whether replies to a trial election have a name of their own. */
  #namesTrials = false;
  /** Whether a message with a term was not read. A reply that names no subject may then be for it. */
  #hasUnread = false;
  #mayHaveEntries = false;
  /** The rules allow for a program that counts its commits from 1, so at first they count one fewer than this. */
  #shownCommit: LogIndex = 0;

  constructor(run: MessageReaderContext, corrections: Corrections) {
    this.#run = run;
    this.#corrections = corrections;
    this.#nodes = new NodeStateRecorder(run);
    this.#ruleRunner = new MessageRuleRunner(run, this.#gaps, (node) => this.#nodes.logOf(node));
    this.#voteForms = new PreVoteClassifier(this.#ruleRunner, this.#guesses);
    const report = this.#ruleRunner.take.bind(this.#ruleRunner);
    this.#callTracker = new RpcCallTracker(this.#replyMatcher, run.nodes.length, report);
    this.#requests = new RequestNormalizer(corrections, this.#gaps, (leader) => {
      return this.#callTracker.majorityHolds(leader);
    });
  }

  /** What each name of a message was taken for. */
  get guesses(): readonly MessageGuess[] {
    return this.#guesses.list;
  }

  /** What was not read, and which rules could not be checked, as sentences for the user. */
  get missing(): readonly string[] {
    return [...this.#corrections.mistakes, ...this.#ruleRunner.sentences];
  }

  get idle(): readonly string[] {
    return this.#ruleRunner.idle;
  }

  get coverage(): Coverage {
    const { coverage } = this.#ruleRunner;
    const { exercised } = coverage;
    const commits = Math.max(exercised.commits, Math.min(this.#shownCommit, exercised.entries));
    return { ...coverage, exercised: { ...exercised, commits } };
  }

  /** Whether every message was read, and no AppendEntries had an entry or named an earlier one. */
  get hasOnlyEmptyLogs(): boolean {
    return !this.#mayHaveEntries && this.guesses.every(({ kind }) => kind !== "other");
  }

  /** Whether a node has restarted without its term, and has shown no log either. */
  get hasLostTerm(): boolean {
    return this.#gaps.has("lostTerm");
  }

  /** The first node of which `hasLostTerm` speaks. */
  get nodeWithoutTerm(): NodeId | undefined {
    return this.#ruleRunner.nodeWithoutTerm;
  }

  /** Whether a node has restarted without its term or its log. */
  get hasForgotten(): boolean {
    return this.hasLostTerm || this.#gaps.has("forgetful");
  }

  /** A node has sent a request of Raft to itself. Such a call is no message, so the rules do not see it. */
  noteSelfCall(): void {
    this.#ruleRunner.noteSelfCall();
  }

  /** Takes an event that the router has recorded itself. */
  note(event: TraceEvent): void {
    const node = this.#run.nodes.indexOf(event.node ?? "");
    if (event.kind === "crashed") this.#ruleRunner.take({ kind: "crashed", node }, event);
    if (event.kind !== "appeared") return;
    if (this.#started.has(node)) {
      this.#callTracker.restart(node, event.time);
      this.#nodes.restart(node);
      this.#pings.restart(node);
    }
    this.#started.add(node);
    this.#ruleRunner.take({ kind: "appeared", node, members: this.#run.nodes.length }, event);
  }

  /**
   * Records the message, and what it shows of its sender. Returns false if it is no message of Raft: then it is
   * not in the trace. For every message, `arrived` or `lost` must follow.
   */
  sent(seen: RoutedMessage): boolean {
    if (seen.from === seen.to) return false;
    this.#ruleRunner.noteReceiver(seen.to);
    if (seen.arrival !== null) this.#ruleRunner.restarts.onMessage(seen.to);
    const asked = seen.replyTo === undefined ? undefined : this.#asked.get(seen.replyTo);
    const message = this.#opened(seen, asked);
    const { name, fields, correction } = message;
    const isShared = this.#fieldSets.share(name, fields);
    this.#ruleRunner.doubt(this.#fieldSets.doubted);
    const guess = kindOfMessage(name, fields, this.#voteNames, isShared, correction);
    // A leader may send its next request as the reply to a reply.
    const isRequest = guess.kind === "request" && guess.isClear && name !== asked?.call.method;
    if (asked !== undefined && !isRequest) {
      return this.#reply(message, { asked, tie: "exact", rivals: [] });
    }
    const isTied = seen.replyTo !== undefined;
    if (guess.kind === "request" && (guess.isClear || (!isTied && this.#leads(message)))) {
      if (this.#isRelayed(message, guess.is)) return this.#skipRelayed(message);
      if (this.#pings.take(message, guess.is, fields)) return false;
      this.#checkGuess(message, guess.is);
      return this.#request(message, guess.is);
    }
    if (!isTied && this.#isUnnamedBeat(message))
      return this.#request(message, "AppendEntries", true);
    const pair = guess.kind === "reply" && !isTied ? this.#pairOf(message, guess.to) : undefined;
    if (pair !== undefined) return this.#reply(message, pair);
    return !this.#pings.isAnsweredBy(message, fields) && this.#skip(message);
  }

  /** Records `received`, if the message is in the trace. */
  arrived(id: MessageId): void {
    const message = this.#inFlight.get(id);
    if (message === undefined) return;
    this.#inFlight.delete(id);
    const node = message.kind === "request" ? message.asked.call.to : message.call.from;
    if (message.kind === "request" || message.isShown) {
      this.#ruleRunner.showAt(this.#run.record(this.#idOf(node), { kind: "received", id }));
    }
    if (message.kind === "request") this.#callTracker.arrive(message.asked, this.#run.now());
    else this.#callTracker.return(message.call, true, this.#run.now());
  }

  /** The router records `dropped` itself. */
  lost(id: MessageId): void {
    const message = this.#inFlight.get(id);
    this.#inFlight.delete(id);
    this.#asked.delete(id);
    if (message?.kind === "request") this.#callTracker.fail(message.asked, this.#run.now());
    if (message?.kind === "reply") this.#callTracker.return(message.call, false, this.#run.now());
  }

  /** Messages are left out from now on. The later ones are still shown, but a rule could miss a vote or a reply. */
  stopChecking(): void {
    this.#ruleRunner.overflow();
  }

  /** Ends the run, and says what went wrong first. `others` are the findings about what clients were told. */
  end(others: readonly Finding[] = []): readonly Diagnosis[] {
    return this.#ruleRunner.end(others, this.#requests.isPlain && !this.#hasUnread);
  }

  #opened(seen: RoutedMessage, asked: OpenRequest | undefined): ParsedMessage {
    const own = seen.name.slice(0, maxNameLength);
    const guessed = fieldsOfMessage(seen.values);
    const type = guessed.texts.get("type");
    const isInner = type !== undefined && !own.includes(type) && hintsOfName(type).subject;
    const name = isInner ? `${own} ${type}` : own;
    const correction = this.#correctionOf(seen, name, guessed, asked);
    const isReply = asked !== undefined || correction?.answers !== undefined;
    const named = isReply ? correction?.reply : correction?.request;
    const fields = named === undefined ? guessed : fieldsOfMessage(seen.values, named);
    const { id, from, to, values, replyTo, arrival } = seen;
    return { id, from, to, name, values, replyTo, arrival, fields, correction };
  }

  /** What the student says about a request also holds for its replies, and must not turn them into requests. */
  #correctionOf(
    seen: RoutedMessage,
    name: string,
    guessed: MessageFields,
    asked: OpenRequest | undefined,
  ): MethodCorrection | undefined {
    const { methods } = this.#corrections;
    const own = methods.get(name) ?? methods.get(seen.name.slice(0, maxNameLength));
    const correction = own ?? methods.get(asked?.call.method ?? "");
    if (correction?.is === undefined || correction.is === "other") return correction;
    const terms = this.#replyMatcher
      .waiting(seen.to, seen.from)
      .flatMap(({ call }) => (call.method === name ? [call.request.term] : []));
    const isReply = own === undefined || isReplyOfSameName(guessed, own, terms);
    return isReply ? { ...correction, answers: correction.is } : correction;
  }

  /** A node that has won the term speaks for itself, whatever its fields say. */
  #isRelayed({ from, fields }: ParsedMessage, kind: RequestKind): boolean {
    const term = fields.numbers.get("term") ?? 0;
    const isRelayed = this.#senders.isRelayed(from, kind, fields);
    return isRelayed && !this.#ruleRunner.elections.mayHaveWon(from, term);
  }

  #skipRelayed(message: ParsedMessage): false {
    const { name, fields } = message;
    this.#guesses.count(name, "other", false);
    this.#gaps.note("relayed", name);
    if ((fields.entries?.length ?? 0) > 0) this.#gaps.note("unreadEntries", name);
    this.#ruleRunner.noteUnread(message);
    this.#hasUnread = true;
    return false;
  }

  /**
   * A wrong guess must silence the rules, and not report a node. We doubt a guess if the message's name contradicts
   * its fields, or if the guess gives a term a second leader that has never asked for votes.
   */
  #checkGuess({ from, name, fields, correction }: ParsedMessage, kind: RequestKind): void {
    if (correction?.is === undefined) this.#fieldSets.noteGuess(name, fields);
    this.#ruleRunner.doubt(this.#fieldSets.doubted);
    const term = fields.numbers.get("term") ?? 0;
    if (this.#senders.admit(from, kind, term)) return;
    if (!this.#gaps.has("unelected")) this.#ruleRunner.suspectSecondLeader(from, term, name);
    this.#gaps.cut("unelected", name);
  }

  /** Whether the sender of a bare heartbeat or commit is a leader. A follower may reply with such a message. */
  #leads({ from, fields }: ParsedMessage): boolean {
    const term = fields.numbers.get("term") ?? 0;
    if (this.#led.get(from) === term || this.#ruleRunner.elections.mayHaveWon(from, term))
      return true;
    return fields.texts.get("leader") === this.#idOf(from);
  }

  /**
   * Takes a bare message from the winner of an election for a heartbeat, whatever its name. If the winner has
   * received a message that we could not read, we do not: the bare message may be the reply to that one.
   */
  #isUnnamedBeat({ from, name, fields, correction }: ParsedMessage): boolean {
    const { elections } = this.#ruleRunner;
    if (correction?.is !== undefined || !mayBeHeartbeat(name, fields)) return false;
    const hasWon = elections.hasWon(from, fields.numbers.get("term") ?? 0);
    return hasWon && elections.unreadBy(from) === undefined;
  }

  #request(message: ParsedMessage, guessed: RequestKind, isUnnamedBeat = false): boolean {
    const { id, from, to, name: method, fields, correction } = message;
    const isCorrected = correction?.is !== undefined;
    const form =
      guessed === "RequestVote" ? this.#voteForms.formOf(message, fields, isCorrected) : undefined;
    const kind = form?.kind ?? guessed;
    const { request, shown } = this.#requests.read(from, method, kind, fields);
    if (form !== undefined) this.#voteForms.ask(form, from, { request, shown });
    if (kind === "AppendEntries") this.#voteForms.lead(from, shown.term);
    this.#guesses.count(method, kind, isCorrected);
    if (shown.kind === "AppendEntries") {
      this.#led.set(from, Math.max(shown.term, this.#led.get(from) ?? 0));
      this.#mayHaveEntries ||= fields.entries?.length !== 0 || (shown.prevLogIndex ?? 0) > 0;
      this.#shownCommit = Math.max(this.#shownCommit, shown.leaderCommit ?? 0);
    }
    if ("lastLogIndex" in shown && !this.#voteNames.has(kind)) this.#voteNames.set(kind, method);
    const call: Call = { from, to, method, request };
    const asked = { call, shown, end: endOf(shown), form: form?.key ?? method };
    if (isUnnamedBeat) this.#unnamedBeats.add(call);
    this.#flags.send(call, asked.form, fields.numbers.get("leaderCommit"));
    this.#nodes.request({ from, to, shown });
    const paper = requestMessage({ from, to, shown }, this.#run.nodes, (node) => this.#idOf(node));
    call.requestEvent = this.#record(message, paper);
    this.#inFlight.set(id, { kind: "request", asked });
    this.#asked.set(id, asked);
    this.#ruleRunner.noteFields(call, fields);
    this.#callTracker.send(asked);
    return true;
  }

  #pairOf(message: ParsedMessage, subject: RequestKind | undefined): RequestWithReply | undefined {
    const { from, to, name, fields } = message;
    this.#namesTrials ||= subject === "PreVote" || fields.isTrial;
    const mayBeTrial = subject === "RequestVote" && !this.#namesTrials;
    const own = fields.isTrial ? "PreVote" : subject;
    const kinds: readonly RequestKind[] =
      own === undefined ? allKinds : [own, ...(mayBeTrial ? (["PreVote"] as const) : [])];
    const waiting = this.#replyMatcher
      .waiting(to, from)
      .filter(({ shown }) => kinds.includes(shown.kind));
    const newest = Math.max(...waiting.map(({ shown }) => shown.term));
    const { isYes } = this.#answerIn(
      message,
      own ?? waiting[0]?.shown.kind ?? "AppendEntries",
      newest,
    );
    const { numbers } = fields;
    const match = numbers.get("matchIndex") ?? numbers.get("lastLogIndex");
    const pair = this.#replyMatcher.find(to, from, {
      kinds,
      term: numbers.get("term"),
      isYes,
      match,
    });
    if (pair === undefined) return undefined;
    const mayBeForUnread = this.#gaps.has("relayed") || (own === undefined && this.#hasUnread);
    const tie = mayBeForUnread ? "unsure" : pair.tie;
    if (tie === "unsure") {
      const text = `A reply ${name} could not be matched to one request.`;
      const assumption = pair.asked.shown.kind.endsWith("Vote") ? "voteGranted" : "success";
      this.#stateUnread(message, { text, mayBe: [], assumptions: [assumption] });
    }
    if (tie !== "exact") this.#ruleRunner.noteLoosePair();
    return { ...pair, tie };
  }

  /** `asked` is the term of the request. `learnFrom` is the request itself, if it is surely known. */
  #answerIn(
    { name, fields, correction }: ParsedMessage,
    to: RequestKind,
    asked: Term,
    learnFrom?: OpenRequest,
  ): ReplyMeaning {
    const byName = this.#replyInterpreter.meaningOf(name, fields, to, correction?.answer);
    const { voteGranted, success, refusal } = correction?.reply ?? {};
    const isGiven = [correction?.answer, voteGranted, success, refusal].some(
      (each) => each !== undefined,
    );
    if (isGiven || to === "InstallSnapshot") return byName;
    if (learnFrom !== undefined)
      this.#flags.learn({ name, fields, byName }, learnFrom.call, learnFrom.form);
    return this.#flags.read({ name, fields, byName }, to, asked);
  }

  #reply(message: ParsedMessage, pair: RequestWithReply): boolean {
    const { id, to, name, fields, correction, replyTo } = message;
    const { shown, call: request } = pair.asked;
    const isToBeat = this.#unnamedBeats.has(request);
    const learnFrom = isToBeat || pair.tie === "unsure" ? undefined : pair.asked;
    const { isYes, isSure } = this.#answerIn(message, shown.kind, shown.term, learnFrom);
    const term = this.#replyInterpreter.termOf(fields, isYes && isSure ? shown.term : undefined);
    // An error or an empty reply only ends the call. The answer may come as a call of its own.
    const isBare =
      !isSure &&
      term === undefined &&
      (isReplyNamedAfterRequest(name, request.method) || name === "error");
    if (replyTo !== undefined && !isBare) {
      this.#asked.delete(replyTo);
      this.#replyMatcher.remove(pair.asked);
    }
    const isVote = shown.kind === "RequestVote";
    // Some nodes tell everybody for whom they vote.
    const isForOther =
      isVote && isYes && (fields.texts.get("candidate") ?? this.#idOf(to)) !== this.#idOf(to);
    // A refusal may repeat the term of the request, although the node has not taken it over.
    const ownTerm = isVote && !isYes && term === shown.term ? undefined : term;
    if (isYes && term !== undefined) this.#voteForms.grant(pair.asked.form, request, term);
    const said = { term: ownTerm, isGranted: isYes };
    // Some nodes say "ok" to every bare heartbeat, and refuse an old one only by their newer term.
    const isBareBeat =
      shown.kind === "AppendEntries" &&
      shown.prevLogIndex === undefined &&
      shown.entries.length === 0;
    const mayRefuse = isBareBeat && isYes && (term ?? 0) > shown.term;
    const call = this.#callTracker.replied(
      pair,
      said,
      isSure && !isForOther && !isToBeat && !mayRefuse,
    );
    if (!isSure) this.#ruleRunner.noteLoosePair();
    if (name !== "error") this.#ruleRunner.replies.note(request, !isBare);
    if (!isBare) {
      if (!isSure && shown.kind !== "InstallSnapshot")
        this.#gaps.note(shown.kind === "AppendEntries" ? "guessedSuccess" : "guessedVote", name);
      this.#guesses.count(
        name,
        `${shown.kind}Reply`,
        (correction?.answers ?? correction?.is) !== undefined,
      );
      const route = { from: request.from, to: request.to, shown };
      const reply = { term: term ?? shown.term, isGranted: isYes };
      this.#nodes.reply(route, reply);
      call.replyEvent = this.#record(
        message,
        replyMessage(route, reply, (node) => this.#idOf(node)),
      );
    }
    this.#inFlight.set(id, { kind: "reply", call, isShown: !isBare });
    this.#ruleRunner.take({ kind: "answered", call });
    return !isBare;
  }

  /** Nodes also forward what clients ask. No rule misses that. */
  #skip(message: ParsedMessage): false {
    const { from, to, name, fields, correction, replyTo } = message;
    const isCorrected = correction?.is === "other";
    this.#guesses.count(name, "other", isCorrected);
    const { subject, isReply } = hintsOfName(name);
    const hasTerm = fields.numbers.has("term");
    const hasEntries = (fields.entries?.length ?? 0) > 0 || subject === "InstallSnapshot";
    if (hasEntries) this.#gaps.note("unreadEntries", name);
    if (isCorrected) return false;
    const isDamaged = "0" in fields.payload && this.#guesses.hasRequest(name);
    const isNamedVote = subject === "RequestVote" && !isReply && !hasTerm;
    if (replyTo === undefined && (isDamaged || isNamedVote)) this.#gaps.note("undecoded", name);
    const isPlainReply = replyTo !== undefined && !hasTerm && subject === undefined;
    if (!isPlainReply && !isClientMessage(name, fields)) {
      const isAwaited = this.#replyMatcher.waiting(to, from).some(({ end }) => end !== undefined);
      const hasFlag = Object.values(fields.payload).some((value) => typeof value === "boolean");
      const mayBeSuccess = isAwaited && (isReply || hasFlag || fields.answers.size > 0);
      this.#stateUnread(message, {
        text: `Raft Lab cannot tell which Raft message ${name} is, and does not show it.`,
        advice: `If it is one, say so under "messages" in ${setupName}.`,
        mayBe: mayBeSuccess ? ["otherMessage", "successes"] : ["otherMessage"],
      });
      this.#ruleRunner.noteUnread(message);
    }
    this.#hasUnread ||= hasTerm;
    return false;
  }

  #stateUnread({ name, fields }: ParsedMessage, gap: EvidenceGap): void {
    const shown = shortPayload(fields.payload).map(([field, value]) => `${field}: ${value}`);
    const example = `${name} {${shown.join(", ")}}`;
    this.#ruleRunner.state({ kind: "unread", message: { ...gap, name, example } });
  }

  #record({ id, from, name, fields, arrival }: ParsedMessage, message: Message): TraceEvent {
    const original = { method: name, fields: shortPayload(fields.payload) };
    const event = this.#run.record(this.#idOf(from), {
      kind: "sent",
      id,
      message,
      arrival,
      original,
    });
    this.#ruleRunner.showAt(event);
    return event;
  }

  #idOf(node: NodeNumber): NodeId {
    return this.#run.nodes[node] ?? "";
  }
}

function endOf(request: OpenRequest["shown"]): number | undefined {
  if (request.kind === "InstallSnapshot")
    return Math.min((request.lastIncludedIndex ?? 0) + 1, maxTrackedIndex);
  if (request.kind !== "AppendEntries" || request.prevLogIndex === undefined) return undefined;
  return request.prevLogIndex + request.entries.length;
}
