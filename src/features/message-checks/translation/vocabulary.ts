/**
 * The names that programs give to the fields of Figure 2. A meaning has up to two descriptions, because we
 * meet a name in two ways:
 *
 * - `alone`: on a wire, the fields must show what a message is. So each name gets one meaning by itself.
 * - `sought`: in a recorded Go test, the method shows what a struct is. We look for each of its meanings,
 *   and use the first shape that fits a field. A loose shape is safe there: `Index` in InstallSnapshot.
 *
 * Names are compared in small letters and without separators.
 */

/** Describes names by the words in them. */
interface Shape {
  /** The name is one of these. */
  readonly is?: readonly string[];
  /** The name contains a word from each of these lists. */
  readonly has?: readonly (readonly string[])[];
  readonly without?: readonly string[];
}

const index = ["index", "idx"];
const included = ["last", "snap", "include"];
const previous = ["pre", "before"];
/** A field such as `TermAndSuccess` packs the answer into the same number. */
const notOwnTerm = [...included, ...previous, "succ", "grant"];

const negated = ["not", "unsucc", "ungrant"];
const refusing = ["reject", "refus", "deni", "deny", "fail", "err", "conflict", "mismatch"];
const outdated = ["stale", "old", "outdate", "expire"];

const vocabulary = {
  term: {
    alone: /term|^epoch$/,
    sought: [
      { is: ["term"] },
      { has: [["cur", "leader", "candidate"], ["term"]], without: notOwnTerm },
      { is: ["epoch", "round", "view", "generation", "ballot"] },
      { has: [["term"]], without: [...notOwnTerm, "conflict", "xterm"] },
    ],
  },
  lastLogIndex: {
    alone: /(?:last|latest|log).{0,20}(?:ind|idx|len|size)|^(?:index|idx|lastlog)$/,
    sought: [{ has: [["last"], index], without: ["include"] }, { is: index }],
  },
  lastLogTerm: {
    alone: /(?:last|latest|log).{0,20}term/,
    sought: [{ has: [["last"], ["term"]], without: ["include"] }],
  },
  prevLogIndex: {
    alone: /^prev$|(?:prev|prefix|preced|^pre|^plog).{0,20}(?:ind|idx|len|log$|entry$)/,
    sought: [{ has: [previous, index] }],
  },
  prevLogTerm: {
    alone: /(?:prev|prefix|preced|before|^pre|^plog|^p(?=term)).{0,20}term/,
    sought: [{ has: [previous, ["term"]] }],
  },
  entries: {
    alone: /entr(?:y|ies)|suffix|^(?:new)?logs?$/,
    sought: [
      { is: ["entries", "entry", "log", "logs"] },
      { has: [["entr"]], without: [...previous, "last"] },
      { has: [["log", "command", "cmd"]], without: [...index, ...previous, "last", "term"] },
    ],
  },
  /** The term of the entry, in a request that has one command in place of a list of entries. */
  entryTerm: {
    alone: /(?:entry|command|cmd)term/,
    sought: [{ has: [["entry", "command", "cmd"], ["term"]], without: [...previous, "last"] }],
  },
  leaderCommit: { alone: /comm?it/, sought: [{ has: [["commit"]], without: ["term"] }] },
  lastIncludedIndex: {
    alone: /(?:include|snap).{0,20}(?:index|idx)/,
    sought: [{ has: [included, index] }, { has: [index] }],
  },
  lastIncludedTerm: {
    alone: /(?:include|snap).{0,20}term/,
    sought: [{ has: [included, ["term"]] }],
  },
  voteGranted: {
    alone: /grant|^(?:is|did|has|v)?vote[ds]?$|vote(?:given|result|ok)/,
    sought: [
      { has: [["grant"]], without: negated },
      { is: ["vote", "voted", "isvote", "isvoted", "ok", "success", "agree"] },
    ],
  },
  success: {
    alone: /suc{1,2}es|accept|approv|agree/,
    sought: [{ has: [["succ"]], without: negated }, { is: ["ok", "accept", "accepted"] }],
  },
  command: {
    sought: [
      { is: ["command", "cmd", "data", "content", "value", "op"] },
      { has: [["command", "cmd"]], without: [...index, "term", "valid"] },
    ],
  },
  index: { sought: [{ has: [index], without: [...included, "pre"] }] },
  matchIndex: { alone: /match|^.?ack|next|lastappended/ },
  refusal: {
    alone: /reject|den[iy]|refus|fail/,
    sought: [{ has: [[...negated, ...refusing, ...outdated]] }],
  },
  /** An answer whose name does not say what it answers. */
  general: {
    alone: /^(?:is)?(?:ok|ack|result|res|status|answer|response|reply|decision|\d)$/,
    sought: [
      { has: [["status", "result", "outcome", "code", "err", "succ", "grant"]], without: ["term"] },
    ],
  },
  /** Which message a request is, where one method serves for all. */
  tag: { sought: [{ is: ["type", "kind", "msgtype", "messagetype", "rpc", "method"] }] },
  /** A number that is not in Figure 2, although its name may have a word of it. */
  other: {
    alone: /lease|time|appl|conflict|^x|succ|grant|commit.{0,9}term|^(?:msg|req|request)id$/,
  },
} satisfies Readonly<Record<string, { alone?: RegExp; sought?: readonly Shape[] }>>;

/** What a field means. Students use many names for the same meaning. */
export type FieldMeaning = Exclude<keyof typeof vocabulary, "matchIndex" | "other">;

/** A name alone has the first of these meanings that fits it. */
export const numberMeanings = [
  "other",
  "lastIncludedTerm",
  "prevLogTerm",
  "lastLogTerm",
  "entryTerm",
  "term",
  "leaderCommit",
  "lastIncludedIndex",
  "prevLogIndex",
  "matchIndex",
  "lastLogIndex",
] as const;
const replyFlagMeanings = ["refusal", "voteGranted", "success", "general"] as const;

export type NumberMeaning = (typeof numberMeanings)[number];
export type ReplyFlagMeaning = (typeof replyFlagMeanings)[number];

/** What a name alone means: for a field with a number, for one with yes or no, and for one with a list. */
export function meaningsOfName(text: string) {
  const isSpelt = (meaning: NumberMeaning | ReplyFlagMeaning) =>
    vocabulary[meaning].alone.test(text);
  return {
    number: numberMeanings.find(isSpelt),
    answer: replyFlagMeanings.find(isSpelt),
    isEntries: vocabulary.entries.alone.test(text) && !/prev|last|num/.test(text),
  };
}

/** A name as the vocabulary has it. */
export function canonicalSpellingOf(name: string): string {
  return name.toLowerCase().replaceAll("_", "");
}

export function hasWord(name: string, words: readonly string[]): boolean {
  return fits(canonicalSpellingOf(name), { has: [words] });
}

export function matchesMeaning(name: string, meaning: FieldMeaning): boolean {
  return findNameByMeaning([{ text: canonicalSpellingOf(name) }], meaning) !== undefined;
}

/** Whether a struct with this name and these fields names a position in the log, and carries nothing. */
export function namesLogPosition(name: string, fields: readonly string[]): boolean {
  if (!fields.some((each) => index.includes(canonicalSpellingOf(each)))) return false;
  return fields.length === 2 || hasWord(name, [...previous, "last"]);
}

/** The first of the names that fits the best shape of a meaning. */
export function findNameByMeaning<Name extends { readonly text: string }>(
  names: readonly Name[],
  meaning: FieldMeaning,
): Name | undefined {
  return vocabulary[meaning].sought.flatMap((shape) =>
    names.filter(({ text }) => fits(text, shape)),
  )[0];
}

/** A length may be one more than the index. The other two words contain `ind` and `pre` by chance. */
const notBorrowed = ["len", "size", "kind", "compress"];

/**
 * The one name of a number that only the other description knows as this index. A reader asks for it if its
 * own description has found none, and the other fields leave no doubt about the request.
 */
export function findFallbackIndexName<Name extends { readonly text: string }>(
  names: readonly Name[],
  meaning: "prevLogIndex" | "lastLogIndex",
  own: "alone" | "sought",
): Name | undefined {
  const [only, other] = names.filter((name) => {
    if (fits(name.text, { has: [notBorrowed] })) return false;
    const { number } = meaningsOfName(name.text);
    if (own === "alone") return number === undefined && findNameByMeaning([name], meaning) === name;
    // A name with one of these words may be sought for another meaning.
    return number === meaning && !fits(name.text, { has: [[...index, "term", "commit"]] });
  });
  return other === undefined ? only : undefined;
}

function fits(text: string, { is, has, without = [] }: Shape): boolean {
  if (without.some((word) => text.includes(word))) return false;
  if (is?.includes(text) === true) return true;
  return has?.every((words) => words.some((word) => text.includes(word))) === true;
}
