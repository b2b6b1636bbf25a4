import { electionSlips } from "./election-mistakes.ts";
import { replicationSlips } from "./replication-mistakes.ts";
import type { Slip, Symptom } from "./mistake.ts";
import { stateSlips } from "./state-mistakes.ts";
import type { Statement } from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";

export interface FoundSlip {
  readonly rule: Slip["rule"];
  /** A sentence that begins with the function and its line. */
  readonly text: string;
  readonly statements: readonly Statement[];
  readonly isSufficient: boolean;
}

/** What has happened in a test so far. */
export type Circumstances = ReadonlySet<NonNullable<Slip["needs"]>[number]>;

/** A test that has restarts or snapshots probably fails because of them. So their slips come first. */
const slips: readonly Slip[] = [...stateSlips, ...electionSlips, ...replicationSlips];

/** A student may have made one mistake in several places. More places than this are not read. */
const mostLines = 3;

/** Looks for well-known mistakes in the source, each at most once, and only when a symptom asks for it. */
export class Slips {
  readonly #code: StudentCode;
  readonly #found = new Map<Slip, readonly Statement[]>();

  constructor(code: StudentCode) {
    this.#code = code;
  }

  /** The slip that fits best; one that breaks the very rule comes before one that may lead to it. */
  behind(symptoms: readonly Symptom[], happened: Circumstances): FoundSlip | undefined {
    const possible = slips.filter(({ needs = [] }) => needs.every((need) => happened.has(need)));
    const fitting = [
      ...possible.filter(({ rule }) => symptoms.includes(rule)),
      ...possible.filter((slip) => slip.symptoms.some((symptom) => symptoms.includes(symptom))),
    ];
    for (const slip of fitting) {
      const statements = this.#found.get(slip) ?? slip.find(this.#code).slice(0, mostLines);
      this.#found.set(slip, statements);
      const [first] = statements;
      if (first === undefined) continue;
      const { owner, line } = first;
      const text = `${owner.name} (${owner.file.split("/").at(-1)}:${line.number}) ${slip.text}`;
      return { rule: slip.rule, text, statements, isSufficient: slip.isSufficient === true };
    }
    return undefined;
  }
}
