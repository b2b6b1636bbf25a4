import { argumentFields } from "../host/arguments.ts";

// Reads the arguments of the commands that disturb the network. A node is named by its id, name or address.

/** The groups of a partition: `{ groups: [["n1", "n2"], ["n3"]] }`. */
export function groupsArgument(raw: unknown): readonly (readonly string[])[] | null {
  const { groups } = argumentFields(raw);
  if (!Array.isArray(groups)) return null;
  const named = groups.map(parseNames);
  return named.includes(null) ? null : named.filter((group) => group !== null);
}

/** The nodes of one side of a partition: `{ nodes: ["n1", "n2"] }`. */
export function partitionSideArgument(raw: unknown): readonly string[] | null {
  return parseNames(argumentFields(raw)["nodes"]);
}

function parseNames(value: unknown): readonly string[] | null {
  if (!Array.isArray(value) || value.length === 0) return null;
  return value.every((name) => typeof name === "string") ? value : null;
}

/** A link between two nodes. */
export interface LinkArgument {
  readonly from: string;
  readonly to: string;
  /** True if only messages from `from` to `to` are meant. */
  readonly isOneWay: boolean;
}

/** `{ from, to, isOneWay? }`. */
export function linkArgument(raw: unknown): LinkArgument | null {
  const { from, to, isOneWay } = argumentFields(raw);
  if (typeof from !== "string" || typeof to !== "string") return null;
  return { from, to, isOneWay: isOneWay === true };
}

/** How much later messages arrive, in milliseconds, and the probability that one is lost. */
export interface LinkFaultOptions {
  readonly delay: { readonly min: number; readonly max: number };
  readonly loss: number;
}

/**
 * Reads `{ delay?, loss? }`. `delay` is in milliseconds, one number or `{ min, max }`; `loss` is a
 * probability from 0 to 1.
 */
export function linkFaultArgument(raw: unknown): LinkFaultOptions | null {
  const { delay, loss } = argumentFields(raw);
  const delayRange = parseDelay(delay);
  if (delayRange === null && typeof loss !== "number") return null;
  return { delay: delayRange ?? { min: 0, max: 0 }, loss: typeof loss === "number" ? loss : 0 };
}

function parseDelay(delay: unknown): LinkFaultOptions["delay"] | null {
  if (typeof delay === "number") return { min: delay, max: delay };
  const { min, max } = argumentFields(delay);
  return typeof min === "number" && typeof max === "number" ? { min, max } : null;
}

/** The number of a message, or `{ message }`. */
export function messageArgument(raw: unknown): number | null {
  const message = typeof raw === "number" ? raw : argumentFields(raw)["message"];
  return typeof message === "number" ? message : null;
}

/** `{ millis }`: for how long a message is held back. */
export function millisArgument(raw: unknown): number | null {
  const { millis } = argumentFields(raw);
  return typeof millis === "number" ? millis : null;
}
