import {
  constants,
  type ClientHttp2Stream,
  type Http2Stream,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import { unescape } from "node:querystring";
import type { MessageId } from "../../../../trace/index.ts";
import { messageBytesLimit } from "../../wire.ts";
import { GrpcFrameSplitter, messageInFrame } from "./grpc-frames.ts";
import type { GrpcMethod, GrpcMethods } from "./grpc-methods.ts";
import {
  passToRouter,
  repeatedRequestTimeoutMillis,
  warnOfFailure,
  warnOfSize,
  type CallDirection,
  type CallRoute,
} from "./route.ts";
import { OrderedSendQueue } from "./stream-order.ts";

const statuses = { ok: "0", cancelled: "1", late: "4", tooLarge: "8", unavailable: "14" } as const;
const millisPerUnit: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 1e-3,
  n: 1e-6,
};

/** Carries one call of gRPC. Each of its messages goes through the router, also those of a stream. */
export async function proxyGrpcCall(
  route: CallRoute,
  methods: GrpcMethods,
  caller: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
): Promise<void> {
  // An error also closes the stream, and the call ends then.
  caller.on("error", () => {});
  const call = new GrpcCall(route, methods, caller, headers);
  await route.callees.look(route.to);
  call.start();
}

class GrpcCall {
  readonly #route: CallRoute;
  readonly #methods: GrpcMethods;
  readonly #caller: ServerHttp2Stream;
  readonly #headers: IncomingHttpHeaders;
  readonly #name: string;
  readonly #method: GrpcMethod | undefined;
  readonly #deadline: number;
  #callee: ClientHttp2Stream | undefined;
  #trailers: OutgoingHttpHeaders = {};
  #requests = 0;
  #requestId: MessageId | undefined;
  #isFinished = false;

  constructor(
    route: CallRoute,
    methods: GrpcMethods,
    caller: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
  ) {
    const path = headers[":path"] ?? "";
    const timeout = String(headers["grpc-timeout"]);
    const millis = Number(timeout.slice(0, -1)) * (millisPerUnit[timeout.slice(-1)] ?? Number.NaN);
    this.#route = route;
    this.#methods = methods;
    this.#caller = caller;
    this.#headers = headers;
    this.#name = path.slice(path.lastIndexOf("/") + 1).slice(0, 100);
    this.#method = methods.at(path);
    this.#deadline = performance.now() + (Number.isNaN(millis) ? Infinity : millis);
  }

  start(): void {
    this.#caller.on("close", () => this.#callee?.close(constants.NGHTTP2_CANCEL));
    if (this.#method?.streamsRequests === true && this.#open() === undefined) return;
    this.#relay("request", this.#caller, {
      write: (frame) => this.#open()?.write(frame),
      end: () => this.#open()?.end(),
    });
  }

  get #isOver(): boolean {
    return this.#isFinished || this.#caller.closed || this.#caller.destroyed;
  }

  /** The call to the receiver, which begins with the first use. Undefined if the call has ended. */
  #open(): ClientHttp2Stream | undefined {
    if (this.#isOver) return undefined;
    if (this.#callee !== undefined) return this.#callee.writable ? this.#callee : undefined;
    const left = Math.ceil(this.#deadline - performance.now());
    if (left <= 0) {
      this.#fail(statuses.late, "Deadline Exceeded");
      return undefined;
    }
    try {
      // The header has eight digits at most. A longer time goes on as it came.
      const headers = { ...this.#headers, ...(left < 1e8 && { "grpc-timeout": `${left}m` }) };
      this.#callee = this.#route.callees.sessionTo(this.#route.to)?.request(headers);
    } catch {
      // The connection is closing, or the headers are not valid.
    }
    if (this.#callee === undefined) this.#fail();
    else this.#awaitReplies(this.#callee);
    return this.#callee;
  }

  #awaitReplies(callee: ClientHttp2Stream): void {
    callee.on("error", () => {});
    callee.on("response", (headers) => {
      // A call that fails at once has its status in the headers.
      if ("grpc-status" in headers) this.#trailers = withoutStatusOfHttp(headers);
      // A caller may wait for this metadata before it sends a message.
      else if (!this.#isOver) this.#caller.respond(headers, { waitForTrailers: true });
    });
    callee.on("trailers", (trailers: IncomingHttpHeaders) => (this.#trailers = trailers));
    callee.on("close", () => {
      if (!("grpc-status" in this.#trailers)) this.#fail();
    });
    this.#relay("reply", callee, {
      write: (frame) => this.#caller.write(frame),
      end: () => this.#endAsCallee(),
    });
  }

  /** Passes each message of one direction to the router. A lost message ends the call, as a broken connection would. */
  #relay(
    direction: CallDirection,
    source: Http2Stream,
    sink: { write(frame: Buffer): void; end(): void },
  ): void {
    const frames = new GrpcFrameSplitter();
    const order = new OrderedSendQueue();
    const inTurn = (send: () => void) => order.add(() => (this.#isOver ? undefined : send()));
    let reading = Promise.resolve();
    source.on("data", (chunk: Buffer) => {
      if (this.#isOver) return;
      const complete = frames.take(chunk);
      if (complete === undefined) {
        warnOfSize(this.#route, direction, this.#name);
        this.#fail(statuses.tooLarge, "The message is too large for Raft Lab.");
      }
      for (const frame of complete ?? []) {
        const release = inTurn(() => sink.write(frame));
        reading = reading.then(() => this.#pass(direction, frame, release));
      }
    });
    source.on("end", () => inTurn(() => sink.end())());
  }

  async #pass(direction: CallDirection, frame: Buffer, release: () => void): Promise<void> {
    const values = this.#read(direction, await messageInFrame(frame));
    if (direction === "request") this.#requests++;
    // In a stream of requests nobody can tell which request a reply answers.
    const isTied = this.#requests === 1 && this.#method?.streamsRequests !== true;
    passToRouter(this.#route, direction, {
      name: this.#name,
      values,
      bytes: frame.length,
      replyTo: direction === "reply" && isTied ? this.#requestId : undefined,
      deliver: (id) => {
        const receiver = direction === "request" ? this.#open() : this.#caller;
        if (receiver === undefined || this.#isOver) return false;
        // The receiver has stopped reading a stream. We would keep all that follows.
        if (receiver.writableLength > 2 * messageBytesLimit) {
          this.#fail();
          return false;
        }
        if (direction === "request") this.#requestId = id;
        release();
        return true;
      },
      lose: () => this.#fail(),
      repeat: direction === "request" && isTied ? () => this.#repeat(frame) : undefined,
    });
  }

  /** Makes the call once more, and drops its reply. */
  #repeat(frame: Buffer): boolean {
    try {
      const headers = { ...this.#headers, "grpc-timeout": `${repeatedRequestTimeoutMillis}m` };
      const callee = this.#route.callees.sessionTo(this.#route.to)?.request(headers);
      callee?.on("error", () => {});
      callee?.resume().end(frame);
      return callee !== undefined;
    } catch {
      // The connection is closing.
      return false;
    }
  }

  #read(direction: CallDirection, message: Buffer | undefined): unknown {
    const values = message && this.#method?.[direction].decode(message);
    if (values !== undefined) return values;
    const why =
      this.#method === undefined
        ? this.#methods.whyUnknown(this.#headers[":path"] ?? "")
        : `A ${direction} does not match ${this.#method.file}, or has an unknown compression.`;
    this.#route.router.warn(
      null,
      `unread ${this.#name}`,
      `The calls of ${this.#name} are forwarded, but Raft Lab cannot read them. ${why}`,
    );
    return {};
  }

  #endAsCallee(): void {
    const status = this.#trailers["grpc-status"];
    if (status === undefined) {
      this.#fail();
      return;
    }
    const expected: readonly unknown[] = Object.values(statuses);
    if (!expected.includes(status)) {
      const text = unescape(String(this.#trailers["grpc-message"] ?? ""));
      warnOfFailure(this.#route, this.#name, `the gRPC status ${String(status)}: “${text}”`);
    }
    this.#finish(this.#trailers);
  }

  #fail(status: string = statuses.unavailable, text = "The node cannot be reached."): void {
    this.#finish({ "grpc-status": status, "grpc-message": text });
  }

  #finish(trailers: OutgoingHttpHeaders): void {
    if (this.#isOver) return;
    this.#isFinished = true;
    const caller = this.#caller;
    if (caller.headersSent) {
      caller.once("wantTrailers", () => caller.sendTrailers(trailers));
      caller.end();
    } else {
      const headers = { ":status": 200, "content-type": "application/grpc", ...trailers };
      caller.respond(headers, { endStream: true });
    }
    caller.resume();
    this.#callee?.close(constants.NGHTTP2_CANCEL);
  }
}

function withoutStatusOfHttp(headers: IncomingHttpHeaders): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => name !== ":status"));
}
