import type { NodeNumber } from "../../message-checks/index.ts";

/**
 * The tester's network. Each node sends through ends, and each end leads to one node. This class knows
 * which node sends through which end, and which nodes run.
 */
export class NetworkTopology {
  readonly #ends = new Map<string, End>();
  /** The ends that were connected last and do not belong to a node yet. */
  #fresh: string[] = [];
  readonly #current = new Map<string, string>();
  readonly #alive = new Set<NodeNumber>();

  connect(name: string, server: string): void {
    this.#ends.set(name, { from: undefined, to: parseServerNumber(server), isOn: false });
    this.#fresh.push(name);
  }

  /** From now on, the node sends through these ends and no others. */
  own(node: NodeNumber, names: readonly string[]): void {
    for (const name of names) {
      const end = this.#ends.get(name);
      if (end?.to === undefined) continue;
      end.from = node;
      this.#current.set(`${node} ${end.to}`, name);
    }
    this.#fresh = this.#fresh.filter((name) => !names.includes(name));
  }

  /**
   * Gives the new ends to a node. Before the tester adds a server, it connects one end to each server, so
   * their number is the size of the cluster.
   */
  ownFresh(node: NodeNumber): number {
    const targets = new Set<NodeNumber | undefined>();
    const names = this.#fresh.toReversed().filter((name) => {
      const to = this.#ends.get(name)?.to;
      const isFirst = !targets.has(to);
      targets.add(to);
      return isFirst;
    });
    this.own(node, names);
    this.#fresh = [];
    return names.length;
  }

  /** Switches an end on or off. If this cuts or heals a link between two nodes, returns the link. */
  enable(name: string, isOn: boolean): { from: NodeNumber; to: NodeNumber } | undefined {
    const end = this.#ends.get(name);
    if (end === undefined || end.isOn === isOn) return undefined;
    end.isOn = isOn;
    const { from, to } = end;
    if (from === undefined || to === undefined || from === to) return undefined;
    return this.#isCurrent(name, from, to) ? { from, to } : undefined;
  }

  add(node: NodeNumber): void {
    this.#alive.add(node);
  }

  remove(node: NodeNumber): void {
    this.#alive.delete(node);
  }

  /** The two nodes that an end connects; undefined if the end is not known. */
  route(name: string): Route | undefined {
    const end = this.#ends.get(name);
    if (end?.from === undefined || end.to === undefined) return undefined;
    const { from, to, isOn } = end;
    const barrier = isOn ? (this.#alive.has(to) ? null : "down") : "cut";
    return { from, to, barrier, isOfEarlierLife: !this.#isCurrent(name, from, to) };
  }

  #isCurrent(name: string, from: NodeNumber, to: NodeNumber): boolean {
    return this.#current.get(`${from} ${to}`) === name;
  }
}

interface End {
  from: NodeNumber | undefined;
  readonly to: NodeNumber | undefined;
  isOn: boolean;
}

export interface Route {
  readonly from: NodeNumber;
  readonly to: NodeNumber;
  readonly barrier: "cut" | "down" | null;
  /** The sender has restarted since, and has got other ends. */
  readonly isOfEarlierLife: boolean;
}

/** The node's number in the name of a server. The name is this number or ends with it, as in `server-0-2`. */
export function parseServerNumber(server: string): NodeNumber | undefined {
  const number = Number(server.slice(server.lastIndexOf("-") + 1) || Number.NaN);
  return Number.isInteger(number) ? number : undefined;
}
