import { createServer as createHttpServer, type IncomingMessage, type Server } from "node:http";
import { createServer as createHttp2Server, type Http2Server } from "node:http2";
import { createServer, Socket, type Server as NetServer } from "node:net";
import { sleep } from "../../../../platform/index.ts";
import { displayNameOfNodeId, otherProtocolTopic, type WireRouter } from "../../wire.ts";
import type { CalleeRegistry } from "./callees.ts";
import { proxyGrpcCall } from "./grpc-call.ts";
import type { GrpcMethods } from "./grpc-methods.ts";
import { proxyHttpCall } from "./http-call.ts";
import {
  listeningHost,
  listenOn,
  listeningPortAt,
  stopListening,
  type ListeningPort,
} from "./listening-ports.ts";
import type { CallRoute } from "./route.ts";

/** Where a connection came in. `to` is missing at a node's proxy, where each request names its receiver. */
interface Entrance {
  readonly from: number;
  readonly to: ListeningPort | undefined;
}

const lookAgainMillis = 25;
const firstByteOfTls = 0x16;
const refusal = "Raft Lab forwards only to the nodes that it has started.";

/**
 * Our ports on loopback. Each is given to one node alone, so it tells who calls. A relay leads to one endpoint,
 * or it is the node's proxy. Both kinds take gRPC and HTTP, and forward only to the nodes.
 */
export class RelayPorts {
  readonly #callees: CalleeRegistry;
  readonly #methods: GrpcMethods;
  readonly #router: WireRouter;
  readonly #listeners: NetServer[] = [];
  readonly #entrances = new Map<Socket, Entrance>();
  readonly #http: Server;
  readonly #grpc = new Map<string, Http2Server>();
  /** The relays that lead to an endpoint, as endpoints of their own: a node may name one to its proxy. */
  readonly #leadsTo = new Map<ListeningPort, ListeningPort>();
  readonly #relaysTo: { readonly to: ListeningPort; readonly listener: NetServer; port: number }[] =
    [];
  /** The nodes whose relays are shut. Each signal ends the wait for one process. */
  readonly #shut = new Map<number, AbortController>();

  constructor(callees: CalleeRegistry, methods: GrpcMethods, router: WireRouter) {
    this.#callees = callees;
    this.#methods = methods;
    this.#router = router;
    this.#http = createHttpServer({ requireHostHeader: false }, (request, response) => {
      const target = this.#targetOf(request);
      if (target === undefined) response.writeHead(403, { connection: "close" }).end(refusal);
      else void proxyHttpCall(target.route, target.path, request, response);
    });
    // If we closed an idle connection, the node's next call could fail without a fault.
    this.#http.keepAliveTimeout = 0;
    this.#http.on("connect", (request, _socket, head) => this.#tunnel(request, head));
    this.#http.on("clientError", (error, socket) => {
      const isGarbage = "code" in error && /^HPE_(?!INVALID_EOF)/.test(String(error.code));
      if (isGarbage && socket instanceof Socket) this.#refuseProtocol(socket);
      socket.destroy();
    });
  }

  /** Opens a relay for a node, and returns its port. Without `to` it is the node's proxy. */
  async open(from: number, to?: ListeningPort): Promise<number> {
    const listener = createServer({ noDelay: true }, (socket) => {
      socket.on("error", () => socket.destroy());
      socket.on("close", () => this.#entrances.delete(socket));
      this.#admit(socket, { from, to });
    });
    this.#listeners.push(listener);
    const port = await listenOn(listener, "127.0.0.1", 0);
    if (to !== undefined) this.#leadsTo.set({ node: to.node, host: "127.0.0.1", port }, to);
    if (to !== undefined) this.#relaysTo.push({ to, listener, port });
    return port;
  }

  /** Makes the relays to a node refuse connections, as its own port does now. Many programs expect that error. */
  shutTo(node: number): void {
    this.#shut.get(node)?.abort();
    this.#shut.set(node, new AbortController());
    for (const { to, listener } of this.#relaysTo) if (to.node === node) listener.close();
    for (const [socket, { to }] of this.#entrances) if (to?.node === node) socket.destroy();
  }

  /** Opens the shut relays to a node as soon as it listens. Never rejects. */
  async reopenTo(node: number): Promise<void> {
    const signal = this.#shut.get(node)?.signal;
    if (signal === undefined) return;
    const relays = this.#relaysTo.filter(({ to }) => to.node === node);
    const endpoints = [...new Set(relays.map(({ to }) => to))];
    // A connection of some program may hold a relay's port for a moment, so a relay may need several tries.
    while (!signal.aborted && relays.some(({ listener }) => !listener.listening)) {
      const hosts = await Promise.all(endpoints.map(listeningHost));
      const isListening = !signal.aborted && hosts.some((host) => host !== undefined);
      for (const { listener, port } of isListening ? relays : [])
        if (!listener.listening) listener.listen(port, "127.0.0.1");
      await sleep(lookAgainMillis, signal);
    }
  }

  /** The endpoint that an address means: a port of a node, or a relay to one. */
  endpointAt(address: string): ListeningPort | undefined {
    const endpoint = listeningPortAt(
      [...this.#callees.endpoints, ...this.#leadsTo.keys()],
      address,
    );
    if (endpoint !== undefined) return this.#leadsTo.get(endpoint) ?? endpoint;
    // Under Docker Compose, a node's id is often its host name.
    const { ids, endpoints } = this.#callees;
    return endpoints.find(
      ({ node, port }) => `${ids[node]}:${port}`.toLowerCase() === address.toLowerCase(),
    );
  }

  async close(): Promise<void> {
    for (const waiting of this.#shut.values()) waiting.abort();
    const closed = this.#listeners.splice(0).map(stopListening);
    for (const socket of this.#entrances.keys()) socket.destroy();
    await Promise.all(closed);
  }

  /** Reads the first bytes, and gives the connection to the server of its protocol. */
  #admit(socket: Socket, entrance: Entrance): void {
    this.#entrances.set(socket, entrance);
    const look = () => {
      const start: unknown = socket.read(3);
      if (!Buffer.isBuffer(start)) return;
      socket.off("readable", look);
      if (start.length < 3 || start[0] === firstByteOfTls) {
        this.#refuseProtocol(socket);
        socket.destroy();
        return;
      }
      socket.unshift(start);
      const { from, to } = entrance;
      const isGrpc = start.toString("latin1") === "PRI" && to !== undefined;
      (isGrpc ? this.#grpcServer(from, to) : this.#http).emit("connection", socket);
    };
    socket.on("readable", look);
  }

  #grpcServer(from: number, to: ListeningPort): Http2Server {
    const key = `${from} ${to.node} ${to.port}`;
    const known = this.#grpc.get(key);
    if (known !== undefined) return known;
    const server = createHttp2Server({ maxSessionMemory: 64 });
    server.on("stream", (stream, headers) => {
      void proxyGrpcCall(this.#route(from, to), this.#methods, stream, headers);
    });
    this.#grpc.set(key, server);
    return server;
  }

  /**
   * Accepts CONNECT also for a node that is down or cut off, and lets each call fail instead. After a refused
   * connection gRPC waits up to two minutes before it tries again.
   */
  #tunnel({ socket, url = "" }: IncomingMessage, head: Buffer): void {
    const from = this.#entrances.get(socket)?.from;
    const to = from === undefined ? undefined : this.#receiver(from, url);
    if (from === undefined || to === undefined) {
      socket.end("HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n", () => socket.destroy());
      return;
    }
    socket.write("HTTP/1.1 200 Connection established\r\n\r\n");
    if (head.length > 0) socket.unshift(head);
    this.#admit(socket, { from, to });
  }

  #targetOf(request: IncomingMessage): { route: CallRoute; path: string } | undefined {
    const { socket, url = "", headers } = request;
    const entrance = this.#entrances.get(socket);
    // A page in a browser can reach loopback, too. It sends an origin, and a node does not.
    if (entrance === undefined || headers.origin !== undefined) return undefined;
    if (headers.upgrade?.toLowerCase() === "websocket") {
      this.#refuseProtocol(socket);
      return undefined;
    }
    const { from } = entrance;
    if (url.startsWith("/")) {
      return entrance.to && { route: this.#route(from, entrance.to), path: url };
    }
    const [start = "", address = url] = /^http:\/\/([^/?]*)/i.exec(url) ?? [];
    const to = this.#receiver(from, address);
    const path = url.slice(start.length);
    return to && { route: this.#route(from, to), path: path.startsWith("/") ? path : `/${path}` };
  }

  #receiver(from: number, address: string): ListeningPort | undefined {
    const endpoint = this.endpointAt(address);
    if (endpoint !== undefined) return endpoint;
    const { ids, endpoints } = this.#callees;
    const ports = endpoints.map(({ node, port }) => `${port} (${ids[node]})`).join(", ");
    const onPort = endpoints.find(({ port }) => address.endsWith(`:${port}`));
    const why =
      onPort === undefined
        ? `the nodes of this run have the ports ${ports}. If your program expects a node there, correct "nodes" or "address"`
        : `the port is that of ${displayNameOfNodeId(ids[onPort.node] ?? "")}, but the host name is not. Let your program call ${onPort.host}, or make the host name that node's "id"`;
    this.#router.warn(
      from,
      "no node",
      `${displayNameOfNodeId(ids[from] ?? "")} called ${address.slice(0, 100)}, and was refused: ${why}.`,
    );
    return undefined;
  }

  #refuseProtocol(socket: Socket): void {
    const from = this.#entrances.get(socket)?.from;
    if (from === undefined) return;
    this.#router.warn(
      from,
      otherProtocolTopic,
      `${displayNameOfNodeId(this.#callees.ids[from] ?? "")} sent something that is neither plain gRPC nor plain HTTP. Raft Lab cannot forward TLS, WebSockets or a protocol of your own.`,
    );
  }

  #route(from: number, to: ListeningPort): CallRoute {
    return { from, to, callees: this.#callees, router: this.#router };
  }
}
