import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { rm, writeFile } from "node:fs/promises";
import { createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { errorText, makeTemporaryFolder } from "../../../../platform/node/index.ts";
import { LineSplitter } from "../../processes/index.ts";
import { setupName, type Setup } from "../../setup/index.ts";
import {
  displayNameOfNodeId,
  messageBytesLimit,
  StartFailure,
  type Wire,
  type WireNode,
  type WireRouter,
} from "../../wire.ts";
import { quotedStartOf } from "../json/index.ts";
import { explainRaftosError, pythonAdvice } from "./python-version.ts";
import { hostAsSeen, raftosAddresses, raftosLoopback } from "./raftos-addresses.ts";
import { parseShimGreeting, parseShimSendMessage } from "./shim-lines.ts";
import { shimText } from "./shim-text.ts";

/**
 * The library raftos. `sitecustomize.py` sends each message to our port before raftos would encrypt it.
 *
 * This wire has no client. raftos has no protocol for clients, and a leader waits for only one write at a
 * time: a write of ours would make a write of the student's program hang.
 */
export async function openRaftosWire(
  setup: Pick<Setup, "nodes" | "files">,
  router: WireRouter,
): Promise<Wire> {
  const server = createServer({ noDelay: true });
  let folder: string | undefined;
  try {
    folder = await makeTemporaryFolder("shim");
    await writeFile(join(folder, "sitecustomize.py"), await shimText());
    await once(server.listen(0, raftosLoopback), "listening");
    const addresses = await raftosAddresses(setup);
    const ids = setup.nodes.map(({ id }, index) => id ?? `node${index + 1}`);
    return new RaftosWire({ ids, addresses, server, folder }, router);
  } catch (error) {
    server.close();
    if (folder !== undefined) await remove(folder);
    throw new StartFailure(`Raft Lab could not prepare its shim for raftos: ${errorText(error)}`);
  }
}

function remove(folder: string): Promise<void> {
  return rm(folder, { recursive: true, force: true, maxRetries: 5 }).catch(() => {});
}

interface Prepared {
  readonly ids: readonly string[];
  readonly addresses: readonly string[];
  readonly server: Server;
  /** It holds the shim. */
  readonly folder: string;
}

interface Shim {
  readonly node: number;
  readonly id: string;
  /** Only the node's process knows it. */
  readonly token: string;
  isRunning: boolean;
  link?: Socket | undefined;
  /** Where the node has registered. It is kept after a crash, because the others go on sending there. */
  address?: { readonly host: string; readonly port: number };
}

/** A node with more unread messages than this is busy or hangs, and loses the next ones as with UDP. */
const unreadBytesLimit = 1024 * 1024;

class RaftosWire implements Wire {
  readonly nodes: readonly WireNode[];
  readonly silenceAdvice = `A node must call raftos.register with the addresses of the others, and keep its event loop running. Python must read PYTHONPATH, so start it without -E, -I and -S. ${pythonAdvice}`;
  readonly isScripted = true;
  readonly explain = explainRaftosError;
  readonly #prepared: Prepared;
  readonly #router: WireRouter;
  readonly #shims: readonly Shim[];
  readonly #connections = new Set<Socket>();

  constructor(prepared: Prepared, router: WireRouter) {
    const { ids, addresses, server, folder } = prepared;
    this.#prepared = prepared;
    this.#router = router;
    this.#shims = ids.map((id, node) => ({ node, id, token: randomUUID(), isRunning: false }));
    const listening = server.address();
    this.nodes = this.#shims.map(({ node, id, token }) => ({
      id,
      address: addresses[node] ?? "",
      reaches: addresses,
      environment: {
        PYTHONPATH: folder,
        RAFT_LAB_ROUTER_PORT: String(typeof listening === "object" ? listening?.port : ""),
        RAFT_LAB_NODE_TOKEN: token,
      },
    }));
    server.on("connection", (socket) => this.#accept(socket));
    server.on("error", (error) => {
      router.warn(null, "port", `The port for raftos has failed: ${errorText(error)}`);
    });
  }

  addressOf(node: number): string | undefined {
    const address = this.#shims[node]?.address;
    return address && `${address.host}:${address.port}`;
  }

  started(node: number): void {
    const shim = this.#shims[node];
    if (shim !== undefined) shim.isRunning = true;
  }

  ended(node: number): void {
    const shim = this.#shims[node];
    if (shim === undefined) return;
    shim.isRunning = false;
    shim.link?.destroy();
    shim.link = undefined;
  }

  async close(): Promise<void> {
    const { server, folder } = this.#prepared;
    for (const socket of this.#connections) socket.destroy();
    await Promise.all([new Promise((done) => server.close(done)), remove(folder)]);
  }

  #accept(socket: Socket): void {
    this.#connections.add(socket);
    let shim: Shim | undefined;
    const lines = new LineSplitter(messageBytesLimit, (line) => {
      if (socket.destroyed) return;
      if (shim !== undefined) return this.#read(shim, line);
      shim = this.#greet(socket, line);
      if (shim === undefined) socket.destroy();
    });
    socket.on("data", (chunk: Buffer) => lines.add(chunk));
    // The connection of a killed node is reset.
    socket.on("error", () => {});
    socket.on("close", () => this.#connections.delete(socket));
  }

  /** The node that this connection belongs to, if it belongs to one. */
  #greet(socket: Socket, line: string): Shim | undefined {
    const greeting = parseShimGreeting(line);
    const shim = this.#shims.find(({ token }) => token === greeting?.token);
    if (greeting === undefined || shim?.isRunning !== true) return undefined;
    const address = { host: hostAsSeen(greeting.host), port: greeting.port };
    if (shim.link?.writable === true && this.#shimAt(address) !== shim) {
      this.#warn(
        shim,
        "several",
        "has registered a second address, which gets no messages. Raft Lab needs a process for each node, so each must register one address.",
      );
      return undefined;
    }
    const planned = this.#prepared.addresses[shim.node] ?? "";
    if (planned !== "" && !planned.endsWith(`:${address.port}`)) {
      this.#warn(
        shim,
        "address",
        `listens on port ${address.port}, and not at ${planned}. Check "id" and "address" in ${setupName}.`,
      );
    }
    shim.link?.destroy();
    shim.link = socket;
    shim.address = address;
    return shim;
  }

  #read(from: Shim, line: string): void {
    const sending = parseShimSendMessage(line);
    if (sending === undefined) {
      this.#warn(from, "garbage", `sent ${quotedStartOf(line)}, and that is not a raftos message.`);
      return;
    }
    const { host, port, packed, replyTo } = sending;
    const to = this.#shimAt({ host: hostAsSeen(host), port });
    if (to === undefined) {
      // Until all nodes have registered, the receiver may be one that is still starting.
      if (this.#shims.some(({ address }) => address === undefined)) return;
      this.#warn(
        from,
        "receiver",
        `sent a message to ${quotedStartOf(`${host}:${port}`)}, where none of the ${this.#shims.length} nodes has registered. Check the cluster that it passes to raftos.register, and the number of nodes.`,
      );
      return;
    }
    const deliver = (message: number | null): boolean => {
      const { link } = to;
      if (link?.writable !== true || link.writableLength > unreadBytesLimit) return false;
      link.write(`${JSON.stringify({ ...from.address, message, packed })}\n`);
      return true;
    };
    // A message to the sender itself crosses no network, so no fault can touch it.
    if (to === from) return void deliver(null);
    const { type: name, ...values } = sending.values;
    this.#router.pass({
      from: from.node,
      to: to.node,
      name,
      values,
      bytes: Buffer.byteLength(packed, "base64"),
      ...(replyTo === null ? {} : { replyTo }),
      deliver,
      repeat: deliver,
      lose() {},
    });
  }

  #shimAt({ host, port }: NonNullable<Shim["address"]>): Shim | undefined {
    return this.#shims.find(({ address }) => address?.host === host && address.port === port);
  }

  #warn({ node, id }: Shim, topic: string, predicate: string): void {
    this.#router.warn(node, topic, `${displayNameOfNodeId(id)} ${predicate}`);
  }
}
