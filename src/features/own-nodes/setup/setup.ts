import { basename } from "node:path";
import type { Corrections } from "../../message-checks/index.ts";

/**
 * How a student's nodes are started: the content of `raft-nodes.jsonc`, or the flags of `raft-lab run`.
 * It is plain data, so it can go to a thread.
 */
export interface Setup {
  readonly wire: WireName;
  /** A count in the file becomes a list here. */
  readonly nodes: readonly NodeSetup[];
  /** The absolute path of the folder with the file. Relative paths begin here. */
  readonly project: string;
  /** What is typed into each node when it starts. It may have placeholders. */
  readonly input?: string | undefined;
  /** The folder in which a node runs. It may have placeholders. */
  readonly folder: string;
  /** If true, each node's scratch folder begins as a copy of the project, and the node runs there. */
  readonly copy: boolean;
  /** Files that are written into a node's scratch folder: each name, and its text with placeholders. */
  readonly files: Readonly<Record<string, string>>;
  /** The absolute paths of the `.proto` files. If there are none, the wire looks in the project. */
  readonly proto: readonly string[];
  readonly messages: Corrections;
  readonly client?: ClientSetup | undefined;
  /** Only if the file has `tasks`: their numbers in rising order, and the one that this setup starts. */
  readonly tasks?: { readonly all: readonly number[]; readonly chosen: number };
}

export interface NodeSetup {
  /** What the program calls this node. Without it, the wire chooses. */
  readonly id?: string | undefined;
  /** Where the node listens, if its code or its files decide that. Without it, the wire chooses. */
  readonly address?: NodeAddress | undefined;
  /** The program and its arguments, with placeholders. */
  readonly command: readonly string[];
  /** What is added to the environment. The values may have placeholders. */
  readonly environment: Readonly<Record<string, string>>;
}

export interface NodeAddress {
  /** As the program spells it, such as `localhost` or `[::]`. It always means this computer. */
  readonly host: string;
  readonly port: number;
}

/** How a client writes and reads, on a wire that has no convention for it. */
export interface ClientSetup {
  readonly write: ClientCallSetup;
  readonly read?: ClientCallSetup | undefined;
}

/** In the call and in the strings of the request, `{key}`, `{value}` and `{serial}` are filled for each operation. */
export interface ClientCallSetup {
  /** A method of gRPC such as `SetVal`, a method and a path of HTTP such as `PUT /kv/{key}`, or `XMLRPC put`. */
  readonly call: string;
  /** The message or the body, as JSON. */
  readonly request?: unknown;
  /** The field of the reply that has the value that was read, or `field=a sentence with {value}`. */
  readonly value?: string | undefined;
  /** The field of the reply that is true if the call has succeeded, or `field=text`. */
  readonly ok?: string | undefined;
}

export const wireNames = ["maelstrom", "udp", "grpc", "http", "raftos"] as const;

export type WireName = (typeof wireNames)[number];

/** Northeastern's course always runs five nodes, and many of its programs take 3 as the majority. */
export function defaultOwnNodeCount(wire: unknown): number {
  return wire === "udp" ? 5 : 3;
}

/** The title of a run: the project's folder, and the task. */
export function runNameOf({ project, tasks }: Setup): string {
  return tasks === undefined ? basename(project) : `${basename(project)}, task ${tasks.chosen}`;
}

export const setupName = "raft-nodes.jsonc";

export const maxOwnNodes = 11;
