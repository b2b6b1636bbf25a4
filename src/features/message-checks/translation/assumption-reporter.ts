import { getOrInsert } from "../../../platform/index.ts";
import type {
  AssumptionName,
  ClusterAssumption,
  TranslationFact,
  UnreadMessage,
} from "../observed/index.ts";

/** One thing that we must find out about a solution, with the answer that the evidence gives so far. */
export interface Inference {
  readonly strength: ClusterAssumption["strength"];
  /** If this changes, the earlier messages were misread. */
  readonly choice?: string | boolean | undefined;
  /** True while the rules wait for the answer. It may then change without harm. */
  readonly isOpen?: boolean;
  describe(): Pick<ClusterAssumption, "text" | "advice">;
}

/** The strength that the rules know, and the choice with which they have got facts. */
interface Reported {
  strength?: Inference["strength"];
  choice?: Inference["choice"];
}

/** Tells the rules of each assumption that is new or has changed, and of each message that was not read. */
export class AssumptionReporter {
  readonly #stated = new Map<string, ClusterAssumption>();
  /** By name and subject. Each message asks several times, and a joined key would take much longer. */
  readonly #reported = new Map<AssumptionName, Map<string, Reported>>();
  #updates: TranslationFact[] = [];

  /** The assumptions that we could not make, as sentences for the user. Of each name, the first is the cause. */
  get missing(): readonly string[] {
    const missing = [...this.#stated.values()].filter(({ strength }) => strength === "missing");
    return missing
      .filter((assumption) => assumption === missing.find(({ name }) => name === assumption.name))
      .map(({ text, advice }) => (advice === undefined ? text : `${text} ${advice}`));
  }

  state(name: AssumptionName, subject: string, inference: Inference): void {
    const { strength, choice, isOpen = false } = inference;
    const subjects = getOrInsert(this.#reported, name, () => new Map());
    const reported = getOrInsert(subjects, subject, () => ({}));
    const before = reported.choice;
    const isChosen = !isOpen && choice !== undefined && choice !== before;
    if (isChosen) reported.choice = choice;
    else if (reported.strength === strength) return;
    reported.strength = strength;
    const assumption = { name, subject, strength, ...inference.describe() };
    this.#stated.set(`${name} ${subject}`, assumption);
    this.#updates.push({ kind: "read", assumption, isRevised: isChosen && before !== undefined });
  }

  /** The rules get a fact without the value that this assumption is about. */
  leaveOut(name: AssumptionName, text: string): void {
    this.#updates.push({ kind: "leftOut", gap: { text, mayBe: [], assumptions: [name] } });
  }

  skip(message: UnreadMessage): void {
    this.#updates.push({ kind: "unread", message });
  }

  /** What the rules have not been told yet. */
  takeUpdates(): readonly TranslationFact[] {
    const updates = this.#updates;
    this.#updates = [];
    return updates;
  }
}
