import { memberTextsOf, membersOfState, StateMachine } from "../../src/cluster/index.ts";
import { slice, type NodeId, type Persistent } from "../../src/raft/index.ts";
import type { ActionId, Answer, ClientRequest, TraceEvent } from "../../src/trace/index.ts";
import {
  checkHistory,
  type HistoryVerdict,
  type Operation,
} from "../../src/rules/linearizability/index.ts";

/** A write of one client. It must happen once, however often the client asks for it. */
interface Write {
  readonly client: string;
  /** The new values, by name. */
  readonly values: ReadonlyMap<string, string>;
  /** When a client first asked for it. */
  readonly call: number;
  /** When a client was first told that it is committed. */
  ret: number | null;
  /** How many requests for this write may have been committed, or may yet be. */
  attempts: number;
}

/** A read that has no response yet. */
interface Read {
  readonly name: string | null;
  readonly call: number;
}

/** After one of these responses the request is certain never to be committed. */
const refusals: ReadonlySet<Answer["kind"]> = new Set([
  "superseded",
  "notLeader",
  "sessionExpired",
  "busy",
]);

/** The name of the client for commands that nodes had saved before the trace began. */
const earlierRun = "an earlier run";

type ReadResponse = Extract<Answer, { readonly kind: "read" }>;

/**
 * The requests of a cluster's clients and their responses, read from its trace. The sequence number
 * of an event serves as its time.
 *
 * A command that sets several names counts as one put for each name, and a read of all names as one
 * get for each. So every finding is real, but one kind is missed: a read that sees
 * only half of a command contradicts no single name.
 */
export class ClientHistory {
  readonly #writes: Write[] = [];
  readonly #attempts = new Map<ActionId, Write>();
  readonly #bySession = new Map<string, Write>();
  readonly #reads = new Map<ActionId, Read>();
  readonly #gets: Operation[] = [];
  /** Every name that may have a value. */
  readonly #names = new Set<string>();
  readonly #started = new Set<NodeId>();
  /**
   * The entries that nodes had saved before the trace, by index and term. Several nodes may have
   * the same entry, and it counts once.
   */
  readonly #inherited = new Set<string>();

  take(event: TraceEvent): void {
    switch (event.kind) {
      case "started":
        if (!this.#started.has(event.node)) this.#inherit(event.saved, event.seq);
        this.#started.add(event.node);
        return;
      case "requested":
        for (const request of event.requests) this.#ask(request, event.seq);
        return;
      case "readRequested":
        for (const { id, name } of event.reads) this.#reads.set(id, { name, call: event.seq });
        return;
      case "answered":
        return this.#onResponse(event.action, event.answer, event.seq);
      // Without a response, the outcome of a command stays unknown, and a read tells nothing.
      default:
    }
  }

  /** The operations of all clients so far. */
  operations(): readonly Operation[] {
    const puts = this.#writes
      .filter(({ attempts }) => attempts > 0)
      .flatMap(({ client, values, call, ret }) =>
        Array.from(values, ([key, value]): Operation => {
          return { client, op: "put", key, value, call, ret, result: null };
        }),
      );
    return [...puts, ...this.#gets];
  }

  #ask(request: ClientRequest, time: number): void {
    const write = this.#writeOf(request, time);
    write.attempts++;
    this.#attempts.set(request.id, write);
  }

  /** Requests with the same session and sequence number are the same write (dissertation §6.3). */
  #writeOf({ id, command, session }: ClientRequest, time: number): Write {
    const name = session && `${session.client} ${session.sequence}`;
    const known = name && this.#bySession.get(name);
    if (known !== undefined && known !== "") return known;
    // Text that is not a command changes nothing.
    const write = this.#write(name ?? id, memberTextsOf(command) ?? new Map(), time);
    if (name !== undefined) this.#bySession.set(name, write);
    return write;
  }

  #write(client: string, values: ReadonlyMap<string, string>, call: number): Write {
    for (const name of values.keys()) this.#names.add(name);
    const write = { client, values, call, ret: null, attempts: 0 };
    this.#writes.push(write);
    return write;
  }

  #onResponse(action: ActionId, answer: Answer, time: number): void {
    const write = this.#attempts.get(action);
    if (write !== undefined) {
      if (answer.kind === "committed") write.ret ??= time;
      // This request will never be committed.
      if (refusals.has(answer.kind)) write.attempts--;
    }
    const read = this.#reads.get(action);
    if (read !== undefined && answer.kind === "read") this.#get(action, read, answer, time);
  }

  #get(client: string, { name, call }: Read, { value }: ReadResponse, ret: number): void {
    const all = name === null ? membersOfState(value ?? "") : undefined;
    // The response may also have names that nobody has set. These are wrong, so they must be checked,
    // too.
    const names = name === null ? new Set([...this.#names, ...(all?.keys() ?? [])]) : [name];
    for (const key of names) {
      const result = name === null ? (all?.get(key) ?? null) : value;
      this.#gets.push({ client, op: "get", key, value: null, call, ret, result });
    }
  }

  /** Adds the commands that a node had saved before the trace. They may be committed or not. */
  #inherit({ log, snapshot }: Persistent, time: number): void {
    const machine = new StateMachine();
    if (snapshot !== undefined && machine.restore(snapshot.data)) {
      this.#write(earlierRun, machine.values, time).attempts++;
    }
    for (const [offset, entry] of slice(log, log.start + 1).entries()) {
      const position = `${log.start + 1 + offset} ${entry.term}`;
      if (entry.kind !== "command" || this.#inherited.has(position)) continue;
      this.#inherited.add(position);
      this.#write(earlierRun, memberTextsOf(entry.command) ?? new Map(), time).attempts++;
    }
  }
}

/** The maximum number of search steps for one name. The clients of a typical seed need a few hundred. */
const steps = 100_000;

/** Checks whether a single copy of the data could have given the clients the same responses. */
export function checkClientHistory(history: ClientHistory): HistoryVerdict {
  return checkHistory(history.operations(), { steps });
}
