import { unreachable, type Entry, type Millis, type Term } from "../../raft/index.ts";
import type { Call, Reply, Request } from "../../rules/observed/index.ts";
import type { MethodCorrection } from "./corrections.ts";
import type { Entries } from "./entries.ts";
import {
  boolOf,
  fieldOf,
  isFields,
  numberFieldOf,
  type Fields,
  type GivenFieldNames,
} from "./figure-names.ts";
import type { FieldValue } from "./field-value.ts";
import type { Meaning } from "./vocabulary.ts";

/** A call of the lab's network, with its times and the fields of the student's structs. */
export interface ObservedCall extends Call {
  readonly sent: Millis;
  /**
   * Why the call cannot arrive: its link is cut, or the receiver is down. Null if neither was true when
   * it was sent.
   */
  readonly barrier: "cut" | "down" | null;
  readonly values: Fields;
  /** The request for the trace. Where `request` has no index because we are not sure, this has our guess. */
  readonly shown: Request;
  arrived?: Millis;
  answered?: Millis;
  reply?: { readonly values: Fields } & Reply;
}

/** As much of a call as the trace shows. */
export type ShownCall = Pick<ObservedCall, "from" | "to" | "shown">;

/** Where the entries of a request are kept. `stream` is as in `Entries.list`. */
interface EntryStore {
  readonly entries: Entries;
  readonly stream: string;
}

/**
 * Turns a call into a request of the paper, with the student's own indexes; undefined if it matches none.
 */
export function requestOf(
  method: string,
  values: Fields,
  store: EntryStore,
  { is, request: names }: MethodCorrection = {},
): Request | undefined {
  const number = (meaning: Meaning) => numberFieldOf(values, meaning, names);
  // Before the first entry, the term is 0 in the paper. Some students use -1.
  const termOf = (meaning: Meaning): Term | undefined => {
    const term = number(meaning);
    return term === undefined ? undefined : Math.max(term, 0);
  };
  const kind = is ?? kindOf(method, values, names);
  const term = number("term");
  if (term === undefined) return undefined;
  switch (kind) {
    case "RequestVote":
    case "PreVote":
      return {
        kind,
        term,
        lastLogIndex: number("lastLogIndex"),
        lastLogTerm: termOf("lastLogTerm"),
        sent: { lastLogIndex: number("lastLogIndex"), lastLogTerm: number("lastLogTerm") },
      };
    case "AppendEntries": {
      const { entries, isClear } = entriesIn(values, term, store, names);
      const prevLogIndex =
        isClear || isHeartbeat(method, entries) ? number("prevLogIndex") : undefined;
      const [prevLogTerm, leaderCommit] = [termOf("prevLogTerm"), number("leaderCommit")];
      const sent = { prevLogIndex, prevLogTerm: number("prevLogTerm"), leaderCommit };
      return { kind, term, prevLogIndex, prevLogTerm, entries, leaderCommit, sent };
    }
    case "InstallSnapshot": {
      const lastIncludedIndex = number("lastIncludedIndex");
      const lastIncludedTerm = termOf("lastIncludedTerm");
      const sent = { lastIncludedIndex };
      return { kind, term, lastIncludedIndex, lastIncludedTerm, sent, ...snapshotSizeIn(values) };
    }
    case "other":
      return undefined;
    default:
      return unreachable(kind);
  }
}

/** The size of the snapshot, if the request has exactly one `[]byte`. gob.ts gives only its length. */
function snapshotSizeIn(values: Fields): { readonly size?: number } {
  const [data, other] = Object.values(values)
    .filter((value) => typeof value === "string")
    .filter((text) => /^\d+ bytes$/.test(text));
  return data === undefined || other !== undefined ? {} : { size: Number.parseInt(data, 10) };
}

/** The name of the method tells what a call is. If it does not, a field for prevLogIndex may. */
function kindOf(
  method: string,
  values: Fields,
  names?: GivenFieldNames,
): Request["kind"] | "other" {
  // Some solutions send a reply as a call of its own. Its sender is neither a candidate nor a leader.
  if (/reply|resp|result/i.test(method) || method.endsWith("Ack")) return "other";
  if (/vote/i.test(method)) {
    const isTrial = Object.entries(values).some(
      ([name, value]) => value === true && /pre/i.test(name),
    );
    return isTrial || /pre/i.test(method) ? "PreVote" : "RequestVote";
  }
  if (/snap/i.test(method)) return "InstallSnapshot";
  const hasPlace = numberFieldOf(values, "prevLogIndex", names) !== undefined;
  return hasPlace || /append|heart/i.test(method) ? "AppendEntries" : "other";
}

/** A method that is only for heartbeats needs no field for entries. */
function isHeartbeat(method: string, entries: readonly Entry[] = []): boolean {
  return entries.length === 0 && /heart/i.test(method);
}

/**
 * The entries of a request: a list, one entry, or one command. They are not clear if the request has no field
 * for them, or if they have no terms. Entries without terms get the term of the request.
 */
function entriesIn(
  values: Fields,
  term: Term,
  { entries, stream }: EntryStore,
  names?: GivenFieldNames,
): { readonly entries: readonly Entry[]; readonly isClear: boolean } {
  const field = fieldOf(values, "entries", names);
  if (field === undefined || field === null) return { entries: [], isClear: field === null };
  const list: readonly FieldValue[] = Array.isArray(field) ? field : [field];
  const read = entries.list(list, stream)?.map(({ entry }) => entry);
  if (read !== undefined) {
    // A struct cannot be left out, so a heartbeat has an entry of the term 0 there.
    return { entries: isFields(field) && read[0]?.term === 0 ? [] : read, isClear: true };
  }
  const own = Array.isArray(field) ? undefined : numberFieldOf(values, "entryTerm", names);
  if (own === 0) return { entries: [], isClear: true };
  const guessed = list.map((command) => entries.single(own ?? term, command));
  return { entries: guessed, isClear: own !== undefined };
}

export function replyOf({ kind }: Request, values: Fields, names?: GivenFieldNames): Reply {
  const term = numberFieldOf(values, "term", names);
  if (kind === "InstallSnapshot") return { term, isGranted: undefined };
  const meaning = kind === "AppendEntries" ? "success" : "voteGranted";
  const named = boolOf(values, meaning, names);
  return { term, isGranted: names?.[meaning] === undefined ? (named ?? onlyBool(values)) : named };
}

/** If a reply has only one boolean field, this field is the answer, unless its name sounds like a refusal. */
function onlyBool(values: Fields): boolean | undefined {
  const [only, other] = Object.entries(values).filter(([, value]) => typeof value === "boolean");
  if (only === undefined || other !== undefined) return undefined;
  const isRefusal = /reject|refus|den[iy]|fail|err|conflict|mismatch|stale|old|outdate|expire|not/i;
  return isRefusal.test(only[0]) ? undefined : only[1] === true;
}

const fieldsOfFigure = {
  RequestVote: ["lastLogIndex", "lastLogTerm"],
  PreVote: ["lastLogIndex", "lastLogTerm"],
  AppendEntries: ["prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
  InstallSnapshot: ["lastIncludedIndex", "lastIncludedTerm"],
} as const;

/** The fields of the paper that we do not find in a request, and about which the student has said nothing. */
export function absentFields(
  method: string,
  kind: Request["kind"],
  values: Fields,
  names?: GivenFieldNames,
): readonly Meaning[] {
  const meanings: readonly Meaning[] = isHeartbeat(method) ? [] : fieldsOfFigure[kind];
  return meanings.filter(
    (each) => names?.[each] === undefined && fieldOf(values, each) === undefined,
  );
}
