import type { NodeId } from "../../../../raft/index.ts";
import { joinWithAnd, roleText } from "../../../../views/wording/index.ts";
import type { Board, BoardNode } from "./board.ts";

export function nameOnBoard({ nodes }: Board, id: NodeId): string {
  return nodes.find((node) => node.id === id)?.name ?? id;
}

/** Empty if the board does not tell the role. */
export function formatBoardRole({ isUp, role }: BoardNode): string {
  if (!isUp) return "crashed";
  return role === null ? "" : roleText(role);
}

/** The role and the term, as far as the board tells them. */
export function formatRoleAndTerm(node: BoardNode): string {
  return formatBoardRole(node) + formatTermAfterRole(node);
}

/** The term, with a comma before it if the node's role is shown. */
export function formatTermAfterRole(node: BoardNode): string {
  if (node.currentTerm === null) return "";
  const separator = formatBoardRole(node) === "" ? "" : ", ";
  return separator + `term ${node.currentTerm}`;
}

/** The votes that a candidate has, or the vote that another node has given. */
export function formatVotes({ id, votes, votedFor }: BoardNode, board: Board): string {
  if (votes.length === 1) return "1 vote so far";
  if (votes.length > 1) return `${votes.length} votes so far`;
  if (votedFor === null) return "";
  return votedFor === id ? "voted for itself" : `voted for ${nameOnBoard(board, votedFor)}`;
}

/** Whose votes a candidate has; empty for other nodes. */
export function formatVoters({ votes }: BoardNode, board: Board): string {
  const names = votes.map((id) => nameOnBoard(board, id));
  return names.length === 0 ? "" : `votes from ${joinWithAnd(names)}`;
}
