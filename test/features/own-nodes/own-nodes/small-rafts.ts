/** The small Rafts of test/features/own-nodes/own-nodes/rafts, as the content of a `raft-nodes.jsonc`. */
import { join } from "node:path";
import { debianPython } from "../../../../tools/setup/python.mjs";

export const testedWires = ["maelstrom", "udp", "grpc", "http"] as const;

export type TestedWire = (typeof testedWires)[number];

/** rafts/bugs.py says what each changes. */
export type Bug =
  | "any-log-gets-votes"
  | "commits-alone"
  | "reads-alone"
  | "forgets-log"
  | "votes-twice"
  | "ignores-previous-entry";

export interface SmallRaftOptions {
  readonly bug?: Bug | undefined;
  /** A node starts an election when it gets SIGUSR1, and at no other time. */
  readonly byHand?: boolean;
}

export const raftsFolder = join(import.meta.dirname, "rafts");

const calling = ["{index}", "{port}", "{peers:{index}={address}}"];

/** The words after the node's folder. Maelstrom needs none, and the UDP wire adds its own. */
const words = { maelstrom: [], udp: [], grpc: calling, http: calling };

/** The other wires know or learn how a client asks. */
const httpClient = {
  write: { call: "PUT /kv/{key}", request: { value: "{value}" } },
  read: { call: "GET /kv/{key}" },
};

/** With these calls given, no trial calls run. They would add entries of their own to a script that runs by hand. */
export const grpcClient = { write: "SetVal", read: "GetVal" };

/** The project of the file is `raftsFolder`. */
export function smallRaft(wire: TestedWire, { bug, byHand = false }: SmallRaftOptions = {}) {
  const flags = [...(bug === undefined ? [] : ["--bug", bug]), ...(byHand ? ["--by-hand"] : [])];
  const program = [debianPython, join(raftsFolder, "node.py"), ...flags];
  const command = [...program, wire, "{folder}", ...words[wire]];
  const client = wire === "http" ? httpClient : wire === "grpc" && byHand && grpcClient;
  return { wire, nodes: 3, command, ...(client && { client }) };
}

/** The command of a node that misbehaves. `misbehaviour` is a function of rafts/trouble.py. */
export function misbehaviourCommand(wire: TestedWire, misbehaviour: string): readonly string[] {
  return [
    debianPython,
    join(raftsFolder, "trouble.py"),
    misbehaviour,
    wire,
    "{folder}",
    ...words[wire],
  ];
}
