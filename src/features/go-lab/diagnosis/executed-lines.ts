import { getOrInsert } from "../../../platform/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import { BoundedMap } from "../../../rules/checks/index.ts";
import type { SourceLocation } from "../../../rules/index.ts";
import {
  recogniseVariables,
  variablesAfter,
  type EventOf,
  type RecognisedVariables,
  type TraceEvent,
  type Variables,
} from "../../../trace/index.ts";
import { idOf } from "../../message-checks/index.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type {
  RawHandlerReturn,
  RawInsight,
  RawSideEffect,
  RawValue,
  RawWrite,
} from "../records/insight-records.ts";

/** A statement has changed a variable of a node. */
export interface NodeVariableWrite extends RawWrite {
  readonly name: string;
  /** The text of the variable before this write; undefined if it had none. */
  readonly before: string | undefined;
  /** The event that shows the change. */
  readonly seq: number;
  readonly event: TraceEvent;
  /** All variables of the node after that event. */
  readonly variables: Variables;
}

export interface NodeSideEffect extends RawSideEffect {
  /** The next event after it. */
  readonly seq: number;
}

interface NodeHandling extends RawHandlerReturn {
  /** The next event after it. */
  readonly seq: number;
}

/** The newest writes, acts and handlings of a node between its start and its crash, oldest first. */
interface NodePast {
  /** The event with which it has started. */
  readonly since: number;
  /** As they were read last. */
  readonly variables: Variables;
  /** As they were read first, after Make. */
  readonly firstVariables: Variables;
  /** The last write of each variable from the reading of the saved state to the end of Make. */
  readonly writesAtStart: readonly NodeVariableWrite[];
  /** Those after Make. */
  readonly writes: readonly NodeVariableWrite[];
  readonly acts: readonly NodeSideEffect[];
  readonly handlings: readonly NodeHandling[];
}

/** A rule may notice a mistake some time after it was made. At least so many replies and writes are kept. */
const minKeptRecords = 2000;

const maxLives = 8;

/** Only so many pending sends on applyCh are compared. A flood may leave thousands. */
const maxRivals = 8;

/** What is known about one life of a node. */
class FollowedNode implements NodePast {
  readonly since: number;
  acts: NodeSideEffect[] = [];
  handlings: NodeHandling[] = [];
  variables: Variables = new Map();
  firstVariables: Variables = new Map();
  readonly writesAtStart: NodeVariableWrite[] = [];
  writes: NodeVariableWrite[] = [];
  /** The handlers that have ended, but whose replies were not sent yet, by their method. */
  readonly unanswered = new Map<string, Unanswered>();
  /** The sends on applyCh that have begun, and that the service has not received. */
  readonly pendingSends: NodeSideEffect[] = [];
  /** The send that the service has received last, if another one was pending then. */
  overlappingSend: NodeSideEffect | undefined;

  constructor(since: number) {
    this.since = since;
  }
}

interface Unanswered {
  handlings: RawHandlerReturn[];
  /** How many of them still wait for their replies. */
  open: number;
}

/** Follows which statements of the student's Raft run, and what they write. It checks nothing. */
export class ExecutedLines {
  readonly statements: readonly ProbedStatement[];
  readonly #haveRun = new Set<number>();
  readonly #nodes = new Map<NodeId, FollowedNode>();
  /** By the `seq` of the reply. */
  readonly #handlings = new BoundedMap<number, RawHandlerReturn>(minKeptRecords);
  readonly #lives = new Map<NodeId, readonly NodePast[]>();
  /** By the `seq` of the event `applied` or `restored`. */
  readonly #sends = new BoundedMap<number, readonly NodeSideEffect[]>(minKeptRecords);
  /** The sites that were seen to send entries, and snapshots, while no other send was pending. */
  readonly #senders = { applied: new Set<number>(), restored: new Set<number>() };
  readonly #overtaken = new WeakSet<NodeSideEffect>();
  /** By the step that has sent them. */
  readonly #messages = new BoundedMap<number, EventOf<"sent">>(minKeptRecords);
  #nextSeq = 0;
  #panicked: NodeId | undefined;
  /** The values of the next event `variablesChanged`. */
  #values: readonly RawValue[] = [];

  constructor(statements: readonly ProbedStatement[]) {
    this.statements = statements;
  }

  /** Whether the run shows its lines. Only virtual time does. */
  get areKnown(): boolean {
    return this.#haveRun.size > 0;
  }

  /** The stack of a function literal does not show its node, but the probes know it. */
  get panickedNode(): NodeId | undefined {
    return this.#panicked;
  }

  /** Gets each record of insight just before its event, if it has one. */
  takeRecord(record: RawInsight): void {
    if (record.kind === "position") for (const site of record.firstRuns) this.#haveRun.add(site);
    if (record.kind === "changed") this.#values = record.values;
    if (record.kind === "handled") this.#takeHandling(record);
    if (record.kind === "acted") this.#takeAct({ ...record, seq: this.#nextSeq });
    if (record.kind === "limit" && record.of === "acts") {
      for (const node of this.#nodes.values()) node.acts = [];
    }
    if (record.kind === "limit" && record.of === "handlings") {
      for (const { unanswered } of this.#nodes.values()) unanswered.clear();
    }
  }

  take(event: TraceEvent): void {
    this.#nextSeq = event.seq + 1;
    if (event.kind === "appeared") this.#takeStart(event);
    if (event.kind === "variablesChanged") this.#takeChanges(event);
    if (event.kind === "sent" && event.step !== undefined) this.#messages.set(event.step, event);
    if (event.kind === "sent" && event.message.kind.endsWith("Reply")) this.#takeReply(event);
    if (event.kind === "applied" || event.kind === "restored") this.#takeApplied(event);
  }

  /** The request or the reply with which a step has ended. */
  messageOf(step = 0): EventOf<"sent"> | undefined {
    return this.#messages.get(step);
  }

  /** The send on applyCh that has waited longest, and then those that may have changed places with it. */
  sendsOf(applied: TraceEvent): readonly NodeSideEffect[] {
    return this.#sends.get(applied.seq) ?? [];
  }

  /** Whether the service has received a later send before the first of `sendsOf`. */
  wasOvertaken(applied: TraceEvent): boolean {
    const [oldest] = this.sendsOf(applied);
    return oldest !== undefined && this.#overtaken.has(oldest);
  }

  /** The node's last lives up to this event, oldest first. */
  livesOf(node: NodeId, seq: number): readonly NodePast[] {
    return (this.#lives.get(node) ?? []).filter(({ since }) => since <= seq);
  }

  /** Whether the statement has run so far, on any node. */
  hasRun(site: number): boolean {
    return this.#haveRun.has(site);
  }

  /** The statements that have a part in this line. */
  sitesAt({ file, line }: Pick<SourceLocation, "file" | "line">): readonly number[] {
    return this.statements.flatMap((each, site) => {
      return each.file === file && each.line <= line && line <= each.lastLine ? [site] : [];
    });
  }

  /** What the handler did that has sent this reply; undefined if it is not known. */
  handlingOf(reply: TraceEvent): RawHandlerReturn | undefined {
    return this.#handlings.get(reply.seq);
  }

  /** The newest writes in the life that the node had at this event, oldest first. */
  writesOf(node: NodeId, seq: number): readonly NodeVariableWrite[] {
    return this.livesOf(node, seq).at(-1)?.writes ?? [];
  }

  variablesOf(node: NodeId): Variables {
    return this.#nodes.get(node)?.variables ?? new Map();
  }

  /** Whether a line has statements, and none of them has run so far, on any node. */
  isSkipped(location: Pick<SourceLocation, "file" | "line">): boolean {
    const own = this.sitesAt(location);
    return this.areKnown && own.length > 0 && !own.some((site) => this.hasRun(site));
  }

  #takeStart({ node: id, seq }: EventOf<"appeared">): void {
    const node = new FollowedNode(seq);
    this.#nodes.set(id, node);
    this.#lives.set(id, [...this.livesOf(id, seq), node].slice(-maxLives));
  }

  #takeAct(act: NodeSideEffect): void {
    const node = this.#nodes.get(idOf(act.node));
    if (node === undefined) return;
    if (act.act === "panicked") this.#panicked = idOf(act.node);
    if (act.act === "applied") node.pendingSends.push(act);
    node.acts.push(act);
    if (node.acts.length > 2 * minKeptRecords) node.acts = node.acts.slice(-minKeptRecords);
  }

  #takeApplied({ kind, node: id, seq }: EventOf<"applied" | "restored">): void {
    const node = this.#nodes.get(id);
    const oldest = node?.pendingSends[0];
    if (node === undefined || oldest === undefined) return;
    const { pendingSends, overlappingSend } = node;
    if (pendingSends.length === 1) this.#senders[kind].add(siteOf(oldest));
    // The sends of one step keep their order.
    const mayBeNext = (send: NodeSideEffect) => send === oldest || send.step !== oldest.step;
    const own =
      this.#likeliestSend(kind, pendingSends.slice(0, maxRivals).filter(mayBeNext)) ?? oldest;
    const next = own === oldest ? pendingSends[1] : own;
    const rivals = [overlappingSend ?? oldest, next ?? oldest];
    this.#sends.set(seq, [oldest, ...rivals.filter(({ step }) => step !== oldest.step)]);
    if (own !== oldest) this.#overtaken.add(oldest);
    pendingSends.splice(pendingSends.indexOf(own), 1);
    node.overlappingSend = next && own;
  }

  /** A snapshot may overtake an entry, or an entry a snapshot. Most lines send only one of the two. */
  #likeliestSend(kind: "applied" | "restored", sends: readonly NodeSideEffect[]) {
    const ofOtherKind = this.#senders[kind === "applied" ? "restored" : "applied"];
    return sends.find(
      (each) => this.#senders[kind].has(siteOf(each)) || !ofOtherKind.has(siteOf(each)),
    );
  }

  #takeHandling(handling: RawHandlerReturn): void {
    const method = this.statements[handling.lastSite]?.function;
    const node = this.#nodes.get(idOf(handling.node));
    if (method === undefined || node === undefined) return;
    node.handlings.push({ ...handling, seq: this.#nextSeq });
    if (node.handlings.length > 2 * minKeptRecords)
      node.handlings = node.handlings.slice(-minKeptRecords);
    const waiting = getOrInsert(node.unanswered, method, () => ({ handlings: [], open: 0 }));
    // The replies of some methods make no event.
    waiting.handlings = [...waiting.handlings.slice(-8), handling];
    waiting.open++;
  }

  /** Since 2026 another goroutine sends the reply. It then has no step, and two replies may change places. */
  #takeReply({ node, original, step, seq }: EventOf<"sent">): void {
    const waiting = this.#nodes.get(node)?.unanswered.get(original?.method ?? "");
    if (waiting === undefined) return;
    const [handling, other] = waiting.handlings.filter((each) => each.step === (step ?? each.step));
    if (--waiting.open <= 0) Object.assign(waiting, { handlings: [], open: 0 });
    if (handling === undefined || other !== undefined) return;
    this.#handlings.set(seq, handling);
  }

  #takeChanges(event: EventOf<"variablesChanged">): void {
    const { node: id, changes, seq } = event;
    const [node, values] = [this.#nodes.get(id), this.#values];
    this.#values = [];
    if (node === undefined) return;
    const earlier = node.variables;
    const variables = (node.variables = variablesAfter(earlier, changes));
    if (earlier.size === 0) node.firstVariables = variables;
    for (const { name, writes = [] } of values) {
      for (const [at, write] of writes.entries()) {
        const before = writes[at - 1]?.text ?? earlier.get(name);
        // Only the event has the name of the student's constant.
        const text = at === writes.length - 1 ? (variables.get(name) ?? write.text) : write.text;
        const seen = { ...write, text, name, before, seq, event, variables };
        if (earlier.size > 0) node.writes.push(seen);
        else if (at === writes.length - 1) node.writesAtStart.push(seen);
      }
    }
    if (node.writes.length > 2 * minKeptRecords) node.writes = node.writes.slice(-minKeptRecords);
  }
}

function siteOf({ sites: [site = -1] }: NodeSideEffect): number {
  return site;
}

export function isWriteOfVote({ name }: Pick<NodeVariableWrite, "name">): boolean {
  return /voted?_?for$/i.test(name);
}

/** Whether a write has changed this variable of the paper. */
export function isWriteOf(meaning: keyof RecognisedVariables, write: NodeVariableWrite): boolean {
  return recogniseVariables(write.variables)[meaning]?.name === write.name;
}

/** Whether a variable with this name and text may be the log. */
export function isLogVariable(name: string, text: string): boolean {
  return /log|entr/i.test(name) && / items?$/.test(text);
}

/** How many entries a write has added; NaN unless it has changed a log. */
export function growthOfLog({ name, before = "", text }: NodeVariableWrite): number {
  return isLogVariable(name, text) ? Number.parseInt(text) - Number.parseInt(before) : Number.NaN;
}

export function termAfterWrite({ variables }: NodeVariableWrite): number | undefined {
  return recogniseVariables(variables).currentTerm?.value;
}

export function isWriteByLeader({ variables }: NodeVariableWrite): boolean | undefined {
  const { role } = recogniseVariables(variables);
  return role && role.value === "leader";
}
