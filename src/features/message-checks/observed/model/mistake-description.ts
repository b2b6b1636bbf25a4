import type { Clue, FindingParts } from "../../../../rules/index.ts";

/** What a detector says about a mistake: the fact, what it knows about the cause, and where to look. */
export interface MistakeDescription extends Omit<FindingParts, "fact"> {
  /** The fact alone. The checker adds the other parts. */
  readonly text: string;
  /** The code that the fact itself implicates. Each possible cause has its own clues. */
  readonly clues?: readonly Clue[];
}
