import type { NodeNumber, ProgramLine } from "../../message-checks/index.ts";

/** Something that was so at the end of a failed test. It blames nobody. The line completes the sentence. */
export interface TestEndObservation {
  readonly text: string;
  readonly at?: ProgramLine;
}

const list = new Intl.ListFormat("en-GB");

export function numberedNodesText(nodes: Iterable<NodeNumber>): string {
  const numbers = [...nodes].toSorted((one, other) => one - other).map(String);
  return `${numbers.length === 1 ? "node" : "nodes"} ${list.format(numbers)}`;
}
