import { electionMistakes } from "./election-mistakes.ts";
import { replicationMistakes } from "./replication-mistakes.ts";
import type { Mistake, OwnedLine, Symptom } from "./mistake.ts";
import { stateMistakes } from "./state-mistakes.ts";
import type { StudentCode } from "../lab/student-code.ts";

export interface FoundMistake {
  readonly rule: Mistake["rule"];
  /** A sentence that begins with the function and its line. */
  readonly text: string;
  readonly statements: readonly OwnedLine[];
}

/** What has happened in a test so far. */
export type Circumstances = ReadonlySet<NonNullable<Mistake["needs"]>[number]>;

/** A test that has restarts or snapshots probably fails because of them. So their mistakes come first. */
const mistakes: readonly Mistake[] = [
  ...stateMistakes,
  ...electionMistakes,
  ...replicationMistakes,
];

/** A student may have made one mistake in several places. More places than this are not read. */
const mostLines = 3;

/** Looks for well-known mistakes in the source, each at most once, and only when a symptom asks for it. */
export class Mistakes {
  readonly #code: StudentCode;
  readonly #found = new Map<Mistake, readonly OwnedLine[]>();

  readonly #isSkipped: (line: OwnedLine) => boolean;

  /** `isSkipped` says whether a line is known not to have run so far. Such a line has done no harm. */
  constructor(code: StudentCode, isSkipped: (line: OwnedLine) => boolean = () => false) {
    this.#isSkipped = isSkipped;
    this.#code = code;
  }

  /** The mistake that fits best; one that breaks the very rule comes before one that may lead to it. */
  behind(symptoms: readonly Symptom[], happened: Circumstances): FoundMistake | undefined {
    const possible = mistakes.filter(({ needs = [] }) => needs.every((need) => happened.has(need)));
    const fitting = [
      ...possible.filter(({ rule }) => symptoms.includes(rule)),
      ...possible.filter((mistake) =>
        mistake.symptoms.some((symptom) => symptoms.includes(symptom)),
      ),
    ];
    for (const mistake of fitting) {
      const found = this.#found.get(mistake) ?? mistake.find(this.#code);
      this.#found.set(mistake, found);
      const statements = found.filter((each) => !this.#isSkipped(each)).slice(0, mostLines);
      const [first] = statements;
      if (first === undefined) continue;
      const { owner, line } = first;
      const text = `${owner.name} (${owner.file.split("/").at(-1)}:${line.number}) ${mistake.text}`;
      return { rule: mistake.rule, text, statements };
    }
    return undefined;
  }
}
