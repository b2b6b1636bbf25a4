import type { RawData, WebSocket } from "ws";
import { unreachable } from "../../../raft/index.ts";
import {
  decodeFrame,
  encodeFrame,
  type MessageFrame,
  type OpeningFrame,
  type ResponseFrame,
  type SocketFrame,
} from "./frames.ts";
import { bufferLimit, flushAndClose, ignoreSocketError, sendText } from "./sockets.ts";

/** The frames that a node accepts. */
export type IncomingFrame = OpeningFrame | MessageFrame;

export interface ConnectionEvents {
  /** The first frame of a connection is its `opening`. */
  readonly onFrame: (connection: Connection, frame: IncomingFrame) => void;
  /**
   * Finds a message by the text as which a node of this process has sent it. Such a text needs no decoding.
   * Undefined if we do not know the text.
   */
  readonly sentAs?: (text: string) => MessageFrame | undefined;
  /** Called once for each connection from which a frame has come. */
  readonly onClose: (connection: Connection) => void;
}

/** A new connection must say within this time what it wants. */
const openingTimeoutMillis = 1000;

/** The close code for a connection that breaks the rules (RFC 6455, §7.4.1). */
const policyViolation = 1008;

/**
 * A connection to a node's server that has shown the right token. The other end is a peer or a client. A
 * peer sends messages and gets nothing back. A client sends requests and gets responses.
 */
export class Connection {
  readonly #socket: WebSocket;
  readonly #events: ConnectionEvents;
  #openingTimer: NodeJS.Timeout | undefined;
  #opening: OpeningFrame | undefined;
  /** True once we ignore all further frames. The socket may still be open then. */
  #ended = false;
  #abandoned = false;

  constructor(socket: WebSocket, events: ConnectionEvents) {
    this.#socket = socket;
    this.#events = events;
    socket.on("message", (data, isBinary) => this.#onMessage(data, isBinary));
    socket.on("close", () => this.#onSocketClose());
    socket.on("error", ignoreSocketError);
    this.#awaitOpening();
  }

  /** The first frame, which says whether a peer or a client has connected; undefined until it comes. */
  get opening(): OpeningFrame | undefined {
    return this.#opening;
  }

  /** Sends a response. False if that is impossible because the client is gone or does not read. */
  send(frame: ResponseFrame): boolean {
    const socket = this.#socket;
    if (this.#ended || socket.readyState !== socket.OPEN) return false;
    if (socket.bufferedAmount > bufferLimit) {
      // The client would wait for this response for ever. If we close the connection, it notices.
      socket.terminate();
      return false;
    }
    sendText(socket, encodeFrame(frame));
    return true;
  }

  /** Ends the connection because the other end breaks the rules. */
  refuse(): void {
    this.#ended = true;
    this.#socket.close(policyViolation);
  }

  /** Ends the connection at once, without a call of `onClose`. */
  abandon(): void {
    this.#ended = true;
    this.#abandoned = true;
    clearTimeout(this.#openingTimer);
    flushAndClose(this.#socket);
  }

  #awaitOpening(): void {
    const due = performance.now() + openingTimeoutMillis;
    this.#openingTimer = setTimeout(() => {
      // If this timer is late, our process was stopped for a while. A frame that came in time may still be
      // unread, so we wait once more.
      if (performance.now() > due + openingTimeoutMillis / 4) this.#awaitOpening();
      else this.#socket.terminate();
    }, openingTimeoutMillis);
  }

  #onMessage(data: RawData, isBinary: boolean): void {
    // A socket still delivers frames that it had read before it was closed.
    if (this.#ended) return;
    const frame = Buffer.isBuffer(data) && !isBinary ? this.#decode(data.toString()) : undefined;
    if (frame === undefined || !this.#isAllowedFrame(frame)) return this.refuse();
    if (frame.kind !== "message" && this.#opening === undefined) {
      this.#opening = frame;
      clearTimeout(this.#openingTimer);
    }
    this.#events.onFrame(this, frame);
  }

  #decode(text: string): SocketFrame | undefined {
    return this.#events.sentAs?.(text) ?? decodeFrame(text);
  }

  #isAllowedFrame(frame: SocketFrame): frame is IncomingFrame {
    const opening = this.#opening;
    switch (frame.kind) {
      case "hello":
        return opening === undefined;
      case "request":
      case "read":
        return opening?.kind !== "hello";
      case "message":
        return opening?.kind === "hello" && frame.message.from === opening.node;
      case "answer":
        return false;
      default:
        return unreachable(frame);
    }
  }

  #onSocketClose(): void {
    this.#ended = true;
    clearTimeout(this.#openingTimer);
    if (this.#opening !== undefined && !this.#abandoned) this.#events.onClose(this);
  }
}
