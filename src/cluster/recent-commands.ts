import { memberTextsOf } from "./python-json.ts";

type Members = ReadonlyMap<string, string>;

/** A generation is full when it has this many commands, or this many characters. */
export const generationLimit = { commands: 2048, characters: 1024 * 1024 };

/**
 * Reads commands, and remembers the newest ones. Every node applies each command, and a live node applies it
 * again for its `.state_machine`. All nodes live in one process, so they can share the result.
 *
 * The commands are kept in two generations. When the newer one is full, the older one is forgotten.
 */
export class RecentCommands {
  #newer = new Map<string, Members>();
  #older = new Map<string, Members>();
  #characters = 0;

  /** Returns the same as `membersOf`. */
  membersOf(command: string): Members | undefined {
    const known = this.#newer.get(command) ?? this.#older.get(command);
    if (known !== undefined) return known;
    const members = memberTextsOf(command);
    if (members !== undefined) this.#remember(command, members);
    return members;
  }

  #remember(command: string, members: Members): void {
    const { commands, characters } = generationLimit;
    if (this.#newer.size >= commands || this.#characters >= characters) {
      this.#older = this.#newer;
      this.#newer = new Map();
      this.#characters = 0;
    }
    this.#newer.set(command, members);
    this.#characters += command.length;
  }
}

export const recentCommands = new RecentCommands();
