import { invariant, type RuleId } from "../../raft/index.ts";
import { initialMoment, type EventOf, type Moment, type TraceEvent } from "../../trace/index.ts";
import { citeRule, type Finding, type RuleFoundIn } from "../index.ts";
import { blameOmittedRule } from "./blame.ts";
import { ClusterTracker } from "./cluster-tracker.ts";

/**
 * A property that every trace must have. It is checked one event at a time, so it also works while a cluster
 * runs.
 */
export interface Check {
  /** The rule of the book that it checks. */
  readonly id: RuleFoundIn<"trace">;
  /** Without these events the check would miss a broken rule, or report a false positive. */
  readonly needs: readonly EventKind[];
  /**
   * True if the check needs data that no single moment contains, such as earlier votes, or what disks have
   * confirmed. It then cannot run on a trace that begins after event 0.
   */
  readonly needsBeginning?: boolean;
  /** Starts to check one trace. `tracker` is the state of the cluster after the current event. */
  watch(tracker: ClusterTracker): CheckEventHandlers;
}

/** These events together tell the whole log of a node, from its start on. */
export const logEventKinds = ["started", "appended", "truncated", "compacted"] as const;

/** One function for each kind of event that a check looks at. The check is not called for other events. */
export type CheckEventHandlers = { readonly [K in EventKind]?: Handler<K> };

export type EventKind = TraceEvent["kind"];
type Handler<K extends EventKind> = (event: EventOf<K>, found: ReportCheckFinding) => void;
export type ReportCheckFinding = (found: CheckFinding) => void;

/** What a check reports at the current event. */
export interface CheckFinding {
  /**
   * The term, index or node that the finding is about. Only the first finding about each is kept.
   */
  readonly about: string | number;
  readonly text: string;
  /** Earlier events that prove it. */
  readonly because: readonly TraceEvent[];
}

/**
 * The kinds of events that a source records completely. A trace that comes from a `Recorder` has everything.
 */
export type RecordedEventKinds = "everything" | ReadonlySet<EventKind>;

/**
 * The kinds of events that a recording of a student's program has without gaps. Changes of a log and
 * applied entries are recorded only if the program saves or sends them, so no check can rely on those.
 */
export const observedEventKinds: ReadonlySet<EventKind> = new Set<EventKind>([
  "appeared",
  "crashed",
  "linkCut",
  "linkHealed",
  "sent",
  "received",
  "dropped",
  "roleChanged",
  "testBegan",
  "testEnded",
]);

/** The result of a check after the events so far. */
export type RuleVerdict =
  | { readonly kind: "holds" }
  /** `finding` is the first one of this check. */
  | { readonly kind: "broken"; readonly finding: Finding }
  /** The check needs the events in `missing`, but the source does not record them. */
  | { readonly kind: "notJudged"; readonly missing: readonly EventKind[] };

/** At most this many findings of one check are kept. The others are only counted. */
export const findingLimit = 100;

/**
 * Runs checks over a trace, live or stored, and keeps what they find. A check is not run if the trace lacks
 * events that it needs. If the trace does not begin with event 0, `from` is the moment before its first
 * event. In a long run, only the newest `kept` committed entries are compared, or up to twice as many.
 */
export class Checker {
  #tracker: ClusterTracker;
  readonly #keptEntries: number | undefined;
  /** The `seq` of the first event. */
  readonly #firstSeq: number;
  /** For each check, by its id, the kinds of events that it needs and the trace lacks. */
  readonly #missing: ReadonlyMap<string, readonly EventKind[]>;
  readonly #activeChecks: readonly Check[];
  #watchers: readonly Watcher[];
  readonly #dispatchers = new Map<EventKind, Dispatcher>();
  readonly #onFinding: (finding: Finding) => void;
  readonly #findings: Finding[] = [];
  readonly #counts = new Map<string, number>();
  /** The rules of Raft that the nodes leave out on purpose. */
  readonly #omittedRules: Set<RuleId>;
  #event: TraceEvent | undefined;

  constructor(
    checks: readonly Check[],
    onFinding: (finding: Finding) => void = () => {},
    recorded: RecordedEventKinds = "everything",
    from = initialMoment,
    kept?: number,
  ) {
    this.#keptEntries = kept;
    this.#tracker = new ClusterTracker(from, kept);
    this.#firstSeq = from.seq;
    this.#omittedRules = new Set([...from.states.values()].flatMap(({ ignoring }) => ignoring));
    this.#onFinding = onFinding;
    this.#missing = new Map(
      checks.map((check) => [check.id, missingEventKinds(recorded, from, check)]),
    );
    this.#activeChecks = checks.filter(({ id }) => this.#missing.get(id)?.length === 0);
    this.#watchers = this.#createWatchers();
  }

  #createWatchers(): readonly Watcher[] {
    return this.#activeChecks.map((check) => {
      const about = new Set<string | number>();
      const found = (finding: CheckFinding) => this.#recordFinding(check, finding, about);
      return { handlers: check.watch(this.#tracker), found };
    });
  }

  /**
   * The findings, in the order of the trace. There is only one for each term, index or node that a check
   * complains about.
   */
  get findings(): readonly Finding[] {
    return this.#findings;
  }

  /** How many findings each check has reported, including those that were not kept. */
  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  /** The result of each check so far, by the id of the check. */
  get verdicts(): ReadonlyMap<string, RuleVerdict> {
    return new Map([...this.#missing].map(([id, missing]) => [id, this.#verdict(id, missing)]));
  }

  /** Gives the next event of the trace to the checks. */
  take(event: TraceEvent): void {
    this.#event = event;
    // Each test has a new cluster, in which the same term may have another leader. So the checks begin anew.
    if (event.kind === "testBegan") {
      this.#tracker = new ClusterTracker(initialMoment, this.#keptEntries);
      this.#watchers = this.#createWatchers();
      this.#dispatchers.clear();
    }
    if (event.kind === "started")
      for (const rule of event.ignoring ?? []) this.#omittedRules.add(rule);
    this.#tracker.take(event);
    this.#dispatcherFor(event.kind)(event);
  }

  #verdict(id: string, missing: readonly EventKind[]): RuleVerdict {
    if (missing.length > 0) return { kind: "notJudged", missing };
    const finding = this.#findings.find(({ rule }) => rule === id);
    return finding === undefined ? { kind: "holds" } : { kind: "broken", finding };
  }

  #dispatcherFor(kind: EventKind): Dispatcher {
    let dispatcher = this.#dispatchers.get(kind);
    if (dispatcher === undefined) {
      const listeners = this.#watchers.flatMap((watcher) => listenersIn(kind, watcher));
      this.#dispatchers.set(kind, (dispatcher = createDispatcher(kind, listeners)));
    }
    return dispatcher;
  }

  #recordFinding(
    check: Check,
    { about, text, because }: CheckFinding,
    known: Set<string | number>,
  ): void {
    const at = this.#event;
    invariant(at !== undefined, "a check speaks about an event only");
    this.#counts.set(check.id, (this.#counts.get(check.id) ?? 0) + 1);
    if (known.has(about) || known.size >= findingLimit) return;
    known.add(about);
    // If the trace begins in the middle of a run, the state before it has no real events. Such events are no
    // proof.
    const recordedEvents = because.filter(({ seq }) => seq >= this.#firstSeq);
    const proof = [...new Set(recordedEvents)].toSorted((one, other) => one.seq - other.seq);
    const cited = citeRule("trace", check.id);
    const details = blameOmittedRule(check.id, this.#omittedRules);
    const finding: Finding = {
      ...cited,
      certainty: "proved",
      text,
      at,
      because: proof,
      ...(details !== undefined && { details }),
    };
    this.#findings.push(finding);
    this.#onFinding(finding);
  }
}

function missingEventKinds(
  recorded: RecordedEventKinds,
  from: Moment,
  { needs, needsBeginning = false }: Check,
): readonly EventKind[] {
  if (needsBeginning && from.seq > 0) return ["started"];
  return recorded === "everything" ? [] : needs.filter((kind) => !recorded.has(kind));
}

interface Watcher {
  readonly handlers: CheckEventHandlers;
  readonly found: ReportCheckFinding;
}

type Dispatcher = (event: TraceEvent) => void;

interface Listener<K extends EventKind> {
  readonly handler: Handler<K>;
  readonly found: ReportCheckFinding;
}

/** The watcher's handler for events of `kind`. Empty if it does not look at them. */
function listenersIn<K extends EventKind>(
  kind: K,
  { handlers, found }: Watcher,
): readonly Listener<K>[] {
  const handler: Handler<K> | undefined = handlers[kind];
  return handler === undefined ? [] : [{ handler, found }];
}

function createDispatcher<K extends EventKind>(
  kind: K,
  listeners: readonly Listener<K>[],
): Dispatcher {
  return (event) => {
    if (!isOfKind(event, kind)) return;
    for (const { handler, found } of listeners) handler(event, found);
  };
}

function isOfKind<K extends EventKind>(event: TraceEvent, kind: K): event is EventOf<K> {
  return event.kind === kind;
}
