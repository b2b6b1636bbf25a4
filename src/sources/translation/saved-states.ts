import type { Entry } from "../../raft/index.ts";
import type { Call, NodeNumber } from "../../rules/observed/index.ts";
import { isBlank, type Entries, type StudentEntry } from "./entries.ts";
import type { ObservedState } from "./facts.ts";
import type { FieldValue } from "./field-value.ts";
import { isFields } from "./figure-names.ts";
import type { IndexCounting } from "./index-counting.ts";
import type { Inquiry, StatedReadings } from "./stated-readings.ts";

/** Finds the log and the numbers among the values that the nodes of one solution save. */
export class SavedStates {
  readonly #readings: StatedReadings;
  readonly #counting: IndexCounting;
  /** True until a node answers a call. Until then no node leads, so every log is empty. */
  #isEmpty = true;
  /** The entry that stands in an empty log, if the solution has one. */
  #placeholder: Entry | undefined;
  /** True if the solution saves unused places after the end of its log. */
  #isPadded = false;
  #hasSeveralLogs = false;
  /** Undefined while a state has only numbers and a log. Otherwise the vote may be in another value. */
  #isVoteFound: boolean | undefined;
  readonly #numbers = new Map<NodeNumber, readonly number[]>();

  constructor(readings: StatedReadings, counting: IndexCounting) {
    this.#readings = readings;
    this.#counting = counting;
  }

  beginTest(): void {
    this.#isEmpty = true;
  }

  /** Notes a reply. A granted vote predicts two numbers of the voter's state. */
  noteReply({ from, to, request }: Call, isGranted: boolean | undefined): void {
    this.#isEmpty = false;
    if (this.#isVoteFound !== false || request.kind !== "RequestVote" || isGranted !== true) return;
    const numbers = this.#numbers.get(to) ?? [];
    // Some programs add 1 to the candidate. A zero, or the term, would be there by chance.
    const votes = [from, from + 1].filter((vote) => vote > 0 && vote !== request.term);
    const hasVote = votes.some((vote) => numbers.includes(vote));
    if (hasVote && numbers.includes(request.term)) this.#findVote(true);
  }

  /** `saved` are the values that a node has saved, in their order. `stream` is as in `Entries.list`. */
  read(
    node: NodeNumber,
    saved: readonly FieldValue[],
    stream: string,
    entries: Entries,
  ): ObservedState {
    const values = saved.flatMap((value) => partsOf(value, 2));
    const numbers = values.flatMap(numbersIn);
    this.#numbers.set(node, numbers);
    const lists = values
      .map((value) => entries.list(value, stream))
      .filter((list) => list !== undefined);
    const hasOthers = values.filter((value) => typeof value !== "number").length > lists.length;
    if (hasOthers && this.#isVoteFound === undefined) this.#findVote(false);
    const log = this.#isPadded ? undefined : this.#logAmong(lists, hasOthers);
    const first = log?.[0]?.entry;
    if (this.#isEmpty && log?.length === 1) this.#placeholder ??= first;
    const hasPlaceholder = first !== undefined && this.#isPlaceholder(first);
    return { numbers, log, entries, hasPlaceholder, isCounted: this.#counting.isEstablished };
  }

  #logAmong(
    lists: readonly (readonly StudentEntry[])[],
    hasOthers: boolean,
  ): readonly StudentEntry[] | undefined {
    const [log = lists[0], other] = lists.filter((list) => list.length > 0);
    this.#hasSeveralLogs ||= other !== undefined;
    if (log === undefined) {
      const text =
        "No saved value looks like a list of entries, so the rules about saved entries cannot judge.";
      if (hasOthers) this.#stateLog("missing", text);
      return undefined;
    }
    // Such a solution removes entries by lowering a number. They stay in the list, and look like the others.
    this.#isPadded = log.length > 1 && isBlank(log.at(-1)?.entry);
    if (this.#isPadded) {
      const text = `The saved log has ${log.length} places, and does not show how many are in use, so the rules about saved entries cannot judge.`;
      this.#stateLog("missing", text);
      return undefined;
    }
    const strength = this.#hasSeveralLogs ? "guessed" : "given";
    this.#stateLog(strength, "The first list of entries in a saved state is the whole log.");
    return log;
  }

  #stateLog(strength: Inquiry["strength"], text: string): void {
    this.#readings.state("savedLog", "", { strength, describe: () => ({ text }) });
  }

  #findVote(isFound: boolean): void {
    this.#isVoteFound = isFound;
    this.#readings.state("savedVote", "", {
      strength: isFound ? "confirmed" : "guessed",
      describe: () => ({ text: "The term and the vote are among the numbers of a saved state." }),
    });
  }

  #isPlaceholder(entry: Entry): boolean {
    const { kind, term } = this.#placeholder ?? { kind: "noOp", term: this.#counting.emptyTerm };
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
