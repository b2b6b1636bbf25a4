import { decide, type Hindrance, type Ruling } from "../../verdict.ts";
import type { NodeNumber } from "./facts.ts";
import type {
  ClusterReading,
  Coverage,
  Needs,
  ReadingFact,
  ReadingName,
  UnreadMessage,
} from "./readings.ts";

/** A program may put a key or an id into each name. Further names are counted with the last one that is listed. */
const mostNames = 20;

/** What the findings can rest on: the readings of a program, and what was not read in the running test. */
export class Footing {
  readonly #readings = new Map<string, ClusterReading>();
  /** The rules have taken wrong facts in this test, and remember them until it ends. */
  readonly #revised = new Map<ReadingName, Hindrance>();
  /** The first unread message of this test for each receiver and kind. */
  readonly #gaps = new Map<string, UnreadMessage>();
  #unread: Coverage["unread"] = [];

  get guesses(): readonly ClusterReading[] {
    return [...this.#readings.values()].filter(({ strength }) => strength === "guessed");
  }

  /** The unread messages of this test. */
  get unread(): Coverage["unread"] {
    return this.#unread;
  }

  beginTest(): void {
    this.#revised.clear();
    this.#gaps.clear();
    this.#unread = [];
  }

  take(fact: ReadingFact): void {
    if (fact.kind === "unread") return this.#skip(fact.message);
    const { reading } = fact;
    this.#readings.set(`${reading.name} ${reading.subject ?? ""}`, reading);
    if (fact.isRevised !== true) return;
    const text = `Raft Lab has corrected its reading during a test. ${reading.text}`;
    this.#revised.set(reading.name, { ...reading, text });
  }

  /** The unread messages of this test so far that could excuse the node, or any node if none is named. */
  excuses({ all }: Needs, node?: NodeNumber): readonly Hindrance[] {
    return [...this.#gaps.values()].filter(({ mayBe, to }) => {
      const concernsNode = to === undefined || node === undefined || to === node;
      return concernsNode && mayBe.some((kind) => all.includes(kind));
    });
  }

  ruling({ readings: names }: Needs, excuses: readonly Hindrance[]): Ruling {
    const readings = [...this.#readings.values()].filter(({ name }) => names.includes(name));
    const revised = names.flatMap((name) => this.#revised.get(name) ?? []);
    return decide(readings, [...revised, ...excuses]);
  }

  #skip(message: UnreadMessage): void {
    const { name, text, advice, example, mayBe, to } = message;
    const key = `${to} ${mayBe.join(" ")}`;
    if (!this.#gaps.has(key)) this.#gaps.set(key, message);
    const at = this.#unread.findIndex((each) => each.text === text);
    const known = this.#unread[at < 0 ? mostNames - 1 : at];
    this.#unread =
      known === undefined
        ? [...this.#unread, { name, text, example, count: 1, ...(advice && { advice }) }]
        : this.#unread.map((each) => (each === known ? { ...each, count: each.count + 1 } : each));
  }
}
