import { getOrInsert } from "../../../platform/index.ts";
import type { Term } from "../../../raft/index.ts";
import type { NodeNumber } from "../observed/index.ts";
import { correctionAdviceFor } from "./corrections.ts";
import type { ExpectedReply, RefusalReason } from "./reply-predictor.ts";
import { fieldNameOf, type Fields, type GivenFieldNames } from "./field-lookup.ts";
import { isZero } from "./unwrap-fields.ts";
import type { Inference } from "./assumption-reporter.ts";
import { matchesMeaning } from "./vocabulary.ts";

/** When the replies had one value in their flag. */
interface Tally {
  /** How often a correct node would have said yes. */
  yes: number;
  /** The reasons for which it would have refused. */
  readonly refusals: Set<RefusalReason>;
  /** The node need not have set such a value. */
  readonly isZero: boolean;
}

/** What the names in a reply suggest. */
interface Suggestion {
  readonly fields: readonly string[];
  /** The value that says yes, as text. */
  readonly yes: string | undefined;
  readonly by: "file" | "paper" | "sound";
}

/** A node in one of its terms. */
export interface CallerInTerm {
  readonly from: NodeNumber;
  readonly term: Term;
}

/** A name is refuted if the other value is this many times as common where a node must say yes. */
const nearlyAlways = 4;

/**
 * Finds out how the replies of one method say yes. The name of a flag suggests an assumption. If the nodes then refuse
 * at nearly every opportunity where they must agree, we try the other assumption, and take it if it explains the run.
 * A broken Raft may refuse like that, too. So the paper's own name yields only to what the callers take for a yes.
 */
export class ReplyFlagInference implements Inference {
  readonly meaning: "voteGranted" | "success";
  strength: Inference["strength"] = "guessed";
  /** The value that says yes. */
  choice: string | undefined;
  readonly #method: string;
  readonly #suggestion: Suggestion;
  readonly #tallies = new Map<string, Tally>();
  /** The values that each node has got in its newest term. */
  readonly #got = new Map<NodeNumber, { readonly term: Term; readonly values: Set<string> }>();
  /** Some followers never say yes to a heartbeat, so heartbeats count only until entries are answered. */
  #isOnlyHeartbeats: boolean;
  #hasProgressed = false;
  /** A candidate has won with replies that fit both assumptions. */
  #hasUnclearWin = false;
  #hasWaited = false;
  #isFinal = false;

  /** Undefined if the reply has no field that may be the answer. */
  static in(
    method: string,
    meaning: ReplyFlagInference["meaning"],
    reply: Fields,
    names: GivenFieldNames = {},
  ): ReplyFlagInference | undefined {
    const suggestion = suggestionOf(meaning, reply, names);
    return suggestion && new ReplyFlagInference(method, meaning, suggestion);
  }

  private constructor(
    method: string,
    meaning: ReplyFlagInference["meaning"],
    suggestion: Suggestion,
  ) {
    [this.#method, this.meaning, this.#suggestion] = [method, meaning, suggestion];
    this.#isOnlyHeartbeats = meaning === "success";
    this.#choose();
  }

  get isOpen(): boolean {
    return this.strength === "guessed" && !this.#hasWaited;
  }

  /** Whether progress would be new evidence. */
  get mayChange(): boolean {
    return !this.#isFinal && !this.#hasProgressed && !this.#isOnlyHeartbeats;
  }

  beginTest(): void {
    this.#got.clear();
  }

  stopWaiting(): void {
    this.#hasWaited ||= this.isOpen;
    this.#choose();
  }

  /** The callers have taken some replies for a yes: a candidate leads, or a leader commits. */
  noteProgress(winner?: CallerInTerm): void {
    if (winner === undefined || this.#suggestion.by !== "paper") this.#hasProgressed = true;
    else {
      const got = this.#got.get(winner.from);
      if (got?.term !== winner.term || got.values.size > 1) this.#hasUnclearWin = true;
      else if (!got.values.has("true")) this.#hasProgressed = true;
      else [this.choice, this.strength, this.#isFinal] = ["true", "given", true];
    }
    this.#choose();
  }

  learn(reply: Fields, expected: ExpectedReply, hasEntries: boolean, caller: CallerInTerm): void {
    if (this.#isFinal) return;
    const { from, term } = caller;
    if (term > (this.#got.get(from)?.term ?? -1)) this.#got.set(from, { term, values: new Set() });
    const got = this.#got.get(from);
    if (got?.term === term) got.values.add(this.#valueIn(reply));
    // A handler that returns early leaves even the term unset. That is no evidence against the paper's name.
    const values = Object.values(reply);
    if (this.#suggestion.by === "paper" && values.length > 1 && values.every(isZero)) return;
    if (hasEntries && this.#isOnlyHeartbeats && expected === "yes") {
      this.#isOnlyHeartbeats = false;
      for (const tally of this.#tallies.values()) tally.yes = 0;
    }
    const tally = getOrInsert(this.#tallies, this.#valueIn(reply), (): Tally => {
      const isUnset = this.#suggestion.fields.every((name) => isZero(reply[name]));
      return { yes: 0, refusals: new Set(), isZero: isUnset };
    });
    if (expected === "yes") tally.yes++;
    else if (expected !== undefined) tally.refusals.add(expected);
    this.#choose();
  }

  /** Whether the reply says yes. `learn` has seen it. */
  read(reply: Fields, expected: ExpectedReply): boolean | undefined {
    const value = this.#valueIn(reply);
    if (this.choice === undefined) return undefined;
    if (value !== this.choice) return false;
    const mayBeUnset = this.#tallies.get(value)?.isZero === true;
    if (!mayBeUnset || expected === undefined || expected === "yes") return true;
    if (this.#refusesFor(expected)) return true;
    // The node may refuse in another way: by its newer term, or by a field that we do not know.
    return expected === "olderTerm" ? false : undefined;
  }

  describe() {
    const { fields } = this.#suggestion;
    const [method, field] = [this.#method, fields.join(", ")];
    const act = this.meaning === "success" ? "accepts the request" : "grants the vote";
    const key = this.choice === "false" ? "refusal" : this.meaning;
    const text =
      this.choice === undefined
        ? `The recording does not show which value of ${field} in a reply of ${method} ${act}.`
        : `A reply of ${method} ${act} if it has ${field}: ${this.choice}.`;
    const isFlag = this.choice === "true" || this.choice === "false";
    return {
      text,
      ...(isFlag && { advice: correctionAdviceFor(method, { reply: { [key]: field } }) }),
    };
  }

  #valueIn(reply: Fields): string {
    return this.#suggestion.fields.map((name) => JSON.stringify(reply[name] ?? false)).join(", ");
  }

  /** Whether another value than yes has come where a node had to refuse, for this reason if one is given. */
  #refusesFor(reason?: RefusalReason, yes = this.choice): boolean {
    return [...this.#tallies].some(([value, { refusals }]) => {
      return value !== yes && (reason === undefined ? refusals.size > 0 : refusals.has(reason));
    });
  }

  #choose(): void {
    if (this.#isFinal) return;
    const { yes: suggested, by } = this.#suggestion;
    const own = this.#tallies.get(suggested ?? "");
    const agreed = own?.yes ?? 0;
    const [common] = [...this.#tallies]
      .filter(([, { yes }]) => yes > nearlyAlways * agreed)
      .toSorted(([, one], [, other]) => other.yes - one.yes);
    if (by !== "file" && common !== undefined && this.#isExplainedBy(common[0])) {
      this.choice = common[0];
      const fitsBothWays = this.#hasProgressed && this.#refusesFor();
      const isEnough = by !== "paper" || common[1].yes > 1 || fitsBothWays;
      this.strength = isEnough && this.#fitsAll() ? "confirmed" : "guessed";
      return;
    }
    this.choice = suggested ?? common?.[0];
    if (by === "sound") {
      this.strength =
        agreed > 0 && common === undefined && this.#fitsAll() ? "confirmed" : "guessed";
      return;
    }
    const isContradicted = common !== undefined || (agreed === 0 && (own?.refusals.size ?? 0) > 0);
    const fitsWin = this.#hasUnclearWin && common?.[1].refusals.size === 0;
    const mayBeInverted =
      fitsWin || (common !== undefined && this.#refusesFor(undefined, common[0]));
    const isInDoubt = mayBeInverted || (isContradicted && !this.#hasWaited);
    this.strength = by === "paper" && isInDoubt ? "guessed" : "given";
    this.#isFinal = by === "paper" && agreed > 1 && common === undefined;
  }

  /** Whether the run makes sense if this value says yes. Otherwise the nodes may really refuse everything. */
  #isExplainedBy(yes: string): boolean {
    // Handlers that overlap may answer in another order than they ran, so one reply can seem to be a wrong no.
    const tally = this.#tallies.get(yes);
    const mayBeOvertaken = tally?.yes === 1 && tally.refusals.has("hasVoted");
    if (mayBeOvertaken && this.#suggestion.by === "paper") return false;
    if (this.#suggestion.by === "paper") return this.#hasProgressed;
    const isHarmless = this.#isOnlyHeartbeats && this.#suggestion.by === "sound";
    return this.#hasProgressed || isHarmless || this.#refusesFor(undefined, yes);
  }

  /** Whether the choice leaves no reply in doubt. */
  #fitsAll(): boolean {
    const isNamed = ["true", "false", this.#suggestion.yes].includes(this.choice);
    return [...this.#tallies].every(([value, { refusals, isZero: isUnset }]) => {
      if (value !== this.choice)
        return isNamed || refusals.size > 0 || matchesMeaning(value, "refusal");
      return [...refusals].every((reason) => {
        return this.#refusesFor(reason) || (isUnset && reason === "olderTerm");
      });
    });
  }
}

function suggestionOf(
  meaning: ReplyFlagInference["meaning"],
  reply: Fields,
  { [meaning]: given, refusal }: GivenFieldNames,
): Suggestion | undefined {
  const named = given ?? refusal;
  if (typeof named === "string") {
    const yes = String(named === given);
    return typeof reply[named] === "boolean" ? { fields: [named], yes, by: "file" } : undefined;
  }
  if (given === null) return undefined;
  const ofPaper = fieldNameOf(reply, meaning);
  if (ofPaper !== undefined) return { fields: [ofPaper], yes: "true", by: "paper" };
  const flags = Object.keys(reply).filter((name) => typeof reply[name] === "boolean");
  const [flag, other] = flags;
  if (other !== undefined) {
    const areRefusals = flags.every((name) => matchesMeaning(name, "refusal"));
    const yes = areRefusals ? flags.map(() => "false").join(", ") : undefined;
    return { fields: flags, yes, by: "sound" };
  }
  if (flag !== undefined) {
    return { fields: flags, yes: String(!matchesMeaning(flag, "refusal")), by: "sound" };
  }
  const status = fieldNameOf(reply, "general");
  return status === undefined ? undefined : { fields: [status], yes: undefined, by: "sound" };
}
