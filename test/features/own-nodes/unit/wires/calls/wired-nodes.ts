/** A wire with servers of this process as its nodes, and a router that a test controls. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import type { Server, Socket } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { TestContext } from "node:test";
import type {
  ClientOperation,
  WireMessage,
} from "../../../../../../src/features/own-nodes/wire.ts";
import type { RpcWireSetup } from "../../../../../../src/features/own-nodes/wires/calls/calls-wire.ts";
import { openRpcWire } from "../../../../../../src/features/own-nodes/wires/calls/index.ts";

export interface WiredOptions extends Partial<RpcWireSetup> {
  /** The files of the project. */
  readonly files?: Readonly<Record<string, string>>;
}

export async function wiredNodes(context: TestContext, { files = {}, ...setup }: WiredOptions) {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-calls-"));
  context.after(() => rm(project, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(project, name)), { recursive: true });
    await writeFile(join(project, name), text);
  }
  const passed: WireMessage[] = [];
  const warnings: string[] = [];
  const topics = new Set<string>();
  const router = {
    decide: (message: WireMessage, id: number): unknown => message.deliver(id),
  };
  const nodes = [0, 1, 2].map(() => ({ command: ["./raft"], environment: {} }));
  const proto = (setup.proto ?? []).map((name) => join(project, name));
  const wire = await openRpcWire(
    { wire: "http", nodes, project, ...setup, proto },
    {
      pass(message) {
        const id = passed.push(message);
        router.decide(message, id);
        return id;
      },
      warn(node, topic, sentence) {
        if (!topics.has(`${node} ${topic}`)) warnings.push(sentence);
        topics.add(`${node} ${topic}`);
      },
      print: () => assert.fail("this wire prints nothing"),
    },
    Object.entries(files).map(([path, text]) => ({
      kind: path.endsWith(".md") ? "manual" : (path.split(".").at(-1) ?? ""),
      path,
      text,
    })),
  );
  context.after(() => wire.close());
  const nodeAt = (node: number) => wire.nodes[node] ?? assert.fail(`no node ${node}`);
  const start = (node: number) => wire.started(node, { write: () => false, onLine() {} });
  return {
    wire,
    router,
    warnings,
    nodeAt,
    start,
    seen: () =>
      passed.map(({ from, to, name, values, replyTo }) => [from, to, name, values, replyTo]),
    port: (node: number) => portIn(nodeAt(node).address),
    relay: (from: number, to: number) => portIn(nodeAt(from).reaches[to]),
    proxy: (node: number) => portIn(nodeAt(node).environment?.["http_proxy"]),
    /** Lets a server be the process of a node. */
    async run(
      node: number,
      server: Server,
      port = portIn(nodeAt(node).address),
      host = "127.0.0.1",
    ) {
      await serve(context, server, port, host);
      start(node);
    },
    perform: (node: number, operation: ClientOperation, signal = new AbortController().signal) =>
      (wire.client ?? assert.fail("no client")).perform(node, operation, signal),
  };
}

/** Listens until the test ends, and returns the port. */
export async function serve(context: TestContext, server: Server, port = 0, host = "127.0.0.1") {
  const sockets: Socket[] = [];
  server.on("connection", (socket) => sockets.push(socket));
  context.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server.listen(port, host), "listening");
  const address = server.address();
  assert(typeof address === "object" && address !== null);
  return address.port;
}

function portIn(address = ""): number {
  return Number(address.slice(address.lastIndexOf(":") + 1));
}
