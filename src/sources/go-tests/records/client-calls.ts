import type { NodeNumber, ServiceFact } from "../../../rules/observed/index.ts";
import { isFields, shortFields, type FieldValue } from "../../translation/index.ts";
import { GobDecoder } from "./gob.ts";
import type { Blob, RawRecord } from "./records.ts";

type CallRecord = Extract<RawRecord, { readonly kind: "call" }>;
type LaterRecord = Extract<RawRecord, { readonly kind: "arrived" | "answered" | "returned" }>;

/** Follows the calls that the service on top of a node gets from clients, or from another group. */
export class ServiceClientCalls {
  readonly #gob = new GobDecoder();
  readonly #open = new Map<number, { readonly node: NodeNumber; readonly call: CallRecord }>();

  begin(call: CallRecord, node: NodeNumber): void {
    this.#open.set(call.id, { node, call });
  }

  /** What the record means for the node; undefined if it means nothing, or is about another call. */
  follow(record: LaterRecord): ServiceFact | undefined {
    const open = this.#open.get(record.id);
    if (open === undefined) return undefined;
    const [{ node, call }, { id }] = [open, record];
    if (record.kind === "returned") {
      this.#open.delete(id);
      return undefined;
    }
    if (record.kind === "answered") {
      const isRefused = record.isOk && saysWrongLeader(this.#valueOf(record.data));
      return isRefused ? { kind: "clientRefused", node, id } : undefined;
    }
    const method = call.method.slice(call.method.lastIndexOf(".") + 1);
    const values = this.#valueOf(call.data);
    const fields = isFields(values) ? shortFields(values) : [];
    const text = fields.map(([name, value]) => `${name}: ${value}`).join(", ");
    return {
      kind: "clientCalled",
      node,
      id,
      command: JSON.stringify({ [method]: text }),
    };
  }

  /** Some clients make a new end for each call. So the decoder must not keep a blob for each stream. */
  #valueOf({ bytes }: Blob): FieldValue {
    return this.#gob.values({ stream: "", number: 0, bytes, runs: [0, bytes.length] })?.[0] ?? null;
  }
}

/** The labs say it with the error `ErrWrongLeader`, or with the field `WrongLeader`. */
function saysWrongLeader(reply: FieldValue): boolean {
  if (!isFields(reply)) return false;
  return reply["WrongLeader"] === true || reply["Err"] === "ErrWrongLeader";
}
