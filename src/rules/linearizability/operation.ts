/** One request of a client about one key, with its response. */
export type Operation = Get | Put | Append | Cas;

/** The members that every operation has. */
interface Request {
  readonly client: string;
  readonly key: string;
  /** When the client asked. All times of a history, `call` and `ret`, come from the same clock. */
  readonly call: number;
  /** When the client got its response. Null if it never got one: the outcome is unknown. */
  readonly ret: number | null;
}

/** Reads the value. `result` is null if the key has no value, or if the outcome is unknown. */
interface Get extends Request {
  readonly op: "get";
  readonly value: null;
  readonly result: string | null;
}

/** Sets the value, whatever it was. */
interface Put extends Request {
  readonly op: "put";
  readonly value: string;
  readonly result: null;
}

/** Adds text to the end of the value. If the key has no value yet, the text becomes its value. */
interface Append extends Request {
  readonly op: "append";
  readonly value: string;
  readonly result: null;
}

/**
 * Compare and set: changes the value to `to` if it is `from`. If `from` is null, the key must have
 * no value.
 *
 * `result` is true if the value was `from`, and null if the outcome is unknown.
 */
interface Cas extends Request {
  readonly op: "cas";
  readonly value: { readonly from: string | null; readonly to: string };
  readonly result: boolean | null;
}
