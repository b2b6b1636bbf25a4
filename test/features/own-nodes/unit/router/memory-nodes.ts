import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Action } from "../../../../../src/cluster/index.ts";
import { Run } from "../../../../../src/run/index.ts";
import { noCorrections } from "../../../../../src/features/message-checks/translation/index.ts";
import type { OwnNodesWarning } from "../../../../../src/features/own-nodes/index.ts";
import type {
  ProcessEnd,
  ProcessListener,
} from "../../../../../src/features/own-nodes/processes/index.ts";
import { MessageReader } from "../../../../../src/features/own-nodes/message-reading/index.ts";
import {
  openRoutedSource,
  routerLimits,
  type RouterLimits,
  type RunningNode,
} from "../../../../../src/features/own-nodes/router/index.ts";
import type {
  WireClient,
  WireMessage,
  WireRouter,
} from "../../../../../src/features/own-nodes/wire.ts";
import { explainRaftosError } from "../../../../../src/features/own-nodes/wires/raftos/python-version.ts";
import type { EventOf, TraceEvent } from "../../../../../src/trace/index.ts";

/** A process that does only what a test tells it. */
class MemoryProcess implements RunningNode {
  #end: ((end: ProcessEnd) => void) | undefined;
  readonly #listener: ProcessListener;
  readonly ended = new Promise<ProcessEnd>((resolve) => (this.#end = resolve));
  readonly lastLines: string[] = [];
  isKilled = false;

  constructor(listener: ProcessListener) {
    this.#listener = listener;
  }

  write(): boolean {
    return true;
  }

  print(line: string): void {
    this.lastLines.push(line);
    this.#listener.printed(line);
  }

  kill(): Promise<ProcessEnd> {
    this.isKilled = true;
    this.exit("The process was stopped.", "killed");
    return this.ended;
  }

  die(isLikeFailedStart = false): void {
    const death = { how: "exit code 1", isLikeFailedStart };
    this.#end?.({ kind: "exited", sentence: "It has failed.", lastLines: this.lastLines, death });
  }

  exit(sentence: string, kind: ProcessEnd["kind"] = "exited"): void {
    this.#end?.({ kind, sentence, lastLines: this.lastLines });
  }
}

export interface MemoryOptions {
  readonly seed?: number;
  readonly limits?: Partial<RouterLimits>;
  readonly perform?: WireClient["perform"];
  readonly learning?: WireClient["learning"];
  readonly isScripted?: boolean;
  readonly ids?: readonly string[];
  readonly otherProtocol?: string;
  readonly prepareRestart?: (node: number) => Promise<void>;
}

/** Runs the nodes a, b and c on a wire in memory. The test sends their messages. */
export async function memoryNodes(context: TestContext, options: MemoryOptions = {}) {
  const {
    seed = 1,
    perform,
    learning,
    prepareRestart,
    otherProtocol,
    ids = ["a", "b", "c"],
  } = options;
  const processes: MemoryProcess[][] = ids.map(() => []);
  const warnings: OwnNodesWarning[] = [];
  const events: TraceEvent[] = [];
  const wire = { isClosed: false };
  let router: WireRouter | undefined;
  const source = await openRoutedSource(
    async (given) => {
      router = given;
      return {
        wireName: "memory",
        otherProtocol,
        wire: {
          nodes: ids.map((id) => ({ id, address: "", reaches: ids })),
          silenceAdvice: "Say hello first.",
          explain: explainRaftosError,
          isScripted: options.isScripted ?? false,
          ...(perform && {
            client: { operations: ["write", "read"], perform, ...(learning && { learning }) },
          }),
          ...(prepareRestart && { prepareRestart }),
          started() {},
          ended() {},
          async close() {},
        },
        launcher: {
          start(node, listener) {
            const started = new MemoryProcess(listener);
            processes[node]?.push(started);
            return started;
          },
          named: (text) => text,
          shortened: (text) => text,
        },
        readerFor: (run) => new MessageReader(run, noCorrections),
        close: async () => void (wire.isClosed = true),
      };
    },
    { name: "lab", seed, onWarning: (warning) => warnings.push(warning) },
    { ...routerLimits, ...options.limits },
  );
  assert(router !== undefined);
  const board = router;
  const run = new Run(source);
  const stopping = new AbortController();
  const ended = run.start(stopping.signal, { onEvent: (event) => events.push(event) });
  const stop = () => {
    stopping.abort();
    return ended;
  };
  context.after(() => stop().catch(() => {}));

  /** The result's `fate` changes when the router decides. */
  const send = (
    from: string,
    to: string,
    name: string,
    values: unknown,
    more: Partial<WireMessage> = {},
  ) => {
    const sent = { id: 0, fate: "open" };
    const settle = (fate: string) => {
      assert.equal(sent.fate, "open", "a message has one fate");
      sent.fate = fate;
    };
    const ends = { from: ids.indexOf(from), to: ids.indexOf(to) };
    const fates = { deliver: () => settle("arrived"), lose: () => settle("lost") };
    sent.id = board.pass({ ...ends, name, values, bytes: 100, ...fates, ...more });
    return sent;
  };

  return {
    run,
    control: source.control,
    router: board,
    warnings,
    wire,
    ended,
    stop,
    send,
    processesOf: (node: string) => processes[ids.indexOf(node)] ?? [],
    perform: (action: Action) => run.perform(action, new AbortController().signal),
    eventsOf: <Kind extends TraceEvent["kind"]>(kind: Kind) =>
      events.filter((event): event is EventOf<Kind> => event.kind === kind),
    heartbeat: (from: string, to: string, term = 1, more: Partial<WireMessage> = {}) => {
      const log = { prev_log_index: 0, prev_log_term: 0, entries: [], leader_commit: 0 };
      return send(from, to, "append_entries", { term, leader_id: from, ...log }, more);
    },
    /** The voter gives the candidate its vote. */
    vote(voter: string, candidate: string, term: number) {
      const asking = { term, candidate_id: candidate, last_log_index: 0, last_log_term: 0 };
      const { id } = send(candidate, voter, "request_vote", asking);
      send(voter, candidate, "request_vote_ok", { term, vote_granted: true }, { replyTo: id });
    },
    /** Waits until the run has everything that has happened so far. */
    async settled() {
      await nextTurn();
      const marker = await source.control.perform({ kind: "resume" });
      assert.equal(marker.kind, "refused");
    },
  };
}

export type MemoryNodes = Awaited<ReturnType<typeof memoryNodes>>;

/** Makes a the leader of term 1. */
export async function elect(nodes: MemoryNodes): Promise<void> {
  nodes.vote("b", "a", 1);
  nodes.heartbeat("a", "b");
  await nodes.settled();
}
