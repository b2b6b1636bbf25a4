import type { NodeId } from "../../../../raft/index.ts";
import { joinWithAnd, roleText, type Translate } from "../../../../views/wording/index.ts";
import type { Board, BoardNode } from "./board.ts";

export function nameOnBoard({ nodes }: Board, id: NodeId): string {
  return nodes.find((node) => node.id === id)?.name ?? id;
}

/** Empty if the board does not tell the role. */
export function formatBoardRole({ isUp, role }: BoardNode, t: Translate): string {
  if (!isUp) return t("crashed");
  return role === null ? "" : roleText(role, t);
}

/** The role and the term, as far as the board tells them. */
export function formatRoleAndTerm(node: BoardNode, t: Translate): string {
  return formatBoardRole(node, t) + formatTermAfterRole(node, t);
}

/** The term, with a comma before it if the node's role is shown. */
export function formatTermAfterRole(node: BoardNode, t: Translate): string {
  if (node.currentTerm === null) return "";
  const separator = formatBoardRole(node, t) === "" ? "" : ", ";
  return separator + t("term {0}", node.currentTerm);
}

/** The votes that a candidate has, or the vote that another node has given. */
export function formatVotes(
  { id, votes, votedFor }: BoardNode,
  board: Board,
  t: Translate,
): string {
  if (votes.length === 1) return t("1 vote so far");
  if (votes.length > 1) return t("{0} votes so far", votes.length);
  if (votedFor === null) return "";
  return votedFor === id ? t("voted for itself") : t("voted for {0}", nameOnBoard(board, votedFor));
}

/** Whose votes a candidate has; empty for other nodes. */
export function formatVoters({ votes }: BoardNode, board: Board, t: Translate): string {
  const names = votes.map((id) => nameOnBoard(board, id));
  return names.length === 0 ? "" : t("votes from {0}", joinWithAnd(names, t));
}
