import { posix } from "node:path";
import { maxOwnNodes } from "../setup/index.ts";
import { findNamesBeforePorts } from "./node-names.ts";
import type { NodeProgram } from "./node-programs.ts";
import { shortLinesOf, type ProjectFile } from "./project-files.ts";

/** The nodes, as the code or a file of the project lists them. */
export interface HardCodedNodes {
  readonly file: ProjectFile;
  readonly host: string;
  readonly ports: readonly number[];
  /** The id of the first node, if the list shows it. */
  readonly firstId?: string | undefined;
  /** The name of each node, if the list seems to have names. */
  readonly names?: readonly string[] | undefined;
}

/** Looks for the list of nodes: in the files that the program or `words` name, in its code, and then in any file. */
export function findHardCodedNodes(
  program: NodeProgram,
  files: readonly ProjectFile[],
  words: readonly string[],
): HardCodedNodes | undefined {
  const configs = files.filter(({ kind }) => kind === "config");
  const named = configs.filter(({ path }) =>
    [...words, ...program.code.map(({ text }) => text)].some((text) =>
      text.includes(posix.basename(path)),
    ),
  );
  const likely = configs.filter(({ path }) => /conf|cluster|nodes|peers|servers/i.test(path));
  for (const file of [...named, ...program.code, ...likely]) {
    const found = listedIn(file) ?? (file.kind === "config" ? undefined : countedIn(file));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** A host that means this computer and a port. */
const address =
  /(localhost|127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|\[::1?\])["']?[ \t:,]{1,4}["']?(\d{4,5})\b/g;

function listedIn(file: ProjectFile): HardCodedNodes | undefined {
  const lines = shortLinesOf(file.text).filter((line) => !/^\s{0,40}(?:#|\/\/)/.test(line));
  const text = file.kind === "config" ? file.text : lines.join("\n");
  const addresses = [...text.matchAll(address)].slice(0, 100);
  const portList = lines.find(
    (line) => /port|peer|node|cluster/i.test(line) && /\d{4}["']?, ?["']?\d{4}/.test(line),
  );
  const ways = [
    addresses.map((found) => found[2]),
    Array.from(
      text.matchAll(/\b(?:grpc_?|raft_?)?port["']? ?[:=] ?["']?(\d{4,5})\b/gi),
      ([, port]) => port,
    ),
    portList?.match(/\b\d{4,5}\b/g) ?? [],
  ];
  const ports = ways
    .map((way) => clusterAmong(way.slice(0, 100).map(Number)))
    .find((way) => way.length >= 3);
  if (ports === undefined || ports.length > maxOwnNodes) return undefined;
  const first = addresses.find((found) => Number(found[2]) === ports[0]);
  const [, host = "127.0.0.1"] = first ?? [];
  const lineStart =
    text
      .slice(0, first?.index ?? 0)
      .slice(-40)
      .split("\n")
      .at(-1) ?? "";
  const word = lineStart.split(/[^\w-]/).findLast((each) => each !== "" && each !== "http") ?? "";
  const before = /^[A-Za-z_-]{0,12}\d$/.test(word) ? word : undefined;
  const [, keyed] =
    /\b(?:node_?)?id["']? ?[:=] ?["']?([A-Za-z_-]{0,12}\d)\b/i.exec(
      file.kind === "config" ? text : "",
    ) ?? [];
  const names = findNamesBeforePorts(ports, text, file.kind !== "config");
  return { file, host, ports, firstId: before ?? keyed, names };
}

/** Leaves out a port that is not in the row of the others, such as that of a client. */
function clusterAmong(found: readonly number[]): readonly number[] {
  const ports = [...new Set(found)].filter((port) => port <= 65_535);
  const rows = ports.map((first) => {
    const row = [first];
    while (ports.includes(first + row.length)) row.push(first + row.length);
    return row;
  });
  const [longest = []] = rows.toSorted((a, b) => b.length - a.length);
  return longest.length >= 3 ? longest : ports;
}

/** Ports that the code computes, as in `50050 + id` and `f"localhost:5005{id}"`. */
function countedIn(file: ProjectFile): HardCodedNodes | undefined {
  const [, sum, digits] =
    /\b(\d{4,5}) ?\+ ?(?:int\()?[\w.]{0,30}(?:id|Id|ID|index|\bi)\b|:(\d{3,4})\$?\{[\w.]{1,30}\}/.exec(
      file.text,
    ) ?? [];
  const base = Number(sum ?? `${digits}0`);
  if (!(base >= 1024 && base < 65_000)) return undefined;
  const [, from = "0", to = "3"] = /\brange\((?:([01]), ?)?([3-8])\)/.exec(file.text) ?? [];
  const count = Math.max(3, Number(to) - Number(from));
  const ports = Array.from({ length: count }, (_, index) => base + Number(from) + index);
  return { file, host: "127.0.0.1", ports, firstId: from };
}
