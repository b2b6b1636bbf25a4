import type { Millis, Term } from "../../raft/index.ts";
import type { Call, Reply, Request } from "../../rules/observed/index.ts";
import type { StudentEntry } from "./entries.ts";
import { boolOf, fieldOf, numberOf, type Fields, type Meaning } from "./figure-names.ts";
import type { GobValue } from "./gob.ts";

/** A call of the lab's network, with its times and the fields of the student's structs. */
export interface GoCall extends Call {
  readonly sent: Millis;
  /**
   * Why the call cannot arrive: its link is cut, or the receiver is down. Null if neither was true when
   * it was sent.
   */
  readonly barrier: "cut" | "down" | null;
  readonly values: Fields;
  arrived?: Millis;
  answered?: Millis;
  reply?: { readonly values: Fields } & Reply;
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
