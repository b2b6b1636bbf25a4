import type { NodeId } from "../../../src/raft/index.ts";
import type { ClientRequest, MessageId, TraceEvent } from "../../../src/trace/index.ts";
import { MessageRegistry } from "./message-registry.ts";
import { UnsyncedWriteTracker } from "./unsynced-write-tracker.ts";
import type { MessageRef, Stimulus, StimulusBody, StimulusId } from "./schedule.ts";

/**
 * Reads from a trace what was done to the nodes from outside, so that it can be done again by hand.
 *
 * Nodes that took snapshots by themselves will do so again. With `asksForAll` they are asked for
 * these snapshots instead.
 */
export function extractStimuli(
  trace: readonly TraceEvent[],
  asksForAll = false,
): readonly Stimulus[] {
  const reader = new Reader(asksForAll);
  for (const event of trace) reader.take(event);
  return reader.stimuli();
}

class Reader {
  /** The stimuli so far. The position of a stimulus is its id. */
  readonly #whats: StimulusBody[] = [];
  /** Stimuli that the trace shows too late, by the id of the stimulus before which they belong. */
  readonly #before = new Map<StimulusId, StimulusBody[]>();
  readonly #registry = new MessageRegistry();
  readonly #sent = new Map<MessageId, MessageRef>();
  readonly #writes = new UnsyncedWriteTracker();
  readonly #lastCrash = new Map<NodeId, StimulusId>();
  /** How many stimuli there were when a node had applied an entry, by node and index. */
  readonly #lastApplied = new Map<string, StimulusId>();
  readonly #asksForAll: boolean;
  #time = 0;

  constructor(asksForAll: boolean) {
    this.#asksForAll = asksForAll;
  }

  stimuli(): readonly Stimulus[] {
    let others = this.#whats.length;
    return this.#whats.flatMap((what, id) => [
      ...(this.#before.get(id) ?? []).map((earlier) => ({ ...earlier, id: others++ })),
      { ...what, id },
    ]);
  }

  take(event: TraceEvent): void {
    if (event.kind === "sent") {
      this.#sent.set(
        event.id,
        this.#registry.send(event.message, this.#whats.length - 1).messageRef,
      );
    } else if (event.kind === "duplicated") {
      const messageRef = this.#sent.get(event.id);
      if (messageRef !== undefined) this.#sent.set(event.copy, messageRef);
    } else {
      const whats = this.#whatsIn(event);
      if (whats.length > 0 && event.time > this.#time) {
        this.#whats.push({ kind: "wait", until: event.time, millis: event.time - this.#time });
        this.#time = event.time;
      }
      if (event.kind === "crashed") this.#lastCrash.set(event.node, this.#whats.length);
      this.#whats.push(...whats);
      if (event.kind === "applied") {
        this.#lastApplied.set(
          `${event.node} ${event.first + event.entries.length - 1}`,
          this.#whats.length,
        );
      }
    }
    this.#writes.take(event);
  }

  #did(what: StimulusBody, before: StimulusId): void {
    this.#before.set(before, [...(this.#before.get(before) ?? []), what]);
  }

  #whatsIn(event: TraceEvent): readonly StimulusBody[] {
    switch (event.kind) {
      case "woke":
      case "timedOut":
        return [{ kind: "wake", node: event.node }];
      case "saved":
      case "restored":
        return [{ kind: "finish", node: event.node }];
      case "snapshotTaken": {
        const { node, action, index } = event;
        if (action === null && !this.#asksForAll) return [{ kind: "finish", node }];
        const begin = { kind: "snapshot", node } as const;
        const at = this.#lastApplied.get(`${node} ${index}`);
        const finish = { kind: "finish", node } as const;
        // A snapshot on request begins a little later. The disk may have a write to finish before
        // it.
        const finishes = action === null ? [finish, finish] : [finish];
        if (at === undefined || at >= this.#whats.length) return [begin, ...finishes];
        this.#did(begin, at);
        return finishes;
      }
      case "received": {
        const messageRef = this.#sent.get(event.id);
        return messageRef === undefined ? [] : [{ kind: "deliver", ...messageRef }];
      }
      case "crashed":
        return [{ kind: "crash", node: event.node }];
      case "started": {
        const { node, saved, action } = event;
        if (action === null) return [];
        // Played by hand, a crash loses the whole unfinished write. If a part of it survived in the
        // trace, the write is finished before the crash.
        const crash = this.#lastCrash.get(node);
        if (crash !== undefined && this.#writes.holdMore(node, saved)) {
          this.#did({ kind: "finish", node }, crash);
        }
        return [{ kind: "restart", node }];
      }
      case "requested":
        return event.requests.map((request) => submission(event.node, request));
      case "readRequested":
        return event.reads.map(({ name }) => ({ kind: "read", node: event.node, name }));
      case "transferRequested":
        return [{ kind: "transfer", to: event.to }];
      case "membershipRequested":
        if (event.add.length === 0) return event.remove.map((node) => ({ kind: "remove", node }));
        return [{ kind: "add", as: event.as === "voters" ? "voter" : "learner" }];
      default:
        return [];
    }
  }
}

function submission(node: NodeId, { command, session, withheld }: ClientRequest): StimulusBody {
  if (session === undefined) return { kind: "submit", node, command, session: null };
  const { client, sequence, time } = session;
  // The trace does not tell when a session was opened, only whether it had expired.
  const opened = withheld === "expired" ? 0 : time;
  return { kind: "submit", node, command, session: { client, sequence, opened } };
}
