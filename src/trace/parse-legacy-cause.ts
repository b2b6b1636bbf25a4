interface LegacyCauseParts {
  readonly fact: string | null;
  readonly cause?: string;
  readonly guess?: string;
  readonly remarks?: readonly string[];
}

/** A longer fact loses its details, if it has any. */
const maxFactLength = 140;

const guessLabel = "A guess from the source: ";
const guessOnlyPrefix =
  "the recording does not show the cause, so this is a guess from the source: ";

/** Earlier releases have saved only `text` and `fact` of a cause, so its parts are found by their punctuation. */
export function parseLegacyCause(text: string, fact = text): LegacyCauseParts {
  if (text.startsWith(guessOnlyPrefix))
    return { fact: null, guess: text.slice(guessOnlyPrefix.length) };
  const isFollowed = text.startsWith(`${fact}:`) || text.startsWith(`${fact}.`);
  const [seen, rest] = isFollowed ? [fact, text.slice(fact.length)] : [text, ""];
  const sentences = sentencesOf(rest.slice(1).trim());
  const cause = rest.startsWith(":") ? sentences[0] : undefined;
  const remarks = sentences.slice(cause === undefined ? 0 : 1);
  const [first = seen, ...details] = shortenedFact(seen);
  return { fact: first, ...(cause !== undefined && { cause }), remarks: [...details, ...remarks] };
}

/**
 * A detector says the main thing first. A detail follows after a semicolon or in a new sentence, and an effect
 * after "so". A sentence with "But" is no detail: the words before it show nothing wrong.
 */
function shortenedFact(fact: string): readonly string[] {
  const cuts = fact.length > maxFactLength ? splitPositions(fact, /; |\. (?!But )|, (?=so )/g) : [];
  const cut = cuts.findLast((at) => at <= maxFactLength) ?? cuts[0];
  if (cut === undefined) return [fact];
  return [fact.slice(0, cut), ...sentencesOf(withCapital(fact.slice(cut + 2)))];
}

/** The sentences of a guess stay together, because the second alone would read as certain. */
function sentencesOf(text: string): readonly string[] {
  const [cut] = splitPositions(
    text,
    text.startsWith(guessLabel) ? /\. (?=Just before that)/g : /\. /g,
  );
  if (cut === undefined) return text === "" ? [] : [text];
  return [text.slice(0, cut), ...sentencesOf(text.slice(cut + 2))];
}

/** The message of a panic and a command are quoted. Their punctuation is not ours. */
function splitPositions(text: string, marks: RegExp): readonly number[] {
  const unquoted = text.replaceAll(/"[^"]*"/g, (quote) => "_".repeat(quote.length));
  return [...unquoted.matchAll(marks)].map(({ index }) => index);
}

/** Any other first word may be a name in the student's program, which keeps its case. */
function withCapital(text: string): string {
  const isOurs = /^(?:as|before|each|heartbeats|its?|no|so|that|the) (?!\()/.test(text);
  return isOurs ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}
