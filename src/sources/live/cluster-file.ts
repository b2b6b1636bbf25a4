import { join } from "node:path";
import * as v from "valibot";
import { memberLimit, type Member } from "../../cluster/index.ts";
import { textOfBytes } from "../../platform/index.ts";
import type { NodeId } from "../../raft/index.ts";
import {
  errorText,
  isNotFoundError,
  NotAFile,
  readRegular,
  writeAtomically,
} from "../../platform/node/index.ts";

/** The contents of `cluster.json`: which nodes the cluster has, and their addresses. */
export interface ClusterFile {
  /**
   * The id of the cluster. It tells the cluster's files from those of another cluster with
   * the same addresses.
   */
  readonly cluster: string;
  /** The nodes that belong to the cluster now. */
  readonly members: readonly Member[];
  /**
   * The nodes with which the cluster began. Nodes that were added later learn the members from
   * the log (§6).
   */
  readonly founders: readonly NodeId[];
  /** The nodes that have left. No other node ever gets the id or the address of one of them. */
  readonly departed: readonly Member[];
  /** The nodes that a user wants to remove. The log tells whether they have already left (§6). */
  readonly departing: readonly NodeId[];
}

/** What we find when we read `cluster.json`: no file, a cluster, or a file that we cannot use. */
export type ClusterFileContents =
  | { readonly kind: "absent" }
  | { readonly kind: "cluster"; readonly file: ClusterFile }
  | { readonly kind: "bad"; readonly reason: string };

export const clusterFileName = "cluster.json";

/** The maximum number of nodes that a cluster may have. */
export const maxClusterSize = memberLimit;

/** In bytes. The file never forgets a node that has left, so there must be room for every possible id. */
const lengthLimit = 1024 * 1024;

const memberSchema = v.strictObject({
  id: v.pipe(v.string(), v.regex(/^n[1-9]\d{0,3}$/, "a node's id is n1 to n9999")),
  name: v.pipe(v.string(), v.regex(/^node[1-9]\d{0,3}$/, "a node's name is node1 to node9999")),
  // Nodes name their files after the address, so we accept nothing here that is not an address.
  address: v.pipe(
    v.string(),
    v.regex(/^(?:127\.0\.0\.1|localhost):[1-9]\d{0,4}$/, "an address is 127.0.0.1:PORT"),
    v.check((address) => portOf(address) <= 65_535, "a port is at most 65535"),
  ),
});

const membersSchema = v.array(
  v.pipe(memberSchema, v.check(isNamedAlike, "a node's name must match its id: n1 is node1")),
);

const fileSchema = v.strictObject({
  version: v.literal(1, "this release of Raft Lab reads only version 1"),
  cluster: v.pipe(v.string(), v.regex(/^[\w-]{8,64}$/, "a cluster's id is 8 to 64 letters")),
  members: v.pipe(
    membersSchema,
    v.minLength(1, "a cluster has at least one node"),
    v.maxLength(maxClusterSize, `a cluster has at most ${maxClusterSize} nodes`),
  ),
  // If the founders are missing, the members have never changed. Then the founders are the members.
  founders: v.exactOptional(v.array(v.string())),
  departed: v.exactOptional(membersSchema, []),
  departing: v.exactOptional(v.array(v.string()), []),
});

/** Reads `cluster.json`. Rejects only if the disk fails. */
export async function readClusterFile(folder: string): Promise<ClusterFileContents> {
  let text: string;
  try {
    const bytes = await readRegular(join(folder, clusterFileName), lengthLimit);
    if (bytes === undefined) return { kind: "bad", reason: `longer than ${lengthLimit} bytes` };
    text = textOfBytes(bytes);
  } catch (error) {
    if (isNotFoundError(error)) return { kind: "absent" };
    if (error instanceof NotAFile) return { kind: "bad", reason: error.message };
    throw error;
  }
  return decodeClusterFile(text);
}

/** Decodes the text of a `cluster.json`. Never throws. Programs that check the format use this, too. */
export function decodeClusterFile(text: string): ClusterFileContents {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    return { kind: "bad", reason: errorText(error) };
  }
  const decoded = v.safeParse(fileSchema, value);
  if (decoded.success) {
    const { cluster, members, departed, departing } = decoded.output;
    const { founders = members.map(({ id }) => id) } = decoded.output;
    const problem = problemOf([...members, ...departed], founders);
    if (problem !== undefined) return { kind: "bad", reason: problem };
    if (!departing.every((node) => members.some(({ id }) => id === node))) {
      return { kind: "bad", reason: "departing: only members can be about to leave" };
    }
    return { kind: "cluster", file: { cluster, members, founders, departed, departing } };
  }
  const [issue] = decoded.issues;
  return { kind: "bad", reason: `${v.getDotPath(issue) ?? "the file"}: ${issue.message}` };
}

/**
 * Writes `cluster.json`. A new cluster writes this file last: without it, the folder holds no cluster yet.
 */
export async function writeClusterFile(
  folder: string,
  file: ClusterFile,
  beforeRename?: () => Promise<void>,
): Promise<void> {
  const text = `${JSON.stringify({ version: 1, ...file }, undefined, 2)}\n`;
  await writeAtomically(join(folder, clusterFileName), text, "umask", beforeRename);
}

export function portOf(address: string): number {
  return Number(address.slice(address.lastIndexOf(":") + 1));
}

/** The name of a node's files, without the extension. Windows allows no colon in a file name. */
export function fileStem({ address }: Member): string {
  return address.replaceAll(":", "_");
}

function isNamedAlike({ id, name }: Member): boolean {
  return name === `node${id.slice(1)}`;
}

/**
 * Compares all nodes that the cluster has ever had. Returns what is wrong with them; undefined
 * if nothing is.
 */
function problemOf(known: readonly Member[], founders: readonly NodeId[]): string | undefined {
  const ids = new Set(known.map(({ id }) => id));
  if (ids.size < known.length) return "members: two nodes have the same id";
  const ports = new Set(known.map(({ address }) => portOf(address)));
  if (ports.size < known.length) return "members: two nodes share a port";
  const isKnown = founders.length > 0 && founders.every((founder) => ids.has(founder));
  return isKnown ? undefined : "founders: each founder must be a member, or a node that has left";
}
