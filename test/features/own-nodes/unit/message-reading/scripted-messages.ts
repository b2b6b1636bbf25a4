import type { Finding } from "../../../../../src/rules/index.ts";
import { noCorrections } from "../../../../../src/features/message-checks/translation/index.ts";
import { MessageReader } from "../../../../../src/features/own-nodes/message-reading/index.ts";
import type { NodeHappening, TraceEvent } from "../../../../../src/trace/index.ts";

type Values = Readonly<Record<string, unknown>>;

/** Three nodes, `ann`, `bob` and `cy`, whose messages a test writes by hand. */
export class ScriptedMessages {
  readonly reader: MessageReader;
  readonly events: TraceEvent[] = [];
  readonly findings: Finding[] = [];
  readonly #nodes = ["ann", "bob", "cy"];
  #time = 0;
  #id = 0;

  constructor(corrections = noCorrections) {
    const run = {
      nodes: this.#nodes,
      now: () => this.#time,
      record: (node: string, happening: NodeHappening) => this.#record(node, happening),
      found: (finding: Finding) => void this.findings.push(finding),
    };
    this.reader = new MessageReader(run, corrections);
    for (const node of this.#nodes.keys()) this.#start(node);
  }

  /** The rules that were broken, with `?` after a hint. */
  get broken(): readonly string[] {
    return this.findings.map(
      ({ rule, certainty }) => `${rule}${certainty === "likely" ? "?" : ""}`,
    );
  }

  get kinds(): readonly string[] {
    return this.reader.guesses.map(({ name, kind }) => `${name}: ${kind}`);
  }

  get missing(): string {
    return this.reader.missing.join("\n");
  }

  wait(millis: number): void {
    this.#time += millis;
  }

  /** Sends a message and delivers it. */
  t(from: number, to: number, name: string, values: unknown, replyTo?: number): number {
    const id = this.send(from, to, name, values, replyTo);
    this.reader.arrived(id);
    return id;
  }

  lose(from: number, to: number, name: string, values: unknown): void {
    this.reader.lost(this.send(from, to, name, values));
  }

  send(from: number, to: number, name: string, values: unknown, replyTo?: number): number {
    const id = ++this.#id;
    this.reader.sent({ id, from, to, name, values, replyTo, arrival: ++this.#time });
    return id;
  }

  restart(node: number): void {
    const crashed = { kind: "crashed", unsaved: 0, action: null } as const;
    this.reader.note(this.#record(this.#nodes[node] ?? "", crashed));
    this.#start(node);
  }

  /** The candidate asks both others. Only `voter` gets the request, and grants it. */
  elect(candidate: number, voter: number, term: number, [index, lastTerm] = [0, 0]): void {
    const request = { term, last_log_index: index, last_log_term: lastTerm };
    this.lose(candidate, 3 - candidate - voter, "request_vote", request);
    this.t(candidate, voter, "request_vote", request);
    this.t(voter, candidate, "request_vote_res", { term, vote_granted: true });
  }

  /** The follower accepts the request. */
  copy(leader: number, follower: number, request: Values): void {
    this.t(leader, follower, "append_entries", request);
    this.t(follower, leader, "append_entries_res", { term: request["term"], success: true });
  }

  /** The entries that the trace gives to a node, as `term command`. */
  logOf(node: string): readonly string[] {
    const log: string[] = [];
    for (const event of this.events.filter((each) => each.node === node)) {
      if (event.kind === "truncated") log.length = event.from - 1;
      if (event.kind !== "appended") continue;
      log.push(
        ...event.entries.map((each) => `${each.term} ${"command" in each ? each.command : ""}`),
      );
    }
    return log;
  }

  #start(node: number): void {
    const appeared = { kind: "appeared", members: this.#nodes } as const;
    this.reader.note(this.#record(this.#nodes[node] ?? "", appeared));
  }

  #record(node: string, happening: NodeHappening): TraceEvent {
    const event = { seq: this.events.length, time: this.#time, node, ...happening };
    this.events.push(event);
    return event;
  }
}

/** An AppendEntries in the words of the paper, with commands of the leader's own term. */
export function appendOf(
  term: number,
  [index, prevTerm]: readonly number[],
  commands: readonly string[],
  commit = 0,
): Values {
  const entries = commands.map((command) => ({ term, command }));
  return { term, prev_log_index: index, prev_log_term: prevTerm, entries, leader_commit: commit };
}
