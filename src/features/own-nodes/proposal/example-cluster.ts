import { nodeArgumentsOf, type NodeArguments } from "./node-arguments.ts";
import type { WireName } from "../setup/index.ts";
import type { ProgramParameters } from "./parameters.ts";
import { inferCommonTemplate } from "./common-template.ts";

/**
 * The examples to follow: those that start a cluster, one for each node in their order, or else the best one
 * alone. `examples` are in the order of their files.
 */
export function selectLaunchExamples(
  examples: readonly ProgramParameters[],
  wire: WireName,
): readonly ProgramParameters[] {
  const groups: ShownNode[][] = [];
  for (const example of examples.filter(({ hasValues }) => hasValues)) {
    const node = { example, nodeArguments: nodeArgumentsOf(example.parameters, wire, undefined) };
    const group = groups.at(-1);
    if (group?.every((other) => areTwoNodes(node, other)) === true) group.push(node);
    else groups.push([node]);
  }
  const clusters = groups
    .filter((group) => group.length >= 3)
    .map((group) => group.toSorted(byPortOrId))
    .filter((group) => isNamed(group[0]) || inferCommonTemplate(group.map(wordsOf)) !== undefined)
    .map((group) => group.map(({ example }) => example));
  const worth = ([first]: readonly ProgramParameters[]) =>
    (first?.wordCount ?? 0) + (first?.hasValues === true ? 100 : 0);
  const choices = clusters.length > 0 ? clusters : examples.map((example) => [example]);
  return choices.toSorted((a, b) => worth(b) - worth(a))[0] ?? [];
}

interface ShownNode {
  readonly example: ProgramParameters;
  readonly nodeArguments: NodeArguments;
}

function areTwoNodes(one: ShownNode, other: ShownNode): boolean {
  if (one.example.file !== other.example.file || isNamed(one) !== isNamed(other)) return false;
  if (!isNamed(one)) return wordsOf(one) !== wordsOf(other);
  // Nodes on several computers may have the same port.
  return (
    (one.nodeArguments.id ?? one.nodeArguments.port) !==
    (other.nodeArguments.id ?? other.nodeArguments.port)
  );
}

function isNamed(node: ShownNode | undefined): boolean {
  return (node?.nodeArguments.id ?? node?.nodeArguments.port) !== undefined;
}

function wordsOf({ nodeArguments }: ShownNode): string {
  return nodeArguments.words.join(" ");
}

function byPortOrId(
  { nodeArguments: one }: ShownNode,
  { nodeArguments: other }: ShownNode,
): number {
  const byPort = (one.port ?? 0) - (other.port ?? 0);
  return byPort || (one.id ?? "").localeCompare(other.id ?? "", "en", { numeric: true });
}
