import type { Millis, Term } from "../../../raft/index.ts";
import { isAccessLogLine } from "../lines/access-log.ts";
import { parseOwnLine, parsePrintedLine } from "../lines/printed-line.ts";
import { statementDefaults, type Statement } from "../lines/statement.ts";
import { guessStudentLineMeaning } from "./student-line-meaning.ts";
import { tokenizeSentence } from "../sentence-parser/tokens.ts";

/** Roles, elections, entries and the life of a node; then in Chinese: elect, vote, become, heartbeat, leader, follow. */
export const studentKeywords = [
  /eader|EADER|earder|eading| leads|andid|ANDID|ondida|anidat|ollow|OLLOW|\(L,|\(F,|\(L\)|\(F\)|\[L\]|\[F\]/,
  /PRIMARY|MASTER|o master|o Master|o primary|w master|w primary|ecame|ecome|ecoming|step|Step|STEP|tate transition/,
  /ote|OTE|lect|LECT| won|Won |WON| wins|ajority|AJORITY|quorum|newer term|new term|eartbeat|EARTBEAT/,
  /pply|ppli|PPLY|PPLI|ommit|OMMIT|napshot|NAPSHOT|ppend|PPEND|tores|tored|TORES|TORED|ccepts/,
  /tarted|tarting|illed|hutting| stopped|选|票|成为|变成|心跳|领导|跟随/,
];

/**
 * Reads a line that a student's own Raft prints, as in MIT 6.5840. Every student writes such lines
 * differently, but most of them name a node, a term and an event in a few words.
 */
export function readStudentLine(line: string): Statement | null {
  if (marksOfPrograms.test(line) || isAccessLogLine(line)) return null;
  const { time, offset, ownTerm, message } = parseOwnLine(line);
  const read = guessStudentLineMeaning(message);
  // hashicorp/raft has this logger, and so have some students. Only they name the node.
  if (read === null || (read.node === null && /\] {1,2}raft: |^\[raft\] \d/.test(line)))
    return null;
  return {
    ...statementDefaults,
    ...read,
    isOfStudent: true,
    isGuess: true,
    time,
    offset,
    ownTerm: ownTerm ?? read.ownTerm,
  };
}

/**
 * Lines of Consul, Nomad, Vault, Kafka, etcd, CockroachDB and TiKV. Their readers know which lines count, so the
 * others are not guessed at.
 */
const marksOfPrograms =
  /\] {1,2}(?:agent|consul|nomad|core|storage|serf|memberlist)[\w.-]{0,40}: |nomad\.raft: |^\[snapshot-store\] |\[RaftManager |\((?:org\.apache\.)?kafka\.| [IWECND] \| |raft\d{4}\/|\b[\da-f]{15,16} (?:is|has|became|\[)|\[n\d{1,4},s\d|\[region_id=/;

interface Frame {
  readonly time: Millis | null;
  readonly ownTerm: Term | null;
  readonly rest: string;
}

/** Reads the beginning of a line. `rest` is the text after it. */
export function parseStudentLineHeader(line: string): Frame {
  const { time, ownTerm, message } = parsePrintedLine(line);
  return { time, ownTerm, rest: message };
}

export interface NodeMention {
  /** The node's name as the log writes it, so that the user can find it there. */
  readonly name: string;
  /** The term directly after the name. */
  readonly term: Term | null;
  readonly start: number;
  readonly end: number;
}

export function findNodeMentions(text: string): readonly NodeMention[] {
  return tokenizeSentence(text).flatMap(
    ({ word, text: name, term, start, end, isTag }, at, tokens) => {
      if (word !== "NODE") return [];
      const inTag = tokens
        .slice(at + 1, at + 3)
        .find((next) => isTag && next.isTag && next.word === "TERM");
      return [{ name, term: term ?? inTag?.term ?? null, start, end: inTag?.end ?? end }];
    },
  );
}
