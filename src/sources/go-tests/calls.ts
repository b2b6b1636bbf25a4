import type { Entry, LogIndex, Millis, Term } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { StudentEntry } from "./entries.ts";
import { boolOf, fieldOf, numberOf, type Fields, type Meaning } from "./figure-names.ts";
import type { GobValue } from "./gob.ts";

/** The number that the tester gives to a node. */
export type NodeNumber = number;

/** A call from one node to another, with what is known about it so far. */
export interface Call {
  readonly from: NodeNumber;
  readonly to: NodeNumber;
  /** The handler, by the student's name, such as `RequestVote`. */
  readonly method: string;
  readonly sent: Millis;
  /**
   * Why the call cannot arrive: its link is cut, or the receiver is down. Null if neither was true when
   * it was sent.
   */
  readonly barrier: "cut" | "down" | null;
  readonly values: Fields;
  readonly request: Request;
  arrived?: Millis;
  answered?: Millis;
  returned?: { readonly time: Millis; readonly isOk: boolean };
  /** Undefined until the node replies, and also if its reply cannot be read. */
  reply?: { readonly values: Fields } & Reply;
  /** The trace events in which the request and the reply are sent. */
  requestEvent?: TraceEvent;
  replyEvent?: TraceEvent;
}

/** A request as the paper defines it. A value is undefined if the student's request has no field for it. */
export type Request =
  | ({ readonly kind: "RequestVote" } & Candidacy)
  | ({ readonly kind: "PreVote" } & Candidacy)
  | {
      readonly kind: "AppendEntries";
      readonly term: Term;
      readonly prevLogIndex: LogIndex;
      readonly prevLogTerm: Term | undefined;
      readonly entries: readonly Entry[];
      readonly leaderCommit: LogIndex | undefined;
    }
  | {
      readonly kind: "InstallSnapshot";
      readonly term: Term;
      readonly lastIncludedIndex: LogIndex;
      readonly lastIncludedTerm: Term | undefined;
    };

interface Candidacy {
  readonly term: Term;
  readonly lastLogIndex: LogIndex | undefined;
  readonly lastLogTerm: Term | undefined;
}

export interface Reply {
  readonly term: Term | undefined;
  /** Whether the node granted its vote, or accepted the entries. */
  readonly isGranted: boolean | undefined;
}

/**
 * Turns a call into a request of the paper; undefined if it matches none. Students name their methods
 * differently, so we also look at the fields.
 */
export function requestOf(
  method: string,
  values: Fields,
  entriesIn: (list: GobValue | undefined) => readonly StudentEntry[] | undefined,
): Request | undefined {
  const term = numberOf(values, "term");
  if (term === undefined) return undefined;
  if (/vote/i.test(method)) {
    const isTrial = Object.entries(values).some(
      ([name, value]) => value === true && /pre/i.test(name),
    );
    const kind = isTrial || /pre/i.test(method) ? "PreVote" : "RequestVote";
    const [lastLogIndex, lastLogTerm] = [
      numberOf(values, "lastLogIndex"),
      termOf(values, "lastLogTerm"),
    ];
    return { kind, term, lastLogIndex, lastLogTerm };
  }
  const prevLogIndex = numberOf(values, "prevLogIndex");
  if (prevLogIndex !== undefined && !/snap/i.test(method)) {
    const [prevLogTerm, leaderCommit] = [
      termOf(values, "prevLogTerm"),
      numberOf(values, "leaderCommit"),
    ];
    const list = entriesIn(fieldOf(values, "entries")) ?? [];
    const sent = list.map(({ entry }) => entry);
    return { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries: sent, leaderCommit };
  }
  const lastIncludedIndex = numberOf(values, "lastIncludedIndex");
  if (lastIncludedIndex === undefined || !/snap/i.test(method)) return undefined;
  const lastIncludedTerm = termOf(values, "lastIncludedTerm");
  return { kind: "InstallSnapshot", term, lastIncludedIndex, lastIncludedTerm };
}

/** Before the first entry, the term is 0 in the paper. Some students use -1. */
function termOf(values: Fields, meaning: Meaning): Term | undefined {
  const term = numberOf(values, meaning);
  return term === undefined ? undefined : Math.max(term, 0);
}

export function replyOf({ kind }: Request, values: Fields): Reply {
  const term = numberOf(values, "term");
  if (kind === "InstallSnapshot") return { term, isGranted: undefined };
  const named = boolOf(values, kind === "AppendEntries" ? "success" : "voteGranted");
  return { term, isGranted: named ?? onlyBool(values) };
}

/** If a reply has only one boolean field, this field is the answer, whatever its name is. */
function onlyBool(values: Fields): boolean | undefined {
  const all = Object.values(values).filter((value) => typeof value === "boolean");
  return all.length === 1 ? all[0] : undefined;
}

/** The fields of Figure 2 that were not found in a request. */
export function missingFields(request: Request): readonly string[] {
  return Object.entries(request).flatMap(([name, value]) => (value === undefined ? [name] : []));
}
