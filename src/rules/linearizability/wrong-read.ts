import { invariant } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { Finding } from "../index.ts";
import { expectedCasValue, valueWritten, type ClientExchange } from "./key-history.ts";
import { truncateMiddle } from "./violation.ts";

type Answered = ClientExchange & Required<Pick<ClientExchange, "response">>;
type NameOf = (node: number) => string;
/** Whether the node has led before this event. */
export type WasLeaderPredicate = (node: number, before: TraceEvent) => boolean;

/** The maximum number of responses that a finding lists. */
const listedLimit = 6;

/**
 * Says which read was wrong, and why. `part` has a few exchanges that no order explains, and `all` has all that
 * were checked with them.
 */
export function explainWrongRead(
  part: readonly ClientExchange[],
  all: readonly ClientExchange[],
  nameOf: NameOf,
  hasLed: WasLeaderPredicate,
): Pick<Finding, "text" | "at" | "because" | "node"> {
  const answered = part
    .filter(isAnswered)
    .toSorted((one, two) => one.response.ret - two.response.ret);
  const reads = answered.filter(({ request }) => request.kind === "read");
  for (const read of reads) {
    const newer = newerThan(read, all);
    if (newer === undefined) continue;
    const text = staleText(read, newer, nameOf, hasLed(read.node, read.response.at));
    return { text, at: read.response.at, because: [newer.response.at], node: read.node };
  }
  const last = answered.findLast(
    (each) => reads.includes(each) || expectedCasValue(each) !== undefined,
  );
  invariant(last !== undefined, "writes alone always have an order");
  const listed = answered.slice(-listedLimit);
  const responses = listed.map(
    (each) => `${nameOf(each.node)} ${describeOperation(each)} ${timeOf(each)}`,
  );
  return {
    text: `no order of the writes explains the replies for the key ${quoted(last.request.key)}: ${responses.join("; ")}`,
    at: last.response.at,
    because: listed.filter((each) => each !== last).map(({ response }) => response.at),
  };
}

/** The last response before the read began that shows a certainly newer value than the read has returned. */
function newerThan(read: Answered, all: readonly ClientExchange[]): Answered | undefined {
  const { value } = read.response;
  const sources = value === null ? [] : all.filter((each) => valueWritten(each) === value);
  if (sources.length > 1) return undefined;
  const answered = all.filter(isAnswered);
  // By this time the value that was read had been written.
  const settled =
    value === null
      ? -1
      : Math.min(...answered.filter((each) => valueOf(each) === value).map(retOf));
  const later = answered.filter((each) => {
    const isOther = valueOf(each) !== value && valueOf(each) !== null;
    return isOther && each.call > settled && retOf(each) < read.call;
  });
  return later.findLast(({ request }) => request.kind === "write") ?? later.at(-1);
}

function staleText(read: Answered, newer: Answered, nameOf: NameOf, hasLed: boolean): string {
  const { value } = read.response;
  const [reader, other] = [nameOf(read.node), nameOf(newer.node)];
  const got = value === null ? "no value" : `the old value ${quoted(value)}`;
  const did = newer.request.kind === "read" ? "returned" : "confirmed the write of";
  const how = hasLed
    ? "without asking a majority whether it still leads"
    : "from its own data although it is not the leader";
  const why =
    read.node === newer.node
      ? "A node may confirm a write only when it is committed, and must apply it before the next read"
      : `Either ${reader} answered ${how}, or the write was lost or not yet applied`;
  return `${reader} answered a read of the key ${quoted(read.request.key)} with ${got} ${timeOf(read)}. Before that read began, ${other} had ${did} the newer value ${quoted(valueOf(newer) ?? "")}, ${timeOf(newer)}. ${why}`;
}

function describeOperation(exchange: Answered): string {
  const [value, needed] = [valueOf(exchange), expectedCasValue(exchange)];
  if (needed !== undefined) {
    return value === null
      ? `refused a cas because the value was not ${quoted(needed)}`
      : `confirmed a cas from ${quoted(needed)} to ${quoted(value)}`;
  }
  if (value === null) return "returned no value";
  return `${exchange.request.kind === "read" ? "returned" : "confirmed the write of"} ${quoted(value)}`;
}

/** The value that was written or read. */
function valueOf(exchange: Answered): string | null {
  if (exchange.response.differs === true) return null;
  return valueWritten(exchange) ?? exchange.response.value;
}

function isAnswered(exchange: ClientExchange): exchange is Answered {
  return exchange.response !== undefined;
}

function retOf({ response }: Answered): number {
  return response.ret;
}

function timeOf({ response }: Answered): string {
  return `at ${(response.at.time / 1000).toFixed(3)} s`;
}

function quoted(text: string): string {
  return text === "" ? '""' : `"${truncateMiddle(text)}"`;
}
