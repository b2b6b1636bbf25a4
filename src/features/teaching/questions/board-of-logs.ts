import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type { Board, BoardNode } from "../pages/practice/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import type { GeneratedLog } from "./reachable-states.ts";

/** Only the logs. With a leader, the board also has the roles and the current terms. */
export function boardOfLogs(generated: readonly GeneratedLog[], leader?: NodeId): Board {
  const nodes = generated.map(({ id, currentTerm, log }): BoardNode => {
    const role = id === leader ? "leader" : "follower";
    return {
      id,
      name: nodeName(id),
      isUp: true,
      role: leader === undefined ? null : role,
      currentTerm: leader === undefined ? null : currentTerm,
      votedFor: null,
      votes: [],
      log: log.map((term) => ({ term, text: "" })),
      commitIndex: null,
      note: "",
    };
  });
  return { nodes, messages: [], requests: [] };
}

/** Notes the leader's matchIndex at each follower. */
export function withMatchIndexes(board: Board, matchIndexOf: (id: NodeId) => LogIndex): Board {
  const nodes = board.nodes.map((node) =>
    node.role === "leader" ? node : { ...node, note: `matchIndex ${matchIndexOf(node.id)}` },
  );
  return { ...board, nodes };
}
