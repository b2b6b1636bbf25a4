import { Agent } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocket } from "ws";
import { frameLimit } from "./frames.ts";

// What both ends of a socket must agree on. A web page in a browser can reach the loopback address, too. So
// the other end must name our exact address as its Host, and must know the token.

export const loopback = "127.0.0.1";

/**
 * The name of our subprotocol. The other end also offers the token as a second subprotocol. The token must
 * not be in the URL, because URLs get logged.
 */
export const protocol = "raftlab.v1";

const tokenPrefix = "t.";

/**
 * Limits for what the other end may send. Compression is off, because a few compressed bytes could
 * become very many.
 */
export const socketLimits = {
  maxPayload: frameLimit,
  maxFragments: 64,
  maxBufferedChunks: 4096,
  perMessageDeflate: false,
  closeTimeout: 1000,
};

/** The maximum number of bytes that may wait for the other end if it does not read. */
export const bufferLimit = 1024 * 1024;

/** Starts to connect to the node at this port. */
export function dial(port: number, token: string): WebSocket {
  const websocket = new WebSocket(`ws://${loopback}:${port}`, [protocol, tokenPrefix + token], {
    ...socketLimits,
    handshakeTimeout: 1000,
    // Otherwise VS Code uses Node's global agent, which NODE_USE_ENV_PROXY sends through a proxy, with our token.
    agent: new Agent(),
    // A mask protects proxies from scripts in a browser (RFC 6455, §10.3), and we use no proxy. The mask
    // stays zero, so neither end has to change every byte.
    generateMask() {},
    // By default the Host header omits port 80; we always need the port.
    headers: { host: loopbackHostFor(port) },
  });
  websocket.on("upgrade", ({ socket }) => setUnderlyingStream(websocket, socket));
  return websocket;
}

const streams = new WeakMap<WebSocket, Duplex>();

/** Tells `sendText` which stream carries the frames of this WebSocket. */
export function setUnderlyingStream(websocket: WebSocket, stream: Duplex): void {
  streams.set(websocket, stream);
}

/**
 * Sends a text. All texts that our code sends without a pause leave in one write: with many responses under
 * way, a write for each would take a tenth of the time.
 */
export function sendText(websocket: WebSocket, text: string): void {
  const stream = streams.get(websocket);
  if (stream?.writableCorked === 0) {
    stream.cork();
    process.nextTick(() => stream.uncork());
  }
  websocket.send(text);
}

/** Sends what `sendText` has gathered, and closes the connection at once. */
export function flushAndClose(websocket: WebSocket): void {
  streams.get(websocket)?.uncork();
  websocket.terminate();
}

export function loopbackHostFor(port: number): string {
  return `${loopback}:${port}`;
}

/** The token in the subprotocols that the other end has offered; undefined if they are not ours. */
export function offeredToken(header: string | undefined): string | undefined {
  const [first, second, ...others] = (header ?? "").split(",").map((name) => name.trim());
  if (first !== protocol || others.length > 0) return undefined;
  return second?.startsWith(tokenPrefix) === true ? second.slice(tokenPrefix.length) : undefined;
}

/** Ignores an error of a socket. The socket closes after each error, and we react to that. */
export function ignoreSocketError(): void {}
