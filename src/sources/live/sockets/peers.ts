import { getOrInsert } from "../../../platform/index.ts";
import type { Message, NodeId } from "../../../raft/index.ts";
import { PeerConnection, type PeerState } from "./peer-connection.ts";
import { MessageEncoder } from "./message-encoder.ts";
import type { LiveNodeEnvironment } from "../node-environment.ts";

/** A node's connections to all its peers, during one life of the node. */
export class Peers {
  readonly #self: NodeId;
  readonly #environment: LiveNodeEnvironment;
  readonly #connections = new Map<NodeId, PeerConnection>();
  readonly #encoder = new MessageEncoder();

  constructor(self: NodeId, environment: LiveNodeEnvironment) {
    this.#self = self;
    this.#environment = environment;
  }

  /** Tries to connect to every member of the cluster. */
  connect(): void {
    for (const { id } of this.#environment.members()) this.connectPeer(id);
  }

  /** Called when a peer has come up. Connects to it without delay. */
  connectPeer(peer: NodeId): void {
    if (peer === this.#self) return;
    const connection = getOrInsert(this.#connections, peer, () => this.#connectionTo(peer));
    connection.connect();
  }

  /** Called when a peer has been removed from the cluster and will not come back. */
  isGone(peer: NodeId): void {
    this.#connections.get(peer)?.close();
    this.#connections.delete(peer);
  }

  send(message: Message): void {
    const { network, portOf } = this.#environment;
    const connection = this.#connections.get(message.to);
    network.send(message, (frame) => {
      // After the peer has crashed, our socket may still look open. So we ask for its port, too.
      if (portOf(message.to) === null || connection === undefined) return "down";
      if (connection.send(frame)) return null;
      return connection.isFailing ? "disconnected" : "down";
    });
  }

  close(): void {
    for (const connection of this.#connections.values()) connection.close();
  }

  #connectionTo(peer: NodeId): PeerConnection {
    const { clock, network, portOf, token, cluster, cannotConnect } = this.#environment;
    let wasOpen = false;
    const onState = (state: PeerState): void => {
      // Messages in a socket that has closed do not arrive.
      if (wasOpen) clock.act(() => network.disconnected(this.#self, peer));
      wasOpen = state === "open";
    };
    const hello = { kind: "hello", node: this.#self, cluster } as const;
    const port = (): number | null => portOf(peer);
    const { encode } = this.#encoder;
    return new PeerConnection({
      port,
      token,
      hello,
      encode,
      onState,
      onSent: network.sent,
      onUnreachable: cannotConnect,
    });
  }
}
