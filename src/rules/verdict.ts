/** A decision about somebody else's material, such as "this flag means success". */
export interface Assumption<Name extends string = string> {
  readonly name: Name;
  /** What it is about, such as a method. An assumption replaces the one with the same name and subject. */
  readonly subject?: string;
  readonly strength: AssumptionStrength;
  /** A whole sentence that shows the assumption. If `strength` is `missing`, it says what was not found. */
  readonly text: string;
  /** What the user can write into their file to settle it, as a whole sentence that has the line. */
  readonly advice?: string;
  /** The program's name for the message or the node that `text` is about. */
  readonly about?: string;
}

/**
 * `given`: by the user's file, or by a name of the paper. `confirmed`: it has predicted other evidence.
 * `guessed`: it only looks right. `missing`: no assumption fits, or the evidence has refuted ours.
 */
export type AssumptionStrength = "given" | "confirmed" | "guessed" | "missing";

/** Why a rule was not checked. */
export type UncheckedReason = Pick<Assumption, "text" | "advice" | "about"> & {
  /** Set if it holds only from a restart on. */
  readonly since?: "restart";
};

/** What may be said about a rule that looks broken. */
export type FindingDecision =
  | { readonly kind: "error" }
  | { readonly kind: "hint"; readonly guesses: readonly Assumption[] }
  | { readonly kind: "notJudged"; readonly uncheckedReason: UncheckedReason };

/**
 * `assumptions` are those that the rule needs. `unread` is what could not be read in the span that it checks, and
 * may excuse what it has seen.
 */
export function classifyFinding(
  assumptions: readonly Assumption[],
  unread: readonly UncheckedReason[],
): FindingDecision {
  const uncheckedReason = assumptions.find(({ strength }) => strength === "missing") ?? unread[0];
  if (uncheckedReason !== undefined) return { kind: "notJudged", uncheckedReason };
  const guesses = assumptions.filter(({ strength }) => strength === "guessed");
  return guesses.length > 0 ? { kind: "hint", guesses } : { kind: "error" };
}

/** The text of a finding, followed by the guesses on which it rests. */
export function withGuesses(text: string, guesses: readonly Assumption[]): string {
  return `${text}. ${guessesRemark(guesses)}`;
}

export function guessesRemark(guesses: readonly Assumption[]): string {
  const shown = guesses.flatMap((guess) => [guess.text, guess.advice ?? []].flat()).join(" ");
  // A finding's text has no full stop at its end.
  return `This depends on a guess: ${shown.replace(/\.$/, "")}`;
}

/** The sentences with which a run lists this reason as `missing`. */
export function uncheckedReasonText({ text, advice }: UncheckedReason): string {
  return advice === undefined ? text : `${text} ${advice}`;
}

/** The same for messages that were not read, with their number. */
export function unreadMessagesText(unread: UncheckedReason & { readonly count: number }): string {
  const messages = unread.count === 1 ? "1 message was" : `${unread.count} messages were`;
  return `${messages} not checked. ${uncheckedReasonText(unread)}`;
}
