import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import { once } from "node:events";
import { errorText } from "../../../../platform/node/index.ts";
import type { Setup } from "../../setup/index.ts";
import { StartFailure, type Wire, type WireNode, type WireRouter } from "../../wire.ts";
import { quotedStartOf, tooDeepText } from "../json/index.ts";
import { broadcastId, fourDigitId, parseDatagram, type Datagram } from "./datagram.ts";
import { UdpClient } from "./udp-client.ts";

/**
 * The protocol of Northeastern's course. A node is started with `PORT OWN-ID OTHER-IDS…`, and sends each
 * message to that port as a datagram of JSON. The first one is `hello`, which shows where the node listens.
 */
export async function openUdpWire(setup: Pick<Setup, "nodes">, router: WireRouter): Promise<Wire> {
  const ports: Port[] = setup.nodes.map(({ id }, index) => ({
    id: id ?? fourDigitId(index),
    socket: createSocket("udp4"),
    isRunning: false,
  }));
  try {
    await Promise.all(ports.map(({ socket }) => bind(socket)));
  } catch (error) {
    await closePorts(ports);
    throw new StartFailure(`Raft Lab could not open a UDP port for each node: ${errorText(error)}`);
  }
  return new UdpWire(setup, ports, router);
}

/** Our port for one node. */
interface Port {
  readonly id: string;
  readonly socket: Socket;
  isRunning: boolean;
  /** Where the running process has said hello from. Datagrams go only there, and count only from there. */
  process?: RemoteInfo | undefined;
  /** The same for the process before, whose last datagrams may still be waiting. */
  formerProcess?: RemoteInfo | undefined;
}

const loopback = "127.0.0.1";

/** Room for a burst of messages while the thread is busy, and for the largest datagram on macOS. */
const bufferBytes = 2 * 1024 * 1024;

async function bind(socket: Socket): Promise<void> {
  const listening = once(socket, "listening");
  socket.bind(0, loopback);
  await listening;
  socket.setRecvBufferSize(bufferBytes);
  socket.setSendBufferSize(bufferBytes);
}

async function closePorts(ports: readonly Port[]): Promise<void> {
  await Promise.all(ports.map(({ socket }) => new Promise<void>((done) => socket.close(done))));
}

class UdpWire implements Wire {
  readonly nodes: readonly WireNode[];
  readonly client: UdpClient;
  readonly silenceAdvice = `The wire udp is the protocol of Northeastern's course, so nodes that send UDP straight to each other cannot be tested unchanged. A node is started with a port, its own id and the other ids. It must send a message of the type hello to that UDP port of ${loopback}, and then all its other messages.`;
  readonly #ports: readonly Port[];
  readonly #router: WireRouter;
  #closed: Promise<void> | undefined;

  constructor(setup: Pick<Setup, "nodes">, ports: readonly Port[], router: WireRouter) {
    this.#ports = ports;
    this.#router = router;
    const ids = ports.map(({ id }) => id);
    this.client = new UdpClient(ids, (node, bytes) => this.#send(node, bytes));
    this.nodes = ports.map(({ id, socket }, node) => {
      const { port } = socket.address();
      const address = `${loopback}:${port}`;
      const hasPortPlaceholder = setup.nodes[node]?.command.some((word) => word.includes("{port}"));
      const words =
        hasPortPlaceholder === true ? [] : [String(port), id, ...ids.toSpliced(node, 1)];
      return { id, address, reaches: ids.map(() => address), words };
    });
    for (const [node, port] of ports.entries()) {
      port.socket.on("message", (bytes, sender) => this.#read(node, port, bytes, sender));
      port.socket.on("error", (error) => {
        router.warn(node, "port", `The port for ${port.id} has failed: ${errorText(error)}`);
      });
    }
  }

  started(node: number): void {
    const port = this.#ports[node];
    if (port !== undefined) port.isRunning = true;
  }

  ended(node: number): void {
    const port = this.#ports[node];
    if (port === undefined) return;
    port.isRunning = false;
    port.formerProcess = port.process;
    port.process = undefined;
  }

  close(): Promise<void> {
    for (const node of this.#ports.keys()) this.ended(node);
    this.client.close();
    return (this.#closed ??= closePorts(this.#ports));
  }

  #read(node: number, port: Port, bytes: Buffer, sender: RemoteInfo): void {
    if (!port.isRunning) return;
    const text = bytes.toString();
    const datagram = parseDatagram(text);
    const isHello = datagram?.type === "hello" && datagram.src === port.id;
    const warn = (topic: string, sentence: string): void =>
      this.#router.warn(node, topic, sentence);
    if (isHello && port.process === undefined) {
      port.process = sender;
    } else if (!isSameSender(sender, port.process)) {
      if (isSameSender(sender, port.formerProcess)) return;
      warn(
        "sender",
        `The port for ${port.id} got ${quotedStartOf(text)} from a socket that is not known as ${port.id}, and ignored it. A node must first send hello with its id as src, and then send everything from the same socket.`,
      );
    } else if (datagram === undefined) {
      const tooDeep = tooDeepText(text);
      if (tooDeep !== undefined)
        return warn("depth", `${port.id} sent ${quotedStartOf(text)}. ${tooDeep}`);
      warn(
        "garbage",
        `${port.id} sent ${quotedStartOf(text)}, and that is not a message. A message is one JSON object with src, dst, leader and type.`,
      );
    } else if (!isHello && !this.#route(node, datagram, bytes)) {
      const ids = this.nodes.map(({ id }) => id).join(", ");
      warn(
        "receiver",
        `${port.id} sent a message to ${quotedStartOf(datagram.dst)}, which is neither a node nor a client. The nodes are ${ids}.`,
      );
    }
  }

  /** Returns false if the receiver is unknown. */
  #route(from: number, datagram: Datagram, bytes: Buffer): boolean {
    const { dst, type: name, values } = datagram;
    const pass = (to: number): void => {
      const deliver = (): boolean => this.#send(to, bytes);
      const fates = { deliver, repeat: deliver, lose() {} };
      this.#router.pass({ from, to, name, values, bytes: bytes.length, ...fates });
    };
    this.client.overhear(from, datagram);
    const to = this.#ports.findIndex(({ id }) => id === dst);
    // A message to the sender itself crosses no network, so no fault can touch it.
    if (to === from) this.#send(to, bytes);
    else if (to >= 0) pass(to);
    else if (dst === broadcastId) {
      for (const other of this.#ports.keys()) if (other !== from) pass(other);
    } else if (this.client.isClient(dst)) this.client.receive(from, datagram);
    else return false;
    return true;
  }

  #send(node: number, bytes: Buffer): boolean {
    const port = this.#ports[node];
    if (port?.process === undefined) return false;
    port.socket.send(bytes, port.process.port, port.process.address);
    return true;
  }
}

function isSameSender(sender: RemoteInfo, other: RemoteInfo | undefined): boolean {
  return sender.port === other?.port && sender.address === other.address;
}
