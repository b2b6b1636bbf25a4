import type { NodeId } from "../raft/index.ts";
import type { Member } from "./cluster.ts";

/**
 * Chooses id, name and address for the next node of a cluster. `known` are all present and former members.
 * The new id and port are higher than theirs, so that nobody takes the new node for one that has left.
 */
export function nextMember(known: readonly Pick<Member, "id" | "address">[]): Member {
  const number = 1 + Math.max(0, ...known.map(({ id }) => numberIn(id)));
  const ports = known.map(({ address }) => portIn(address));
  const next = 1 + Math.max(7999, ...ports);
  const port = next <= maxPort ? next : highestFreePort(ports);
  return { id: `n${number}`, name: `node${number}`, address: `127.0.0.1:${port}` };
}

const maxPort = 65_535;

/** If the last port is used up, this is the highest port that no member has or has ever had. */
function highestFreePort(ports: readonly number[]): number {
  let port = maxPort;
  while (ports.includes(port)) port--;
  return port;
}

function numberIn(id: NodeId): number {
  const number = Number(id.slice(1));
  return Number.isSafeInteger(number) ? number : 0;
}

function portIn(address: string): number {
  const port = Number(address.slice(address.lastIndexOf(":") + 1));
  return Number.isSafeInteger(port) ? port : 0;
}
