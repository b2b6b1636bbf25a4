import { readingMembers } from "./members-of-state.ts";
import { resultOf } from "./result-of.ts";
import { Sessions } from "./sessions.ts";
import { isJson, objectText, stringText } from "./python-json.ts";
import { recentCommands } from "./recent-commands.ts";

/**
 * The result of all commands that a node has applied: every name that was ever set, with its last value.
 *
 * A command works like `dict.update` in raftos: a new name goes to the end, and a known name keeps its position.
 * Values are kept as the texts from the commands, because converting them to numbers could change them.
 */
export class StateMachine {
  /** The sessions of the clients that have marked their commands. */
  readonly sessions: Sessions;
  #values = new Map<string, string>();
  /** While the values are being written to text, new values are collected here. Null at all other times. */
  #changes: Map<string, string> | null = null;

  constructor(sessions: Sessions = new Sessions()) {
    this.sessions = sessions;
  }

  /** How many names have a value. */
  get size(): number {
    return this.values.size;
  }

  /** The value of a name, as JSON in Python's form; undefined if the name was never set. */
  value(name: string): string | undefined {
    return this.#changes?.get(name) ?? this.#values.get(name);
  }

  /** The value of a name; null if it was never set. If `name` is null, all values as one JSON object. */
  read(name: string | null): string | null {
    return name === null ? this.text() : (this.value(name) ?? null);
  }

  /** The value of each name. Later calls of `apply` may change this map. */
  get values(): ReadonlyMap<string, string> {
    return this.#changes === null ? this.#values : new Map([...this.#values, ...this.#changes]);
  }

  /**
   * Applies a command. The time depends on the length of the command, not on how much was applied before. A
   * text that is no command changes nothing, and this is the same on every node.
   */
  apply(command: string): void {
    const values = this.#changes ?? this.#values;
    for (const [name, value] of recentCommands.membersOf(command) ?? []) values.set(name, value);
  }

  /**
   * The data of a snapshot (§7), from which `restore` can continue. It consists of the values and, if there
   * are sessions, a second line with them.
   */
  snapshot(): string {
    return resultOf(this.snapshotting());
  }

  /**
   * Like `snapshot`, in many short steps. The result is the state at the first step; commands that are
   * applied meanwhile are not in it. Only one snapshot can be made at a time.
   */
  *snapshotting(): Generator<void, string> {
    const sessions = this.sessions.size === 0 ? "" : `\n${this.sessions.text()}`;
    return `${yield* this.writing()}${sessions}`;
  }

  /** Like `text`, in many short steps. */
  *writing(): Generator<void, string> {
    const values = this.#values;
    const changes = new Map<string, string>();
    this.#changes = changes;
    yield;
    const text = yield* objectTextInSteps(values);
    // If a snapshot was restored meanwhile, the collected values are out of date and must not be added.
    if (this.#changes === changes) {
      for (const [name, value] of changes) values.set(name, value);
      this.#changes = null;
    }
    return text;
  }

  /**
   * Restores the state from the data of a snapshot. Returns false, and changes nothing, if `data` is no
   * snapshot.
   */
  restore(data: string): boolean {
    return resultOf(this.restoring(data));
  }

  /** Like `restore`, in many short steps. The state changes only in the last step. */
  *restoring(data: string): Generator<void, boolean> {
    // The values are in Python's form already, and there may be more of them than in any command. So we only
    // split the text, and do not reformat it.
    const text = valuesIn(data);
    const values = yield* readingMembers(text);
    if (values === undefined) return false;
    const copy = new Map<string, string>();
    for (const [name, value] of values) {
      if (!isJson(value)) return false;
      copy.set(name, value);
      yield;
    }
    if (!this.sessions.restore(data.slice(text.length + 1) || "[]")) return false;
    this.#values = copy;
    this.#changes = null;
    return true;
  }

  /**
   * All values as one JSON object, without a newline. In raftos this is the content of `.state_machine`.
   *
   * Before the first command the result is `{}`, but raftos has no such file yet. It creates the file when it
   * applies its first entry. The time depends on the length of all values, so call this only once for each
   * write.
   */
  text(): string {
    return objectText(this.values);
  }
}

/** The values in the data of a snapshot, as one JSON object. */
export function valuesIn(data: string): string {
  const end = data.indexOf("\n");
  return end === -1 ? data : data.slice(0, end);
}

/** One step of `objectTextInSteps` writes about this many characters. */
const stepCharacters = 8192;

/**
 * Like `objectText`, in short steps. Each step joins its members into one string. With `+=`, the engine would
 * keep every name and value as a separate part, and a snapshot would need several times the memory.
 */
function* objectTextInSteps(values: ReadonlyMap<string, string>): Generator<void, string> {
  const pieces: string[] = [];
  let members: string[] = [];
  let characters = 0;
  for (const [name, value] of values) {
    const member = `${stringText(name)}: ${value}`;
    members.push(member);
    characters += member.length;
    if (characters < stepCharacters) continue;
    pieces.push(members.join(", "));
    members = [];
    characters = 0;
    yield;
  }
  return `{${[...pieces, ...members].join(", ")}}`;
}
