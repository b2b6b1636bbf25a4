import { createServer, type Server } from "node:net";
import { hasErrorCode } from "../../../../platform/node/index.ts";
import { portForNode } from "../../setup/index.ts";
import { isListening, takenPortText } from "../../taken-port.ts";
import { StartFailure } from "../../wire.ts";

/** A port on which a node listens. The wire connects to nothing else. */
export interface ListeningPort {
  readonly node: number;
  /** As the setup spells it. */
  readonly host: string;
  readonly port: number;
}

/** The spellings of this computer that mean the same node. */
export const localHosts = ["", "localhost", "127.0.0.1", "0.0.0.0", "::", "::1"];

/** A host without the brackets of IPv6, in small letters. */
export function bareHost(host: string): string {
  return (host.startsWith("[") ? host.slice(1, -1) : host).toLowerCase();
}

/** True for 127.0.0.2 and the like. Such a host is no other spelling of localhost. */
export function isDistinctLoopback(host: string): boolean {
  return host !== "127.0.0.1" && /^127\.\d{1,3}\.\d{1,3}\.\d{1,3}$/.test(host);
}

/** The endpoint that `host:port` means, if it is one of these. */
export function listeningPortAt(
  endpoints: readonly ListeningPort[],
  address: string,
): ListeningPort | undefined {
  const colon = address.lastIndexOf(":");
  if (colon === -1) return undefined;
  const host = bareHost(address.slice(0, colon));
  const onPort = endpoints.filter(({ port }) => String(port) === address.slice(colon + 1));
  return (
    onPort.find((endpoint) => bareHost(endpoint.host) === host) ??
    onPort.find((endpoint) => localHosts.includes(host) && !isDistinctLoopback(endpoint.host))
  );
}

/** The addresses of loopback on which a node with this host may listen, the likelier one first. */
function loopbacksOf(host: string): readonly string[] {
  if (isDistinctLoopback(host)) return [host];
  return host.includes(":") ? ["::1", "127.0.0.1"] : ["127.0.0.1", "::1"];
}

/** The address of loopback on which the endpoint accepts a connection now, if there is one. */
export async function listeningHost({
  host,
  port,
}: Omit<ListeningPort, "node">): Promise<string | undefined> {
  for (const loopback of loopbacksOf(host)) {
    if (await isListening(loopback, port)) return loopback;
  }
  return undefined;
}

/** Starts to listen, and returns the port. Port 0 asks for a free one. */
export function listenOn(server: Server, host: string, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.on("error", reject);
    server.listen(port, host, () => {
      const address = server.address();
      resolve(typeof address === "object" && address !== null ? address.port : port);
    });
  });
}

export function stopListening(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}

/**
 * Holds the nodes' ports while the wire opens its own, so that it takes none of them. It also finds a port
 * that another program has: gRPC would share that port without a word, and we would call a stranger.
 */
export class PortReservations {
  readonly #servers: Server[] = [];

  /** Returns the port, which is a free one if `wanted` is 0. */
  async hold(host: string, wanted: number, id: string): Promise<number> {
    const port = wanted === 0 ? await portForNode() : wanted;
    if (wanted !== 0 && (await listeningHost({ host, port })) !== undefined)
      throw new StartFailure(takenPortText(port, id));
    for (const loopback of wanted === 0 ? ["127.0.0.1"] : loopbacksOf(host)) {
      const server = createServer((socket) => socket.destroy());
      this.#servers.push(server);
      try {
        await listenOn(server, loopback, port);
      } catch (error) {
        // Any other error is left to the node. For example, this computer may have no IPv6.
        if (!hasErrorCode(error, "EADDRINUSE")) continue;
        throw new StartFailure(takenPortText(port, id));
      }
    }
    return port;
  }

  async release(): Promise<void> {
    await Promise.all(this.#servers.splice(0).map(stopListening));
  }
}
