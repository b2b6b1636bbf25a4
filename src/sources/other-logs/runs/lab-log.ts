import { countWhile } from "../../../platform/index.ts";
import {
  lineBoundsOf,
  nodeOfFileName,
  parseRotatedLogName,
  type ParsedLines,
  type TextRange,
} from "../../file-text/index.ts";
import { SilentPeriodFinder, type SilentPeriod } from "../lines/silent-periods.ts";
import { StatementCollector } from "../lines/statement-collector.ts";
import { emptyLineCounts, lineCountsIn, type CountedLines } from "../lines/line-counts.ts";
import type { LineForm } from "../programs/line-form.ts";
import {
  isLineOfSupportedProgram,
  readStatement,
  unsupportedProgramOfLine,
} from "../programs/read-line.ts";
import { everyGroup, type Statement, type StatementAtLine } from "../lines/statement.ts";

/** The log of a program that uses Raft, such as a student's lab or etcd. */
export interface LabLog {
  readonly kind: "labLog";
  readonly file: string;
  /** The lines that say something about Raft, in order. Most lines of a long log do not. */
  readonly statements: readonly StatementAtLine[];
  /** The lines in which a process complains, as of a lost connection. They belong to no cluster. */
  readonly healthWarnings: readonly StatementAtLine[];
  /** Some of the times in which a process printed nothing, in order. */
  readonly silences?: readonly SilentPeriod[];
  /** All lines, so that after an edit only the changed ones are read again; null if the text is not kept. */
  readonly lines: ParsedLines<Statement | null> | null;
  /** If the text is not kept: the first lines whose meaning is guessed, so that a hint can quote them. */
  readonly quotes?: ReadonlyMap<number, string>;
  /** The user's own forms, with which the lines were read. */
  readonly forms: readonly LineForm[];
  /** The name of the program, if Raft Lab recognises its log but cannot read it; else null. */
  readonly unread: string | null;
  /** Null if the text is kept. Then the lines are counted only when somebody asks. */
  readonly counts: CountedLines | null;
  /** Set if the file holds the logs of several nodes. Each has its oldest line first, wherever that stands. */
  readonly parts?: readonly Pick<
    LabLog,
    "ownFile" | "statements" | "healthWarnings" | "silences" | "counts"
  >[];
  /** Set for one such part: the file that holds it, and the name that a file of its own would have. */
  readonly whole?: LabLog;
  readonly ownFile?: string;
  /** True if a start belongs to nobody. Then a leader that becomes a follower may have crashed. */
  readonly hidesStarts?: boolean;
  /** The wins that belong to nobody, and of which no other line of their process tells. */
  readonly winsOfNobody?: readonly StatementAtLine[];
  /** The rotated parts of this log that have only health warnings. */
  readonly quietParts?: readonly LabLog[];
  /** Set if its folder was joined with others. Folders of different numbers have unrelated names, and are checked apart. */
  readonly folderGroup?: FolderGroup | undefined;
  /** Set if this log, or a file that was found with it, was not read whole. */
  readonly inputDoubts?: readonly InputDoubt[];
}

interface FolderGroup {
  readonly number: number;
  readonly isGuess: boolean;
  /** True if the user has said that these folders are of one cluster. */
  readonly isDeclared?: boolean;
}

/** What only the search of the nodes' folders shows about each printed log, by its path from the folder above them. */
export type LogsBelow = ReadonlyMap<string, Pick<LabLog, "folderGroup" | "inputDoubts">>;

/** A reason why lines may be missing from the input. */
export interface InputDoubt {
  /** The file's name, without its folder. */
  readonly file: string;
  /** Whole sentences. */
  readonly text: string;
}

/** The doubts about the logs of these lines, one for each file. */
export function inputDoubtsOf(lines: readonly LabLogLine[]): readonly InputDoubt[] {
  const logs = new Set<LabLog>();
  for (const { log } of lines) if (log.inputDoubts !== undefined) logs.add(log);
  const doubts = [...logs].flatMap(({ inputDoubts = [] }) => inputDoubts);
  return [...new Map(doubts.map((doubt) => [doubt.file, doubt])).values()];
}

const knownCounts = new WeakMap<LabLog, CountedLines>();

/** How many lines of the log are about Raft. A text that is kept is counted only once. */
export function lineCountsOf(log: LabLog): CountedLines {
  if (log.counts !== null || log.lines === null) return log.counts ?? emptyLineCounts();
  const counts = knownCounts.get(log) ?? lineCountsIn(log.lines);
  knownCounts.set(log, counts);
  return counts;
}

/** True if a line of the log, understood or not, is of a program whose logs we read. */
export function isOfSupportedProgram(log: LabLog): boolean {
  const isOfProgram = ({ statement }: StatementAtLine) => !statement.isOfStudent;
  if (log.healthWarnings.length > 0 || log.statements.some(isOfProgram)) return true;
  const counts = log.parts?.map((part) => part.counts ?? emptyLineCounts()) ?? [lineCountsOf(log)];
  const unread = counts.flatMap((each) => [...each.unread.forms.values()]);
  return unread.some(({ text }) => isLineOfSupportedProgram(text));
}

/** A line of one of the logs of a folder. */
export interface LabLogLine {
  readonly log: LabLog;
  readonly line: number;
}

export function statementsIn({
  text,
  starts,
  lines,
}: ParsedLines<Statement | null>): Pick<LabLog, "statements" | "healthWarnings" | "silences"> {
  const silences = new SilentPeriodFinder();
  const collector = new StatementCollector();
  for (const [line, statement] of lines.entries()) {
    if (statement === null) continue;
    const [from, to] = lineBoundsOf(text, starts, line);
    const placed = { line, length: to - from, statement };
    collector.add(placed);
    silences.add(placed, () => text.slice(0, from));
  }
  return {
    statements: collector.all(),
    healthWarnings: collector.healthWarnings,
    silences: silences.all(`${text}\n`, starts.length),
  };
}

const linesLookedAt = 2_000;
/** A log about Raft has at least this many statements. A single line may look like one by chance. */
const minStatements = 2;

/** True if the first lines of a text show that it is a log about Raft. */
export function looksLikeRaftLog(
  text: string,
  forms: readonly LineForm[] = [],
  countsGuesses = true,
): boolean {
  if (unsupportedProgramOfLog(text) !== null) return true;
  let [at, found, isOfGroup] = [0, 0, false];
  for (let line = 0; line < linesLookedAt && at < text.length; line++) {
    const newline = text.indexOf("\n", at);
    const end = newline === -1 ? text.length : newline;
    const statement = readStatement(text, at, end, forms);
    if (
      statement !== null &&
      (countsGuesses || !statement.isGuess) &&
      !notOfRaft.has(statement.said.kind)
    ) {
      // A program also starts and stops if it does not use Raft.
      isOfGroup ||= statement.group !== everyGroup;
      if (++found >= minStatements && isOfGroup) return true;
    }
    at = end + 1;
  }
  return false;
}

/** Names the program that wrote a log, if Raft Lab recognises the log but cannot read it; else null. */
export function unsupportedProgramOfLog(text: string): string | null {
  for (const line of text.slice(0, charactersLookedAt).split("\n")) {
    const program = unsupportedProgramOfLine(line);
    if (program !== null) return program;
  }
  return null;
}

const charactersLookedAt = 8_000;

const notOfRaft: ReadonlySet<string> = new Set([
  "testBegins",
  "testEnds",
  "hasTrouble",
  "isConfigured",
  "namesPeer",
  "reconnects",
]);

/** True if a file that was found in a folder is a log about Raft. */
export function isLogOfRaft({ file, statements, healthWarnings, unread, counts }: LabLog): boolean {
  if (unread !== null || (healthWarnings.length > 0 && parseRotatedLogName(file).mark !== ""))
    return true;
  if (statements.every(({ statement }) => statement.group === everyGroup)) return false;
  if (statements.length >= minStatements) return true;
  // The log of a node may have just one line that we understand, and it may name the second leader.
  return /\.log$/i.test(file) || (counts?.missed ?? 0) >= minStatements;
}

/** The range of a line with a statement. For other lines the range is empty. */
export function lineRange(log: LabLog, line: number): TextRange {
  const length = statementAtLine(log, line)?.length ?? 0;
  return { start: { line, character: 0 }, end: { line, character: length } };
}

/** The text of a line with a statement; null if it was not kept. */
export function lineQuote({ log, line }: LabLogLine): string | null {
  if (log.lines === null) return log.quotes?.get(line) ?? null;
  return log.lines.text.slice(...lineBoundsOf(log.lines.text, log.lines.starts, line));
}

export function statementAtLine(log: LabLog, line: number): StatementAtLine | undefined {
  const { statements } = log.whole ?? log;
  const found = statements[countWhile(statements, (each) => each.line < line)];
  return found?.line === line ? found : undefined;
}

/** Names the node that wrote a file, if no line names it: `node1` for the file `node1.log`. */
export function nodeNameFromFileName(file: string): string {
  const dot = file.lastIndexOf(".");
  const start = Math.max(file.lastIndexOf("/"), file.lastIndexOf("\\")) + 1;
  const path = dot <= start ? file : file.slice(0, dot);
  // Such a name says how the lines were caught, and not who printed them.
  if (/^(?:out|output|stdout|stderr|nohup)$/i.test(path.slice(start))) return `a node of ${path}`;
  return nodeOfFileName(file) ?? path;
}
