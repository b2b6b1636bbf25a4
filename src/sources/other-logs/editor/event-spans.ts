import { termNamedIn } from "../runs/node-statement.ts";
import type { Statement } from "../lines/statement.ts";
import { spanOfMatch, type ColumnSpan, type HighlightSpan } from "../../file-text/index.ts";
import { findTermWords } from "./raft-words.ts";

// The reader decides what a line says. The patterns here find the words that get the mark. They decide only for a line
// that the reader leaves out, and no finding rests on them.

type ReadEventKind = keyof typeof words;
type EventKind = ReadEventKind | "command";

interface EventWords extends ColumnSpan {
  readonly kind: EventKind;
}

/** The terms of a printed line, and the words of its event. `message` is set for a record in JSON. */
export function findEventSpans(
  text: string,
  statement: Statement | null,
  message: ColumnSpan | undefined,
): readonly HighlightSpan[] {
  const named = statement && termNamedIn(statement);
  const terms = termsIn(text, named).map(({ term, at }) => ({
    kind: "term" as const,
    term,
    ...at,
  }));
  const term = named ?? (statement === null ? terms.at(-1)?.term : terms[0]?.term);
  const sentence = message ?? { start: 0, end: text.length };
  const event = findEvent(text, sentence, statement, terms.length > 0);
  const leader = statement === null ? [] : leaderNameIn(text, statement, event?.start ?? 0);
  if (event === undefined) return [...terms, ...leader];
  const hasColour = term !== undefined && event.kind !== "end" && event.kind !== "failure";
  return [{ ...event, ...(hasColour && { term }) }, ...terms, ...leader];
}

function findEvent(
  text: string,
  sentence: ColumnSpan,
  statement: Statement | null,
  hasTerm: boolean,
): EventWords | undefined {
  // A title or a note has neither a term nor a time.
  if (statement === null)
    return findEventByWords(text, sentence, hasTerm || /\d:\d\d:\d\d/.test(text));
  if (statement.said.kind === "testBegins") return undefined;
  const kind = eventOf(statement, text);
  if (kind === undefined) return findEventByWords(text, sentence, false);
  const at = locationOf(kind, text, sentence);
  return at && { kind, ...at };
}

/** Kafka calls a term an epoch. In other lines, such a word counts only if the reader has found that term. */
function termsIn(text: string, named: number | null): ReturnType<typeof findTermWords> {
  const terms = findTermWords(text);
  const isOfKafka = text.includes("[RaftManager ");
  if (!isOfKafka && (named === null || terms.some(({ term }) => term === named))) return terms;
  const others = Array.from(text.matchAll(otherTermWords), (match) => ({
    term: Number(match[1]),
    at: spanOfMatch(match),
  }));
  return isOfKafka || others.some(({ term }) => term === named) ? [...terms, ...others] : terms;
}

const otherTermWords =
  /(?:\b(?:epoch|round|t|(?:new|my|cur)_?term)"? ?[=:]? ?|(?<=\([LFC], ?))(\d{1,15})\b(?![.:]\d)/gi;

/** True for a line that shows a win. A program may print several for one election, and any one of them counts. */
export function showsWin({ said }: Statement): boolean {
  if (said.kind === "leads") return true;
  return "context" in said && (said.context === "precedesWin" || said.context === "announcesWin");
}

function eventOf(statement: Statement, text: string): ReadEventKind | undefined {
  const { said, isGuess } = statement;
  if (showsWin(statement)) return "win";
  if (said.kind === "losesQuorum") return "failure";
  if (said.kind === "knowsLeader" && said.leader !== null)
    // A student's follower may name its leader at each heartbeat.
    return !isGuess || words.newLeader.test(text) ? "newLeader" : undefined;
  if (said.kind === "knowsLeader" || "former" in said) return "end";
  return said.kind === "follows" && steppingDown.test(text) ? "end" : undefined;
}

const steppingDown = /\bstep(?:s|ped|ping)? down\b/i;

const words = {
  win: /\b(?:bec(?:ame|omes?|oming)|elected(?: as)?|is now|am(?: now)?|(?:transition|switch|convert|chang)[a-z]{0,3} to|promoted to) (?:the |a )?(?:new )?(?:leader|primary)\b|\b(?:leader elected|w[oi]ns? (?:the )?election|election (?:won|succeeded)|entering leader state|leadership acquired|acquired (?:lock|leadership)|self is new [\w ]{1,40}leader|becoming the active controller)\b|(?<=-> ?)leader\b/i,
  newLeader:
    /\b(?:new (?:metadata )?leader(?: elected)?|elected leader|changed leader|leader (?:elected|changed|is now)|is (?:now|the new) (?:the )?leader|bec(?:ame|omes) (?:the )?leader|following (?:new )?leader|recogni[sz]es)\b/i,
  end: /\b(?:step(?:s|ped|ping)? ?down|lost (?:the )?(?:leader|leadership)|leadership lost|no (?:metadata |cluster )?(?:leader|primary)|leader monitor down|has newer term|heartbeat timeout|abdicates|resign[a-z]{0,3}|relinquishing primary|leader -> [a-z_]{1,20}|transition to [a-z]{1,20}|none)\b/i,
  failure:
    /\b(?:quorum is not active|failed to contact quorum|can't see a majority|(?:lost|no) (?:the )?(?:quorum|majority)|quorum|majority)\b/i,
} as const;

const anyRole = /\b(?:leader|primary|master|follower|won|wins|elected)\b/i;

/** The words of the event; else a role; else the message of a record, or the last words of the line. */
function locationOf(
  kind: ReadEventKind,
  text: string,
  sentence: ColumnSpan,
): ColumnSpan | undefined {
  const find = (pattern: RegExp, { start, end }: ColumnSpan) => {
    const match = pattern.exec(text.slice(start, end));
    return match && { start: start + match.index, end: start + match.index + match[0].length };
  };
  const fields = { start: sentence.end, end: text.length };
  const at = find(words[kind], sentence) ?? find(anyRole, sentence) ?? find(anyRole, fields);
  // Many lines show a leader in passing.
  if (at !== null || kind === "newLeader") return at ?? undefined;
  if (sentence.start > 0) return sentence;
  const end = text.trimEnd().length;
  return { start: text.lastIndexOf(" ", Math.max(0, end - lengthOfLastWords)) + 1, end };
}

const lengthOfLastWords = 15;

/** The reader has no statement for a crash in a student's words. */
function findEventByWords(
  text: string,
  { start, end }: ColumnSpan,
  mayWin: boolean,
): EventWords | undefined {
  const sentence = text.slice(start, end);
  for (const [kind, pattern] of unreadEvents) {
    const match = kind === "win" && !mayWin ? null : pattern.exec(sentence);
    if (match === null || denial.test(sentence.slice(0, match.index))) continue;
    return { kind, start: start + match.index, end: start + match.index + match[0].length };
  }
  return undefined;
}

const denial = /\b(?:no|not|never|cannot|failed)\b|n't\b/i;

const unreadEvents: readonly (readonly [EventKind, RegExp])[] = [
  [
    "win",
    /\b(?:bec(?:ame|omes?|oming)|elected(?: as)?|is now) (?:the )?leader\b|\b(?:leader elected|won (?:the )?election|election won)\b|(?<=-> ?)leader\b/i,
  ],
  ["end", steppingDown],
  ["end", /\bleader ?-> ?(?:follower|candidate)\b/i],
  [
    "failure",
    /\b(?:crash(?:ed|es)?|killed|panic(?=:)|fatal error(?=:)|unclean shutdown|lost (?:the )?(?:quorum|majority)|exited with (?:code|status) [1-9]\d{0,2})\b/i,
  ],
  ["command", /\bcommit(?:ted|s)\b(?!["=:])/i],
];

/** The name of the leader that a node has found, if the line has it. */
function leaderNameIn(text: string, { said }: Statement, from: number): readonly HighlightSpan[] {
  const leader = said.kind === "knowsLeader" || said.kind === "follows" ? said.leader : null;
  if (leader == null || leader.length < 2) return [];
  // The reader calls `node3` and `Node-3` "node 3".
  const spellings = [leader, ...["", "-", "_"].map((sign) => leader.replace(" ", sign))];
  const rest = text.slice(from).toLowerCase();
  const name = spellings.find((each) => rest.includes(each.toLowerCase()));
  if (name === undefined) return [];
  const start = from + rest.indexOf(name.toLowerCase());
  return [{ kind: "name", start, end: start + name.length }];
}
