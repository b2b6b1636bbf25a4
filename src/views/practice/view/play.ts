import type { Frame } from "../board.ts";
import type { MessageNumbers } from "../message-numbers.ts";
import type { Offer } from "../protocol.ts";

/** A moment of a puzzle or of a film. A film offers no moves. */
export interface Play {
  readonly frame: Frame;
  readonly numbers: MessageNumbers;
  readonly offers: readonly Offer[];
}
