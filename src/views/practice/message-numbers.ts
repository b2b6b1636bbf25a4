import type { BoardMessage } from "./board.ts";

/** The number by which the picture and the list name each waiting message. The key is the message's. */
export type MessageNumbers = ReadonlyMap<string, MessageNumber>;

interface MessageNumber {
  readonly number: number;
  /** The last move has sent this message. */
  readonly isNew: boolean;
}

/**
 * A message keeps its number while it waits, and a new one gets the lowest free number. The list is in the
 * order of the numbers. So a reply usually takes the place of its request, and the other buttons stay put.
 *
 * `before` is null for the first board, on which no message is new.
 */
export function numbersAfter(
  before: MessageNumbers | null,
  messages: readonly BoardMessage[],
): MessageNumbers {
  const taken = new Set(messages.map(({ key }) => before?.get(key)?.number));
  let free = 0;
  const nextFree = () => {
    do free++;
    while (taken.has(free));
    return free;
  };
  return new Map(
    messages.map(({ key }) => {
      const known = before?.get(key)?.number;
      return [key, { number: known ?? nextFree(), isNew: before !== null && known === undefined }];
    }),
  );
}
