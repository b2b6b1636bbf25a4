import { originalName } from "./original-name.ts";

/** `s1` may be a server, but `s17` is rather a student or a seed. An address is one label. */
export const nodeInName =
  /((?:node|server|peer|replica|member|host|instance|machine|^[ns](?![ _-]?\d\d))[ _-]?)(?:(?:\d{1,3}\.){3}\d{1,3}(?:[_-]\d{1,5})?|\d{1,5}|(?<=[ _-])[a-z]$)/i;

/** The logs of a node may lie as deep as in `node1/var/log`. */
export const maxNodeFolderDepth = 3;

export interface NodeInPath {
  /** The name of the file or folder that tells the node, without its ending. */
  readonly name: string;
  /** The path with a gap for the node. It is the same for all logs of a cluster. */
  readonly pattern: string;
  /** How many folders above the file the paths of the nodes part; 0 if their logs lie in one folder. */
  readonly depth: number;
}

/** Finds the node in a path such as `n1.log`, `8001.log` or `data/node1/raft.log`; undefined if it names none. */
export function findNodeInPath(path: string): NodeInPath | undefined {
  const folders = path.split(/[\\/]/);
  const file = originalName(folders.pop() ?? "");
  const stem = file.replace(/\.[a-z]{1,6}$/i, "");
  const names = [stem, ...folders.toReversed()];
  const gapped = names.map(withGapForNode);
  const name = names.find((each, depth) => each !== gapped[depth]);
  if (name === undefined) return undefined;
  // `node1/node1.log` names its node twice. But `s1/node1.log` may be the first node of a student.
  const isOfNode = (each: string, depth: number) => each !== gapped[depth] && name.includes(each);
  const parts = names.map((each, depth) =>
    isOfNode(each, depth) ? gapped[depth]?.toLowerCase() : each,
  );
  const pattern = parts.toReversed().join("/") + file.slice(stem.length).toLowerCase();
  return { name, pattern, depth: names.findLastIndex(isOfNode) };
}

/** The name of a file has depth 0, and that of its folder depth 1. */
function withGapForNode(name: string, depth: number): string {
  const gapped = name.replace(nodeInName, "$1*");
  if (depth > 0) return depth <= maxNodeFolderDepth && gapped.endsWith("*") ? gapped : name;
  // The ports of a cluster are close together, unlike most student numbers. A year is no port.
  return gapped.replace(/^((?:(?:raft|log|port)[ _-]?)?(?!20\d\d$)\d{2,3})\d\d$/i, "$1*");
}
