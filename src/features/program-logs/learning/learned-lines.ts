import { counted } from "../../../cluster/index.ts";
import {
  clustersInSteps,
  termNamedIn,
  successionOf,
  readLineWithForms,
  parseLineTemplate,
  startPlaceholder,
  readStatement,
  countRunsAndGroups,
  statementText,
  type LoggedCluster,
  type LabLog,
  type LineForm,
  type Statement,
  type StatementAtLine,
} from "../../../sources/other-logs/index.ts";
import { guessLineMeanings, type GuessReason, type LineMeaningGuess } from "./guesses.ts";
import { LogSample } from "./log-sample.ts";
import { findWordNodeNames } from "./node-names.ts";

/** A line for `raft-lines.json` that was learned from the logs, for the user to confirm. */
export interface LearnedLineForm extends Pick<
  LineMeaningGuess,
  "says" | "isSure" | "isSecondChoice"
> {
  readonly line: string;
  readonly form: LineForm;
  /** A line of the logs, and where it is. */
  readonly example: string;
  readonly origin: string;
  /** The sentence that Raft Lab understands from the example. */
  readonly becomes: string;
  /** Sentences that say how many such lines the logs have, and why they seem to mean this. */
  readonly why: readonly string[];
}

/** Learns which lines tell who led when. */
export function* learnLineForms(given: LogSample): Generator<void, readonly LearnedLineForm[]> {
  const sample = yield* withNames(given);
  const learned: LearnedLineForm[] = [];
  for (const guess of yield* guessLineMeanings(sample)) {
    const line = templateText(guess);
    const loose = yield* tried(line, guess, sample);
    const found =
      loose?.isExact === true ? loose : yield* tried(startPlaceholder + line, guess, sample);
    if (found === null) continue;
    const isSure =
      guess.isSure && found.isExact && !(yield* hidesWins(found.learned, learned, sample));
    learned.push({ ...found.learned, isSure });
  }
  return learned;
}

/** If the nodes have words as names, the lines are grouped again, with these words as values. */
function* withNames(sample: LogSample): Generator<void, LogSample> {
  const names = yield* findWordNodeNames(sample.groups);
  if (names.length === 0) return sample;
  // Verbs take turns at the start of lines, too. If a number names the winner, the words are no names.
  const [best] = yield* guessLineMeanings(sample);
  if (best?.isSure === true && best.says === "leads" && best.positions.node !== null) return sample;
  const named = new LogSample(1, sample.forms, names);
  for (const { file, line, text } of sample.lines) yield named.take(file, line, text);
  named.isCut = !sample.isWhole;
  return named;
}

/** A line about elections must not take a leadership away. If it does, its term is probably wrong. */
function* hidesWins(
  line: LearnedLineForm,
  earlier: readonly LearnedLineForm[],
  sample: LogSample,
): Generator<void, boolean> {
  if (line.says !== "stands") return false;
  const forms = earlier.filter(({ isSure }) => isSure).map(({ form }) => form);
  const before = yield* previewWithForms(sample, forms);
  return (yield* previewWithForms(sample, [...forms, line.form])).leaderships < before.leaderships;
}

function templateText({ group, positions, says }: LineMeaningGuess): string {
  const placeholderAt = (at: number) => {
    if (at === positions.node) return "{node}";
    if (at === positions.term) return "{term}";
    return at === positions.leader && says === "knowsLeader" ? "{other}" : "{*}";
  };
  return group.texts
    .map(
      (text, at) =>
        (at === 0 ? "" : placeholderAt(at - 1)) + text.replaceAll(/\{[a-z]{1,20}\}/g, "{*}"),
    )
    .join("")
    .replaceAll(/(?:\{\*\}){2,40}/g, "{*}");
}

/** Null if the template does not read the guess's lines. It is exact if it reads no other lines. */
function* tried(
  line: string,
  { group, says, isSure, isSecondChoice, reasons }: LineMeaningGuess,
  sample: LogSample,
): Generator<void, { readonly learned: LearnedLineForm; readonly isExact: boolean } | null> {
  const template = parseLineTemplate(line);
  const [first] = group.lines;
  if (typeof template === "string" || first === undefined) return null;
  const form = { template, says };
  const read = readLineWithForms(first.text, [form]);
  if (read === undefined || losesDetail(read, group.read)) return null;
  let isExact = true;
  for (const other of sample.groups) {
    const text = other === group ? undefined : other.lines[0]?.text;
    if (text !== undefined && readLineWithForms(text, [form]) !== undefined) {
      isExact &&= lettersOf(other.texts) === lettersOf(group.texts);
    }
    yield;
  }
  const becomes =
    read === null
      ? "Raft Lab ignores this line."
      : statementText(read.said, read.node ?? "The node of this log", read.ownTerm);
  const count = counted(group.count, "such line");
  const why = [
    `There ${group.count === 1 ? "is" : "are"} ${sample.isCut ? "at least " : ""}${count}.`,
    ...reasons.map((reason) => reasonTexts[reason]),
  ];
  const [example, origin] = [first.text.trim(), `${first.file}:${first.line + 1}`];
  const learned = { line, form, says, isSure, isSecondChoice, example, origin, becomes, why };
  return { learned, isExact };
}

/** True if the line is understood today, and with a node or a term that the form would not find. */
function losesDetail(taught: Statement | null, today: Statement | null): boolean {
  if (taught === null || today?.said.kind !== taught.said.kind) return false;
  const losesTerm = termNamedIn(today) !== null && termNamedIn(taught) === null;
  return losesTerm || (today.node !== null && taught.node === null);
}

function lettersOf(texts: readonly string[]): string {
  return texts.join("").replaceAll(/\P{L}/gu, "");
}

const reasonTexts: Readonly<Record<GuessReason, string>> = {
  words: "The words suggest it.",
  onceInTerm: "It appears once per term.",
  heartbeatsFollow: "Lines like heartbeats follow it.",
  severalNodes: "Sometimes several nodes print it together.",
  afterElection: "Its node has started an election before.",
  noNode: "But it names no node, and several nodes seem to write into this log.",
  oneNodeRepeats: "One node at a time repeats it.",
  beforeWin: "A node prints it before it wins.",
  afterLeading: "A node prints it after it has led.",
  neverWon: "It is read as a win, but its nodes have not won.",
};

export interface LearnedFormsPreview {
  readonly leaderships: number;
  /** `9 leaderships in 3 runs`. */
  readonly text: string;
}

/** What the sampled lines show with these further forms. */
export function* previewWithForms(
  sample: LogSample,
  added: readonly LineForm[],
): Generator<void, LearnedFormsPreview> {
  const forms = [...sample.forms, ...added];
  const logs: LabLog[] = [];
  for (const [file, lines] of Map.groupBy(sample.lines, (each) => each.file)) {
    const statements: StatementAtLine[] = [];
    for (const { text, line } of lines) {
      const statement = readStatement(text, 0, text.length, forms);
      if (statement !== null) statements.push({ line, length: text.length, statement });
      yield;
    }
    logs.push({
      kind: "labLog",
      file,
      statements,
      healthWarnings: [],
      lines: null,
      forms,
      unread: null,
      counts: null,
    });
  }
  const withLeader: LoggedCluster[] = [];
  let count = 0;
  for (const cluster of yield* clustersInSteps(logs)) {
    const { length } = successionOf(cluster).leaderships;
    if (length > 0) withLeader.push(cluster);
    count += length;
    yield;
  }
  const { runs } = countRunsAndGroups(withLeader);
  const part = sample.isWhole ? "" : ` (in a sample of ${sample.lines.length} lines)`;
  const found = `${counted(count, "leadership")} in ${counted(runs, "run")}`;
  return { leaderships: count, text: `${count === 0 ? "no leader" : found}${part}` };
}
