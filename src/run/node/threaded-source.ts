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
  EventPacker,
  EventUnpacker,
  type EventBatch,
  type RunDescription,
  type RunSink,
  type RunSource,
  type RunStart,
} from "../index.ts";

/** A call of `RunSink` on its way out of the thread, or a message that the source has for its caller. */
type SourceMessage<Message> =
  | { readonly kind: "begin"; readonly beginning: RunStart }
  | { readonly kind: "events"; readonly pack: EventBatch }
  | { readonly kind: "note"; readonly finding: Finding<TraceEvent | number> }
  | { readonly kind: "describe"; readonly change: Partial<RunDescription> }
  | { readonly kind: "message"; readonly message: Message };

export interface ThreadedSourceOptions<Message> extends Pick<ThreadOptions<Message>, "connect"> {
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
export function createThreadedSource<Message, Result>(
  thread: ThreadSpec,
  task: unknown,
  { onMessage: onSourceMessage, ...options }: ThreadedSourceOptions<Message> = {},
): RunSource<Result> {
  return {
    description: { about: null, recorded: "everything" },
    bringsFindings: true,
    feed(sink, signal) {
      const unpacker = new EventUnpacker();
      const onMessage = (received: SourceMessage<Message>): void => {
        switch (received.kind) {
          case "begin":
            return sink.begin(received.beginning);
          case "events":
            for (const event of unpacker.unpack(received.pack)) sink.take(event);
            return undefined;
          case "note":
            return sink.note(received.finding);
          case "describe":
            return sink.describe(received.change);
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

/** The other end of `createThreadedSource`: a job that makes the source from the task, and sends what it feeds. */
export function createSourceJob<Task, Message, Result>(
  createSource: (
    task: Task,
    send: (message: Message) => void,
    channel: Pick<ThreadChannel<never>, "onRequest" | "signal">,
  ) => RunSource<Result> | Promise<RunSource<Result>>,
): Job<Task, SourceMessage<Message>, Result> {
  return async (task, channel) => {
    const channelSink = new ChannelSink(channel);
    const source = await createSource(task, (message) => channelSink.send(message), channel);
    channelSink.describe(source.description);
    if (source.members !== undefined) channelSink.begin({ members: source.members });
    try {
      return await source.feed(channelSink, channel.signal);
    } finally {
      channelSink.flush();
    }
  };
}

/** Events are sent when they have this weight together, or after this time. */
const maxBatchWeight = 64;
const flushDelayMillis = 50;

/** Sends events in batches. Everything else is sent after the events that came before it. */
class ChannelSink<Message> implements RunSink {
  readonly #channel: ThreadChannel<SourceMessage<Message>>;
  readonly #packer = new EventPacker();
  #timer: NodeJS.Timeout | undefined;

  constructor(channel: ThreadChannel<SourceMessage<Message>>) {
    this.#channel = channel;
  }

  begin(beginning: RunStart): void {
    this.#post({ kind: "begin", beginning });
  }

  take(event: TraceEvent): void {
    this.#packer.add(event);
    if (this.#packer.weight >= maxBatchWeight) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), flushDelayMillis);
  }

  note(finding: Finding<TraceEvent | number>): void {
    this.#post({ kind: "note", finding });
  }

  describe(change: Partial<RunDescription>): void {
    this.#post({ kind: "describe", change });
  }

  send(message: Message): void {
    this.#post({ kind: "message", message });
  }

  rest(): Promise<void> | undefined {
    return this.#channel.drain();
  }

  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#packer.weight > 0) this.#channel.send({ kind: "events", pack: this.#packer.take() });
  }

  #post(message: SourceMessage<Message>): void {
    this.flush();
    this.#channel.send(message);
  }
}
