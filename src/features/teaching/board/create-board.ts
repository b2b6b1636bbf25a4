import { slice } from "../../../raft/index.ts";
import type { Game, GameNode, GameRequest } from "../../../sources/scenario/index.ts";
import type { Board, BoardClientRequest, BoardNode } from "../pages/practice/index.ts";
import { boardMessageOf } from "./board-message.ts";
import {
  formatReadResult,
  formatShortCommand,
  formatShortEntry,
  nodeName,
} from "../../../views/wording/narrator/index.ts";

export interface BoardOptions {
  /** If true, entries show only their terms, and there are no clients, as in the paper's figures. */
  readonly isTermsOnly?: boolean;
}

export function createBoard(game: Game, { isTermsOnly = false }: BoardOptions = {}): Board {
  return {
    nodes: game.nodes.map((node) => boardNodeOf(node, isTermsOnly)),
    messages: game.envelopes.map((envelope) => boardMessageOf(envelope, !isTermsOnly)),
    requests: isTermsOnly ? [] : game.requests.map((request) => clientRequestOf(request)),
  };
}

function boardNodeOf(node: GameNode, isTermsOnly: boolean): BoardNode {
  const { id, state, disk } = node;
  const { currentTerm, votedFor, log } = state ?? disk;
  return {
    id,
    name: nodeName(id),
    isUp: state !== undefined,
    role: state?.role.kind ?? null,
    currentTerm,
    votedFor,
    votes: state?.role.kind === "candidate" ? [...state.role.votes] : [],
    log: slice(log, 1).map((entry, at) => {
      return { term: entry.term, text: isTermsOnly ? "" : formatShortEntry(entry, at + 1) };
    }),
    commitIndex: state?.commitIndex ?? null,
    note: noteOf(node),
  };
}

function noteOf({ state, disk, isWriting }: GameNode): string {
  if (state === undefined || !isWriting) return "";
  const isNewTerm = state.currentTerm !== disk.currentTerm;
  if (state.votedFor !== null && (isNewTerm || state.votedFor !== disk.votedFor)) {
    return "vote not on disk yet";
  }
  const isLogSaved = state.savedIndex === state.log.length;
  return isNewTerm && isLogSaved ? "term not on disk yet" : "log not on disk yet";
}

function clientRequestOf(request: GameRequest): BoardClientRequest {
  const { operation } = request;
  const node = nodeName(request.node);
  const response = formatResponse(request);
  if (operation.kind === "read") return { asked: `Read ${operation.name} from ${node}`, response };
  const command = formatShortCommand(operation.command);
  const asked =
    operation.by === null
      ? `Submit ${command} to ${node}`
      : `${operation.by.name} submits ${command} to ${node}`;
  return { asked, response };
}

function formatResponse({ operation, answer }: GameRequest): string | null {
  if (answer === null) return null;
  switch (answer.kind) {
    case "committed":
      return `committed as entry ${answer.index}`;
    case "read":
      return formatReadResult(operation.kind === "read" ? operation.name : "", answer.value);
    case "superseded":
      return "not committed";
    case "unanswered":
      return "no reply: the node crashed";
    default:
      return "refused";
  }
}
