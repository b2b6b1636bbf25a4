import { grouped } from "../../../platform/index.ts";
import type { LabLog } from "./document.ts";
import { isOfStudent } from "./whole-logs.ts";
import { isAboutWriter } from "../lines/statement.ts";

/** The printed logs in one folder. Its path has slashes, and is empty for the folder that the user named. */
export interface FolderOfLogs {
  readonly path: string;
  readonly logs: readonly LabLog[];
}

/**
 * Groups the folders that each hold one node of a cluster: `node1/logs` and `node2/logs`. Their paths differ
 * in one name, and their nodes differ. Every other folder is a group by itself.
 */
export function sideBySide<Folder extends FolderOfLogs>(
  folders: readonly Folder[],
): readonly (readonly Folder[])[] {
  const groups: (readonly Folder[])[] = [];
  const left = new Map(folders.map((folder) => [folder, placeOf(folder)]));
  const depth = folders.reduce((most, { path }) => Math.max(most, path.split("/").length), 0);
  for (let at = depth - 1; at >= 0; at--) {
    const alike = grouped([...left.keys()], (folder) => left.get(folder)?.patterns[at] ?? folder);
    for (const group of alike.values()) {
      const nodes = new Set(group.map((folder) => left.get(folder)?.node));
      if (group.length < 2 || nodes.size < group.length) continue;
      groups.push(group);
      for (const folder of group) left.delete(folder);
    }
  }
  return [...groups, ...Array.from(left.keys(), (folder) => [folder])];
}

/** True if this name and another one differ only in the number of a node: `logs_node_0` and `logs_node_1`. */
export function hasTwinAmong(name: string, names: readonly string[]): boolean {
  return names.some((other) => other !== name && withoutNumber(other) === withoutNumber(name));
}

/** False if the folder is surely judged by itself. Then its logs need not be kept until the others are read. */
export function mayHoldOneNode(folder: FolderOfLogs): boolean {
  return placeOf(folder) !== null;
}

/**
 * The node of a folder, and its path with a gap at each name that may tell nodes apart. `run1` and `run2` may each
 * hold the lines of one node, too, because only the leader prints. Judged together they would have two leaders
 * in term 1. So the folder of a student's node must be named after a node.
 */
function placeOf({ path, logs }: FolderOfLogs) {
  const [names, isOfProgram] = [path.split("/"), !logs.some(isOfStudent)];
  const patterns = names.map((name, at) => {
    const gap = isOfProgram ? "*" : withoutNumber(name);
    return gap === name ? null : names.with(at, gap).join("/");
  });
  if (path === "" || logs.length === 0 || patterns.every((each) => each === null)) return null;
  const lines = logs.flatMap(({ statements }) => statements.map(({ statement }) => statement));
  if (lines.some(({ said }) => said.kind === "testBegins")) return null;
  // A student's line that speaks of another node may be taken for a line of that node.
  const own = lines.filter(
    ({ node, said }) => node !== null && (isOfProgram || isAboutWriter(said)),
  );
  const most = [...grouped(own, ({ node }) => node)].find(
    ([, { length }]) => length * 3 > own.length * 2,
  );
  return own.length > 0 && most === undefined ? null : { node: most?.[0] ?? path, patterns };
}

function withoutNumber(name: string): string {
  return name.replace(nodeInName, "$1*");
}

/** `s1` may be a server, but `s17` is rather a student or a seed. */
const nodeInName =
  /((?:node|server|peer|replica|member|host|instance|machine|^[ns](?![ _-]?\d\d))[ _-]?)(?:\d{1,5}|(?<=[ _-])[a-z]$)/i;
