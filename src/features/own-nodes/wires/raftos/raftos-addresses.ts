import { createSocket } from "node:dgram";
import { once } from "node:events";
import { placeholdersIn, type Setup } from "../../setup/index.ts";

export const raftosLoopback = "127.0.0.1";

/**
 * The address of each node: that of the setup, or a free port if the setup passes addresses to the nodes.
 * Otherwise it is empty, because the script has its own.
 */
export async function raftosAddresses({
  nodes,
  files,
}: Pick<Setup, "nodes" | "files">): Promise<readonly string[]> {
  const passesAddresses = nodes
    .flatMap(({ command, environment }) => [...command, ...Object.values(environment)])
    .concat(Object.values(files))
    .flatMap(placeholdersIn)
    .some((name) => ["port", "address", "peers", "all"].includes(name));
  const sockets = nodes.map(({ address }) =>
    address === undefined && passesAddresses ? createSocket("udp4") : undefined,
  );
  try {
    return await Promise.all(
      nodes.map(async ({ address }, node) => {
        if (address !== undefined) return `${address.host}:${address.port}`;
        const socket = sockets[node];
        if (socket === undefined) return "";
        await once(socket.bind(0, raftosLoopback), "listening");
        return `${raftosLoopback}:${socket.address().port}`;
      }),
    );
  } finally {
    for (const socket of sockets) socket?.close();
  }
}

/** The host as the receiver of a datagram sees it. raftos knows its peers by that spelling. */
export function hostAsSeen(host: string): string {
  return ["localhost", "0.0.0.0", ""].includes(host) ? raftosLoopback : host;
}
