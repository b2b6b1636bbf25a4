import { slice } from "../../raft/index.ts";
import type { Game, GameNode, GameRequest } from "../../sources/scenario/index.ts";
import type { Board, BoardNode, BoardRequest } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { boardMessageOf } from "./message-words.ts";
import {
  commandWords,
  entryWords,
  nodeName,
  readWords,
} from "../../views/wording/narrator/index.ts";

export interface BoardOptions {
  /** If true, entries show only their terms, and there are no clients, as in the paper's figures. */
  readonly isTermsOnly?: boolean;
}

export function boardOf(game: Game, say: Say, { isTermsOnly = false }: BoardOptions = {}): Board {
  return {
    nodes: game.nodes.map((node) => boardNodeOf(node, isTermsOnly, say)),
    messages: game.letters.map((letter) => boardMessageOf(letter, say, !isTermsOnly)),
    requests: isTermsOnly ? [] : game.requests.map((request) => clientRequestOf(request, say)),
  };
}

function boardNodeOf(node: GameNode, isTermsOnly: boolean, say: Say): BoardNode {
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
      return { term: entry.term, text: isTermsOnly ? "" : entryWords(entry, at + 1) };
    }),
    commitIndex: state?.commitIndex ?? null,
    note: noteOf(node, say),
  };
}

function noteOf({ state, disk, isWriting }: GameNode, say: Say): string {
  if (state === undefined || !isWriting) return "";
  const isNewTerm = state.currentTerm !== disk.currentTerm;
  if (state.votedFor !== null && (isNewTerm || state.votedFor !== disk.votedFor)) {
    return say("vote not on disk yet");
  }
  const isLogSaved = state.savedIndex === state.log.length;
  return isNewTerm && isLogSaved ? say("term not on disk yet") : say("log not on disk yet");
}

function clientRequestOf(request: GameRequest, say: Say): BoardRequest {
  const { errand } = request;
  const node = nodeName(request.node);
  const told = answerWords(request, say);
  if (errand.kind === "read") return { asked: say("Read {0} from {1}", errand.name, node), told };
  const command = commandWords(errand.command);
  const asked =
    errand.by === null
      ? say("Submit {0} to {1}", command, node)
      : say("{0} submits {1} to {2}", errand.by.name, command, node);
  return { asked, told };
}

function answerWords({ errand, answer }: GameRequest, say: Say): string | null {
  if (answer === null) return null;
  switch (answer.kind) {
    case "committed":
      return say("committed as entry {0}", answer.index);
    case "read":
      return readWords(errand.kind === "read" ? errand.name : "", answer.value, say);
    case "superseded":
      return say("not committed");
    case "unanswered":
      return say("no reply: the node crashed");
    default:
      return say("refused");
  }
}
