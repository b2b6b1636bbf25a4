import { invariant, type Message, type Millis, type NodeId, type Term } from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import {
  initialMoment,
  ReplacementTracker,
  termColoursIn,
  viewAfter,
  type ClusterView,
  type FigureRule,
  type MessageId,
  type Moment,
  type NodeStep,
  type TermColours,
  type TraceEvent,
} from "../../trace/index.ts";
import { AppliedStates, type AppliedValuesQuery } from "./applied-state.ts";
import { AssignmentHistory } from "./assignment-history.ts";
import { stepOfLastEvent, type NumberedStep } from "./step-of-event.ts";
import { EventAnnotations, type EventAnnotation } from "./event-annotations.ts";
import type { ClientNote } from "./client-note.ts";
import { CommitHistory, type FirstCommit } from "./commits.ts";
import { episodesAfter, initialEpisodes, type Episodes } from "./episodes/episodes.ts";
import { FiredRules } from "./fired-rules.ts";
import { firstIndexAfter } from "./sliding-list.ts";
import type { Member } from "../../cluster/index.ts";
import {
  MessageJourneys,
  type MessageJourney,
  type NearbyMessagesQuery,
} from "./message-journeys.ts";
import { MembershipHistory } from "./membership-history.ts";
import { planNotesUpTo, type PlanNote } from "./plan-note.ts";
import { PrintHistory } from "./prints.ts";
import { ReplacementHistory, type DatedReplacement } from "./replacement-history.ts";
import {
  countExpiredChunks,
  defaultRetention,
  eventTextLength,
  type Retention,
  type RetentionTotals,
} from "./retention.ts";
import { MomentBuilder } from "./moment-builder.ts";
import { computeEntryStatus, maxCommitIndex, type EntryStatus } from "./entry-status.ts";
import {
  beginStep,
  endOfSimultaneousEvents,
  endOfStep,
  isResultOfStep,
  startOfStep,
} from "./steps.ts";
import { Timeline, type TimelineCheckpoint } from "./timeline.ts";
import { NodeChanges, type NodeChange } from "./node-changes.ts";

export interface HistoryOptions extends Partial<Retention> {
  /** The moment at which the trace begins. By default it is the moment before event 0. */
  readonly from?: Moment;
  /** Messages that had already arrived or were lost at `from`, but which the network copied later. */
  readonly landed?: ReadonlyMap<MessageId, Message>;
  /** True if the events come from a file, which another version of the node may have written. */
  readonly isSaved?: boolean;
}

/** The number of events in a chunk. To rebuild any moment, we replay at most this many events. */
const chunkSize = 512;

/** To explain an event, we search at least this many events before it for the step that caused it. */
const minLookbackEvents = 256;
/** The number of steps to keep, because a panel asks for the same few again and again. */
const maxCachedSteps = 16;
const maxClientNotes = 20;
const maxPlanNotes = 200;

interface Chunk extends RetentionTotals {
  readonly from: Moment;
  readonly events: TraceEvent[];
  /** The state of the timeline at the start of the chunk. */
  readonly cut: TimelineCheckpoint;
  /** The deleted commands whose fate was still open at the start of the chunk. */
  readonly replacements: ReplacementTracker;
  readonly episodes: Episodes;
}

/**
 * The trace of one run, and everything that is computed from it: the timeline, the messages, the commits and
 * the members.
 *
 * A moment is a number: how many events had happened by then. The trace is stored in chunks. Each chunk
 * begins with the full state of the cluster, so any moment can be rebuilt from one chunk. When a run
 * becomes too long, its oldest chunks are forgotten.
 */
export class History {
  readonly #retention: Retention;
  /** The sum of `eventTextLength` over all events so far. */
  #characters = 0;
  #timeline: Timeline;
  #journeys: MessageJourneys;
  #commits: CommitHistory;
  #members: MembershipHistory;
  #replaced: ReplacementHistory;
  #episodes: Episodes;
  #rules = new FiredRules();
  #changes = new NodeChanges();
  #prints = new PrintHistory();
  #assignments = new AssignmentHistory();
  #annotations = new EventAnnotations();
  #findings: Finding[] = [];
  #clientNotes: readonly ClientNote[] = [];
  #planNotes: readonly PlanNote[] = [];
  #ignoresRules: boolean;
  /** Several parts of a panel ask for the same past moment. */
  #pastEpisodes: { readonly seq: number; readonly episodes: Episodes } | undefined;
  readonly #applied = new AppliedStates();
  readonly #stepCache = new Map<number, NumberedStep | undefined>();
  readonly #head: MomentBuilder;
  readonly #inFlight = (id: MessageId) => this.#head.message(id);
  readonly #messageOf = (id: MessageId) => this.#journeys.message(id);
  #chunks: Chunk[];
  /**
   * The builder at the moment that was requested last. The next request is usually for a slightly later
   * moment, so the replay continues from here.
   */
  #replayCursor: MomentBuilder | undefined;
  #cachedHeadMoment: Moment | undefined;
  /** The id of the message that the network copied last. */
  #lastDuplicatedId: MessageId = 0;
  readonly #isSaved: boolean;
  /** In a fork of a saved run, the moments that it has taken over after that run's first difference. */
  #inheritedDifference: { readonly from: number; readonly to: number } | undefined;

  constructor(options: HistoryOptions = {}) {
    const { from = initialMoment, landed, isSaved = false, ...retention } = options;
    this.#isSaved = isSaved;
    this.#retention = { ...defaultRetention, ...retention };
    this.#timeline = new Timeline(from);
    this.#journeys = new MessageJourneys(from, landed);
    this.#commits = new CommitHistory(maxCommitIndex(from));
    this.#members = MembershipHistory.of(from);
    this.#replaced = new ReplacementHistory(new ReplacementTracker(from));
    this.#episodes = initialEpisodes(from.view);
    this.#head = new MomentBuilder(
      from,
      () => this.#journeys.message(this.#lastDuplicatedId),
      isSaved,
    );
    this.#chunks = [this.#chunkFrom(from)];
    this.#cachedHeadMoment = from;
    this.#ignoresRules = [...from.states.values()].some(({ ignoring }) => ignoring.length > 0);
  }

  /**
   * Makes another history with the same events up to `seq`, which then continues on its own. Both
   * share the old events, so a branch of a long run needs little memory.
   */
  fork(seq: number): History {
    const wanted = this.#clampSeq(seq);
    const chunk = this.#chunkOf(wanted);
    const { from, cut } = chunk;
    const fork = new History({ ...this.#retention, from, isSaved: this.#isSaved });
    const { firstDifference } = this;
    if (firstDifference !== undefined && firstDifference < wanted)
      fork.#inheritedDifference = { from: firstDifference, to: wanted };
    fork.#characters = chunk.characters;
    fork.#timeline = this.#timeline.upTo(cut);
    fork.#journeys = this.#journeys.upTo(from.seq);
    fork.#commits = this.#commits.upTo(from.seq, maxCommitIndex(from));
    fork.#members = this.#members.upTo(from.seq);
    fork.#replaced = this.#replaced.upTo(from.seq, chunk.replacements);
    fork.#episodes = chunk.episodes;
    fork.#rules = this.#rules.upTo(from.seq);
    fork.#changes = this.#changes.upTo(from.seq);
    fork.#prints = this.#prints.upTo(from.seq);
    fork.#assignments = this.#assignments.upTo(from.seq);
    fork.#annotations = this.#annotations;
    fork.#ignoresRules = this.#ignoresRules;
    // A waiting client stays with its own run, and sends nothing in the other.
    fork.#clientNotes = this.#clientNotes.filter(
      (note) => note.seq <= wanted && note.kind !== "waiting",
    );
    fork.#planNotes = planNotesUpTo(this.#planNotes, wanted, this.timeAt(wanted));
    fork.#findings = this.#findings.filter(({ at }) => at.seq < from.seq);
    fork.#chunks = [
      ...this.#chunks.slice(0, this.#chunks.indexOf(chunk)),
      { ...chunk, events: [] },
    ];
    const later = this.#findings.filter(({ at }) => at.seq >= from.seq);
    for (const event of this.events(from.seq, wanted)) {
      fork.take(event);
      for (const finding of later) if (finding.at.seq === event.seq) fork.addFinding(finding);
    }
    return fork;
  }

  /** The overview of the run that the panel draws as its timeline. */
  get timeline(): Pick<Timeline, "leaders" | "marks" | "lanes" | "chapters"> {
    return this.#timeline;
  }

  /** What a program in virtual time has printed. */
  get prints(): Pick<PrintHistory, "all" | "byNode"> {
    return this.#prints;
  }

  /** When the variables of a program in virtual time changed. */
  get assignments(): Pick<AssignmentHistory, "of"> {
    return this.#assignments;
  }

  /** The number of events so far, which is also the newest moment. */
  get count(): number {
    return this.#head.seq;
  }

  /** What the events so far tell about the cluster. */
  get view(): ClusterView {
    return this.#head.view;
  }

  /** The time of the newest event. */
  get end(): Millis {
    return this.#head.time;
  }

  /** The oldest moment that is still kept. */
  get start(): { readonly seq: number; readonly time: Millis } {
    const { from, events } = this.#firstChunk;
    return { seq: from.seq, time: from.seq === 0 ? (events[0]?.time ?? 0) : from.time };
  }

  /** Whether the run is a recording of a student's program. No simulation can go on from it. */
  get isObserved(): boolean {
    return this.#head.isObserved || this.#timeline.chapters.length > 0;
  }

  /**
   * Only in a saved run: the moment after which today's node would have acted differently than the recorded one. Later
   * states have the recorded term, vote, role, log, commit index and configuration. Their other values are estimates.
   */
  get firstDifference(): number | undefined {
    return this.#inheritedDifference?.from ?? this.#head.firstDifference;
  }

  get findings(): readonly Finding[] {
    return this.#findings;
  }

  /** Adds the next event of the trace. */
  take(event: TraceEvent): void {
    invariant(event.seq === this.count, "a trace is taken event by event, from its first");
    this.#chunkForNext().events.push(event);
    this.#characters += eventTextLength(event);
    const before = this.#head.view;
    if (event.kind === "duplicated") this.#lastDuplicatedId = event.id;
    if (event.kind === "started") this.#ignoresRules ||= (event.ignoring ?? []).length > 0;
    const step = beginStep(event, this.#head);
    this.#head.take(event);
    if (!this.#head.isObserved)
      this.#takeStep(event, before, this.#isAfterDifference(this.count) ? undefined : step());
    const { view } = this.#head;
    this.#journeys.take(event, this.#inFlight);
    this.#timeline.take(event, before, view);
    if (!this.#head.isObserved) {
      this.#commits.take(event, view);
      this.#episodes = episodesAfter(this.#episodes, event, view);
    }
    this.#members.take(event);
    this.#replaced.take(event, before, view);
    this.#prints.take(event);
    this.#assignments.take(event, before);
    this.#annotations.take(event, before);
    this.#cachedHeadMoment = undefined;
  }

  #takeStep(event: TraceEvent, before: ClusterView, step: NodeStep | undefined): void {
    this.#rules.take(event, step);
    if (step !== undefined) this.#changes.takeStep(event, step);
    if (event.kind === "started")
      this.#changes.takeStart(event, before.nodes.get(event.node), this.view.nodes.get(event.node));
  }

  /** Adds a finding about an event that was taken before. */
  addFinding(finding: Finding): void {
    this.#findings.push(finding);
    this.#timeline.addFinding(finding);
  }

  /**
   * The whole state of the cluster after `seq` events. If that moment was forgotten or has not come yet,
   * the nearest one.
   */
  moment(seq: number): Moment {
    const wanted = this.#clampSeq(seq);
    if (wanted === this.count)
      return (this.#cachedHeadMoment ??= this.#asRecorded(this.#head.moment()));
    const { from } = this.#chunkOf(wanted);
    let builder = this.#replayCursor;
    if (builder === undefined || builder.seq > wanted || builder.seq < from.seq) {
      builder = new MomentBuilder(from, this.#messageOf, this.#isSaved);
    }
    for (const event of this.events(builder.seq, wanted)) builder.take(event);
    this.#replayCursor = builder;
    return this.#asRecorded(builder.moment());
  }

  /** A node's state changes with the first event of a step, but only the last one completes the recorded values. */
  #asRecorded(moment: Moment): Moment {
    if (!this.#isAfterDifference(moment.seq)) return moment;
    const builder = new MomentBuilder(moment, this.#messageOf, true);
    for (;;) {
      const next = this.eventBefore(builder.seq + 1);
      if (next === undefined || !isResultOfStep(next)) break;
      builder.take(next);
    }
    builder.endStep();
    return { ...moment, states: builder.moment().states };
  }

  #isAfterDifference(seq: number): boolean {
    return (
      seq > (this.firstDifference ?? Infinity) && seq <= (this.#inheritedDifference?.to ?? seq)
    );
  }

  /** The episodes as they were after `seq` events. They mean nothing in an observed run. */
  episodesAt(seq: number): Episodes {
    if (seq >= this.count) return this.#episodes;
    if (this.#pastEpisodes?.seq === seq) return this.#pastEpisodes.episodes;
    const { from, episodes: first } = this.#chunkOf(seq);
    const episodes = this.events(from.seq, seq).reduce(
      (before, event) => episodesAfter(before, event, viewAfter(before.view, event)),
      first,
    );
    this.#pastEpisodes = { seq, episodes };
    return episodes;
  }

  /** The events between two moments. */
  events(from: number, to: number): readonly TraceEvent[] {
    const [first, last] = [this.#clampSeq(from), this.#clampSeq(to)];
    const found: TraceEvent[] = [];
    for (let at = this.#chunkIndexOf(first); at < this.#chunks.length; at++) {
      const chunk = this.#chunks[at];
      if (chunk === undefined || chunk.from.seq >= last) break;
      const begin = Math.max(first - chunk.from.seq, 0);
      for (const event of chunk.events.slice(begin, last - chunk.from.seq)) found.push(event);
    }
    return found;
  }

  /**
   * The event directly before a moment. Undefined for the first moment, and for moments that are not
   * kept.
   */
  eventBefore(seq: number): TraceEvent | undefined {
    if (seq <= this.start.seq || seq > this.count) return undefined;
    const chunk = this.#chunkOf(seq - 1);
    return chunk.events[seq - 1 - chunk.from.seq];
  }

  /** The moment after the last event that happened until `time`. */
  seqAt(time: Millis): number {
    const position = firstIndexAfter(
      this.#chunks,
      ({ events }) => (events[0]?.time ?? Infinity) > time,
    );
    const { from, events } = this.#chunks[position - 1] ?? this.#firstChunk;
    return from.seq + firstIndexAfter(events, (event) => event.time > time);
  }

  timeAt(seq: number): Millis {
    return this.eventBefore(this.#clampSeq(seq))?.time ?? this.start.time;
  }

  /** The nearest moment that has a mark on the timeline, after `seq` (direction 1) or before it (-1). */
  nextMarkSeq(seq: number, direction: 1 | -1): number | undefined {
    return this.#timeline.next(seq, direction)?.seq;
  }

  /** The messages that were under way around a time. If there are too many, the nearest to that time. */
  messages(around: NearbyMessagesQuery): readonly MessageJourney[] {
    return this.#journeys.around(around);
  }

  /** The newest messages that were sent between two moments. */
  sentBetween(from: number, to: number, limit: number): readonly MessageJourney[] {
    return this.#journeys.sentBetween(from, to, limit);
  }

  /**
   * The message with this id. It tells how the message ended, even if the user looks at an earlier
   * moment.
   */
  journey(id: MessageId): MessageJourney | undefined {
    return this.#journeys.of(id);
  }

  /** The members of the cluster at the moment `seq`. `first` are the members before the first event. */
  membersAt(seq: number, first: readonly Member[]): readonly Member[] {
    return this.#members.at(seq, first);
  }

  /** All nodes that were ever members. `first` are the members before the first event. */
  knownMembers(first: readonly Member[]): readonly Member[] {
    return this.#members.known(first);
  }

  /** A node that was added during the run, even if it has been removed since. */
  newcomer(node: NodeId): Member | undefined {
    return this.#members.newcomer(node);
  }

  /** The commit that included the entry at `index`, if it is still kept. */
  commitOf(index: number): FirstCommit | undefined {
    return this.#commits.of(index);
  }

  annotationOf(event: TraceEvent): EventAnnotation | undefined {
    return this.#annotations.of(event);
  }

  /** The deleted commands whose fate became certain between two moments. */
  replacedBetween(from: number, to: number): readonly DatedReplacement[] {
    return this.#replaced.between(from, to);
  }

  /** Whether an entry is committed at a moment, and why or why not. Without `term`, the valid entry is meant. */
  entryStatus(index: number, moment: Moment, term?: Term): EntryStatus {
    const evidence = this.keepsRulesAt(moment) ? this.episodesAt(moment.seq) : null;
    return computeEntryStatus({ index, term }, moment, this.commitOf(index), evidence);
  }

  /** Whether Raft's guarantees hold: the nodes are ours, leave out no rule, and have broken none. */
  keepsRulesAt({ seq }: Moment): boolean {
    return (
      !this.isObserved && !this.#ignoresRules && this.#findings.every(({ at }) => at.seq >= seq)
    );
  }

  /** The newest notes, oldest first. */
  get clientNotes(): readonly ClientNote[] {
    return this.#clientNotes;
  }

  addClientNote(note: Omit<ClientNote, "seq" | "id">): void {
    const id = (this.#clientNotes.at(-1)?.id ?? 0) + 1;
    this.#clientNotes = [
      ...this.#clientNotes.slice(1 - maxClientNotes),
      { ...note, seq: this.count, id },
    ];
  }

  /** The newest notes of plans, oldest first. */
  get planNotes(): readonly PlanNote[] {
    return this.#planNotes;
  }

  addPlanNote(note: PlanNote): void {
    this.#planNotes = [...this.#planNotes.slice(1 - maxPlanNotes), note];
  }

  /**
   * A term has the same colour in the past as now, unless two leaders would share it. In a recording, each test has
   * terms of its own.
   */
  termColoursAt({ view }: Moment): TermColours {
    return this.isObserved ? termColoursIn(view) : termColoursIn(view, this.view);
  }

  /** The step of a node that caused the event before the moment `seq`. Undefined if no step did, or if it is unknown. */
  stepBehind(seq: number): NumberedStep | undefined {
    // The reasons of today's node need not be those of the recorded one.
    if (this.#isAfterDifference(seq)) return undefined;
    if (this.#stepCache.has(seq)) return this.#stepCache.get(seq);
    const event = this.eventBefore(seq);
    if (event === undefined || event.node === null) return undefined;
    const { from } = this.#chunkOf(seq - minLookbackEvents);
    const step = stepOfLastEvent(
      event,
      this.events(from.seq, seq),
      new MomentBuilder(from, this.#messageOf, this.#isSaved),
    );
    if (this.#stepCache.size >= maxCachedSteps) this.#stepCache.clear();
    this.#stepCache.set(seq, step);
    return step;
  }

  /** The message whose receipt caused the event before the moment `seq`. Undefined if none did, or if it is unknown. */
  messageBehind(seq: number): MessageId | undefined {
    const event = this.eventBefore(seq);
    if (event === undefined || this.isObserved) return undefined;
    // A message may leave long after its step, but a change is recorded at once.
    const start =
      event.kind === "sent"
        ? this.stepBehind(seq)?.seq
        : startOfStep(seq, (each) => this.eventBefore(each));
    const input = start === undefined ? undefined : this.eventBefore(start + 1);
    return input?.kind === "received" ? input.id : undefined;
  }

  /** The input or the restart that last caused this change of a node before the moment `seq`, if it is still kept. */
  lastCauseOf(node: NodeId, change: NodeChange, seq: number): TraceEvent | undefined {
    if (this.#isAfterDifference(seq)) return undefined;
    const cause = this.#changes.last(node, change, seq);
    return cause === undefined ? undefined : this.eventBefore(cause + 1);
  }

  /** The rules of Figure 2 that a node followed in the step before the moment `seq`. */
  rulesAt(seq: number): readonly FigureRule[] {
    if (this.eventBefore(seq) === undefined) return [];
    return this.#rules.between(
      startOfStep(seq, (each) => this.eventBefore(each)),
      seq,
    );
  }

  /** The rules of Figure 2 that nodes followed between two moments. */
  rulesBetween(from: number, to: number): readonly FigureRule[] {
    return this.#rules.between(from, to);
  }

  /** For each rule of Figure 2, the number of kept events that followed it. */
  get ruleCounts(): ReadonlyMap<FigureRule, number> {
    return this.#rules.counts;
  }

  /**
   * The next moment after `seq` at which a node followed the rule. After the last one, the search begins
   * again at the start of the run. If `seq` is the end of the run, the result is the last one.
   */
  nextFiringOf(rule: FigureRule, seq: number): number | undefined {
    const eventBefore = (each: number) => this.eventBefore(each);
    const found =
      seq >= this.count
        ? this.#rules.newest(rule)
        : (this.#rules.next(rule, endOfSimultaneousEvents(seq, eventBefore)) ??
          this.#rules.next(rule, 0));
    return found === undefined ? undefined : endOfStep(found + 1, eventBefore);
  }

  /** The names in a node's state machine at a moment, with their values as JSON. */
  stateMachine(
    node: NodeId,
    moment: Moment,
    wanted: AppliedValuesQuery = {},
  ): ReadonlyMap<string, string> {
    return this.#applied.valuesOf(node, moment, wanted);
  }

  get #firstChunk(): Chunk {
    const [first] = this.#chunks;
    invariant(first !== undefined, "a history always has a chunk");
    return first;
  }

  #clampSeq(seq: number): number {
    return Math.min(Math.max(seq, this.#firstChunk.from.seq), this.count);
  }

  /** The index of the chunk that has (or will have) the event after the moment `seq`. */
  #chunkIndexOf(seq: number): number {
    const ahead = seq - this.#firstChunk.from.seq;
    return Math.min(Math.floor(ahead / chunkSize), this.#chunks.length - 1);
  }

  #chunkOf(seq: number): Chunk {
    return this.#chunks[this.#chunkIndexOf(seq)] ?? this.#firstChunk;
  }

  #chunkForNext(): Chunk {
    const chunk = this.#chunkOf(this.count);
    if (chunk.events.length < chunkSize) return chunk;
    const next = this.#chunkFrom(this.#head.moment());
    this.#chunks.push(next);
    this.#evictExpiredChunks();
    return next;
  }

  #chunkFrom(from: Moment): Chunk {
    const cut = this.#timeline.cut(from.seq);
    const totals = { committed: maxCommitIndex(from), characters: this.#characters };
    return {
      from,
      events: [],
      cut,
      replacements: this.#replaced.cut(),
      episodes: this.#episodes,
      ...totals,
    };
  }

  #evictExpiredChunks(): void {
    const expiredCount = countExpiredChunks(this.#chunks, this.#retention);
    if (expiredCount <= 0) return;
    this.#chunks = this.#chunks.slice(expiredCount);
    const { from } = this.#firstChunk;
    // This builder would keep the logs of a forgotten moment in memory.
    if (this.#replayCursor !== undefined && this.#replayCursor.seq < from.seq)
      this.#replayCursor = undefined;
    this.#timeline.forgetBefore(from.time);
    this.#commits.forgetBefore(from.seq);
    this.#replaced.forgetBefore(from.seq);
    this.#rules.forgetBefore(from.seq);
    this.#changes.forgetBefore(from.seq);
    this.#prints.forgetBefore(from.seq);
    this.#assignments.forgetBefore(from.seq);
    this.#journeys.forgetBefore(from.seq, this.#retention.keepLanded, (id) =>
      from.inFlight.has(id),
    );
  }
}
