import { randomInt } from "node:crypto";
import { createServer } from "node:net";
import { isListening } from "../taken-port.ts";
import { StartFailure } from "../wire.ts";

/**
 * Systems take the ports of outgoing connections from 32768 on. Such a connection could take a node's port
 * before the node listens there, or while it is down.
 */
const [firstPort, endPort] = [20_000, 32_768];
const maxTries = 500;

/** This process goes through the ports in turn, so two runs never get the same one. */
let latest = randomInt(firstPort, endPort);

/** A free port on which a node can listen later. */
export async function portForNode(): Promise<number> {
  for (let tries = 0; tries < maxTries; tries++) {
    latest = latest + 1 < endPort ? latest + 1 : firstPort;
    const port = latest;
    if (await isFree(port)) return port;
  }
  throw new StartFailure(
    `Raft Lab has found no free port between ${firstPort} and ${endPort}. Give your nodes an "address".`,
  );
}

async function isFree(port: number): Promise<boolean> {
  if ((await isListening("127.0.0.1", port)) || (await isListening("::1", port))) return false;
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.on("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
