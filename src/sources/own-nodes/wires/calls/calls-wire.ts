import { errorText, NoTemporaryFolder } from "../../../../platform/node/index.ts";
import { placeholdersIn, type NodeSetup, type Setup } from "../../setup/index.ts";
import { StartFailure, type Switchboard, type Wire, type WireNode } from "../../wire.ts";
import { Callees } from "./callees.ts";
import { CallsClient } from "./calls-client.ts";
import { clientCallsOf, portOfCall } from "./client-calls.ts";
import { Detours, whyNoDetour, type CodeText } from "./detours.ts";
import { RelayPorts } from "./relay-ports.ts";
import { GrpcMethods } from "./grpc-methods.ts";
import type { ProjectText } from "./likely-calls/index.ts";
import { PortReservations, type ListeningPort } from "./listening-ports.ts";
import { TrialValueWatcher } from "./value-watch.ts";

export type CallsSetup = Pick<Setup, "wire" | "nodes" | "project" | "proto" | "client">;

/** A node with its ports. */
interface Resident {
  readonly setup: NodeSetup;
  readonly id: string;
  readonly endpoint: ListeningPort;
  readonly port2: number;
}

/**
 * The wires `grpc` and `http`. Each node listens on a port of its own. Its calls come to our relays, because
 * it was given them as its peers' addresses, or because its environment leads there. `code` shows
 * whether a program ignores that environment, and which calls a client may make.
 */
export async function openCallsWire(
  setup: CallsSetup,
  router: Switchboard,
  code: readonly (CodeText & ProjectText)[] = [],
): Promise<Wire> {
  const obstacles = setup.nodes.map(({ command }) => whyNoDetour(setup.wire, command, code));
  const switchboard = new TrialValueWatcher(router);
  const methods = await methodsOf(setup);
  const calls = clientCallsOf(setup, methods, code);
  const held = new PortReservations();
  const detours = new Detours(setup.wire);
  let relays: RelayPorts | undefined;
  const closePorts = async () => {
    await Promise.all([relays?.close(), detours.remove()]);
  };
  try {
    const residents = await residentsOf(setup, held);
    const endpoints = residents.flatMap(({ endpoint, port2 }) => {
      const ofClients = [...calls.writes, ...calls.reads].map((call) =>
        portOfCall(call, endpoint, port2),
      );
      const others = new Set([port2, ...ofClients].filter((port) => port !== endpoint.port));
      return [endpoint, ...[...others].map((port) => ({ ...endpoint, port }))];
    });
    const ids = residents.map(({ id }) => id);
    for (const { node, host, port } of endpoints) {
      const { endpoint, port2, id } = residents[node] ?? {};
      if (port !== endpoint?.port && port !== port2) await held.hold(host, port, id ?? "");
    }
    const callees = new Callees(ids, endpoints, switchboard);
    relays = new RelayPorts(callees, methods, switchboard);
    const nodes: WireNode[] = [];
    for (const own of residents) {
      // Many programs use a node's address as its id. So they get the true addresses if their calls reach us anyway.
      const getsRelays = obstacles[own.endpoint.node] !== undefined;
      nodes.push(await wiredNode(own, residents, endpoints, relays, detours, getsRelays));
    }
    return {
      nodes,
      client: new CallsClient(calls, residents, callees, relays, switchboard),
      silenceAdvice: silenceAdviceFor(setup, obstacles.find(Boolean)),
      prepareRestart: (node) => callees.findTakenPorts(node),
      started(node) {
        callees.started(node);
        void relays?.reopenTo(node);
      },
      ended(node) {
        callees.ended(node);
        // gRPC shows a refusal as the status that our relays give, and would wait minutes before it tries again.
        if (setup.wire === "http") relays?.shutTo(node);
      },
      async close() {
        for (const node of ids.keys()) callees.ended(node);
        await closePorts();
      },
    };
  } catch (error) {
    await closePorts();
    if (error instanceof StartFailure) throw error;
    if (error instanceof NoTemporaryFolder) throw new StartFailure(error.message);
    throw new StartFailure(`Raft Lab could not open its ports for the nodes: ${errorText(error)}`);
  } finally {
    await held.release();
  }
}

async function methodsOf({ wire, project, proto }: CallsSetup): Promise<GrpcMethods> {
  if (wire !== "grpc" && proto.length === 0) return new GrpcMethods([], ['"wire" is not "grpc".']);
  // Only this wire needs the library for .proto files.
  const { readGrpcMethods } = await import("./proto-files.ts");
  return readGrpcMethods(project, proto);
}

async function residentsOf(
  { nodes }: CallsSetup,
  held: PortReservations,
): Promise<readonly Resident[]> {
  // The default ids count as the program does, so that its own numbers and ours agree.
  const names = nodes.flatMap(({ command, environment }) =>
    [...command, ...Object.values(environment)].flatMap(placeholdersIn),
  );
  const first = names.includes("index") && !names.includes("number") ? 0 : 1;
  const idOf = (node: number) => nodes[node]?.id ?? `node${first + node}`;
  // The fixed ports come first. Otherwise one of them could be chosen as a free port.
  for (const [node, { address }] of nodes.entries()) {
    if (address !== undefined) await held.hold(address.host, address.port, idOf(node));
  }
  const residents: Resident[] = [];
  for (const [node, setup] of nodes.entries()) {
    const id = idOf(node);
    const host = setup.address?.host ?? "127.0.0.1";
    const port = setup.address?.port ?? (await held.hold(host, 0, id));
    residents.push({
      setup,
      id,
      endpoint: { node, host, port },
      port2: await held.hold(host, 0, id),
    });
  }
  return residents;
}

async function wiredNode(
  own: Resident,
  residents: readonly Resident[],
  endpoints: readonly ListeningPort[],
  relays: RelayPorts,
  detours: Detours,
  getsRelays: boolean,
): Promise<WireNode> {
  const from = own.endpoint.node;
  const relayTo = new Map<ListeningPort, number>();
  for (const endpoint of endpoints) {
    if (endpoint.node !== from) relayTo.set(endpoint, await relays.open(from, endpoint));
  }
  const addressOf = ({ host, port }: ListeningPort) => `${host}:${port}`;
  return {
    id: own.id,
    address: addressOf(own.endpoint),
    port2: own.port2,
    reaches: residents.map(({ endpoint }) =>
      getsRelays && relayTo.has(endpoint)
        ? `127.0.0.1:${relayTo.get(endpoint)}`
        : addressOf(endpoint),
    ),
    environment: await detours.environment(await relays.open(from), relayTo, own.setup.environment),
  };
}

function silenceAdviceFor({ wire }: CallsSetup, obstacle: string | undefined): string {
  const protocol = wire === "grpc" ? "gRPC" : "HTTP";
  return obstacle === undefined
    ? `Check that the nodes call each other with ${protocol}, and that "address" has the ports on which they listen. If they do reach each other, their calls bypass Raft Lab: let your library use the proxy in the variable http_proxy.`
    : `The nodes may be calling each other directly, bypassing Raft Lab. ${obstacle} Give them their peers' addresses with {peers} or {all}: in the command, in "environment", or in a file of "files".`;
}
