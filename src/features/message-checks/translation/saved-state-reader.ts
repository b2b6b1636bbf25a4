import type { Entry } from "../../../raft/index.ts";
import type { Call, NodeNumber } from "../observed/index.ts";
import { isZeroEntry, type EntryInterner, type StudentEntry } from "./entry-interner.ts";
import type { ObservedState } from "./facts.ts";
import type { FieldValue } from "./field-value.ts";
import { isFields } from "./field-lookup.ts";
import type { IndexNormalizer } from "./index-normalizer.ts";
import type { AssumptionReporter, Inference } from "./assumption-reporter.ts";

const byChance =
  "A saved number equals a vote, but was not seen to change with one, so it may be another number.";

interface SavedNumbers {
  readonly numbers: readonly number[];
  /** For each position that has changed, the number before. Undefined in the node's first state of a test. */
  readonly earlier: readonly (number | undefined)[] | undefined;
}

/** Finds the log and the numbers among the values that the nodes of one solution save. */
export class SavedStateReader {
  readonly #assumptions: AssumptionReporter;
  readonly #normalizer: IndexNormalizer;
  /** True until a node answers a call. Until then no node leads, so every log is empty. */
  #isEmpty = true;
  /** The entry that stands in an empty log, if the solution has one. */
  #placeholder: Entry | undefined;
  /** True if the solution saves unused slots after the end of its log. */
  #isPadded = false;
  #hasSeveralLogs = false;
  /** Undefined until a vote is found. False if the vote may be in a value that is no number. */
  #isVoteFound: boolean | undefined;
  readonly #numbers = new Map<NodeNumber, SavedNumbers>();

  constructor(assumptions: AssumptionReporter, normalizer: IndexNormalizer) {
    this.#assumptions = assumptions;
    this.#normalizer = normalizer;
  }

  beginTest(): void {
    this.#isEmpty = true;
    this.#numbers.clear();
  }

  /** Notes a reply. A granted vote predicts two numbers of the voter's state. */
  noteReply({ from, to, request }: Call, isGranted: boolean | undefined): void {
    this.#isEmpty = false;
    if (this.#isVoteFound === true || request.kind !== "RequestVote" || isGranted !== true) return;
    const { term } = request;
    const { numbers = [], earlier } = this.#numbers.get(to) ?? {};
    const positions = numbers.flatMap((number, at) => {
      // Some programs add 1 to the candidate.
      const isVote = number === from || number === from + 1;
      const isBesideTerm = numbers.some((other, position) => other === term && position !== at);
      return isVote && isBesideTerm ? [{ number, before: earlier?.[at] }] : [];
    });
    if (positions.length === 0) return;
    const changed = positions.filter(({ before }) => before !== undefined);
    // One number that has risen to the term may be the term itself.
    const hasChangedWithVote =
      changed.length > 1 || changed.some(({ number, before = 0 }) => number !== term || before < 0);
    // Nothing can change in a node's first state. But most programs save -1 as long as they have no vote.
    const isFirstVote = earlier === undefined && !numbers.includes(-1);
    // A state with other values may hold a flag or a name for "no vote", so no number need change.
    const isGuess = this.#isVoteFound === false;
    const isRareNumber = positions.some(({ number }) => number > 0 && number !== term);
    if (hasChangedWithVote || (isRareNumber && (isFirstVote || isGuess)))
      return this.#findVote(true);
    // This is a gap and no guess, because a later vote that no number shows is still surely unsaved.
    const mayBeChance = !isGuess && !isFirstVote && numbers.length > 2;
    if (mayBeChance) this.#assumptions.leaveOut("savedVote", byChance);
  }

  /** `saved` are the values that a node has saved, in their order. `stream` is as in `EntryInterner.list`. */
  read(
    node: NodeNumber,
    saved: readonly FieldValue[],
    stream: string,
    entries: EntryInterner,
  ): ObservedState {
    const values = saved.flatMap((value) => partsOf(value, 2));
    const numbers = values.flatMap(numbersIn);
    if (this.#isVoteFound !== true) this.#noteNumbers(node, numbers);
    const lists = values
      .map((value) => entries.list(value, stream))
      .filter((list) => list !== undefined);
    const hasOthers = values.filter((value) => typeof value !== "number").length > lists.length;
    if (hasOthers && this.#isVoteFound === undefined) this.#findVote(false);
    const log = this.#isPadded ? undefined : this.#logAmong(lists, hasOthers);
    const first = log?.[0]?.entry;
    if (this.#isEmpty && log?.length === 1) this.#placeholder ??= first;
    const hasPlaceholder = first !== undefined && this.#isPlaceholder(first);
    return { numbers, log, entries, hasPlaceholder, isCounted: this.#normalizer.isEstablished };
  }

  #noteNumbers(node: NodeNumber, numbers: readonly number[]): void {
    const last = this.#numbers.get(node);
    const earlier = last?.numbers.map((old, at) =>
      old === numbers[at] ? last.earlier?.[at] : old,
    );
    this.#numbers.set(node, { numbers, earlier });
  }

  #logAmong(
    lists: readonly (readonly StudentEntry[])[],
    hasOthers: boolean,
  ): readonly StudentEntry[] | undefined {
    const [log = lists[0], other] = lists.filter((list) => list.length > 0);
    this.#hasSeveralLogs ||= other !== undefined;
    if (log === undefined) {
      const text =
        "No saved value looks like a list of entries, so the rules about saved entries cannot be checked.";
      if (hasOthers) this.#stateLog("missing", text);
      return undefined;
    }
    // Such a solution removes entries by lowering a number. They stay in the list, and look like the others.
    this.#isPadded = log.length > 1 && isZeroEntry(log.at(-1)?.entry);
    if (this.#isPadded) {
      const text = `The saved log has ${log.length} places, and does not show how many are in use, so the rules about saved entries cannot be checked.`;
      this.#stateLog("missing", text);
      return undefined;
    }
    const strength = this.#hasSeveralLogs ? "guessed" : "given";
    this.#stateLog(strength, "The first list of entries in a saved state is the whole log.");
    return log;
  }

  #stateLog(strength: Inference["strength"], text: string): void {
    this.#assumptions.state("savedLog", "", { strength, describe: () => ({ text }) });
  }

  #findVote(isFound: boolean): void {
    this.#isVoteFound = isFound;
    this.#assumptions.state("savedVote", "", {
      strength: isFound ? "confirmed" : "guessed",
      describe: () => ({ text: "The term and the vote are among the numbers of a saved state." }),
    });
  }

  #isPlaceholder(entry: Entry): boolean {
    const { kind, term } = this.#placeholder ?? { kind: "noOp", term: this.#normalizer.emptyTerm };
    return entry.term === term && entry.kind === kind;
  }
}

/** Some students save the vote as a name, such as `node-2`. */
function numbersIn(value: FieldValue): readonly number[] {
  if (typeof value === "number") return [value];
  if (typeof value !== "string") return [];
  const digits = value.slice(value.split("").findLastIndex((each) => each < "0" || each > "9") + 1);
  return digits === "" ? [] : [Number(digits)];
}

/**
 * The values in a saved struct. Some students save everything as one struct, some have a struct for the log, and
 * some a map from indexes to entries.
 */
function partsOf(value: FieldValue, depth: number): readonly FieldValue[] {
  if (!isFields(value)) return [value];
  if (Object.keys(value).every((key) => Number.isInteger(Number(key))))
    return [Object.values(value)];
  return depth === 0 ? [value] : Object.values(value).flatMap((each) => partsOf(each, depth - 1));
}
