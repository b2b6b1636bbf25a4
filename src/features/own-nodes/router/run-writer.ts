import { unreachable, type Millis, type NodeId, type Term } from "../../../raft/index.ts";
import type { Finding } from "../../../rules/index.ts";
import {
  ClientHistoryChecker,
  UnreplicatedWriteDetector,
} from "../../../rules/linearizability/index.ts";
import type {
  ClusterHappening,
  MessageId,
  NodeHappening,
  TraceEvent,
} from "../../../trace/index.ts";
import type { MessageReader, MessageReaderContext } from "../message-reading/index.ts";
import { displayNameOfNodeId } from "../wire.ts";
import { clientRequestHappening, clientResponseHappening } from "./client-events.ts";
import { processDeathFinding } from "./death-finding.ts";
import { ProgressMonitor } from "./progress-watch.ts";
import type { ObservedClientRequest, RouterObservation } from "./observation.ts";

export interface RunOutput {
  take(event: TraceEvent): void;
  note(finding: Finding): void;
}

/** Turns observations into the events of the run, and numbers them. The reader adds what the messages show. */
export class RunWriter {
  readonly reader: MessageReader;
  readonly #nodes: readonly NodeId[];
  readonly #output: RunOutput;
  readonly #checker: ClientHistoryChecker;
  readonly #loneWrites: UnreplicatedWriteDetector;
  readonly #progress = new ProgressMonitor();
  readonly #clientFindings: Finding[] = [];
  readonly #deaths: Finding[] = [];
  readonly #responseHandlers = new Map<
    ObservedClientRequest,
    readonly ReturnType<ClientHistoryChecker["asked"]>[]
  >();
  /** The messages under way that the trace has. It has none that is no message of Raft. */
  readonly #shown = new Set<MessageId>();
  /** The nodes that believe that they lead, with their terms. */
  readonly #leaders = new Map<NodeId, Term>();
  /** For each node that has led: the event with which it first did. */
  readonly #firstLed = new Map<NodeId, number>();
  #hasSureWrite = false;
  #seq = 0;
  #time: Millis = 0;

  constructor(
    nodes: readonly NodeId[],
    output: RunOutput,
    readerFor: (run: MessageReaderContext) => MessageReader,
  ) {
    this.#nodes = nodes;
    this.#output = output;
    this.reader = readerFor({
      nodes,
      now: () => this.#time,
      record: (node, happening) => this.#atNode(node, happening),
      found: (finding) => output.note(finding),
    });
    const nameOf = (node: number) => displayNameOfNodeId(this.#idOf(node));
    const onFinding = (finding: Finding) => {
      this.#clientFindings.push(finding);
      output.note(finding);
    };
    this.#loneWrites = new UnreplicatedWriteDetector(nameOf, onFinding);
    this.#checker = new ClientHistoryChecker(
      nameOf,
      onFinding,
      (node, { seq }) => (this.#firstLed.get(this.#idOf(node)) ?? Infinity) < seq,
    );
  }

  /** The node that leads the newest term. */
  get leader(): NodeId | null {
    const newest = Math.max(...this.#leaders.values());
    return [...this.#leaders].find(([, term]) => term === newest)?.[0] ?? null;
  }

  isShown(id: MessageId): boolean {
    return this.#shown.has(id);
  }

  take(observation: RouterObservation, time: Millis): void {
    const { reader } = this;
    this.#time = time;
    switch (observation.kind) {
      case "started": {
        const { node, action } = observation;
        const appeared = {
          kind: "appeared",
          members: this.#nodes,
          ...(action !== null && { action }),
        } as const;
        return reader.note(this.#atNode(this.#idOf(node), appeared));
      }
      case "ended": {
        const { node, action, death } = observation;
        const id = this.#idOf(node);
        const at = this.#atNode(id, { kind: "crashed", unsaved: 0, action });
        if (death)
          this.#noteDeath(processDeathFinding(death, node, id, at, this.#firstLed.has(id)));
        return reader.note(at);
      }
      case "printed":
        this.#atNode(this.#idOf(observation.node), {
          kind: "printed",
          text: observation.line,
          file: "",
          line: 0,
        });
        return;
      case "sent":
        if (reader.sent(observation.message)) this.#shown.add(observation.message.id);
        if (observation.message.arrival !== null)
          this.#loneWrites.carries(observation.message.from);
        if (reader.hasLostTerm) this.#checker.stop();
        return;
      case "arrived":
        this.#shown.delete(observation.id);
        return reader.arrived(observation.id);
      case "lost":
        if (this.#shown.delete(observation.id))
          this.#atCluster({ ...observation, kind: "dropped" });
        return reader.lost(observation.id);
      case "delayed":
        this.#atCluster(observation);
        return;
      case "acted":
        return reader.note(this.#atCluster(observation.happening));
      case "asked": {
        const { question } = observation;
        if (question.operation.kind === "write") this.#progress.noteWrite(question.operation.value);
        const checkers = [this.#checker, this.#loneWrites];
        const responseHandlers = checkers.map((checker) =>
          checker.asked(question.node, question.operation),
        );
        this.#responseHandlers.set(question, responseHandlers);
        this.#atNode(this.#idOf(question.node), clientRequestHappening(question));
        return;
      }
      case "told": {
        const { question, outcome } = observation;
        const at = this.#atNode(
          this.#idOf(question.node),
          clientResponseHappening(observation, this.#nodes),
        );
        for (const onResponse of this.#responseHandlers.get(question) ?? [])
          onResponse(outcome, at);
        this.#responseHandlers.delete(question);
        // A reply that may only mean "accepted" does not show that the nodes work.
        const isSure = outcome.kind === "ok" && outcome.guess === undefined;
        if (question.operation.kind !== "write" || !isSure) return;
        this.#hasSureWrite = true;
        return this.#progress.noteSuccess();
      }
      case "overflowed":
        this.#loneWrites.stop();
        return reader.stopChecking();
      default:
        return unreachable(observation);
    }
  }

  /** Checks what is left. No observation may follow. */
  end(time: Millis) {
    this.#time = time;
    const clients = this.#checker.end();
    const hasUnsentWrites = this.#loneWrites.end(this.reader.hasOnlyEmptyLogs);
    const diagnoses = this.reader.end([...this.#clientFindings, ...this.#deaths]);
    const hasOnlyGuessedWrites = clients.writes > 0 && !this.#hasSureWrite;
    const progress = this.#progress.seen;
    return { clients, diagnoses, hasUnsentWrites, hasOnlyGuessedWrites, progress };
  }

  #noteDeath(finding: Finding): void {
    this.#deaths.push(finding);
    this.#output.note(finding);
  }

  #atNode(node: NodeId, happening: NodeHappening): TraceEvent {
    if (happening.kind === "sent" && happening.message.kind === "AppendEntries") {
      const { term, entries } = happening.message;
      this.#loneWrites.leads(this.#nodes.indexOf(node), term, entries.length > 0);
    }
    if (happening.kind === "roleChanged" && happening.role === "leader") {
      this.#leaders.set(node, happening.term);
      if (!this.#firstLed.has(node)) this.#firstLed.set(node, this.#seq);
    } else if (happening.kind === "roleChanged" || happening.kind === "crashed")
      this.#leaders.delete(node);
    else if (happening.kind === "termChanged" && this.#leaders.has(node))
      this.#leaders.set(node, happening.term);
    return this.#record({ seq: this.#seq++, time: this.#time, node, ...happening });
  }

  #atCluster(happening: ClusterHappening): TraceEvent {
    return this.#record({ seq: this.#seq++, time: this.#time, node: null, ...happening });
  }

  #record(event: TraceEvent): TraceEvent {
    this.#progress.take(event);
    this.#output.take(event);
    return event;
  }

  #idOf(node: number): NodeId {
    return this.#nodes[node] ?? "";
  }
}
