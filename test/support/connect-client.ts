import { once } from "node:events";
import type { RawData, WebSocket } from "ws";
import type { ClientSession } from "../../src/cluster/index.ts";
import type { ActionId } from "../../src/trace/index.ts";
import {
  decodeFrame,
  encodeFrame,
  type ClientFrame,
  type ResponseFrame,
} from "../../src/sources/live/sockets/frames.ts";
import { dial, sendText } from "../../src/sources/live/sockets/sockets.ts";

export interface ClientOptions {
  readonly port: number;
  readonly token: string;
}

/** A client of one node. It may run in another process than the node. */
export interface Client {
  /**
   * Asks the node to store a command, and resolves with its response. Rejects if the connection breaks first.
   * Then we do not know whether the command was or will be committed.
   */
  request(id: ActionId, command: string, session?: ClientSession): Promise<ClientResponse>;
  /** Reads the value of a name, or all values if `name` is null. Rejects as `request` does. */
  read(id: ActionId, name: string | null): Promise<ClientResponse>;
  close(): void;
}

/** The response to a client, with the leader's port if the node knows it. */
export type ClientResponse = Pick<ResponseFrame, "answer" | "leaderPort">;

/** Connects to a node. Rejects if no node listens on the port, or if the node does not accept our token. */
export async function connectClient(options: ClientOptions): Promise<Client> {
  const client = new SocketClient(options);
  await client.connect();
  return client;
}

interface Waiting {
  readonly answer: (response: ClientResponse) => void;
  readonly fail: (error: Error) => void;
}

class SocketClient implements Client {
  readonly #options: ClientOptions;
  readonly #waiting = new Map<ActionId, Waiting>();
  #socket: Promise<WebSocket> | undefined;
  #closed = false;

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /**
   * Connects, unless the client is connected already. A node closes a connection on which no request comes
   * for a while, so the client may have to connect again.
   */
  connect(): Promise<WebSocket> {
    if (this.#closed) return Promise.reject(new Error("the client is closed"));
    this.#socket ??= this.#dial();
    return this.#socket;
  }

  request(id: ActionId, command: string, session?: ClientSession): Promise<ClientResponse> {
    const request = { kind: "request", id, command } as const;
    return this.#ask(session === undefined ? request : { ...request, session });
  }

  read(id: ActionId, name: string | null): Promise<ClientResponse> {
    return this.#ask({ kind: "read", id, name });
  }

  async #ask(frame: ClientFrame): Promise<ClientResponse> {
    const { id } = frame;
    let socket = await this.connect();
    if (socket.readyState !== socket.OPEN) {
      await once(socket, "close");
      socket = await this.connect();
    }
    if (this.#waiting.has(id)) throw new Error(`a request called ${id} is under way`);
    const answered = new Promise<ClientResponse>((answer, fail) => {
      this.#waiting.set(id, { answer, fail });
    });
    sendText(socket, encodeFrame(frame));
    return await answered;
  }

  close(): void {
    this.#closed = true;
    void this.#socket?.then(
      (socket) => socket.terminate(),
      () => {}, // The socket never opened, and the callers that wait for it get the error.
    );
  }

  #dial(): Promise<WebSocket> {
    const { port, token } = this.#options;
    const socket = dial(port, token);
    socket.on("message", (data) => this.#take(socket, data));
    return new Promise((opened, fail) => {
      socket.on("open", () => opened(socket));
      socket.on("error", fail);
      socket.on("close", () => this.#lost());
    });
  }

  #take(socket: WebSocket, data: RawData): void {
    const frame = Buffer.isBuffer(data) ? decodeFrame(data) : undefined;
    if (frame?.kind !== "answer") return socket.terminate();
    this.#waiting.get(frame.id)?.answer(frame);
    this.#waiting.delete(frame.id);
  }

  #lost(): void {
    this.#socket = undefined;
    for (const [id, { fail }] of this.#waiting) {
      fail(new Error(`the connection broke before ${id} was answered`));
    }
    this.#waiting.clear();
  }
}
