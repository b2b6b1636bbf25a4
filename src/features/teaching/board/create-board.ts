import { slice } from "../../../raft/index.ts";
import type { Game, GameNode, GameRequest } from "../../../sources/scenario/index.ts";
import type { Board, BoardClientRequest, BoardNode } from "../pages/practice/index.ts";
import type { Translate } from "../../../views/wording/index.ts";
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

export function createBoard(
  game: Game,
  t: Translate,
  { isTermsOnly = false }: BoardOptions = {},
): Board {
  return {
    nodes: game.nodes.map((node) => boardNodeOf(node, isTermsOnly, t)),
    messages: game.envelopes.map((envelope) => boardMessageOf(envelope, t, !isTermsOnly)),
    requests: isTermsOnly ? [] : game.requests.map((request) => clientRequestOf(request, t)),
  };
}

function boardNodeOf(node: GameNode, isTermsOnly: boolean, t: Translate): BoardNode {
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
    note: noteOf(node, t),
  };
}

function noteOf({ state, disk, isWriting }: GameNode, t: Translate): string {
  if (state === undefined || !isWriting) return "";
  const isNewTerm = state.currentTerm !== disk.currentTerm;
  if (state.votedFor !== null && (isNewTerm || state.votedFor !== disk.votedFor)) {
    return t("vote not on disk yet");
  }
  const isLogSaved = state.savedIndex === state.log.length;
  return isNewTerm && isLogSaved ? t("term not on disk yet") : t("log not on disk yet");
}

function clientRequestOf(request: GameRequest, t: Translate): BoardClientRequest {
  const { operation } = request;
  const node = nodeName(request.node);
  const response = formatResponse(request, t);
  if (operation.kind === "read")
    return { asked: t("Read {0} from {1}", operation.name, node), response };
  const command = formatShortCommand(operation.command);
  const asked =
    operation.by === null
      ? t("Submit {0} to {1}", command, node)
      : t("{0} submits {1} to {2}", operation.by.name, command, node);
  return { asked, response };
}

function formatResponse({ operation, answer }: GameRequest, t: Translate): string | null {
  if (answer === null) return null;
  switch (answer.kind) {
    case "committed":
      return t("committed as entry {0}", answer.index);
    case "read":
      return formatReadResult(operation.kind === "read" ? operation.name : "", answer.value, t);
    case "superseded":
      return t("not committed");
    case "unanswered":
      return t("no reply: the node crashed");
    default:
      return t("refused");
  }
}
