import type { Millis, NodeId, Role, Term } from "../../raft/index.ts";

/** The meaning of a line, if it is important to a reader who looks for certain events. */
export type OutputLineCategory =
  /** The node became leader. */
  | "leads"
  /** The node knows a leader. */
  | "leader"
  /** The node knows no leader any more. */
  | "leaderless"
  /** The node became a candidate. */
  | "election"
  /** The node did what a client had asked for. */
  | "done"
  /** The node did not do what a client had asked for, or it dropped entries. */
  | "lost"
  | "started"
  /** The node crashed or stopped itself. */
  | "down";

/** One line of a node's output. */
export interface NodeOutputLine {
  /** The number of the event that the line is about. */
  readonly seq: number;
  readonly time: Millis;
  readonly node: NodeId;
  readonly term: Term;
  readonly role: Role["kind"];
  readonly text: string;
  readonly sign: OutputLineCategory | null;
  /** The node is down because its script has ended without an error. */
  readonly isScriptEnd?: true;
  /** The node had crashed in an earlier run, and Continue keeps it down. */
  readonly staysDown?: true;
}

/** A line as the file has it. `time` is the time of the event in milliseconds since 1970. A term of null is unknown. */
export function formatNodeOutputLine(
  { term, role, text }: Pick<NodeOutputLine, "role" | "text"> & { readonly term: Term | null },
  time: number,
): string {
  return `${localTime(time)} | term ${term ?? "?"} | ${role.padEnd(9)} | ${text}\n`;
}

/** The second that was written last. Under load, many events happen in the same second. */
let timestampCache = { second: Number.NaN, text: "" };

/**
 * The time in the machine's time zone, from the year to the millisecond. So lines that are sorted as text are
 * in the order of time.
 */
function localTime(time: number): string {
  const second = Math.floor(time / 1000) * 1000;
  if (second !== timestampCache.second) {
    const local = new Date(second - new Date(second).getTimezoneOffset() * 60_000);
    timestampCache = { second, text: local.toISOString().replace("T", " ").replace("000Z", "") };
  }
  return timestampCache.text + String(Math.floor(time - second)).padStart(3, "0");
}
