import { getOrInsert } from "../../platform/index.ts";
import type {
  ClusterReading,
  ReadingFact,
  ReadingName,
  UnreadMessage,
} from "../../rules/observed/index.ts";

/** One thing that we must find out about a solution, with the answer that the evidence gives so far. */
export interface Inquiry {
  readonly strength: ClusterReading["strength"];
  /** If this changes, the earlier messages were misread. */
  readonly choice?: string | boolean | undefined;
  /** True while the rules wait for the answer. It may then change without harm. */
  readonly isOpen?: boolean;
  describe(): Pick<ClusterReading, "text" | "advice">;
}

/** The strength that the rules know, and the choice with which they have got facts. */
interface Told {
  strength?: Inquiry["strength"];
  choice?: Inquiry["choice"];
}

/** Tells the rules of each reading that is new or has changed, and of each message that was not read. */
export class StatedReadings {
  readonly #stated = new Map<string, ClusterReading>();
  /** By name and subject. Each message asks several times, and a joined key would take much longer. */
  readonly #told = new Map<ReadingName, Map<string, Told>>();
  #updates: ReadingFact[] = [];

  /** The readings that we have not found, as sentences for the user. Of each name, the first is the cause. */
  get missing(): readonly string[] {
    const missing = [...this.#stated.values()].filter(({ strength }) => strength === "missing");
    return missing
      .filter((reading) => reading === missing.find(({ name }) => name === reading.name))
      .map(({ text, advice }) => (advice === undefined ? text : `${text} ${advice}`));
  }

  state(name: ReadingName, subject: string, inquiry: Inquiry): void {
    const { strength, choice, isOpen = false } = inquiry;
    const subjects = getOrInsert(this.#told, name, () => new Map());
    const told = getOrInsert(subjects, subject, () => ({}));
    const before = told.choice;
    const isChosen = !isOpen && choice !== undefined && choice !== before;
    if (isChosen) told.choice = choice;
    else if (told.strength === strength) return;
    told.strength = strength;
    const reading = { name, subject, strength, ...inquiry.describe() };
    this.#stated.set(`${name} ${subject}`, reading);
    this.#updates.push({ kind: "read", reading, isRevised: isChosen && before !== undefined });
  }

  /** The rules get a fact without the value that this reading is about. */
  leaveOut(name: ReadingName, text: string): void {
    this.#updates.push({ kind: "leftOut", gap: { text, mayBe: [], readings: [name] } });
  }

  skip(message: UnreadMessage): void {
    this.#updates.push({ kind: "unread", message });
  }

  /** What the rules have not been told yet. */
  takeUpdates(): readonly ReadingFact[] {
    const updates = this.#updates;
    this.#updates = [];
    return updates;
  }
}
