import { invariant, unreachable, type Millis, type NodeId } from "../../../raft/index.ts";
import type { NodeNumber, ObservedVariables } from "../observed/index.ts";
import {
  recogniseVariables,
  variablesAfter,
  type ClusterHappening,
  type CodePosition,
  type NodeHappening,
  type TraceEvent,
} from "../../../trace/index.ts";
import type { ObservedCall } from "./calls.ts";
import type { ObservedFact, ObservedState } from "./facts.ts";
import { abbreviateFields, idOf, replyMessage, requestMessage } from "./paper-messages.ts";
import type { Insight } from "./insight.ts";
import { NodeStates, noVariables } from "./node-states.ts";
import { findVotedForVariable, isKilled } from "./own-variables.ts";
import type { StudentLog } from "./student-log.ts";

/** The name that the trace gives to the tester, which cuts and heals links. */
const tester = "tester";

/** How long we assume that a message takes, if we do not know yet when it arrives. */
const defaultDelayMillis: Millis = 50;

type OnRead = (node: NodeNumber, variables: ObservedVariables, at: TraceEvent) => void;

/** Turns the facts about a student's cluster into the events of a trace. */
export class TraceWriter {
  readonly #emit: (event: TraceEvent) => void;
  readonly #hasRepeats: boolean;
  readonly #states: NodeStates;
  #members: readonly NodeId[] = [];
  #cut = new Set<string>();
  #nextId = 1;
  #seq = 0;
  #time: Millis = 0;
  /**
   * True once a node has saved its log. From then on we learn the logs from saved states,
   * not from AppendEntries.
   */
  #hasSavedLogs = false;
  #last: TraceEvent | undefined;
  #lastTime: Millis = 0;
  #position: CodePosition | undefined;

  /** `hasRepeats` is true if many entries of a log may have the same command. */
  constructor(emit: (event: TraceEvent) => void, hasRepeats = false) {
    this.#hasRepeats = hasRepeats;
    this.#emit = emit;
    this.#states = new NodeStates(
      (node, happening) => this.#node(node, happening),
      idOf,
      hasRepeats,
    );
  }

  /** The last event that a fact has made. A print or a variable is no evidence for a finding about messages. */
  get last(): TraceEvent | undefined {
    return this.#last;
  }

  /** The time of the last event. */
  get lastTime(): Millis {
    return this.#lastTime;
  }

  /** The log of a node, as far as it is known. */
  logOf(node: NodeNumber): StudentLog | undefined {
    return this.#states.nodes.get(node)?.log;
  }

  take(fact: ObservedFact): void {
    this.#time = fact.time;
    switch (fact.kind) {
      case "testBegan":
        this.#states.nodes.clear();
        this.#cut = new Set();
        this.#cluster({ kind: "testBegan", name: fact.name });
        return;
      case "testEnded": {
        const outcome = fact.hasFailed ? "failed" : "passed";
        this.#cluster({ kind: "testEnded", outcome, text: fact.text });
        return;
      }
      case "appeared":
        return this.#appear(fact.node, fact.members);
      case "crashed":
        this.#node(fact.node, { kind: "crashed", unsaved: 0, action: null });
        return;
      case "linkChanged": {
        const { isWhole } = fact;
        const [from, to] = [idOf(fact.from), idOf(fact.to)];
        // The tester begins by switching on every link. In a trace, links are whole from the start, so we
        // write no event.
        if (isWhole === !this.#cut.has(`${from} ${to}`)) return;
        if (isWhole) this.#cut.delete(`${from} ${to}`);
        else this.#cut.add(`${from} ${to}`);
        const kind = isWhole ? "linkHealed" : "linkCut";
        this.#cluster({ kind, from, to, action: tester });
        return;
      }
      case "called":
        return this.#call(fact.call);
      case "arrived": {
        const { to, shown } = fact.call;
        if (shown.kind === "InstallSnapshot")
          this.#states.of(to).log.offer(shown.lastIncludedIndex ?? 0, shown.lastIncludedTerm);
        this.#node(to, { kind: "received", id: idsOf(fact.call).request });
        return;
      }
      case "answered":
        return this.#reply(fact.call);
      case "returned":
        return this.#return(fact.call);
      case "saved":
        return this.#save(fact.node, fact.state);
      case "clientCalled": {
        const requests = [{ id: `client-${fact.id}`, command: fact.command }];
        this.#node(fact.node, { kind: "requested", requests });
        return;
      }
      case "clientAnswered": {
        const { node, id, answer } = fact;
        this.#node(node, { kind: "answered", action: `client-${id}`, answer });
        return;
      }
      case "snapshotTaken":
        return this.#states.of(fact.node).log.noteSnapshot(fact.index);
      case "read":
      case "unread":
      case "leftOut":
      case "cut":
      case "variablesRead":
      case "started":
      case "snapshotDeclined":
      case "snapshotSaved":
        return;
      case "applied":
        return this.#apply(fact.node, fact.index, fact.command);
      case "restored": {
        const traced = this.#states.of(fact.node);
        this.#states.commit(fact.node, traced, fact.index);
        traced.applied = fact.index;
        this.#node(fact.node, { kind: "restored", index: fact.index });
      }
    }
  }

  /** `onRead` gets the variables of a node for the rules, after they have changed. */
  show(insight: Insight, time: Millis, onRead: OnRead = () => {}): void {
    const last = this.#last;
    this.#time = time;
    switch (insight.kind) {
      case "printed": {
        const { kind, node, text, file, line, isLeftOver } = insight;
        const printed = { kind, text, file, line, ...(isLeftOver && { isLeftOver }) };
        // The clerk of a service is the student's code, too, but works for no node.
        if (node === null)
          this.#cluster({ ...printed, ...(this.#position?.step && this.#position) });
        else this.#node(node, printed);
        break;
      }
      case "variablesChanged":
        this.#read(insight, onRead);
        break;
      case "position": {
        const { statement, step } = insight;
        this.#position = step === 0 ? { statement } : { statement, step };
        break;
      }
      case "variablesEnded":
        for (const [node, traced] of this.#states.nodes) {
          const changes = [...traced.variables.keys()].map((name) => [name, null] as const);
          if (changes.length > 0)
            onRead(node, {}, this.#node(node, { kind: "variablesChanged", changes }));
          Object.assign(traced, noVariables);
        }
        break;
      default:
        unreachable(insight);
    }
    this.#last = last;
  }

  /** Where we recognise them, the node's own variables say what its term, role and commit index are. */
  #read(insight: Extract<Insight, { kind: "variablesChanged" }>, onRead: OnRead): void {
    const { kind, node, changes, writes = [], normalizer } = insight;
    const traced = this.#states.of(node);
    const indexShift = normalizer.commonShift;
    const event = this.#node(node, {
      kind,
      changes,
      ...(writes.length > 0 && { writes }),
      ...(indexShift !== undefined && { indexShift }),
    });
    traced.variables = variablesAfter(traced.variables, changes);
    const recognised = recogniseVariables(traced.variables);
    if (!isKilled(traced.variables)) {
      onRead(
        node,
        { ...recognised, votedFor: findVotedForVariable(traced.variables), indexShift },
        event,
      );
    }
    const { role, currentTerm, commitIndex } = recognised;
    traced.isRoleRead = false;
    if (role !== undefined && currentTerm !== undefined && currentTerm.value >= 0) {
      // A node that did not save its term really goes back to an older one.
      if (currentTerm.value < traced.term) this.#states.enter(node, traced, currentTerm.value);
      this.#states.turn(node, traced, currentTerm.value, role.value);
      if (role.value === "leader") this.#states.follow(node, traced, node);
      else if (traced.leader === node) this.#states.follow(node, traced, null);
      traced.isRoleRead = true;
    }
    const index = commitIndex && normalizer.commitIndexOf(commitIndex.value);
    traced.isCommitRead = index !== undefined;
    if (index === undefined || index === traced.commit) return;
    traced.commit = index;
    this.#node(node, { kind: "committed", index });
  }

  #appear(node: NodeNumber, members: number): void {
    this.#members = Array.from({ length: members }, (_, at) => idOf(at));
    this.#node(node, { kind: "appeared", members: this.#members });
    this.#states.restart(node);
  }

  #call(call: ObservedCall): void {
    const { from } = call;
    if (!call.isLeftOver) this.#states.request(call, this.#needsMessages(from));
    const id = this.#nextId;
    this.#nextId += 2;
    const message = requestMessage(call, this.#members);
    const isLost = call.returned !== undefined && call.arrived === undefined;
    const arrival =
      isLost || call.barrier !== null ? null : (call.arrived ?? this.#time + defaultDelayMillis);
    const original = { method: call.method, fields: abbreviateFields(call.values) };
    call.requestEvent = this.#node(from, { kind: "sent", id, message, arrival, original });
    if (arrival === null) {
      this.#cluster({ kind: "dropped", id, reason: call.barrier ?? "lost" });
    }
  }

  #reply(call: ObservedCall): void {
    const { to, reply } = call;
    if (reply === undefined) return;
    this.#states.reply(call, reply, this.#needsMessages(to));
    const { reply: id } = idsOf(call);
    const { returned } = call;
    const arrival =
      returned?.isOk === false ? null : (returned?.time ?? this.#time + defaultDelayMillis);
    const message = replyMessage(call, reply);
    const original = { method: call.method, fields: abbreviateFields(reply.values) };
    call.replyEvent = this.#node(to, { kind: "sent", id, message, arrival, original });
    if (arrival === null) this.#cluster({ kind: "dropped", id, reason: "lost" });
  }

  #return(call: ObservedCall): void {
    const { request, reply } = idsOf(call);
    const isHeard = call.returned?.isOk === true;
    if (isHeard && call.replyEvent !== undefined) {
      this.#node(call.from, { kind: "received", id: reply });
      return;
    }
    // The trace may already have said that the message will arrive. It did not, so we now write that
    // it is lost.
    const event = call.replyEvent ?? (call.arrived === undefined ? call.requestEvent : undefined);
    if (event?.kind !== "sent" || event.arrival === null) return;
    this.#cluster({
      kind: "dropped",
      id: event === call.replyEvent ? reply : request,
      reason: "lost",
    });
  }

  /** Whether only the messages show the node's log. */
  #needsMessages(node: NodeNumber): boolean {
    return !this.#hasSavedLogs || (this.#hasRepeats && this.#states.of(node).log.isLost);
  }

  #save(node: NodeNumber, state: ObservedState): void {
    const { log } = state;
    if (log === undefined) return;
    const traced = this.#states.of(node);
    const saved = traced.log.save(log, state.entries, state);
    if (saved === undefined) return;
    this.#hasSavedLogs = true;
    const { placed, change } = saved;
    const { start, startTerm } = placed;
    if (state.isCounted) state.placed = placed;
    if (start > traced.logStart) {
      traced.logStart = start;
      this.#node(node, { kind: "compacted", index: start, term: startTerm, logStart: start });
    }
    this.#states.change(node, change);
    const index = traced.log.lastIndex;
    const term = traced.log.entryAt(index)?.term ?? startTerm;
    const mark = `${traced.term} ${index} ${term}`;
    // Students save the same state again and again. We write one event for it.
    if (mark === traced.saved) return;
    traced.saved = mark;
    this.#node(node, { kind: "saved", currentTerm: traced.term, index, term });
  }

  #apply(node: NodeNumber, index: number, command: string): void {
    const traced = this.#states.of(node);
    this.#states.commit(node, traced, index);
    traced.applied = Math.max(traced.applied, index);
    const entry = traced.log.entryAt(index) ?? { kind: "command", term: traced.term, command };
    this.#node(node, { kind: "applied", first: index, entries: [entry] });
  }

  #node(node: NodeNumber, happening: NodeHappening): TraceEvent {
    const event = { seq: this.#seq, time: this.#time, node: idOf(node) };
    return this.#emitEvent(Object.assign(event, happening, this.#position));
  }

  #cluster(happening: ClusterHappening): TraceEvent {
    return this.#emitEvent({ seq: this.#seq, time: this.#time, node: null, ...happening });
  }

  #emitEvent(event: TraceEvent): TraceEvent {
    this.#seq++;
    this.#last = event;
    this.#lastTime = event.time;
    this.#emit(event);
    return event;
  }
}

/** A reply has the id after that of its request. */
function idsOf({ requestEvent }: ObservedCall): {
  readonly request: number;
  readonly reply: number;
} {
  invariant(requestEvent?.kind === "sent", "a call is sent before anything else happens to it");
  return { request: requestEvent.id, reply: requestEvent.id + 1 };
}
