import { lastIndex, lastTerm } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { NodeView, TraceEvent } from "../../../trace/index.ts";
import type { SelectionDetail } from "../../panel/index.ts";
import { roleText } from "../../wording/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";

type Variable = readonly [name: string, valueOf: (node: NodeView) => string | number];

/** What the disk of a node has kept, and what its crash has lost. Null unless a restart has led to the moment `seq`. */
export function restartDetail(
  seq: number,
  history: History,
  { nameOf }: FormatContext,
): SelectionDetail | null {
  const [before, after] = nodeAroundStart(seq, history);
  if (before === undefined || after === undefined) return null;
  const persistent: readonly Variable[] = [
    ["currentTerm", ({ currentTerm }) => currentTerm],
    ["votedFor", ({ votedFor }) => (votedFor === null ? "none" : nameOf(votedFor))],
    ["log", ({ log }) => `up to ${lastIndex(log)} (term ${lastTerm(log)})`],
  ];
  const volatile: readonly Variable[] = [
    ["role", ({ role }) => roleText(role)],
    ["commitIndex", ({ commitIndex }) => commitIndex],
    ["lastApplied", ({ lastApplied }) => lastApplied],
  ];
  const name = nameOf(after.id);
  const why = [
    {
      text: `${name} restarts as a follower, like every node: its disk keeps its term, vote and log, but not its role.`,
      section: "§5.2",
    },
    {
      text:
        after.lastApplied > 0
          ? "It has lost its commit index. Its state machine begins with its snapshot, until it learns what is committed."
          : "It has lost its commit index. Its state machine begins empty, until it learns what is committed.",
      section: "§5.3",
    },
  ];
  return {
    kind: "restart",
    node: after.id,
    why,
    kept: persistent.map(([variable, valueOf]) => [variable, String(valueOf(after))]),
    lost: [...volatile, ...persistent]
      .filter(([, valueOf]) => valueOf(before) !== valueOf(after))
      .map(([variable, valueOf]) => [variable, `${valueOf(before)} → ${valueOf(after)}`]),
  };
}

/** Whether the event before the moment `seq` is a restart of one of our nodes. */
export function isRestart(seq: number, history: History): boolean {
  return nodeAroundStart(seq, history)[0] !== undefined;
}

/** The node with its last values before it went down, if it has run before, and the node after its start. */
function nodeAroundStart(seq: number, history: History): readonly (NodeView | undefined)[] {
  const event = history.eventBefore(seq);
  if (event?.kind !== "started") return [];
  const nodes =
    starts.get(event) ?? [seq - 1, seq].map((at) => history.moment(at).view.nodes.get(event.node));
  starts.set(event, nodes);
  return nodes;
}

/** It is slow to build a moment, and the card is made again after every change. */
const starts = new WeakMap<TraceEvent, readonly (NodeView | undefined)[]>();
