import type { LineScanner } from "./line-scanner.ts";
import { readNodes, type KnownNodeNames } from "./read-nodes.ts";
import type { ManualStep, NodeSelection } from "./scenario.ts";

type Read = (line: LineScanner, names: KnownNodeNames) => ManualStep | undefined;

/** Read the steps that exist only in scenarios played by hand. Each key is the first word of the line. */
export const manualStepReaders = {
  wake(line, names) {
    const nodes = readNodes(line, names);
    return nodes && { kind: "wake", nodes };
  },
  sync(line, names) {
    const nodes = readNodes(line, names);
    return nodes && { kind: "sync", nodes, isOnce: line.has("once") };
  },
  deliver(line, names) {
    const link = readLink(line, names);
    if (link === undefined) return undefined;
    if (!line.has("number")) return { kind: "deliver", ...link, number: null };
    const number = readMessageNumber(line);
    return number === undefined ? undefined : { kind: "deliver", ...link, number };
  },
  lose(line, names) {
    const link = readLink(line, names);
    if (link === undefined) return undefined;
    if (!line.has("number")) return { kind: "lose", ...link };
    const number = readMessageNumber(line);
    return number === undefined ? undefined : { kind: "lose", ...link, number };
  },
  talk(line, names) {
    const nodes = readNodes(line, names);
    return nodes && { kind: "talk", nodes };
  },
  elect(line, names) {
    const node = readNodes(line, names);
    const by = node && line.oneOf(["by"]) && readNodes(line, names);
    return node && by && { kind: "elect", node, by };
  },
} as const satisfies Record<string, Read>;

export function readMessageNumber(line: LineScanner): number | undefined {
  return line.whole("the number of the message", { min: 1, max: 99_999 });
}

function readLink(
  line: LineScanner,
  names: KnownNodeNames,
): { readonly from: NodeSelection; readonly to: NodeSelection } | undefined {
  const from = readNodes(line, names);
  const to = from && line.oneOf(["to"]) && readNodes(line, names);
  return from && to && { from, to };
}
