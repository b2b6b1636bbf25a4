import type { NodeNumber, Request } from "../observed/index.ts";
import { absentFields, unknownFields } from "./calls.ts";
import { correctionAdviceFor } from "./corrections.ts";
import type { Fields, GivenFieldNames } from "./field-lookup.ts";
import type { Inference } from "./assumption-reporter.ts";
import { hasWord } from "./vocabulary.ts";

/**
 * Finds leaderCommit or lastLogIndex under a name that we do not know. If a request has two numbers left and one
 * is always its sender, we try the other. The run must then confirm it.
 */
export class UnknownFieldInference implements Inference {
  readonly assumption: "leaderCommit" | "lastLog";
  strength: Inference["strength"] = "guessed";
  readonly #method: string;
  readonly #pair: readonly string[];
  readonly #lastLogTerm: string | undefined;
  /** The fields that have always had the number of the sender. While both have, either one will do. */
  #senders: readonly string[];

  /** Takes the first call of a form. Undefined if no field is absent, or if too many are unknown. */
  static in(method: string, kind: Request["kind"], values: Fields, names?: GivenFieldNames) {
    const absent = absentFields(method, kind, values, names);
    const numbers = unknownFields(kind, values, names).filter((name) => {
      return typeof values[name] === "number";
    });
    const lacksTerm = absent.includes("lastLogTerm");
    const term = lacksTerm ? numbers.find((name) => hasWord(name, ["term"])) : undefined;
    const pair = numbers.filter((name) => name !== term);
    if (pair.length !== 2 || (lacksTerm && term === undefined)) return undefined;
    // The logs are still empty, so an index is -1, 0 or 1.
    if (pair.every((name) => Math.abs(Number(values[name])) > 1)) return undefined;
    if (absent.includes("lastLogIndex"))
      return new UnknownFieldInference(method, "lastLog", pair, term);
    const lacksOnlyCommit = absent.length === 1 && absent[0] === "leaderCommit";
    return lacksOnlyCommit ? new UnknownFieldInference(method, "leaderCommit", pair) : undefined;
  }

  private constructor(
    method: string,
    assumption: UnknownFieldInference["assumption"],
    pair: readonly string[],
    lastLogTerm?: string,
  ) {
    [this.#method, this.assumption, this.#lastLogTerm] = [method, assumption, lastLogTerm];
    [this.#pair, this.#senders] = [pair, pair];
  }

  /** The names with which to read this request. */
  namesIn(values: Fields, from: NodeNumber): GivenFieldNames {
    this.#senders = this.#senders.filter((name) => values[name] === from);
    if (this.#senders.length === 0) this.strength = "missing";
    return this.strength === "missing" ? {} : this.#names;
  }

  /** Notes whether the value was as predicted. */
  learn(isAsPredicted: boolean | undefined): void {
    if (this.strength !== "guessed" || isAsPredicted === undefined) return;
    this.strength = isAsPredicted ? "confirmed" : "missing";
  }

  describe() {
    const [method, field] = [this.#method, this.#field];
    const meaning = this.assumption === "lastLog" ? "LastLogIndex" : "LeaderCommit";
    const text =
      this.strength === "missing"
        ? `No field of ${method} behaves like ${meaning}, so the rules that need one cannot be checked.`
        : `The field ${field} of ${method} is ${meaning}.`;
    return { text, advice: correctionAdviceFor(method, { request: this.#names }) };
  }

  get #field(): string {
    return this.#pair.find((name) => name !== this.#senders[0]) ?? "";
  }

  get #names(): GivenFieldNames {
    if (this.assumption === "leaderCommit") return { leaderCommit: this.#field };
    const lastLogTerm = this.#lastLogTerm;
    return { lastLogIndex: this.#field, ...(lastLogTerm !== undefined && { lastLogTerm }) };
  }
}
