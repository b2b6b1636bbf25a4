import type { LogIndex, Term } from "../../../raft/index.ts";
import type { Said } from "./statement.ts";

export interface NamedNode {
  /** The node's name as the log writes it, so that the user can find it there. */
  readonly name: string;
  readonly term: Term | null;
  readonly start: number;
  readonly end: number;
}

interface Sentence {
  readonly pattern: RegExp;
  readonly read: (words: string, nodes: readonly NamedNode[]) => Said | null;
}

/**
 * The sentences that may follow a node's name, in English and in Chinese, as public solutions print them. The
 * order matters: the pattern for a given vote would also fit some lines about a received vote.
 */
const sentences: readonly Sentence[] = [
  {
    pattern:
      /<- ?\S{1,9} {1,2}vote|\b(?:receive[sd]?|got|gets?) (?:a |the |its )?(?:granted )?votes?\b|\bvotes? (?:(?:is |was )?(?:granted|received) )?(?:from|by)\b|\bvote received\b|收到.{0,12}投票/i,
    read(words, nodes) {
      if (/\brequest/i.test(words)) return null;
      return { kind: "counts", voter: otherIn(words, nodes), term: termIn(words) };
    },
  },
  {
    pattern:
      /\b(?:grant(?:s|ed|ing)?|gives?|gave|casts?) (?:its |a |the |my |his )?votes?\b|\bvote[sd]? (?:for|to)\b|\bvote granted\b|投票给/i,
    read(words, nodes) {
      const isSelf = /\b(?:itself|self|myself|me)\b/i.test(words);
      const candidate = isSelf ? (nodes[0]?.name ?? null) : otherIn(words, nodes);
      return candidate === null ? null : { kind: "votes", candidate, term: termIn(words) };
    },
  },
  {
    pattern:
      /(?:\b(?:becomes?|became|becoming|turns? into|changes? to|converts? to|is now|now)|->|成为) {0,2}(?:to |the |a |new ){0,2}leader\b|\belected (?:as )?(?:the |a |new )?leader\b(?! (?:S|node |\[)?\d)|\bw[io]ns? (?:\w{1,10} ){0,2}(?:election|votes?)\b/i,
    read: (words) => ({ kind: "leads", term: termIn(words) }),
  },
  {
    pattern: /\b(?:achieve[sd]?|has|have|got|gets?|receive[sd]?|obtains?) (?:a |the )?majority\b/i,
    // A majority can also store an entry. Such a line is not about an election.
    read: (words) =>
      /commit|index|replicat|match/i.test(words) ? null : { kind: "leads", term: termIn(words) },
  },
  {
    pattern:
      /\b(?:start(?:s|ed|ing)?|begins?|began|kicks? off) (?:an |a |the |new |leader ){0,3}election\b|\belection started\b|(?:\b(?:becomes?|became|becoming|turns? into|changes? to|converts? to)|->|成为) {0,2}(?:a )?candidate\b|\basks? for (?:a )?votes?\b|^\W{0,20}request(?:s|ing)? (?:a )?votes?\b|(?:开始|发起)选举/i,
    read: (words) => ({ kind: "stands", term: termIn(words) }),
  },
  {
    pattern:
      /(?:\b(?:becomes?|became|becoming|turns? into|changes? to|converts? to|back to)|->|成为) {0,2}(?:a )?follower\b|\bstep(?:s|ped|ping)? down\b/i,
    read: (words) => ({ kind: "follows", term: termIn(words) }),
  },
  { pattern: /snapshot/i, read: () => ({ kind: "restores" }) },
  { pattern: /\bappl(?:y|ies|ied|ying)\b/i, read: appliedIn },
  { pattern: /\bcommit/i, read: committedIn },
  { pattern: /\b(?:append(?:s|ed)?|stores?|stored|accepts? command)\b/i, read: appendedIn },
];

const didNotHappen =
  /\b(?:no|not|never|should|refus\w{0,4}|reject\w{0,4}|den(?:y|ie[sd])|false|fails?|failed|cannot|can't)\b/i;

export function saidIn(words: string, nodes: readonly NamedNode[]): Said | null {
  if (didNotHappen.test(words)) return null;
  for (const { pattern, read } of sentences) {
    const said = pattern.test(words) ? read(words, nodes) : null;
    if (said !== null) return said;
  }
  return null;
}

/** Finds the other node of a vote. If a log names nodes as `[1]`, the other node may be only a number. */
function otherIn(words: string, [self, other]: readonly NamedNode[]): string | null {
  if (other !== undefined) return other.name;
  const found =
    /(?:\b(?:from|to|for|by)|给) ?(?:candidate |server |node |peer |raft )?(\d{1,3})\b/i.exec(
      words,
    );
  if (found === null || self === undefined) return null;
  return self.name.replace(/\d{1,3}$/, String(Number(found[1])));
}

/** Finds the term in a text. `T0 -> T1` means term 1. `[1]T1` is an entry, and not a term. */
export function termIn(words: string): Term | null {
  const found =
    /\bT\d{1,9} {0,2}-> {0,2}T(\d{1,9})\b/.exec(words) ??
    /(?<![\]\w])T[:=]? {0,1}(\d{1,9})\b/.exec(words) ??
    /\bterm {0,2}[:=]? {0,2}(\d{1,9})\b/i.exec(words);
  return found === null ? null : Number(found[1]);
}

function appliedIn(words: string): Said | null {
  const rest = after(/\bappl(?:y|ies|ied|ying)\b/i, words);
  // `commit=1 applied=1` only shows how far the node is. It does not say that the node applies an entry now.
  if (rest === null || /^ {0,2}=/.test(rest)) return null;
  // Only a number in one of these positions is an index. Any other may belong to a request or to the command.
  const found =
    /^[ :#]{0,3}(?:log |entry |index |idx ){0,2}(?:\[(\d{1,9}), (\d{1,9})\]|(\d{1,9})\b)/i.exec(
      rest,
    ) ?? /^\D{0,30}\b()()(?:at|index|idx) {0,2}[:=]? {0,2}(\d{1,9})\b/i.exec(rest);
  if (found === null) return null;
  const [whole, first, last, only] = found;
  const isOne = first === last && !/^ {0,2}(?:to|-) {0,2}\d/.test(rest.slice(whole.length));
  if (!isOne) return null;
  return {
    kind: "applies",
    index: Number(only ?? last),
    command: commandIn(rest.slice(whole.length)),
  };
}

function committedIn(words: string): Said | null {
  const rest = after(/\bcommit/i, words) ?? "";
  const found =
    /^\D{0,20}\d{1,9} {0,2}-> {0,2}(\d{1,9})/.exec(rest) ??
    /^(?:s|ted|Index|Idx| index)?(?: up)?(?: to)? {0,2}[:=]? {0,2}(\d{1,9})\b/i.exec(rest);
  return found === null ? null : { kind: "commits", index: Number(found[1]) };
}

function appendedIn(words: string): Said | null {
  const found =
    /\bindex {0,2}[:=]? {0,2}(\d{1,9})/i.exec(words) ??
    /\b(?:entry|at|up to) (\d{1,9})\b/i.exec(words) ??
    /\[(\d{1,9})\]T\d/.exec(words) ??
    /, (\d{1,9})\]/.exec(words);
  if (found === null) return null;
  const index: LogIndex = Number(found[1]);
  return {
    kind: "appends",
    index,
    term: termIn(words),
    command: commandIn(words.slice(found.index + found[0].length)),
  };
}

/** Finds the command: the text after `cmd` or after a colon. */
function commandIn(words: string): string | null {
  const command =
    after(/\b(?:cmd|command)\b[:=]?|:/i, words)
      ?.trim()
      .slice(0, 200) ?? "";
  return command === "" ? null : command.replace(/^\{([^{}]*)\}$/, "$1");
}

/** Returns the text after the first match of the pattern; null if nothing matches. */
function after(pattern: RegExp, text: string): string | null {
  const found = pattern.exec(text);
  return found === null ? null : text.slice(found.index + found[0].length);
}
