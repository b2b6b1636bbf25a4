import type { BoardMessage } from "./board.ts";

/** The number by which the picture and the list name each waiting message. The key is the message's. */
export type MessageNumbers = ReadonlyMap<string, number>;

/**
 * A message keeps its number while it waits, and a new one gets the lowest free number. The list is in the
 * order of the numbers. So a reply usually takes the place of its request, and the other buttons stay put.
 */
export function numbersAfter(
  before: MessageNumbers,
  messages: readonly BoardMessage[],
): MessageNumbers {
  const taken = new Set(messages.map(({ key }) => before.get(key)));
  let free = 0;
  const nextFree = () => {
    do free++;
    while (taken.has(free));
    return free;
  };
  return new Map(messages.map(({ key }) => [key, before.get(key) ?? nextFree()]));
}
