import {
  runInThread,
  type Job,
  type ThreadChannel,
  type ThreadOptions,
  type ThreadSpec,
} from "../../platform/node/index.ts";
import { unreachable } from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import {
  Packer,
  Unpacker,
  type Beginning,
  type Description,
  type Pack,
  type RunInput,
  type RunSource,
} from "../index.ts";

/** A call of `RunInput` on its way out of the thread, or a message that the source has for its caller. */
type SourceMessage<Message> =
  | { readonly kind: "begin"; readonly beginning: Beginning }
  | { readonly kind: "events"; readonly pack: Pack }
  | { readonly kind: "note"; readonly finding: Finding<TraceEvent | number> }
  | { readonly kind: "describe"; readonly change: Partial<Description> }
  | { readonly kind: "message"; readonly message: Message };

export interface InThreadOptions<Message> extends Pick<ThreadOptions<Message>, "connect"> {
  /** Gets what the source tells its caller, such as the output of a test. */
  readonly onMessage?: (message: Message) => void;
  /** How long the source may take to clean up when it is stopped. */
  readonly stopTimeoutMillis?: number;
}

/**
 * A source that works in a thread of its own, because it makes more events than the editor could wait for.
 * The job must come from `createSourceJob`. Such a source checks its events itself. It has no control, but its
 * caller can send requests to the job.
 */
export function inThread<Message, Result>(
  thread: ThreadSpec,
  task: unknown,
  { onMessage: onSourceMessage, ...options }: InThreadOptions<Message> = {},
): RunSource<Result> {
  return {
    description: { about: null, recorded: "everything" },
    bringsFindings: true,
    feed(into, signal) {
      const unpacker = new Unpacker();
      const onMessage = (received: SourceMessage<Message>): void => {
        switch (received.kind) {
          case "begin":
            return into.begin(received.beginning);
          case "events":
            for (const event of unpacker.unpack(received.pack)) into.take(event);
            return undefined;
          case "note":
            return into.note(received.finding);
          case "describe":
            return into.describe(received.change);
          case "message":
            return onSourceMessage?.(received.message);
          default:
            return unreachable(received);
        }
      };
      return runInThread(thread, task, { ...options, signal, onMessage });
    },
  };
}

/** The other end of `inThread`: a job that makes the source from the task, and sends what it feeds. */
export function sourceJob<Task, Message, Result>(
  make: (
    task: Task,
    send: (message: Message) => void,
    link: Pick<ThreadChannel<never>, "onRequest" | "signal">,
  ) => RunSource<Result> | Promise<RunSource<Result>>,
): Job<Task, SourceMessage<Message>, Result> {
  return async (task, link) => {
    const input = new SendingInput(link);
    const source = await make(task, (message) => input.send(message), link);
    input.describe(source.description);
    if (source.members !== undefined) input.begin({ members: source.members });
    try {
      return await source.feed(input, link.signal);
    } finally {
      input.sendEvents();
    }
  };
}

/** Events are sent when they have this weight together, or after this time. */
const packWeight = 64;
const packMillis = 50;

/** Sends events in packs. Everything else is sent after the events that came before it. */
class SendingInput<Message> implements RunInput {
  readonly #link: ThreadChannel<SourceMessage<Message>>;
  readonly #packer = new Packer();
  #timer: NodeJS.Timeout | undefined;

  constructor(link: ThreadChannel<SourceMessage<Message>>) {
    this.#link = link;
  }

  begin(beginning: Beginning): void {
    this.#post({ kind: "begin", beginning });
  }

  take(event: TraceEvent): void {
    this.#packer.add(event);
    if (this.#packer.weight >= packWeight) this.sendEvents();
    else this.#timer ??= setTimeout(() => this.sendEvents(), packMillis);
  }

  note(finding: Finding<TraceEvent | number>): void {
    this.#post({ kind: "note", finding });
  }

  describe(change: Partial<Description>): void {
    this.#post({ kind: "describe", change });
  }

  send(message: Message): void {
    this.#post({ kind: "message", message });
  }

  rest(): Promise<void> | undefined {
    return this.#link.drain();
  }

  sendEvents(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#packer.weight > 0) this.#link.send({ kind: "events", pack: this.#packer.take() });
  }

  #post(received: SourceMessage<Message>): void {
    this.sendEvents();
    this.#link.send(received);
  }
}
