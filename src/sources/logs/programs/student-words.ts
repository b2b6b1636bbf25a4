import type { Term } from "../../../raft/index.ts";
import type { StatementContent, Statement } from "../lines/statement.ts";
import { Clause, holds } from "../wording/clause.ts";
import { entryEventIn } from "../wording/entries.ts";
import { eventIn } from "../wording/grammar.ts";
import { studentSentenceOf, type Sentence } from "../wording/sentence.ts";
import { tokensOf } from "../wording/tokens.ts";

/**
 * Guesses what a student's line says, and which node printed it. Null if the line is unclear, because a wrong
 * leader is worse than none.
 *
 * The line becomes tokens, in which all spellings of a word are one. Its front names the writer, and the grammar
 * looks for an event in the rest.
 */
export function readWording(line: string): Pick<Statement, "node" | "ownTerm" | "said"> | null {
  const sentence = studentSentenceOf(line);
  const event = eventIn(sentence);
  const said = event?.said ?? entryEventIn(sentence) ?? senderIn(sentence) ?? stateIn(sentence);
  if (said === null) return null;
  if (event?.node === null) return { node: null, ownTerm: null, said };
  return { node: event?.node ?? sentence.writer?.text ?? null, ownTerm: sentence.ownTerm, said };
}

/** Only the leader of a term sends AppendEntries. So a message that shows its sender and its term names a leader. */
function senderIn(sentence: Sentence): StatementContent | null {
  const { words, terms, writer, role, isOfOutsider } = sentence;
  const at = words.findIndex(({ word }) => word === "appendentries" || word === "heartbeat");
  if (at === -1 || terms.length === 0 || isOfOutsider || role === "leader") return null;
  if (holds(words, "reply", "send", "refuse", "fail", "not", "if", "timeout", "->")) return null;
  const sender = words.find(
    (token, place) =>
      token.word === "NODE" &&
      token.role === "leader" &&
      (token.isField || words[place - 1]?.word === "from"),
  );
  if (sender === undefined || new Clause(sentence, at, at + 1).isWriter(sender.text)) return null;
  // The receiver's own term may be older or newer. Among a message's fields, its term comes before those of entries.
  const start = words[at]?.start ?? 0;
  const later = terms.filter((token) => token.start > start && token !== writer);
  const plain = later.find(({ text }) => text === "term" || text === "t");
  const isClear = sender.isField || later.length === 1;
  const term = later.find(({ owner }) => owner === "other") ?? (isClear ? plain : undefined);
  return term === undefined ? null : { kind: "knowsLeader", leader: sender.text, term: term.term };
}

/**
 * A leader that hears of a newer term may print that term before it changes its role. And a line about a leader
 * that is down comes from somebody else.
 */
const doubts = new Set(
  "higher follower change not fail step if receive requestvote vote down killed disconnected".split(
    " ",
  ),
);

/** A line that gives its writer the role of leader, and a term, shows that the writer leads in this term. */
function stateIn({
  writer,
  role,
  ownTerm,
  words,
  terms,
  isOfOutsider,
}: Sentence): StatementContent | null {
  if (writer === null || role !== "leader" || isOfOutsider) return null;
  const isInDoubt = words.some(({ word }) => doubts.has(word));
  // In a line about an entry, a term after the front is the entry's, unless the line says whose it is.
  const ofNodes = holds(words, "entry")
    ? terms.filter(({ text, owner }) => owner === "other" || text.includes("cur"))
    : terms;
  const all = new Set(
    [ownTerm, ...ofNodes.map(({ term }) => term)].filter((term) => term !== null),
  );
  const term = ofNodes.find(({ owner }) => owner === "own")?.term ?? null;
  if (isInDoubt || all.size !== 1 || (ownTerm ?? term) === null) return null;
  return { kind: "actsAsLeader", term: ownTerm === null ? term : null };
}

/** Finds the first term in a text that is not the term of an entry. `T0 -> T1` means term 1. */
export function termIn(text: string): Term | null {
  return (
    tokensOf(text).find(({ word, owner }) => word === "TERM" && owner !== "past")?.term ?? null
  );
}
