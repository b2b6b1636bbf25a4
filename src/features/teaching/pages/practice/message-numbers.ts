import type { BoardMessage } from "./board.ts";

/** The position of each message of a game in the list. The key is the message's. */
export type MessageNumbers = ReadonlyMap<string, MessageNumber>;

interface MessageNumber {
  readonly number: number;
  /** The move that has sent the message; 0 if it was on the first board. */
  readonly move: number;
  /** The last move has sent this message. */
  readonly isNew: boolean;
}

/**
 * The numbers after so many moves. Messages are numbered in the order in which they are sent, and a number
 * becomes free again only when its move is undone.
 *
 * `before` is null for the first board, on which no message is new.
 */
export function updateMessageNumbers(
  before: MessageNumbers | null,
  messages: readonly BoardMessage[],
  moves: number,
): MessageNumbers {
  const sent = new Map<string, Omit<MessageNumber, "isNew">>(
    [...(before ?? [])].filter(([, { move }]) => move <= moves),
  );
  let last = Math.max(0, ...[...sent.values()].map(({ number }) => number));
  for (const { key } of messages) {
    if (!sent.has(key)) sent.set(key, { number: ++last, move: before === null ? 0 : moves });
  }
  return new Map(
    [...sent].map(([key, { number, move }]) => [
      key,
      { number, move, isNew: move > 0 && move === moves },
    ]),
  );
}
