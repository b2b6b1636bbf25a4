import { unreachable, type NodeId } from "../../../raft/index.ts";
import { nodeChanges, type History, type NodeChange } from "../../../run/history/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { NodeCause } from "../../panel/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";

/** What has last changed each variable of a node, at the moment `seq`. Variables with the same cause share a line. */
export function nodeCauses(
  node: NodeId,
  seq: number,
  history: History,
  format: FormatContext,
): readonly NodeCause[] {
  const changesByCause = new Map<TraceEvent, readonly NodeChange[]>();
  for (const change of nodeChanges) {
    const cause = history.lastCauseOf(node, change, seq);
    if (cause !== undefined)
      changesByCause.set(cause, [...(changesByCause.get(cause) ?? []), change]);
  }
  return [...changesByCause].map(([cause, changes]) => ({
    name: changes.map((change) => changeText(change)).join(", "),
    text: causeText(cause, history, format),
    seq: cause.seq + 1,
  }));
}

function changeText(change: NodeChange): string {
  switch (change) {
    case "role":
      return "role";
    case "term":
      return "term";
    case "vote":
      return "vote";
    case "log":
      return "log";
    case "commitIndex":
      return "commit index";
    case "declined":
      return "last refused or ignored";
    default:
      return unreachable(change);
  }
}

function causeText(cause: TraceEvent, history: History, { nameOf }: FormatContext): string {
  const message = cause.kind === "received" ? history.journey(cause.id)?.message : undefined;
  if (message !== undefined) return `${message.kind} from ${nameOf(message.from)}`;
  switch (cause.kind) {
    case "received":
      return "a message";
    case "woke":
      return "its timer";
    case "timedOut":
      return "a forced timeout";
    case "requested":
      return "a client's entry";
    case "membershipRequested":
      return "a change of members";
    case "saved":
      return "its own write to disk";
    case "started":
      return "its restart";
    default:
      return "a step of its own";
  }
}
