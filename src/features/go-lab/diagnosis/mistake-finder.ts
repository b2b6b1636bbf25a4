import { electionMistakes } from "./election-mistakes.ts";
import { replicationMistakes } from "./replication-mistakes.ts";
import type { LineInFunction, MistakePattern, Symptom } from "./mistake-pattern.ts";
import { stateMistakes } from "./state-mistakes.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { StudentFunction } from "../lab/student-function.ts";

export interface FoundMistake {
  readonly rule: MistakePattern["rule"];
  readonly text: string;
  /** The function with which the text begins, if it names one. */
  readonly owner: StudentFunction | undefined;
}

/** What has happened in a test so far. */
export type MetPreconditions = ReadonlySet<NonNullable<MistakePattern["needs"]>[number]>;

/** A test that has restarts or snapshots probably fails because of them. So their mistakes come first. */
const mistakes: readonly MistakePattern[] = [
  ...stateMistakes,
  ...electionMistakes,
  ...replicationMistakes,
];

/** Looks for well-known mistakes in the source, each at most once, and only when a symptom asks for it. */
export class MistakeFinder {
  readonly #code: StudentCode;
  readonly #found = new Map<MistakePattern, readonly LineInFunction[]>();

  readonly #isSkipped: (line: LineInFunction) => boolean;

  /** `isSkipped` says whether a line is known not to have run so far. Such a line has done no harm. */
  constructor(code: StudentCode, isSkipped: (line: LineInFunction) => boolean = () => false) {
    this.#isSkipped = isSkipped;
    this.#code = code;
  }

  /** The mistake that fits best; one that breaks the very rule comes before one that may lead to it. */
  behind(symptoms: readonly Symptom[], happened: MetPreconditions): FoundMistake | undefined {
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
      const first = found.find((each) => !this.#isSkipped(each));
      if (first === undefined) continue;
      const owner = mistake.mayBeAnywhere === true ? undefined : first.owner;
      return { rule: mistake.rule, text: `${owner?.name ?? "the code"} ${mistake.text}`, owner };
    }
    return undefined;
  }
}
