import type { Operation } from "../../src/rules/linearizability/index.ts";
import { unreachable } from "../../src/raft/index.ts";
import { RandomGenerator } from "../../src/sources/simulator/index.ts";

/** Applies an operation to a value. Returns the operation with its result, and the new value. */
export function applyOperation(
  operation: Operation,
  value: string | null,
): { readonly operation: Operation; readonly value: string | null } {
  switch (operation.op) {
    case "get":
      return { operation: { ...operation, result: value }, value };
    case "put":
      return { operation, value: operation.value };
    case "append":
      return { operation, value: (value ?? "") + operation.value };
    case "cas": {
      const { from, to } = operation.value;
      const result = value === from;
      return { operation: { ...operation, result }, value: result ? to : value };
    }
    default:
      return unreachable(operation);
  }
}

/** The faults that a copy may have from time to time. */
export const faults = ["reads are stale", "writes are lost", "writes are done twice"] as const;
export type Fault = (typeof faults)[number];

/** The probability of the fault, for each operation that it can affect. */
const faultRate = 0.05;

/** A single copy of the data. It does one operation after the other. */
class SingleCopy {
  readonly #values = new Map<string, string | null>();
  /** The value of each key before its last change. */
  readonly #older = new Map<string, string | null>();
  readonly #fault: Fault | undefined;
  readonly #random: RandomGenerator;

  constructor(fault: Fault | undefined, random: RandomGenerator) {
    this.#fault = fault;
    this.#random = random;
  }

  valueOf(key: string): string | null {
    return this.#values.get(key) ?? null;
  }

  /** Does the operation, and returns it with its result. */
  do(operation: Operation): Operation {
    const { key, op } = operation;
    const fault = this.#fault !== undefined && this.#random.happens(faultRate) ? this.#fault : null;
    const isStale = op === "get" && fault === "reads are stale";
    const value = isStale ? (this.#older.get(key) ?? null) : this.valueOf(key);
    const done = applyOperation(operation, value);
    if (op === "get" || fault === "writes are lost") return done.operation;
    this.#set(key, done.value);
    if (fault === "writes are done twice")
      this.#set(key, applyOperation(operation, done.value).value);
    return done.operation;
  }

  #set(key: string, value: string | null): void {
    const before = this.valueOf(key);
    if (value !== before) this.#older.set(key, before);
    this.#values.set(key, value);
  }
}

export interface Workload {
  readonly seed: number;
  readonly clients: number;
  readonly operations: number;
  readonly keys: number;
  readonly ops: readonly Operation["op"][];
  /** How many of the operations are never answered. Half of them take effect, some of them late. */
  readonly unknown: number;
  /** How many different values are written. If this is left out, every write has its own value. */
  readonly values?: number;
  readonly fault?: Fault;
}

/**
 * Makes the history of clients that use a single copy at the same time. Without a fault the history is
 * always linearizable, because each operation takes effect at one moment between its call and its response.
 */
export function generateSingleCopyHistory(load: Workload): readonly Operation[] {
  const random = new RandomGenerator(load.seed);
  const copy = new SingleCopy(load.fault, random);
  const history: Operation[] = [];
  /**
   * For each client, the operation for which it waits: its position in the history, and whether it is done.
   */
  const busy = new Map<string, { readonly position: number; isDone: boolean }>();
  let unanswered: Operation[] = [];

  for (let now = 0; history.length < load.operations || busy.size > 0; now++) {
    unanswered = unanswered.filter((operation) => {
      if (!random.happens(0.02)) return true;
      if (random.happens(0.5)) copy.do(operation);
      return false;
    });
    const client = `c${random.below(load.clients)}`;
    const turn = busy.get(client);
    const operation = turn === undefined ? undefined : history[turn.position];
    if (turn === undefined || operation === undefined) {
      if (history.length === load.operations) continue;
      const drawn = draw(load, random, { client, call: now, number: history.length, copy });
      if (random.happens(load.unknown)) unanswered.push(drawn);
      else busy.set(client, { position: history.length, isDone: false });
      history.push(drawn);
    } else if (turn.isDone) {
      history[turn.position] = { ...operation, ret: now };
      busy.delete(client);
    } else {
      history[turn.position] = copy.do(operation);
      turn.isDone = true;
    }
  }
  return history;
}

interface Occasion {
  readonly client: string;
  readonly call: number;
  readonly number: number;
  readonly copy: SingleCopy;
}

function draw(
  load: Workload,
  random: RandomGenerator,
  { client, call, number, copy }: Occasion,
): Operation {
  const { keys, ops, values } = load;
  const op = random.pick(ops) ?? "get";
  const key = `k${random.below(keys)}`;
  // The dot at the end keeps one value from being the beginning of another.
  const text = `${values === undefined ? number : random.below(values)}.`;
  const asked = { client, key, call, ret: null, result: null };
  switch (op) {
    case "get":
      return { ...asked, op, value: null };
    case "put":
    case "append":
      return { ...asked, op, value: text };
    case "cas": {
      // Mostly expects the current value, because otherwise it would hardly ever succeed.
      const from = random.happens(0.8) ? copy.valueOf(key) : text;
      return { ...asked, op, value: { from, to: text } };
    }
    default:
      return unreachable(op);
  }
}
