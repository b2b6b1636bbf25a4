import { posix } from "node:path";
import {
  defaultOwnNodeCount,
  formatCommandLine,
  maxOwnNodes,
  type WireName,
} from "../setup/index.ts";
import { findComposePorts } from "./compose-variables.ts";
import { selectLaunchExamples } from "./example-cluster.ts";
import { findHardCodedNodes, type HardCodedNodes } from "./hard-coded-nodes.ts";
import { nodeArgumentsOf, type NodeArguments } from "./node-arguments.ts";
import type { FoundNodes } from "./node-keys.ts";
import type { NodeProgram } from "./node-programs.ts";
import { findPerScriptPorts } from "./per-node-scripts.ts";
import { parametersOf } from "./parameters.ts";
import type { StartCommandPrefix } from "./program-start.ts";
import type { ProjectFile } from "./project-files.ts";
import { inferCommonTemplate } from "./common-template.ts";

export interface NodesGuess extends FoundNodes {
  /** What the first node is told. */
  readonly nodeArguments: NodeArguments;
  /** The file with the commands that were followed, if there is one. */
  readonly example: string | undefined;
  /** The examples differ from node to node, but there are more nodes than examples. */
  readonly lacksExamples: boolean;
}

/** Finds the number of nodes, and the command, id and port of each. `starts` has one start for each script. */
export function guessNodeSetups(
  program: NodeProgram,
  wire: WireName,
  starts: readonly [StartCommandPrefix, ...StartCommandPrefix[]],
  files: readonly ProjectFile[],
): NodesGuess {
  const hasAddresses = wire !== "maelstrom" && wire !== "udp";
  const examples = hasAddresses ? selectLaunchExamples(parametersOf(program, files), wire) : [];
  const { parameters = [], file: example } = examples[0] ?? {};
  const values = parameters.flatMap((each) => each.values);
  const listed = hasAddresses ? findHardCodedNodes(program, files, values) : undefined;
  const config =
    listed?.file.kind === "config" ? posix.relative(starts[0].folder, listed.file.path) : undefined;
  const nodeArguments = nodeArgumentsOf(parameters, wire, config);
  const shown = examples.map((each) => nodeArgumentsOf(each.parameters, wire, config));
  const inList = nodeArguments.hasPeers ? undefined : listed;
  const fixed = hasAddresses
    ? (portsOfScripts(program) ??
      portsOfList(inList) ??
      portsOfExamples(shown, example) ??
      portsOfCompose(nodeArguments, program, files))
    : undefined;
  const ofScripts = starts.length > 1 ? starts.length : undefined;
  const ofExamples = shown.length > 1 ? shown.length : defaultOwnNodeCount(wire);
  const count = Math.min(
    fixed?.ports.length ?? nodeArguments.count ?? ofScripts ?? ofExamples,
    maxOwnNodes,
  );
  const lines = Array.from(
    { length: Math.min(count, Math.max(shown.length, starts.length)) },
    (_, node) =>
      formatCommandLine([
        ...(starts[node] ?? starts[0]).words,
        ...(shown[node] ?? nodeArguments).words,
      ]),
  );
  const shared = inferCommonTemplate(lines);
  const lacksExamples = shared === undefined && lines.length < count;
  const commands = shared === undefined ? lines.slice(0, lacksExamples ? 1 : count) : [shared];
  const usesId = JSON.stringify([
    commands,
    nodeArguments.environment,
    nodeArguments.input,
  ]).includes("{id}");
  const ids = usesId ? idsOf(nodeArguments, shown, inList, count, firstIdIn(program)) : undefined;
  return { count, commands, ids, fixed, nodeArguments, example, lacksExamples };
}

function portsOfScripts({ main, scripts }: NodeProgram): FoundNodes["fixed"] {
  const ports = findPerScriptPorts(scripts);
  const host = main.text.includes("localhost") ? "localhost" : "127.0.0.1";
  return ports && { host, ports, path: main.path };
}

function portsOfList(list: HardCodedNodes | undefined): FoundNodes["fixed"] {
  return list && { host: list.host, ports: list.ports, path: list.file.path };
}

/** The ports of the examples must stay if a node is not told its peers, or if another argument names one. */
function portsOfExamples(shown: readonly NodeArguments[], path = ""): FoundNodes["fixed"] {
  const ports = [...new Set(shown.flatMap(({ port }) => port ?? []))].slice(0, maxOwnNodes);
  if (ports.length < Math.max(3, shown.length)) return undefined;
  const needsThem = ({ hasPeers, words }: NodeArguments) =>
    !hasPeers || words.some((word) => ports.some((port) => word.endsWith(`:${port}`)));
  return shown.some(needsThem) ? { host: "127.0.0.1", ports, path } : undefined;
}

/** A node that gets the list of all nodes may find itself in it by the port that it has under Compose. */
function portsOfCompose(
  { port, environment, count }: NodeArguments,
  { code }: NodeProgram,
  files: readonly ProjectFile[],
): FoundNodes["fixed"] {
  const getsAll = Object.values(environment).some((value) => value.includes("{all"));
  const found = getsAll && port !== undefined ? findComposePorts(port, code, files) : undefined;
  return found && found.ports.length === count ? { host: "127.0.0.1", ...found } : undefined;
}

function idsOf(
  nodeArguments: NodeArguments,
  shown: readonly NodeArguments[],
  list: HardCodedNodes | undefined,
  count: number,
  defaultFirst: string,
): readonly string[] {
  // A port that is used as an id would be wrong, because the nodes get other ports.
  const ofExamples = shown.flatMap(({ id = "" }) =>
    /^(?!.{0,40}\d{4})[\w-]{1,40}$/.test(id) ? [id] : [],
  );
  if (new Set(ofExamples).size >= count) return ofExamples.slice(0, count);
  // A program may take the position in its list, and not the name.
  const fits = (name: string) =>
    nodeArguments.id === undefined
      ? !nodeArguments.hasNumberAsId || /^\d{1,3}$/.test(name)
      : name === nodeArguments.id;
  if (list?.firstId === undefined && list?.names?.some(fits) === true) return list.names;
  return [list?.firstId ?? nodeArguments.id ?? defaultFirst];
}

/** A program that looks up its port as in `PORTS[NODE_ID - 1]` counts its nodes from 1. */
function firstIdIn({ main }: NodeProgram): string {
  return /(?:ports|addresses|nodes)\[[\w.()]{1,40} ?- ?1\]/i.test(main.text) ? "1" : "0";
}
