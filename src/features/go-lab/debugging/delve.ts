import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import * as v from "valibot";
import { killGroupOnExit } from "../../../platform/node/index.ts";
import { withMacAdvice } from "./mac-advice.ts";

export interface DelveConfig {
  /** The path of the program `dlv`. */
  readonly path: string;
  readonly folder: string;
  /** The program that Delve launches inherits these, and writes to Delve's own output. */
  readonly environment: Readonly<Record<string, string>>;
  readonly onOutput: (text: string) => void;
}

const messageSchema = v.object({
  event: v.optional(v.string()),
  request_seq: v.optional(v.number()),
  success: v.optional(v.boolean()),
  message: v.optional(v.string(), ""),
  body: v.optional(v.unknown()),
});
const errorSchema = v.object({ error: v.object({ format: v.string() }) });
const stoppedSchema = v.object({
  reason: v.string(),
  threadId: v.optional(v.number(), 0),
  text: v.optional(v.string(), ""),
});

export type DelveStop = v.InferOutput<typeof stoppedSchema>;

/** Delve has this long to end its program and itself. */
const stopTimeoutMillis = 2000;

const gone = "Delve has ended.";

/**
 * One process `dlv dap`. Whoever reaches Delve can run any program, so it never listens: it connects to us,
 * and ends with that connection.
 */
export class Delve {
  readonly #socket: Socket;
  readonly #closed: Promise<unknown>;
  readonly #kill: () => void;
  readonly #waiting = new Map<number, (response: v.InferOutput<typeof messageSchema>) => void>();
  #onStop: ((stop: DelveStop | undefined) => void) | undefined;
  #unread: Buffer = Buffer.alloc(0);
  #seq = 0;

  static async start({ path, folder, environment, onOutput }: DelveConfig): Promise<Delve> {
    const server = createServer({ noDelay: true }).listen(0, "127.0.0.1");
    server.maxConnections = 1;
    try {
      await once(server, "listening");
      const { port } = v.parse(v.object({ port: v.number() }), server.address());
      const parameters = ["dap", `--client-addr=127.0.0.1:${port}`];
      const isWindows = process.platform === "win32";
      // With two pipes, the lines of the program could change their order.
      const [program, all] = isWindows
        ? [path, parameters]
        : ["/bin/sh", ["-c", 'exec "$0" "$@" 2>&1', path, ...parameters]];
      const child = spawn(program, all, {
        cwd: folder,
        // With DEBUGINFOD_URLS, Delve would download the symbols of the C library.
        env: { ...process.env, PWD: folder, ...environment, DEBUGINFOD_URLS: "" },
        stdio: ["ignore", "pipe", "pipe"],
        detached: !isWindows,
      });
      killGroupOnExit(child);
      for (const stream of [child.stdout, child.stderr]) {
        stream.setEncoding("utf8").on("data", onOutput);
      }
      const closed = once(child, "close").catch(() => {});
      const kill = () => void child.kill("SIGKILL");
      const connected = new Promise<Socket>((resolve) => server.once("connection", resolve));
      const silence = setTimeout(kill, 30 * stopTimeoutMillis);
      const socket = await Promise.race([connected, closed.then(() => undefined)]);
      clearTimeout(silence);
      if (socket === undefined) throw new Error(`Delve (${path}) did not start.`);
      return new Delve(socket, closed, kill);
    } finally {
      server.close();
    }
  }

  private constructor(socket: Socket, closed: Promise<unknown>, kill: () => void) {
    [this.#socket, this.#closed, this.#kill] = [socket, closed, kill];
    socket.on("data", (piece: Buffer) => {
      try {
        this.#read(piece);
      } catch {
        socket.destroy();
      }
    });
    socket.on("error", () => {});
    socket.on("close", () => {
      for (const resolve of this.#waiting.values()) resolve({ message: gone });
      this.#onStop?.(undefined);
    });
  }

  /** Returns the body of the response. If Delve refuses, the error has its words. */
  async request(command: string, parameters: object = {}): Promise<unknown> {
    if (!this.#socket.writable) throw new Error(gone);
    const seq = ++this.#seq;
    const text = JSON.stringify({ seq, type: "request", command, arguments: parameters });
    this.#socket.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
    const response = await new Promise<v.InferOutput<typeof messageSchema>>((resolve) => {
      this.#waiting.set(seq, resolve);
    });
    this.#waiting.delete(seq);
    if (response.success === true) return response.body;
    const error = v.is(errorSchema, response.body) ? response.body.error.format : response.message;
    throw new Error(command === "launch" ? withMacAdvice(error) : error);
  }

  /** Sends a request that lets the program run, and waits for its next stop. Undefined if it has ended. */
  async resume(command: "configurationDone" | "continue"): Promise<DelveStop | undefined> {
    const stop = new Promise<DelveStop | undefined>((resolve) => (this.#onStop = resolve));
    await this.request(command, { threadId: 1 });
    return stop;
  }

  /** `killProgram` is called if Delve does not end its program in time. */
  async close(killProgram: () => void): Promise<void> {
    this.#socket.end();
    const late = setTimeout(() => {
      killProgram();
      this.#kill();
    }, stopTimeoutMillis);
    await this.#closed;
    clearTimeout(late);
    this.#socket.destroy();
  }

  #read(piece: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, piece]);
    for (let blank; (blank = this.#unread.indexOf("\r\n\r\n")) !== -1;) {
      const begin = blank + 4;
      const end = begin + Number(this.#unread.toString("utf8", "Content-Length:".length, blank));
      if (end > this.#unread.length) return;
      const message = v.parse(messageSchema, JSON.parse(this.#unread.toString("utf8", begin, end)));
      this.#unread = this.#unread.subarray(end);
      if (message.event === "stopped") this.#onStop?.(v.parse(stoppedSchema, message.body));
      else if (message.event === "terminated") this.#onStop?.(undefined);
      else this.#waiting.get(message.request_seq ?? 0)?.(message);
    }
  }
}
