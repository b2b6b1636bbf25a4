import type { Entry, LogIndex } from "../../../raft/index.ts";
import {
  NodeStates,
  type NodeNumber,
  type Reply,
  type TracedCall,
} from "../../message-checks/index.ts";
import { maxTrackedIndex } from "./request-normalizer.ts";
import type { MessageReaderContext } from "./routed-message.ts";

/** Shows the state of each node in the trace. A node may have entries that we have never seen, or lose all. */
export class NodeStateRecorder {
  readonly #run: MessageReaderContext;
  readonly #states: NodeStates;
  /** The nodes that have not shown their log since their restart. */
  readonly #restarted = new Set<NodeNumber>();
  /** For each node: its log is unknown up to this index. */
  readonly #starts = new Map<NodeNumber, LogIndex>();

  constructor(run: MessageReaderContext) {
    this.#run = run;
    const idOf = (node: NodeNumber) => run.nodes[node] ?? "";
    this.#states = new NodeStates((node, happening) => run.record(idOf(node), happening), idOf);
  }

  logOf(node: NodeNumber) {
    return this.#states.nodes.get(node)?.log;
  }

  restart(node: NodeNumber): void {
    this.#states.restart(node);
    this.#restarted.add(node);
  }

  request(call: TracedCall): void {
    const { from, shown } = call;
    const nodeState = this.#states.of(from);
    if (shown.kind === "RequestVote" && this.#restarted.has(from)) {
      if (shown.lastLogIndex === 0) this.#cut(from, 1);
      if (shown.term <= nodeState.term)
        this.#states.enter(from, nodeState, Math.max(shown.term - 1, 0));
      this.#restarted.delete(from);
    }
    this.#states.request(call, shown.term >= nodeState.term && this.#prepare(from, call));
  }

  reply(call: TracedCall, reply: Reply): void {
    const { to, shown } = call;
    if (shown.kind === "PreVote") return;
    const nodeState = this.#states.of(to);
    const isCurrent = shown.term >= Math.max(nodeState.term, reply.term ?? 0);
    if (shown.kind === "AppendEntries" && isCurrent && this.#restarted.has(to)) {
      if (reply.isGranted === true) this.#restarted.delete(to);
      else if (shown.prevLogIndex) this.#cut(to, shown.prevLogIndex);
    }
    this.#states.reply(
      call,
      reply,
      isCurrent && reply.isGranted === true && this.#prepare(to, call),
    );
  }

  #cut(node: NodeNumber, first: LogIndex): void {
    const nodeState = this.#states.of(node);
    if (first <= nodeState.log.lastIndex)
      this.#states.change(node, nodeState.log.replace(first, []));
  }

  /** Makes the node's log reach up to the entries of the request. Returns whether they can be added. */
  #prepare(node: NodeNumber, { shown }: TracedCall): boolean {
    if (shown.kind !== "AppendEntries" || shown.entries.length === 0) return false;
    const { prevLogIndex: index, prevLogTerm: term = 0, entries } = shown;
    if (index === undefined || index + entries.length > maxTrackedIndex) return false;
    if (index < (this.#starts.get(node) ?? 0)) return false;
    const { log } = this.#states.of(node);
    if (index <= log.lastIndex) return true;
    const lacked = this.#entriesOfOthers(log.lastIndex + 1, index, term);
    if (lacked !== undefined) this.#states.change(node, log.replace(log.lastIndex + 1, lacked));
    else {
      log.replace(index + 1, []);
      this.#starts.set(node, index);
      const unknown = { kind: "compacted", index, term, logStart: index } as const;
      this.#run.record(this.#run.nodes[node] ?? "", unknown);
    }
    return true;
  }

  /** Logs that agree in one entry agree in all before it (§5.3). */
  #entriesOfOthers(first: LogIndex, last: LogIndex, term: number): readonly Entry[] | undefined {
    const other = [...this.#states.nodes.values()].find(({ log }) => {
      const own = log.entryAt(last)?.term;
      return log.entryAt(first) !== undefined && own !== undefined && (term === 0 || own === term);
    });
    const indexes = Array.from({ length: other ? last - first + 1 : 0 }, (_, at) => first + at);
    return other && indexes.flatMap((index) => other.log.entryAt(index) ?? []);
  }
}
