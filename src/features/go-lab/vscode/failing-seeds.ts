import { EventEmitter, type Memento } from "vscode";
import { argumentFields } from "../../../commands/index.ts";
import { parseSeed, seedText, type CompleteSeed } from "../index.ts";

/** All that `raftLab.runSeedAgain` needs to make a run again. It is that command's argument. */
export interface LabSeed {
  /** The URI of the folder that holds the tests. */
  readonly folder: string;
  readonly test: string;
  /** The whole text of the seed. */
  readonly seed: string;
  /** In a sharded lab, the group that the panel shows. */
  readonly group?: string;
}

export function labSeed(folder: string, seed: CompleteSeed, group: string | undefined): LabSeed {
  return { folder, test: seed.test, seed: seedText(seed), ...(group !== undefined && { group }) };
}

const memoryKey = "raftLab.failingSeeds";
const maxRemembered = 200;

/** The seed with which each test has last failed. The workspace remembers them across a reload. */
export class FailingSeeds {
  readonly #changed = new EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #memory: Pick<Memento, "get" | "update">;
  /** The newest is the first. */
  #seeds: readonly LabSeed[];

  constructor(memory: Pick<Memento, "get" | "update">) {
    this.#memory = memory;
    const saved: unknown = memory.get(memoryKey);
    this.#seeds = Array.isArray(saved) ? saved.flatMap((each: unknown) => decoded(each) ?? []) : [];
  }

  get newest(): LabSeed | undefined {
    return this.#seeds[0];
  }

  of(folder: string, test: string): LabSeed | undefined {
    return this.#seeds.find((each) => each.folder === folder && each.test === test);
  }

  remember(failing: LabSeed): Promise<void> {
    const earlier = this.of(failing.folder, failing.test);
    return this.#save([failing, ...this.#seeds.filter((each) => each !== earlier)]);
  }

  /** Forgets a seed that has passed. Another seed of its test may still fail, and stays. */
  forget(passed: LabSeed): Promise<void> {
    const isPassed = ({ folder, seed }: LabSeed) =>
      folder === passed.folder && isSameSeed(seed, passed.seed);
    return this.#save(this.#seeds.filter((each) => !isPassed(each)));
  }

  dispose(): void {
    this.#changed.dispose();
  }

  async #save(seeds: readonly LabSeed[]): Promise<void> {
    this.#seeds = seeds.slice(0, maxRemembered);
    this.#changed.fire();
    await this.#memory.update(memoryKey, this.#seeds);
  }
}

/** After an update of Go, a seed runs with another mark. It is still the seed that the user has asked for. */
function isSameSeed(one: string, other: string): boolean {
  const [first, second] = [one, other].map((text) => {
    const seed = parseSeed(text);
    return seed && seedText({ ...seed, identity: "" });
  });
  return first === second;
}

function decoded(raw: unknown): LabSeed | undefined {
  const { folder, test, seed, group } = argumentFields(raw);
  if (typeof folder !== "string" || typeof test !== "string") return undefined;
  if (typeof seed !== "string" || parseSeed(seed) === undefined) return undefined;
  return { folder, test, seed, ...(typeof group === "string" && { group }) };
}
