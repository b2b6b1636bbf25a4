import { once } from "node:events";
import { connect, createServer } from "node:net";
import { loopback } from "./sockets.ts";

/** The first port that we try, as in the lab. */
const firstPort = 8000;
const lastPort = 65_535;

/** The first `count` ports from 8000 on that are free now. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const free: number[] = [];
  for (let port = firstPort; free.length < count; port++) {
    if (port > lastPort) throw new Error(`fewer than ${count} ports are free`);
    if (await isFree(port)) free.push(port);
  }
  return free;
}

/** Whether the port is free. We try to listen on it, because the node will do the same. */
export async function isFree(port: number): Promise<boolean> {
  return (await canListenOn(port)) && !(await acceptsConnections(port));
}

async function canListenOn(port: number): Promise<boolean> {
  const server = createServer();
  try {
    server.listen({ host: loopback, port, exclusive: true });
    await once(server, "listening");
  } catch {
    return false;
  }
  server.close();
  await once(server, "close");
  return true;
}

/** A server on this computer accepts at once, but Windows may take seconds to refuse. */
const connectTimeoutMillis = 100;

/**
 * On macOS and Windows, we can listen on the loopback address although another server has the port on all
 * addresses. Our node would then get that server's callers.
 */
async function acceptsConnections(port: number): Promise<boolean> {
  const socket = connect({ host: loopback, port, timeout: connectTimeoutMillis });
  try {
    return await new Promise((resolve) => {
      socket.on("connect", () => resolve(true));
      socket.on("error", () => resolve(false));
      // In a busy process, the timer may fire before we have seen the connection. So wait one more turn.
      socket.on("timeout", () => setImmediate(() => resolve(false)));
    });
  } finally {
    socket.destroy();
  }
}
