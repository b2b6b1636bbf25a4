import * as v from "valibot";
import { notUtf8, strictTextOfBytes, textOfBytes } from "../../../platform/index.ts";
import {
  parseSettings,
  wholeNumberSchema,
  type Setting,
  type SettingMistake,
} from "../../../sources/settings/index.ts";
import { answersVersion } from "./serialize-answers.ts";
import {
  answerLimits,
  answersFileName,
  type GivenAnswer,
  type PracticeAnswers,
} from "./answers.ts";

export type ReadAnswersResult =
  /** `problems` has a sentence for each kind of damage. If there is any, keep a copy before you write the file anew. */
  | {
      readonly kind: "answers";
      readonly answers: PracticeAnswers;
      readonly problems: readonly string[];
    }
  /** Do not write over such a file. */
  | { readonly kind: "unreadable"; readonly problem: string };

/** Reads `raft-practice.json`, as bytes or as text. A damaged entry is left out, and the others are read. */
export function readAnswers(content: Uint8Array | string): ReadAnswersResult {
  if (content.length > answerLimits.fileBytes) return answersTooLarge;
  // The name is the seed of the questions, so one lost letter would make all answers wrong.
  const text =
    typeof content === "string" ? content.replace(/^\ufeff/, "") : strictTextOfBytes(content);
  if (text === undefined) return unreadableAnswers(notUtf8);
  if (text.replaceAll("\0", "").trim() === "") return unreadableAnswers("is empty");
  const sides = sidesOf(text);
  const reader = new AnswersReader();
  if (sides.length > 1) reader.note("contains git conflict markers. Both sides were read");
  for (const side of sides) {
    const refusal = reader.read(side);
    if (refusal !== undefined) return unreadableAnswers(refusal);
  }
  return reader.result();
}

/** Whether a file with any name is a `raft-practice.json`. Students rename what they hand in. Its bytes may be invalid. */
export function holdsAnswers(content: Uint8Array): boolean {
  const text = textOfBytes(content);
  return text.includes('"puzzles"') && readAnswers(text).kind === "answers";
}

export const answersTooLarge = unreadableAnswers("is larger than 1 MB");

export function unreadableAnswers(why: string): ReadAnswersResult {
  return { kind: "unreadable", problem: `${answersFileName} ${why}.` };
}

/** The two texts of a git conflict, or the text alone. Each keeps the numbers of its lines. */
function sidesOf(text: string): readonly string[] {
  if (!/^<{7}/m.test(text)) return [text];
  const lines = text.split("\n");
  return ["<", "="].map((own) => {
    let mark = ">";
    const kept = lines.map((line) => {
      if (!/^(?:<{7}|\|{7}|={7}|>{7})/.test(line)) return mark === ">" || mark === own ? line : "";
      mark = line.charAt(0);
      return "";
    });
    return kept.join("\n");
  });
}

const maxProblems = 5;

const numberSchema = wholeNumberSchema(1, 1_000_000_000);
const nameSchema = v.pipe(v.string(), v.maxLength(answerLimits.name));
const textsSchema = v.array(v.string());
const picksSchema = v.array(textsSchema);

/** Collects the entries of one or two texts. Of two entries with the same id or number, the first stays. */
class AnswersReader {
  #name: string | undefined;
  readonly #puzzles = new Map<string, readonly string[]>();
  readonly #questions = new Map<string, Map<number, GivenAnswer>>();
  readonly #lessons = new Set<string>();
  readonly #problems = new Set<string>();
  #leftOut = 0;
  #text = "";
  /** Where the text ends. After a power cut, zeros may follow. */
  #end = 0;
  #isValid = true;

  /** Returns why the text cannot be read at all; undefined if it can. */
  read(text: string): string | undefined {
    const { root, syntaxError } = parseSettings(text);
    if (syntaxError?.isTooDeep === true) return "has lists that are nested too deep";
    this.#text = text;
    this.#end = text.replaceAll("\0", " ").trimEnd().length;
    this.#isValid = syntaxError === undefined;
    const damage = syntaxError && this.#damageText(syntaxError);
    const version = root.member("version").ifFits(numberSchema);
    if (version !== undefined && version > answersVersion) {
      return `has version ${version}, which only a newer Raft Lab can read`;
    }
    if (version !== answersVersion) {
      return (root.isObject ? damage : undefined) ?? "was not written by Raft Lab";
    }
    if (damage !== undefined) this.note(damage);
    const named = root.member("name");
    const name = this.#ifWhole(named, nameSchema);
    this.#name ??= name;
    for (const part of root.members) {
      if (part.key === "puzzles") this.#readPuzzles(part);
      else if (part.key === "questions") this.#readQuestions(part, name);
      else if (part.key === "lessons") this.#readLessons(part);
    }
    return undefined;
  }

  note(problem: string): void {
    if (this.#problems.size < maxProblems) this.#problems.add(`${answersFileName} ${problem}.`);
  }

  result(): ReadAnswersResult {
    const questions = Array.from(this.#questions, ([kind, given]) => {
      return [
        kind,
        [...given.values()].toSorted((one, other) => one.number - other.number),
      ] as const;
    });
    const answers = {
      name: this.#name ?? "",
      puzzles: this.#puzzles,
      questions: new Map(questions),
      lessons: [...this.#lessons],
    };
    return { kind: "answers", answers, problems: [...this.#problems] };
  }

  #readPuzzles(puzzles: Setting): void {
    if (!puzzles.isObject) this.#leaveOut(puzzles);
    for (const puzzle of puzzles.members) {
      const moves = this.#ifWhole(puzzle, textsSchema);
      if (moves === undefined) this.#leaveOut(puzzle);
      else if (!this.#puzzles.has(puzzle.key)) this.#puzzles.set(puzzle.key, moves);
    }
  }

  #readQuestions(questions: Setting, name: string | undefined): void {
    if (!questions.isObject) this.#leaveOut(questions);
    for (const list of questions.members) {
      const entries = list.items;
      if (entries === undefined) this.#leaveOut(list);
      else for (const entry of entries) this.#readAnswer(list.key, entry, name);
    }
  }

  #readAnswer(kind: string, entry: Setting, nameOfFile: string | undefined): void {
    const number = entry.member("number").ifFits(numberSchema);
    const picks = entry.member("picks").ifFits(picksSchema);
    if (number === undefined || picks === undefined || !this.#isWhole(entry)) {
      return this.#leaveOut(entry);
    }
    const name = entry.member("name").ifFits(nameSchema) ?? nameOfFile;
    // With any other name we would make other questions, and call right answers wrong.
    if (name === undefined)
      return this.note("has lost the name from which its questions were made");
    const given = this.#questions.get(kind) ?? new Map<number, GivenAnswer>();
    if (given.has(number)) return undefined;
    if (given.size === answerLimits.answers) {
      return this.note(`has more than ${given.size} answers of one kind. The rest was left out`);
    }
    this.#questions.set(kind, given.set(number, { number, name, picks }));
    return undefined;
  }

  #readLessons(lessons: Setting): void {
    if (lessons.items === undefined) this.#leaveOut(lessons);
    for (const lesson of lessons.items ?? []) {
      const id = this.#ifWhole(lesson, v.string());
      if (id === undefined) this.#leaveOut(lesson);
      else this.#lessons.add(id);
    }
  }

  #ifWhole<Value>(entry: Setting, schema: v.GenericSchema<unknown, Value>): Value | undefined {
    const value = entry.ifFits(schema);
    return value !== undefined && this.#isWhole(entry) ? value : undefined;
  }

  /** The parser also makes a value of an entry that is torn. Its rest must not count as an answer. */
  #isWhole({ span: { offset, length } }: Setting): boolean {
    if (this.#isValid) return true;
    return parseSettings(this.#text.slice(offset, offset + length)).syntaxError === undefined;
  }

  #leaveOut(entry: Setting): void {
    // The entry in which a file is cut off needs no sentence of its own.
    if (entry.span.offset + entry.span.length >= this.#end) return;
    // Finding a line reads the whole text, and a file may have a million damaged entries.
    if (++this.#leftOut > maxProblems) return;
    this.note(`has a damaged entry in line ${entry.line}, which was left out`);
  }

  #damageText({ offset, length, line }: SettingMistake): string {
    const isAtEnd = offset + length >= this.#end;
    return isAtEnd ? `is cut off in line ${line}` : `is not valid JSON in line ${line}`;
  }
}
