import type { TraceEvent } from "../../trace/index.ts";
import { citeRule, withGuesses, type Finding, type Assumption } from "../index.ts";
import { checkHistory } from "./check-history.ts";
import {
  historyWithoutGuesses,
  keyHistoryOf,
  type ClientExchange,
  type KeyValueRequest,
  type OperationOutcome,
} from "./key-history.ts";
import { explainWrongRead, type WasLeaderPredicate } from "./wrong-read.ts";

/** What the clients of a run were told. It is plain data. */
export interface ClientsSummary {
  /** Confirmed writes, and answered reads. */
  readonly writes: number;
  readonly reads: number;
  readonly refused: number;
  readonly unanswered: number;
  /** `linearizable` only if reads were checked, and nothing was left out. */
  readonly verdict: "linearizable" | "broken" | "notJudged";
  /** Sentences about what could not be checked. */
  readonly missing: readonly string[];
}

/** The requests about one key. */
interface KeyRecord {
  readonly exchanges: ClientExchange[];
  /** The time of the last search. */
  checkedAt: number;
}

const limits = { keys: 64, questionsForKey: 2000, findings: 5 };

/**
 * While the nodes run, a search delays their messages, so it is short and rare. A step takes some
 * microseconds.
 */
const search = { quickSteps: 3000, lastSteps: 50_000, everyMillis: 500 };

/** Checks whether one copy of the data could have given all responses that clients got (§8). */
export class ClientHistoryChecker {
  readonly #nameOf: (node: number) => string;
  readonly #onFinding: (finding: Finding) => void;
  readonly #hasLed: WasLeaderPredicate;
  /** The key that was used longest ago comes first. */
  readonly #keys = new Map<string, KeyRecord>();
  /** These keys are checked no further, because their earlier writes are forgotten. */
  readonly #closed = new Map<string, "broken" | "forgotten">();
  readonly #gaps = new Set<keyof typeof gapTexts>();
  readonly #counts = { writes: 0, reads: 0, refused: 0, unanswered: 0 };
  /** The last reply of a leader that was no success. A follower's reply only says that it does not lead. */
  readonly #complaints = { read: "", write: "" };
  /** Orders requests and responses exactly, also within one millisecond. */
  #ticks = 0;
  #findings = 0;
  /** True once a read has returned a written value. Until then we may be reading the replies wrongly. */
  #isUnderstood = false;
  #hasCheckedReads = false;
  /** True once a cas was confirmed. A node that has no cas may refuse each one with any error. */
  #hasCas = false;
  #isStopped = false;

  /** Nodes are counted from 0. */
  constructor(
    nameOf: (node: number) => string,
    onFinding: (finding: Finding) => void,
    hasLed: WasLeaderPredicate,
  ) {
    this.#hasLed = hasLed;
    this.#nameOf = nameOf;
    this.#onFinding = onFinding;
  }

  /**
   * A client asks a node. Call this before the request leaves, and again for each redirect. Call the result
   * with the response, and with the event that shows it.
   */
  asked(
    node: number,
    request: KeyValueRequest,
  ): (outcome: OperationOutcome, at: TraceEvent) => void {
    const exchange: ClientExchange = { node, request, call: this.#ticks++ };
    this.#recordOf(request.key)?.exchanges.push(exchange);
    this.#counts.unanswered++;
    return (outcome, at) => {
      const { reply } = outcome;
      if (reply !== undefined && this.#hasLed(node, at))
        this.#complaints[request.kind] = ` To a ${request.kind}, ${this.#nameOf(node)} ${reply}`;
      if (outcome.kind === "unknown") return;
      this.#counts.unanswered--;
      const differs = outcome.kind === "differs";
      if (outcome.kind === "ok") this.#counts[request.kind === "read" ? "reads" : "writes"]++;
      else this.#counts.refused++;
      if (outcome.kind === "refused" || (differs && !this.#hasCas) || this.#isStopped) return;
      this.#hasCas ||= "from" in request;
      exchange.response = { value: outcome.value ?? null, ret: this.#ticks++, at, differs };
      exchange.guess = outcome.guess;
      if (request.kind === "read") this.#afterRead(request.key, outcome.value, at);
    };
  }

  /** Later responses are only counted. The caller says why. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Checks what is left. No request may follow. */
  end(): ClientsSummary {
    for (const key of this.#keys.keys()) this.#close(key);
    const missing = [...this.#gaps].map((gap) => gapTexts[gap]);
    if (!this.#hasCheckedReads && missing.length === 0) missing.push(this.#whyNothing());
    const isWhole = missing.length === 0 && this.#findings === 0;
    const isBroken = this.#findings > 0 && this.#isUnderstood;
    const verdict = isBroken ? "broken" : isWhole ? "linearizable" : "notJudged";
    return { ...this.#counts, verdict, missing };
  }

  #whyNothing(): string {
    const reason =
      this.#ticks === 0
        ? "no client sent a request"
        : this.#counts.writes === 0
          ? "no write was confirmed"
          : "no read of a written key was answered";
    const complaint = this.#complaints[this.#counts.writes === 0 ? "write" : "read"];
    return `The replies to clients cannot be checked, because ${reason}.${complaint}`;
  }

  #recordOf(key: string): KeyRecord | undefined {
    const known = this.#keys.get(key);
    if (known !== undefined && known.exchanges.length >= limits.questionsForKey) this.#close(key);
    if (this.#closed.get(key) === "forgotten") this.#gaps.add("tooMuch");
    if (this.#closed.has(key)) return undefined;
    const record = known ?? { exchanges: [], checkedAt: Number.NEGATIVE_INFINITY };
    this.#keys.delete(key);
    const [oldest] = this.#keys.keys();
    if (oldest !== undefined && this.#keys.size >= limits.keys) this.#close(oldest);
    this.#keys.set(key, record);
    return record;
  }

  #afterRead(key: string, value: string | null | undefined, { time }: TraceEvent): void {
    const record = this.#keys.get(key);
    if (record === undefined) return;
    this.#isUnderstood ||= record.exchanges.some(
      ({ request }) => request.kind === "write" && request.value === value,
    );
    if (!this.#isUnderstood || time - record.checkedAt < search.everyMillis) return;
    record.checkedAt = time;
    this.#check(key, search.quickSteps);
  }

  #close(key: string): void {
    if (!this.#check(key, search.lastSteps)) this.#gaps.add("tooMuch");
    if (this.#keys.delete(key)) this.#closed.set(key, "forgotten");
  }

  /** Returns false if the steps were not enough. */
  #check(key: string, steps: number): boolean {
    const exchanges = this.#keys.get(key)?.exchanges ?? [];
    const whole = keyHistoryOf(exchanges);
    if (whole.hasForeignValue) this.#gaps.add("foreignValue");
    if (![...whole.operations.keys()].some(({ op }) => op !== "put")) return true;
    this.#hasCheckedReads = true;
    const wrong = wrongResponsesIn(whole, steps);
    if (typeof wrong === "string") return wrong === "none";
    // An error must hold without the responses whose meaning we guess.
    const guess = [...wrong.part, ...exchanges].find((each) => each.guess)?.guess;
    const proved =
      guess === undefined ? wrong : wrongResponsesIn(historyWithoutGuesses(exchanges), steps);
    if (typeof proved === "string") {
      if (!this.#gaps.has("guessed")) this.#report(wrong, guess);
      this.#gaps.add("guessed");
      return proved === "none";
    }
    this.#keys.delete(key);
    this.#closed.set(key, "broken");
    if (this.#findings++ < limits.findings) this.#report(proved);
    return true;
  }

  #report({ part, all }: WrongResponses, guess?: Assumption): void {
    const found = explainWrongRead(part, all, this.#nameOf, this.#hasLed);
    const doubt = ". No read has returned a written value, so Raft Lab may misread the replies";
    this.#onFinding({
      ...citeRule("clients", "answers-are-linearizable"),
      ...found,
      ...(this.#isUnderstood
        ? { certainty: "proved" }
        : { certainty: "likely", text: found.text + doubt }),
      ...(guess && { certainty: "likely", text: withGuesses(found.text, [guess]) }),
    });
  }
}

/** `part` has a few exchanges that no order explains, and `all` has all that were checked with them. */
interface WrongResponses {
  readonly part: readonly ClientExchange[];
  readonly all: readonly ClientExchange[];
}

function wrongResponsesIn(
  { operations }: ReturnType<typeof keyHistoryOf>,
  steps: number,
): WrongResponses | "none" | "undecided" {
  const verdict = checkHistory([...operations.keys()], { steps });
  if (verdict.kind !== "violation") return verdict.kind === "linearizable" ? "none" : "undecided";
  const part = verdict.operations.flatMap((operation) => operations.get(operation) ?? []);
  return { part, all: [...operations.values()] };
}

const gapTexts = {
  guessed:
    "Some replies to clients look wrong, but this depends on a guess about what a reply means.",
  tooMuch: "Some replies to clients cannot be checked, because one key had too many requests.",
  foreignValue:
    "Some reads cannot be checked, because they returned a value that no client wrote in this run.",
};
