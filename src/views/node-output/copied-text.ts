import type { NodeId } from "../../raft/index.ts";
import type { NumberedLine } from "./protocol.ts";
import { bareTimeText } from "../wording/index.ts";

/**
 * The text of copied lines. Each line also tells its time, node, term and role, because it may be pasted
 * alone.
 */
export function copiedText(
  lines: readonly NumberedLine[],
  nameOf: (node: NodeId) => string,
): string {
  return lines
    .map(({ time, node, term, role, text }) =>
      [bareTimeText(time), nameOf(node), `term ${term}`, role.padEnd(9), text].join(" | "),
    )
    .join("\n");
}
