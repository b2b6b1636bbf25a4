import type { StepBudget } from "./step-budget.ts";
import {
  changesValue,
  groupOptionalMoves,
  hasAvailableMove,
  haveSameEffect,
  isAnswered,
  linkMovesInRing,
  PendingMove,
  type OptionalMoveGroup,
  type SearchMove,
} from "./moves.ts";
import { ValueUsageTracker } from "./value-usage-tracker.ts";
import type { InternedValue, ValueTable } from "./value-table.ts";

/**
 * Whether the moves can be put in an order in which each takes effect between its call and its
 * return, on a value that fits. Undefined if the step budget ran out first.
 */
export function hasLinearization(
  moves: readonly SearchMove[],
  values: ValueTable,
  stepBudget: StepBudget,
): boolean | undefined {
  return new OrderSearch(moves, values, stepBudget).run();
}

/** How many sets of optional moves are compared in the time that a step takes. */
const comparedInOneStep = 32;

type Choice = PendingMove | OptionalMoveGroup;

/** A point of the search, and the choices that can be tried from there. */
interface Fork {
  readonly choices: readonly Choice[];
  tried: number;
  readonly taken: number;
  readonly value: InternedValue;
  readonly used: bigint;
  readonly returned: number;
  readonly latest: number;
}

/**
 * The search of Wing and Gong. A move can be next if no other waiting move returned before it was
 * called. The search takes one of these moves. If that leads to no order, it goes back and takes
 * another.
 *
 * Like Lowe's search it remembers the states that it has seen. The rest of the code finds choices
 * that need not be tried.
 */
class OrderSearch {
  readonly #values: ValueTable;
  readonly #stepBudget: StepBudget;
  readonly #usages: ValueUsageTracker;
  /** The marker before the first and after the last waiting move. */
  readonly #ends: PendingMove;
  readonly #byReturn: readonly PendingMove[];
  /**
   * The moves of unknown outcome. Below they are also grouped by the value that they set and by the
   * text that they append.
   */
  readonly #optionalGroups: readonly OptionalMoveGroup[];
  /**
   * True if some optional moves can become too late. Then it matters which moves take effect before them.
   */
  readonly #canBeLate: boolean;
  readonly #setting: ReadonlyMap<InternedValue | null, readonly OptionalMoveGroup[]>;
  readonly #appending: ReadonlyMap<string | null, readonly OptionalMoveGroup[]>;
  readonly #lengths: readonly number[];
  /** The states that the search has seen, each with the sets of optional moves that were used by then. */
  readonly #been = new Map<string, bigint[]>();

  #value: InternedValue;
  readonly #taken: Choice[] = [];
  /** The optional moves that have taken effect, one bit for each. */
  #used = 0n;
  /** How many moves at the beginning of `#byReturn` have taken effect. */
  #returned = 0;
  /** The latest call among the answered moves that have changed the value. */
  #latest = Number.NEGATIVE_INFINITY;
  /** How many waiting moves need or avoid a value. `#avoiding` counts only those that avoid one. */
  #open = 0;
  #avoiding = 0;

  constructor(moves: readonly SearchMove[], values: ValueTable, stepBudget: StepBudget) {
    this.#values = values;
    this.#value = values.none;
    this.#stepBudget = stepBudget;
    this.#usages = new ValueUsageTracker(moves, values);
    const byCall = moves.toSorted((one, other) => one.call - other.call);
    const waiting = byCall.filter(isAnswered).map((move, id) => new PendingMove(move, id));
    for (const { move } of waiting) this.#count(move, 1);
    this.#ends = linkMovesInRing(waiting);
    this.#byReturn = waiting.toSorted((one, other) => one.move.ret - other.move.ret);
    this.#optionalGroups = groupOptionalMoves(byCall.filter((move) => !isAnswered(move)));
    this.#canBeLate = this.#optionalGroups.some(({ untils }) =>
      untils.some((each) => Number.isFinite(each)),
    );
    this.#appending = Map.groupBy(this.#optionalGroups, ({ move }) => move.appends);
    this.#lengths = [...new Set(Array.from(this.#appending.keys(), (text) => text?.length ?? 0))];
    this.#setting = Map.groupBy(this.#optionalGroups, ({ move }) => move.sets);
  }

  run(): boolean | undefined {
    const forks: Fork[] = [];
    for (;;) {
      if (!this.#stepBudget.take(1)) return undefined;
      this.#takeWhatFits();
      // The remaining moves fit any value, so they can take effect in the order of their calls.
      if (this.#open === 0) return true;
      forks.push({
        choices: this.#choices(),
        tried: 0,
        taken: this.#taken.length,
        value: this.#value,
        used: this.#used,
        returned: this.#returned,
        latest: this.#latest,
      });
      if (!this.#goOn(forks)) return false;
    }
  }

  /** Takes the next choice of the newest fork that has one left. False if no fork has. */
  #goOn(forks: Fork[]): boolean {
    for (let fork = forks.at(-1); fork !== undefined; fork = forks.at(-1)) {
      const choice = fork.choices[fork.tried++];
      if (choice === undefined) {
        forks.pop();
        continue;
      }
      this.#goBack(fork);
      this.#take(choice);
      if (!this.#usages.isGivenUp(fork.value, this.#value)) return true;
    }
    return false;
  }

  /**
   * Moves that only look at the value take effect as soon as they can, because they hinder no other
   * move.
   */
  #takeWhatFits(): void {
    let end = this.#end();
    for (let each = this.#ends.after; each !== this.#ends; each = each.after) {
      if (each.move.call > end) return;
      if (changesValue(each.move) || !this.#fits(each.move)) continue;
      this.#take(each);
      end = this.#end();
    }
  }

  /** The earliest return of a waiting move. A move that was called later must come after it. */
  #end(): number {
    while (this.#byReturn[this.#returned]?.isTaken === true) this.#returned++;
    return this.#byReturn[this.#returned]?.move.ret ?? Number.POSITIVE_INFINITY;
  }

  #fits({ needs, avoids }: SearchMove): boolean {
    return (needs === null || needs === this.#value) && avoids !== this.#value;
  }

  #choices(): readonly Choice[] {
    const end = this.#end();
    const next: PendingMove[] = [];
    for (let each = this.#ends.after; each !== this.#ends; each = each.after) {
      if (each.move.call > end) break;
      if (this.#isSafe(each.move, end)) return [each];
      next.push(each);
    }
    // The moves that can be next show which answered moves have taken effect. With the value and
    // the used optional moves they describe the whole state.
    if (this.#hasBeen(`${this.#value.id} ${next.map(({ id }) => id).join(" ")}`)) return [];

    const choices: Choice[] = [];
    for (const each of next) {
      if (!changesValue(each.move) || !this.#fits(each.move)) continue;
      // Of moves that do the same, the one that returned first goes first: the others can wait
      // longer.
      const twin = this.#canBeLate
        ? -1
        : choices.findIndex(({ move }) => haveSameEffect(move, each.move));
      if (twin === -1) choices.push(each);
      else if (each.move.ret < (choices[twin]?.move.ret ?? 0)) choices[twin] = each;
    }
    for (const group of this.#noticeable(next)) {
      const { move } = group;
      if (!hasAvailableMove(group, end, this.#latest)) continue;
      if (!this.#fits(move) || !this.#isNoticed(move)) continue;
      if (this.#isSafe(move, end)) return [group];
      // An answered move must take effect, so it goes before an optional move that does the same.
      if (this.#canBeLate || !choices.some((other) => haveSameEffect(other.move, move)))
        choices.push(group);
    }
    return choices;
  }

  /**
   * Whether a put can be next without trying any other move here. This is so if no move needs the
   * old value any more, and all reads of the new value can follow at once. In any valid order the
   * put and these reads can then be moved to this position.
   *
   * It is not safe if text is appended, if a cas that must fail still waits, or if an optional move can
   * become too late: the other order may then give another result.
   */
  #isSafe({ needs, sets }: SearchMove, end: number): boolean {
    if (this.#values.grow || this.#canBeLate || this.#avoiding > 0) return false;
    if (sets === null || needs !== null) return false;
    return !this.#usages.isNeeded(this.#value) && this.#usages.isReadBy(sets, end);
  }

  /** Whether another move would notice if this move of unknown outcome took effect now. */
  #isNoticed(move: SearchMove): boolean {
    const after = this.#after(move);
    return after !== this.#value && (this.#avoiding > 0 || this.#usages.isPromising(after));
  }

  /**
   * The optional moves whose effect another move may notice. There can be very many, so they are
   * looked up by the value that the other moves need. A cas that must fail notices every change.
   */
  #noticeable(next: readonly PendingMove[]): readonly OptionalMoveGroup[] {
    if (this.#values.grow) {
      if (this.#avoiding > 0) return this.#optionalGroups;
      const texts = this.#lengths.flatMap((each) => this.#values.following(this.#value, each));
      return [null, ...texts].flatMap((text) => this.#appending.get(text) ?? []);
    }
    // If no text is appended, only the moves that can be next, or other optional moves, can notice a
    // change.
    const awaited = new Set<InternedValue>();
    for (const { move } of next) {
      if (move.avoids === this.#value) return this.#optionalGroups;
      if (move.needs !== null) awaited.add(move.needs);
    }
    const groups: OptionalMoveGroup[] = [];
    for (const value of awaited) {
      for (const each of this.#setting.get(value) ?? []) {
        groups.push(each);
        // The loop over `awaited` also visits the values that are added here.
        if (each.move.needs !== null) awaited.add(each.move.needs);
      }
    }
    return groups;
  }

  #after({ sets, appends }: SearchMove): InternedValue {
    if (appends !== null) return this.#values.appended(this.#value, appends);
    return sets ?? this.#value;
  }

  /**
   * Whether the search has been in this state before, with the same optional moves used or fewer of them.
   * If not, remembers the state.
   */
  #hasBeen(stateKey: string): boolean {
    const before = this.#been.get(stateKey);
    if (before === undefined) {
      this.#been.set(stateKey, [this.#used]);
      return false;
    }
    this.#stepBudget.take(before.length / comparedInOneStep);
    if (before.some((used) => (used & ~this.#used) === 0n)) return true;
    before.push(this.#used);
    return false;
  }

  #take(choice: Choice): void {
    const { move } = choice;
    this.#value = this.#after(move);
    this.#taken.push(choice);
    if (choice.kind === "waiting") {
      choice.takeOut();
      if (changesValue(move)) this.#latest = Math.max(this.#latest, move.call);
      this.#count(move, -1);
    } else if (move.endless === null) {
      this.#used |= 1n << BigInt(choice.firstBit + choice.used);
      choice.used++;
    }
    if (move.endless === null) this.#usages.add(move, -1);
  }

  /** Puts back the moves that were taken since the fork, the last one first. */
  #goBack({ taken, value, used, returned, latest }: Fork): void {
    while (this.#taken.length > taken) {
      const choice = this.#taken.pop();
      if (choice === undefined || choice.move.endless !== null) continue;
      if (choice.kind === "waiting") {
        choice.putBack();
        this.#count(choice.move, 1);
      } else {
        choice.used--;
      }
      this.#usages.add(choice.move, 1);
    }
    this.#value = value;
    this.#used = used;
    this.#returned = returned;
    this.#latest = latest;
  }

  #count({ needs, avoids }: SearchMove, by: number): void {
    if (needs !== null || avoids !== null) this.#open += by;
    if (avoids !== null) this.#avoiding += by;
  }
}
