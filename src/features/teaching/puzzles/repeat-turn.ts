import type { Message } from "../../../raft/index.ts";
import type { Game, GameMove, GameTurn, MessageEnvelope } from "../../../sources/scenario/index.ts";

// The same moves mean other messages in another game: once a node sends one more or one less, the numbers
// on that link differ. So a move is carried over by what it has done, and not by its line.

/** Makes the move of a turn from another game of this puzzle. False if it is not possible in this one. */
export function repeatTurn(turn: GameTurn, game: Game): boolean {
  const move = counterpartOf(turn, game);
  return move !== undefined && game.make(move) === undefined;
}

function counterpartOf(turn: GameTurn, game: Game): GameMove | undefined {
  const { move, envelope } = turn;
  if (move === null) return undefined;
  if ("node" in move) {
    return move.kind === "wake" && wasLeader(turn) !== isLeaderIn(game, move.node)
      ? undefined
      : move;
  }
  if (envelope === undefined) return undefined;
  const alike = game.envelopes.filter((each) => topicOf(each) === topicOf(envelope));
  const best =
    alike.find(({ number }) => number === envelope.number) ??
    alike.find(({ fate }) => fate === envelope.fate);
  return best && { ...move, number: best.number };
}

/** Whether the node that has taken the first input of the turn was a leader then. */
export function wasLeader({ inputs }: GameTurn): boolean {
  return inputs[0]?.before.role.kind === "leader";
}

export function isLeaderIn({ nodes }: Game, node: string): boolean {
  return nodes.some(({ id, state }) => id === node && state?.role.kind === "leader");
}

/** A reply counts as the same if it answers the same request, whatever it says. */
function topicOf({ message, inReplyTo }: MessageEnvelope): string {
  return inReplyTo?.input.kind === "receive"
    ? `reply to ${requestTopic(inReplyTo.input.message)}`
    : requestTopic(message);
}

function requestTopic(message: Message): string {
  const { kind, from, to, term } = message;
  const entries = kind === "AppendEntries" ? [message.prevLogIndex, message.entries.length] : [];
  return [kind, from, to, term, ...entries].join(" ");
}
