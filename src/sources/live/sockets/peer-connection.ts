import { WebSocket } from "ws";
import { encodeFrame, frameLimit, type HelloFrame, type MessageFrame } from "./frames.ts";
import { bufferLimit, dial } from "./sockets.ts";

export interface PeerOptions {
  /** The port of the peer; null while the peer is down. We ask for it before each attempt to connect. */
  readonly port: () => number | null;
  readonly token: string;
  /** The first frame on every connection. */
  readonly hello: HelloFrame;
  /** Takes the place of `encodeFrame` for messages. */
  readonly encode?: (frame: MessageFrame) => string;
  readonly onState?: (state: PeerState) => void;
  /** Called if the peer is up, but many attempts in a row have failed. The attempts go on. */
  readonly onUnreachable?: (error: Error) => void;
  /** Called with the text of each frame that we have sent. */
  readonly onSent?: (frame: MessageFrame, text: string) => void;
}

export type PeerState = State["kind"];

type State =
  /** The peer was down when we last looked. We look again only when `connect` or `send` is called. */
  | { readonly kind: "idle" }
  | { readonly kind: "connecting"; readonly socket: WebSocket }
  | { readonly kind: "open"; readonly socket: WebSocket; readonly since: number }
  /** The last connection has ended, and we wait before the next attempt. */
  | { readonly kind: "waiting"; readonly timer: NodeJS.Timeout }
  | { readonly kind: "closed" };

/** The pause before the next attempt to connect. It doubles each time, until a connection lasts. */
const backoffMillis = { first: 20, max: 500 };
/** These attempts take at least 1.6 s. A peer that goes down meanwhile ends the count. */
const maxQuietFailures = 8;

/**
 * The connection on which one node sends messages to another. The other node answers on a connection
 * of its own.
 *
 * If we cannot send a message now, it is lost. We do not keep it for later, because Raft repeats lost
 * messages, and a message from before a crash must not go out after the crash. So `send` tells whether a
 * message is lost.
 */
export class PeerConnection {
  readonly #options: PeerOptions;
  #state: State = { kind: "idle" };
  #reconnectDelayMillis = backoffMillis.first;
  /** How many attempts have failed since the peer was last connected or down. */
  #failures = 0;

  constructor(options: PeerOptions) {
    this.#options = options;
  }

  get state(): PeerState {
    return this.#state.kind;
  }

  /** Whether the last attempt to connect has failed although the peer was up. */
  get isFailing(): boolean {
    return this.#failures > 0;
  }

  /** Tries to connect at once, for example because the peer has just come up. */
  connect(): void {
    const state = this.#state;
    if (state.kind !== "idle" && state.kind !== "waiting") return;
    if (state.kind === "waiting") clearTimeout(state.timer);
    this.#reconnectDelayMillis = backoffMillis.first;
    this.#dial();
  }

  /**
   * Sends a frame. False if there is no open connection; the frame is lost then. After true it may still
   * get lost, if the connection breaks before it arrives. Only the peer knows that.
   */
  send(frame: MessageFrame): boolean {
    const state = this.#state;
    if (state.kind === "idle") this.#dial();
    if (state.kind !== "open") return false;
    const { socket } = state;
    if (socket.readyState !== WebSocket.OPEN || socket.bufferedAmount > bufferLimit) return false;
    const text = (this.#options.encode ?? encodeFrame)(frame);
    // The peer would close the connection because of this long frame, and close it again each time Raft
    // repeats the message.
    if (Buffer.byteLength(text) > frameLimit) return false;
    // Not by `send`, which waits for the end of the turn: the message should leave before our node begins to
    // save.
    socket.send(text);
    this.#options.onSent?.(frame, text);
    return true;
  }

  /** Closes the connection at once and for good. */
  close(): void {
    const state = this.#state;
    this.#setState({ kind: "closed" });
    if (state.kind === "waiting") clearTimeout(state.timer);
    if (state.kind === "connecting" || state.kind === "open") state.socket.terminate();
  }

  #dial(): void {
    const { port: portNow, token } = this.#options;
    const port = portNow();
    if (port === null) return this.#setState({ kind: "idle" });
    const socket = dial(port, token);
    socket.on("open", () => this.#onOpen(socket));
    socket.on("close", () => this.#onClose(socket));
    socket.on("error", (error) => this.#onError(socket, error));
    this.#setState({ kind: "connecting", socket });
  }

  #onOpen(socket: WebSocket): void {
    if (!this.#isCurrent(socket)) return;
    socket.send(encodeFrame(this.#options.hello));
    this.#setState({ kind: "open", socket, since: performance.now() });
  }

  /** The socket closes after each error, and `#onClose` then plans the next attempt. */
  #onError(socket: WebSocket, error: Error): void {
    if (!this.#isCurrent(socket) || this.#state.kind !== "connecting") return;
    if (++this.#failures === maxQuietFailures) this.#options.onUnreachable?.(error);
  }

  #onClose(socket: WebSocket): void {
    const state = this.#state;
    if (!this.#isCurrent(socket)) return;
    const lasted = state.kind === "open" && performance.now() - state.since > backoffMillis.max;
    if (lasted) this.#reconnectDelayMillis = backoffMillis.first;
    const timer = setTimeout(() => this.#dial(), this.#reconnectDelayMillis);
    this.#reconnectDelayMillis = Math.min(this.#reconnectDelayMillis * 2, backoffMillis.max);
    this.#setState({ kind: "waiting", timer });
  }

  /** Whether this socket is still ours. We ignore the events of an old socket. */
  #isCurrent(socket: WebSocket): boolean {
    return "socket" in this.#state && this.#state.socket === socket;
  }

  #setState(state: State): void {
    const hasChanged = this.#state.kind !== state.kind;
    this.#state = state;
    if (state.kind === "open" || state.kind === "idle") this.#failures = 0;
    if (hasChanged) this.#options.onState?.(state.kind);
  }
}
