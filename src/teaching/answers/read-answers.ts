import { parseTree, type Node, type ParseError } from "jsonc-parser";
import { textOfBytes } from "../../cluster/index.ts";
import { answersVersion } from "./answers-text.ts";
import {
  answerLimits,
  answersFileName,
  type GivenAnswer,
  type PracticeAnswers,
} from "./answers.ts";

export type ReadAnswers =
  /** `problems` has a sentence for each kind of damage. If there is any, keep a copy before you write the file anew. */
  | {
      readonly kind: "answers";
      readonly answers: PracticeAnswers;
      readonly problems: readonly string[];
    }
  /** Do not write over such a file. */
  | { readonly kind: "unreadable"; readonly problem: string };

/** Reads `raft-practice.json`, as bytes or as text. A damaged entry is left out, and the others are read. */
export function readAnswers(content: Uint8Array | string): ReadAnswers {
  if (content.length > answerLimits.fileBytes) return tooLarge;
  const text = (typeof content === "string" ? content : textOfBytes(content)).replace(
    /^\ufeff/,
    "",
  );
  if (text.replaceAll("\0", "").trim() === "") return unreadable("is empty");
  const sides = sidesOf(text);
  const reader = new AnswersReader();
  if (sides.length > 1) reader.note("has the marks of a git conflict. Both sides were read");
  try {
    for (const side of sides) {
      const refusal = reader.read(side);
      if (refusal !== undefined) return unreadable(refusal);
    }
  } catch (error) {
    // The parser calls itself for each level.
    if (error instanceof RangeError) return unreadable("has lists that are nested too deep");
    throw error;
  }
  return reader.result();
}

/** Whether a file with any name is a `raft-practice.json`. Students rename what they hand in. */
export function holdsAnswers(content: Uint8Array): boolean {
  return textOfBytes(content).includes('"puzzles"') && readAnswers(content).kind === "answers";
}

export const tooLarge = unreadable("is larger than 1 MB");

export function unreadable(why: string): ReadAnswers {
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

const mostProblems = 5;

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

  /** Answers why the text cannot be read at all; undefined if it can. */
  read(text: string): string | undefined {
    const errors: ParseError[] = [];
    const root = parseTree(text, errors, { allowTrailingComma: true });
    const [error] = errors;
    this.#text = text;
    this.#end = text.replaceAll("\0", " ").trimEnd().length;
    this.#isValid = error === undefined;
    const damage = error && this.#damageText(error);
    const version = numberIn(memberOf(root, "version"));
    if (version !== undefined && version > answersVersion) {
      return `has version ${version}, which only a newer Raft Lab can read`;
    }
    if (version !== answersVersion) {
      return (root?.type === "object" ? damage : undefined) ?? "was not written by Raft Lab";
    }
    if (damage !== undefined) this.note(damage);
    const named = memberOf(root, "name");
    const name = named !== undefined && this.#isWhole(named) ? nameIn(named) : undefined;
    this.#name ??= name;
    for (const [part, value] of membersOf(root)) {
      if (part === "puzzles") this.#readPuzzles(value);
      else if (part === "questions") this.#readQuestions(value, name);
      else if (part === "lessons") this.#readLessons(value);
    }
    return undefined;
  }

  note(problem: string): void {
    if (this.#problems.size < mostProblems) this.#problems.add(`${answersFileName} ${problem}.`);
  }

  result(): ReadAnswers {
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

  #readPuzzles(puzzles: Node): void {
    if (puzzles.type !== "object") this.#leaveOut(puzzles);
    for (const [id, value] of membersOf(puzzles)) {
      const moves = this.#isWhole(value) ? textsIn(value) : undefined;
      if (moves === undefined) this.#leaveOut(value);
      else if (!this.#puzzles.has(id)) this.#puzzles.set(id, moves);
    }
  }

  #readQuestions(questions: Node, name: string | undefined): void {
    if (questions.type !== "object") this.#leaveOut(questions);
    for (const [kind, list] of membersOf(questions)) {
      if (list.type !== "array") this.#leaveOut(list);
      else for (const entry of list.children ?? []) this.#readAnswer(kind, entry, name);
    }
  }

  #readAnswer(kind: string, entry: Node, nameOfFile: string | undefined): void {
    const number = numberIn(memberOf(entry, "number"));
    const picks = picksIn(memberOf(entry, "picks"));
    if (number === undefined || picks === undefined || !this.#isWhole(entry)) {
      return this.#leaveOut(entry);
    }
    const name = nameIn(memberOf(entry, "name")) ?? nameOfFile;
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

  #readLessons(lessons: Node): void {
    if (lessons.type !== "array") return this.#leaveOut(lessons);
    for (const lesson of lessons.children ?? []) {
      if (lesson.type === "string" && this.#isWhole(lesson))
        this.#lessons.add(String(lesson.value));
      else this.#leaveOut(lesson);
    }
    return undefined;
  }

  /** The parser also makes a node of an entry that is torn. Its rest must not count as an answer. */
  #isWhole({ offset, length }: Node): boolean {
    if (this.#isValid) return true;
    const errors: ParseError[] = [];
    parseTree(this.#text.slice(offset, offset + length), errors, { allowTrailingComma: true });
    return errors.length === 0;
  }

  #leaveOut({ offset, length }: Node): void {
    // The entry in which a file is cut off needs no sentence of its own.
    if (offset + length >= this.#end) return;
    // Finding a line reads the whole text, and a file may have a million damaged entries.
    if (++this.#leftOut > mostProblems) return;
    this.note(`has a damaged entry in line ${this.#lineAt(offset)}, which was left out`);
  }

  #damageText({ offset, length }: ParseError): string {
    const line = this.#lineAt(offset);
    const isAtEnd = offset + length >= this.#end;
    return isAtEnd ? `is cut off in line ${line}` : `is not valid JSON in line ${line}`;
  }

  #lineAt(offset: number): number {
    return this.#text.slice(0, offset).split("\n").length;
  }
}

function membersOf(node: Node | undefined): readonly (readonly [string, Node])[] {
  if (node?.type !== "object") return [];
  return (node.children ?? []).flatMap(({ children: [key, value] = [] }) =>
    key === undefined || value === undefined ? [] : [[String(key.value), value] as const],
  );
}

function memberOf(node: Node | undefined, name: string): Node | undefined {
  if (node?.type !== "object") return undefined;
  return node.children?.find(({ children }) => children?.[0]?.value === name)?.children?.[1];
}

const highestNumber = 1_000_000_000;

function numberIn(node: Node | undefined): number | undefined {
  const value: unknown = node?.value;
  if (typeof value !== "number" || !Number.isInteger(value)) return undefined;
  return value >= 1 && value <= highestNumber ? value : undefined;
}

function nameIn(node: Node | undefined): string | undefined {
  const value: unknown = node?.value;
  return typeof value === "string" && value.length <= answerLimits.name ? value : undefined;
}

function textsIn({ type, children = [] }: Node): readonly string[] | undefined {
  const isList = type === "array" && children.every((child) => child.type === "string");
  return isList ? children.map(({ value }) => String(value)) : undefined;
}

function picksIn(node: Node | undefined): GivenAnswer["picks"] | undefined {
  if (node?.type !== "array") return undefined;
  const parts = (node.children ?? []).map(textsIn);
  return parts.every((part) => part !== undefined) ? parts : undefined;
}
