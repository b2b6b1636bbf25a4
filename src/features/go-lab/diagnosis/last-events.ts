import type { LogIndex, Millis, NodeId, Role, Term } from "../../../raft/index.ts";
import type { NodeNumber } from "../../message-checks/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";

/** How many events we name. */
const maxEvents = 6;

/** The tester changes several links, or shuts down all nodes, within this time. */
const oneGo: Millis = 10;

interface NodeState {
  role: Role["kind"] | "down";
  term: Term;
  lastIndex: LogIndex;
  applied: LogIndex;
  /** When the node last sent a request or a reply. */
  sent: Millis | undefined;
}

/** Follows one test, and says what happened last in it. It keeps only a few sentences. */
export class LastEvents {
  /** When each node last restarted. */
  readonly restarts = new Map<NodeNumber, Millis>();
  /** Whether any node has replaced entries by a snapshot. */
  hasSnapshot = false;
  hasApplied = false;
  lastLeaderSend: Extract<TraceEvent, { readonly kind: "sent" }> | undefined;
  readonly #began: Millis;
  readonly #nodes = new Map<NodeId, NodeState>();
  readonly #cut = new Set<string>();
  /** What the tester did last. If the test ends right after it, it was only the shutdown. */
  #pending: TraceEvent[] = [];
  #network = wholeNetwork;
  /** If the trace shows no entry, the logs may be empty, or have entries that we cannot read. */
  #areLogsShown = false;
  #sentences: readonly string[] = [];

  constructor(began: Millis) {
    this.#began = began;
  }

  /** The last elections, crashes and changes of the network, and then the state of each node. */
  get sentences(): readonly string[] {
    const states = [...this.#nodes].map(([id, state]) => {
      return `at the end, node ${nodeNumberOf(id)} ${this.#stateText(state)}`;
    });
    return [...this.#sentences, ...states];
  }

  take(event: TraceEvent): void {
    // Goroutines may print long after the tester has shut down the nodes.
    if (event.kind === "printed") return;
    const last = this.#pending.at(-1);
    if (last !== undefined && (event.time > last.time + oneGo || event.kind === "appeared")) {
      this.#settle(last.time);
    }
    if (["crashed", "linkCut", "linkHealed"].includes(event.kind)) this.#pending.push(event);
    else if (event.node !== null) this.#follow(event.node, event);
  }

  #follow(id: NodeId, event: TraceEvent): void {
    const known = this.#nodes.get(id);
    const state = known ?? { role: "follower", term: 0, lastIndex: 0, applied: 0, sent: undefined };
    this.#nodes.set(id, state);
    switch (event.kind) {
      case "appeared":
        if (known === undefined) return;
        [state.role, state.applied] = ["follower", 0];
        this.restarts.set(nodeNumberOf(id), event.time);
        return this.#addEvent(event.time, `node ${nodeNumberOf(id)} restarts`);
      case "roleChanged":
        state.role = event.role;
        if (event.role !== "leader") return;
        return this.#addEvent(
          event.time,
          `node ${nodeNumberOf(id)} becomes leader of term ${event.term}`,
        );
      case "termChanged":
        state.term = event.term;
        return;
      case "appended":
        this.#areLogsShown = true;
        state.lastIndex = event.first + event.entries.length - 1;
        return;
      case "truncated":
        state.lastIndex = event.from - 1;
        return;
      case "applied":
        this.hasApplied = true;
        state.applied = event.first + event.entries.length - 1;
        return;
      case "compacted":
        this.hasSnapshot = true;
        return;
      case "restored":
        this.hasSnapshot = true;
        state.applied = event.index;
        state.lastIndex = Math.max(state.lastIndex, event.index);
        return;
      case "sent":
        state.sent = event.time;
        if (state.role === "leader") this.lastLeaderSend = event;
        return;
      default:
    }
  }

  #settle(time: Millis): void {
    for (const event of this.#pending) {
      if (event.kind === "linkCut") this.#cut.add(`${event.from} ${event.to}`);
      if (event.kind === "linkHealed") this.#cut.delete(`${event.from} ${event.to}`);
      if (event.kind !== "crashed") continue;
      const state = this.#nodes.get(event.node);
      if (state !== undefined) state.role = "down";
      this.#addEvent(event.time, `node ${nodeNumberOf(event.node)} crashes`);
    }
    const hasLinks = this.#pending.some(({ kind }) => kind !== "crashed");
    this.#pending = [];
    if (!hasLinks) return;
    const network = this.#networkText();
    if (network !== this.#network) this.#addEvent(time, network);
    this.#network = network;
  }

  #networkText(): string {
    const ids = [...this.#nodes].filter(([, { role }]) => role !== "down").map(([id]) => id);
    const parts = ids.map((from) => {
      const reached = ids.filter((to) => to === from || !this.#cut.has(`${from} ${to}`));
      return reached.map(nodeNumberOf).join(", ");
    });
    const distinct = [...new Set(parts)];
    if (distinct.length <= 1) return wholeNetwork;
    return `the network is split into ${distinct.map((part) => `{${part}}`).join(" ")}`;
  }

  #stateText({ role, term, lastIndex, applied, sent }: NodeState): string {
    if (role === "down") return "is down";
    if (sent === undefined) return "has never sent a request or a reply";
    const log = `${this.#areLogsShown ? `last entry ${lastIndex}, ` : ""}last applied ${applied}`;
    return `was last seen as ${role} in term ${term}: ${log}, last message sent at ${this.#timeText(sent)}`;
  }

  #addEvent(time: Millis, text: string): void {
    this.#sentences = [...this.#sentences, `at ${this.#timeText(time)}, ${text}`].slice(-maxEvents);
  }

  #timeText(time: Millis): string {
    return `${((time - this.#began) / 1000).toFixed(2)} s`;
  }
}

const wholeNetwork = "all running nodes are connected";

export function nodeNumberOf(id: NodeId): NodeNumber {
  return Number(id.slice(1));
}
