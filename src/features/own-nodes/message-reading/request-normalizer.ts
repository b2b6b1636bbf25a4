import { unreachable, type Entry, type LogIndex, type Term } from "../../../raft/index.ts";
import type { NodeNumber, ShownRequest, Corrections } from "../../message-checks/index.ts";
import { CommitOffsetLearner } from "./commit-offset-learner.ts";
import { EntryParser, type MessageEntry } from "./entry-parser.ts";
import type { EvidenceGapReporter, UnreadableEntriesReason } from "./evidence-gaps.ts";
import type { MessageFields } from "./message-fields.ts";
import type { RequestKind } from "./message-kind.ts";
import { SentEntries, toLogEntry, type SenderInTerm } from "./sent-entries.ts";

export interface NormalizedWireRequest {
  /** For the rules. It has only what we are sure of. */
  readonly request: ShownRequest;
  /** For the trace, which shows our best guess. */
  readonly shown: ShownRequest;
}

/** Logs are followed up to this index, so that their memory stops growing. */
export const maxTrackedIndex = 100_000;

/** Turns one program's requests into those of the paper. It learns how the program counts its entries. */
export class RequestNormalizer {
  readonly #gaps: EvidenceGapReporter;
  readonly #forms: EntryParser;
  readonly #commits = new CommitOffsetLearner();
  readonly #majorityHolds: (leader: NodeNumber) => LogIndex;
  readonly #sent = new SentEntries();
  /** What we add to the program's prevLogIndex. It is final once a request has carried entries. */
  #shift: number | undefined;
  /** True while no request has shown that a shift puts the entries where the program has them. */
  #isShiftGuessed = false;
  /** The lowest index that was sent for an empty log. */
  #empty: { prevLogIndex?: number; lastLogIndex?: number } = {};
  /** The index that the program stores in an entry, less the paper's. */
  #storedOffset: number | undefined;
  /** True once we no longer know where entries belong. */
  #isLost = false;
  /** True once a request has carried entries that follow others. */
  #hasContinued = false;

  constructor(
    { entry, firstIndex }: Corrections,
    gaps: EvidenceGapReporter,
    majorityHolds: (leader: NodeNumber) => LogIndex,
  ) {
    this.#gaps = gaps;
    this.#forms = new EntryParser(entry);
    this.#majorityHolds = majorityHolds;
    if (firstIndex !== undefined) this.#shift = 1 - firstIndex;
  }

  get shift(): number {
    return this.#shift ?? 0 - (this.#empty.prevLogIndex ?? this.#empty.lastLogIndex ?? 0);
  }

  /** Whether the logs began empty, and all fields count their entries alike. */
  get isPlain(): boolean {
    const { lastLogIndex } = this.#empty;
    return !this.#isLost && lastLogIndex !== undefined && lastLogIndex + this.shift === 0;
  }

  read(
    from: NodeNumber,
    name: string,
    kind: RequestKind,
    fields: MessageFields,
  ): NormalizedWireRequest {
    const { numbers } = fields;
    const term = numbers.get("term") ?? 0;
    switch (kind) {
      case "RequestVote":
      case "PreVote":
        return this.#candidacy(kind, term, fields);
      case "AppendEntries":
        return this.#append(from, name, term, fields);
      case "InstallSnapshot": {
        const index = (numbers.get("lastIncludedIndex") ?? 0) + this.shift;
        const shown = {
          kind,
          term,
          lastIncludedIndex: index,
          lastIncludedTerm: numbers.get("lastIncludedTerm"),
        };
        // The index may count in its own way, so the rules get the most that it can mean.
        return {
          request: { ...shown, lastIncludedIndex: Math.min(index + 1, maxTrackedIndex) },
          shown,
        };
      }
      default:
        return unreachable(kind);
    }
  }

  #candidacy(
    kind: "RequestVote" | "PreVote",
    term: Term,
    { numbers }: MessageFields,
  ): NormalizedWireRequest {
    const [value, named] = [numbers.get("lastLogIndex"), numbers.get("lastLogTerm")];
    const lastLogTerm = named === undefined ? undefined : Math.max(named, 0);
    const hasNoTerm = !lastLogTerm && this.#sent.isEmpty;
    if (value !== undefined && Math.abs(value) <= 1 && (value < 0 || hasNoTerm)) {
      this.#empty.lastLogIndex ??= value;
    }
    const empty = this.#empty.lastLogIndex;
    const sent = { lastLogIndex: value, lastLogTerm: named };
    if (value === undefined || (value === empty && !lastLogTerm)) {
      const request = { kind, term, lastLogIndex: value === undefined ? value : 0, lastLogTerm };
      return { request: { ...request, sent }, shown: request };
    }
    const guess = Math.max(value - (empty ?? 0 - this.shift), 0);
    // A higher index can only excuse the voter.
    const max = empty === undefined ? guess + 1 : Math.max(guess, value + this.shift);
    const shown = { kind, term, lastLogIndex: guess, lastLogTerm };
    return {
      request: { ...shown, lastLogIndex: max > maxTrackedIndex ? undefined : max, sent },
      shown,
    };
  }

  #append(
    from: NodeNumber,
    name: string,
    term: Term,
    fields: MessageFields,
  ): NormalizedWireRequest {
    const { numbers } = fields;
    this.#sent.lead({ from, term });
    // Some programs call the previous entry the last one.
    const isNamedLast = !numbers.has("prevLogIndex") && fields.entries !== undefined;
    let value = numbers.get(isNamedLast ? "lastLogIndex" : "prevLogIndex");
    const named =
      numbers.get("prevLogTerm") ?? (isNamedLast ? numbers.get("lastLogTerm") : undefined);
    const sent = {
      prevLogIndex: value,
      prevLogTerm: named,
      leaderCommit: numbers.get("leaderCommit"),
    };
    let carried = (fields.entries ?? []).map((each) => this.#forms.read(each, term));
    const entryTerm = numbers.get("entryTerm");
    if (entryTerm !== undefined)
      carried = carried.map((each) => ({
        term: each.term ?? entryTerm,
        command: each.command,
        index: each.index,
      }));
    if ((carried[0]?.term ?? 1) <= 0 && !this.#sent.wasLed(0)) {
      // A placeholder is no entry.
      carried = carried.slice(1);
      if (value !== undefined && carried.length > 0) value++;
      else if (value === -1) value = undefined;
    }
    const index = this.#positionOf(value, named, carried.length > 0);
    if (value !== undefined && index === undefined && carried.length > 0)
      this.#lose("lowIndex", name);
    if (index !== undefined) this.#checkCounting(name, index, named, carried[0]);
    const entries = this.#entriesOf(name, { from, term }, index, carried);
    const prevLogTerm = index === 0 ? 0 : named && Math.max(named, 0);
    const commit = numbers.get("leaderCommit");
    const { min, guess, isExact } =
      commit === undefined
        ? { min: 0, guess: 0, isExact: true }
        : this.#commits.read(commit, this.shift, () => this.#majorityHolds(from));
    // Without the positions of all entries, we do not know what a majority holds.
    const knowsHolders = !this.#isLost && !this.#gaps.has("unreadEntries");
    if (knowsHolders && this.#commits.isOneAhead(this.shift)) this.#gaps.note("commitAhead", name);
    const common = { kind: "AppendEntries", term, prevLogTerm, entries } as const;
    return {
      request: {
        ...common,
        prevLogIndex: this.#isLost ? undefined : index,
        leaderCommit: !this.#isLost && this.#sent.isOfThisRun(min) ? min : undefined,
        mayCommitMore: !isExact,
        sent,
      },
      shown: { ...common, prevLogIndex: index, leaderCommit: Math.min(guess, maxTrackedIndex) },
    };
  }

  /** Undefined if the request says nothing about the log. */
  #positionOf(
    value: number | undefined,
    term: Term | undefined,
    hasEntries: boolean,
  ): LogIndex | undefined {
    if (value === undefined) return undefined;
    const isFirst = value < 0 || (value <= 1 && (term ?? value) <= 0);
    if (this.#shift === undefined && hasEntries) {
      this.#shift = isFirst ? 0 - value : Math.max(this.shift, 0);
      this.#isShiftGuessed = this.#shift !== 0;
      if (this.#isShiftGuessed) this.#gaps.countFrom(1 - this.#shift, "guessed");
    } else if (isFirst) this.#empty.prevLogIndex ??= value;
    const index = value + this.shift;
    // The shift predicts that a later request names an entry where we have put it.
    if (this.#isShiftGuessed && this.#sent.hasTerm(index, term)) {
      this.#isShiftGuessed = false;
      this.#gaps.countFrom(1 - this.shift, "confirmed");
    }
    if (index > 0 && term !== undefined && term > 0 && !this.#sent.wasLed(term)) {
      this.#gaps.note("oldLogs");
    }
    // No entry has the term 0, so the leader has not filled in the fields of such a heartbeat.
    const isUnset =
      index > 0 && !hasEntries && term !== undefined && term <= 0 && !this.#sent.wasLed(0);
    return index < 0 || isUnset ? undefined : index;
  }

  /**
   * A field may name the first entry of the request, and not the one before it, whether we have guessed the
   * field or the student has named it. Unless a prevLogTerm vouches for the entry before, the first request
   * that continues a log shows this: it repeats that entry, or follows an entry 1 that nobody has sent.
   */
  #checkCounting(name: string, index: LogIndex, term?: Term, first?: MessageEntry): void {
    if (this.#hasContinued || index === 0 || first === undefined) return;
    this.#hasContinued = true;
    if ((term ?? 0) > 0) return;
    const isRepeated = first.command !== null && this.#sent.has(index, first);
    if (isRepeated || (index === 1 && this.#sent.isEmpty)) this.#lose("unsureIndex", name);
  }

  #entriesOf(
    name: string,
    sender: SenderInTerm,
    index: LogIndex | undefined,
    carried: readonly MessageEntry[],
  ): readonly Entry[] {
    const { term } = sender;
    if (carried.length === 0) return [];
    if (index === undefined) this.#lose("unplacedEntries", name);
    else if (index + carried.length > maxTrackedIndex) this.#lose("longLog", name);
    if (index === undefined || index + carried.length > maxTrackedIndex) {
      return carried.map((each) => toLogEntry(each, term));
    }
    return carried.map((each, at) => {
      const own = index + 1 + at;
      if (each.term === undefined || each.term > term) this.#lose("termlessEntries", name);
      else if (each.term > 0 && !this.#sent.wasLed(each.term)) this.#gaps.note("oldLogs");
      if (each.index !== undefined && each.index !== 0) {
        this.#storedOffset ??= each.index - own;
        if (each.index - own !== this.#storedOffset) this.#lose("movedEntries", name);
      }
      const entry = this.#sent.place(own, each, sender);
      // A leader never changes its log. We have rather misread the request than found such a bug.
      if (entry === undefined) this.#lose("movedEntries", name);
      return entry ?? toLogEntry(each, term);
    });
  }

  #lose(why: UnreadableEntriesReason, name: string): void {
    if (!this.#isLost) this.#gaps.loseEntries(why, name);
    this.#isLost = true;
  }
}
