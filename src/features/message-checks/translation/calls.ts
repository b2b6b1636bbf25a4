import { unreachable, type Entry, type Millis, type Term } from "../../../raft/index.ts";
import type { Call, FactSubject, Reply, ShownRequest } from "../observed/index.ts";
import type { MethodCorrection } from "./corrections.ts";
import type { EntryInterner } from "./entry-interner.ts";
import {
  fieldNameOf,
  fieldOf,
  isFields,
  numberFieldOf,
  type Fields,
  type GivenFieldNames,
} from "./field-lookup.ts";
import type { FieldValue } from "./field-value.ts";
import { isZero } from "./unwrap-fields.ts";
import { hasWord, matchesMeaning, type FieldMeaning } from "./vocabulary.ts";

/** A call of the lab's network, with its times and the fields of the student's structs. */
export interface ObservedCall extends Call {
  /** Its sender had already crashed, but was still running. */
  isLeftOver?: true;
  readonly sent: Millis;
  /**
   * Why the call cannot arrive: its link is cut, or the receiver is down. Null if neither was true when
   * it was sent.
   */
  readonly barrier: "cut" | "down" | null;
  readonly values: Fields;
  /** The request for the trace. Where `request` has no index because we are not sure, this has our guess. */
  readonly shown: ShownRequest;
  arrived?: Millis;
  answered?: Millis;
  reply?: { readonly values: Fields } & Reply;
}

/** As much of a call as the trace shows. */
export type TracedCall = Pick<ObservedCall, "from" | "to" | "shown">;

/** Where the entries of a request are kept. `stream` is as in `EntryInterner.list`. */
interface EntryStore {
  readonly entries: EntryInterner;
  readonly stream: string;
}

/**
 * Turns a call into a request of the paper, with the student's own indexes; undefined if it matches none.
 */
export function toPaperRequest(
  method: string,
  values: Fields,
  store: EntryStore,
  { is, request: names }: MethodCorrection = {},
): ShownRequest | undefined {
  const number = (meaning: FieldMeaning) => numberFieldOf(values, meaning, names);
  // Before the first entry, the term is 0 in the paper. Some students use -1.
  const termOf = (meaning: FieldMeaning): Term | undefined => {
    const term = number(meaning);
    return term === undefined ? undefined : Math.max(term, 0);
  };
  const kind = is ?? kindOfCall(method, values, names);
  const term = number("term");
  if (term === undefined) return undefined;
  const unreadField = fieldsThatMayHideEntries(method, kind, values, names).find((name) => {
    return !isZero(values[name]);
  });
  const unread = unreadField !== undefined && { unreadField };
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
      const isPlaced = !unread && (isClear || isHeartbeat(method, entries));
      const prevLogIndex = isPlaced ? number("prevLogIndex") : undefined;
      const [prevLogTerm, leaderCommit] = [termOf("prevLogTerm"), number("leaderCommit")];
      const sent = { prevLogIndex, prevLogTerm: number("prevLogTerm"), leaderCommit };
      const negativeEntryTerm = store.entries.negativeTermOf(entries.at(-1));
      const rare = { ...unread, ...(negativeEntryTerm && { negativeEntryTerm }) };
      return { kind, term, prevLogIndex, prevLogTerm, entries, leaderCommit, sent, ...rare };
    }
    case "InstallSnapshot": {
      const lastIncludedIndex = number("lastIncludedIndex");
      const lastIncludedTerm = termOf("lastIncludedTerm");
      const sent = { lastIncludedIndex };
      const size = snapshotSizeIn(values);
      return { kind, term, lastIncludedIndex, lastIncludedTerm, sent, ...size, ...unread };
    }
    case "other":
      return undefined;
    default:
      return unreachable(kind);
  }
}

/**
 * The fields in which entries may travel unread: bytes, structs, and lists of structs. If AppendEntries has no
 * entries that we can read, any list may have them, and so may a text.
 */
export function fieldsThatMayHideEntries(
  method: string,
  kind: ShownRequest["kind"] | "other",
  values: Fields,
  names?: GivenFieldNames,
): readonly string[] {
  if (kind !== "AppendEntries" && kind !== "InstallSnapshot") return [];
  const entries = kind === "AppendEntries" ? fieldOf(values, "entries", names) : null;
  const mayHideEntries = (name: string): boolean => {
    const value = values[name] ?? null;
    if (value === entries) return false;
    if (Array.isArray(value)) return entries === undefined || isFields(value[0]);
    // `unwrapFields` has opened each struct whose name does not suggest entries.
    if (typeof value !== "string") return isFields(value);
    if (isBytes(value)) return true;
    if (entries !== undefined || matchesMeaning(name, "tag")) return false;
    // A text may also name the sender, in a request that has nothing to do with the log.
    const isAboutLog = !isHeartbeat(method) && fieldOf(values, "prevLogIndex", names) !== undefined;
    return isAboutLog || matchesMeaning(name, "entries");
  };
  const fields = Object.keys(values).filter(mayHideEntries);
  if (kind === "AppendEntries") return fields;
  const bytes = fields.filter((name) => isBytes(values[name] ?? null));
  const snapshot = bytes.find((name) => hasWord(name, ["snap", "data"])) ?? bytes[0];
  return fields.filter((name) => name !== snapshot);
}

/** The size of the snapshot, if the request has exactly one `[]byte`. */
function snapshotSizeIn(values: Fields): { readonly size?: number } {
  const [data, other] = Object.values(values).filter(isBytes);
  return data === undefined || other !== undefined ? {} : { size: Number.parseInt(data, 10) };
}

/** Some solutions have no InstallSnapshot. The entries then follow the snapshot, whatever prevLogIndex says. */
export function carriesSnapshot(values: Fields): boolean {
  return Object.keys(values).some((name) => {
    const value = values[name] ?? null;
    return /snap/i.test(name) && isBytes(value) && Number.parseInt(value, 10) > 0;
  });
}

/** gob.ts gives only the length of a `[]byte`. */
function isBytes(value: FieldValue): value is string {
  return typeof value === "string" && /^\d+ bytes$/.test(value);
}

const trialWords = ["pre", "trial", "straw", "dry"];

/** The name of the method suggests what a call is. If it does not, its fields may. */
export function kindOfCall(
  method: string,
  values: Fields,
  names?: GivenFieldNames,
): ShownRequest["kind"] | "other" {
  // Some solutions send a reply as a call of its own. Its sender is neither a candidate nor a leader.
  if (/reply|resp|result/i.test(method) || method.endsWith("Ack")) return "other";
  const has = (meaning: FieldMeaning): boolean => fieldOf(values, meaning, names) !== undefined;
  const flags = Object.keys(values).filter((name) => values[name] === true);
  const isTrial = [method, ...flags].some((name) => hasWord(name, trialWords));
  const election = isTrial ? "PreVote" : "RequestVote";
  if (/vote/i.test(method)) return election;
  if (/snap/i.test(method)) return "InstallSnapshot";
  if (/append|heart/i.test(method)) return "AppendEntries";
  const namesLastEntry = has("lastLogIndex") && has("lastLogTerm");
  // One struct may have the fields of all messages, and a number that says which of them count.
  const isUnion = namesLastEntry && typeof fieldOf(values, "tag") === "number";
  if (has("prevLogIndex")) return isUnion ? "other" : "AppendEntries";
  if (Object.values(values).some((value) => Array.isArray(value))) return "other";
  if (!Object.values(values).some(isBytes)) return namesLastEntry ? election : "other";
  return has("lastIncludedIndex") && has("lastIncludedTerm") ? "InstallSnapshot" : "other";
}

/**
 * Which messages of the paper a call may be that we cannot read. With no more than a term and a sender, it can
 * only stand in for a message that the solution has not shown in another form.
 */
export function possibleSubjectsOfCall(
  values: Fields,
  isShown: (kind: ShownRequest["kind"]) => boolean,
): readonly FactSubject[] {
  const all = Object.values(values);
  const hasContents = all.some((value) => isBytes(value) || (typeof value === "object" && value));
  if (hasContents || all.length === 0) return ["RequestVote", "AppendEntries", "InstallSnapshot"];
  const kinds = ["RequestVote", "AppendEntries"] as const;
  const numbers = all.filter((value) => typeof value === "number").length;
  if (numbers > 2) return kinds;
  const mayHaveTerm = numbers === 2 || fieldOf(values, "term") !== undefined;
  return mayHaveTerm ? kinds.filter((kind) => !isShown(kind)) : [];
}

/** A method that is only for heartbeats needs no field for entries. */
function isHeartbeat(method: string, entries: readonly Entry[] = []): boolean {
  return entries.length === 0 && hasWord(method, ["heart", "beat", "pulse", "alive"]);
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
  const read = entries.plainList(list, stream);
  if (read !== undefined) {
    // A struct cannot be left out, so a heartbeat has an entry of the term 0 there.
    return { entries: isFields(field) && read[0]?.term === 0 ? [] : read, isClear: true };
  }
  const own = Array.isArray(field) ? undefined : numberFieldOf(values, "entryTerm", names);
  if (own === 0) return { entries: [], isClear: true };
  const guessed = list.map((command) => entries.single(own ?? term, command));
  return { entries: guessed, isClear: own !== undefined };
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
  kind: ShownRequest["kind"],
  values: Fields,
  names?: GivenFieldNames,
): readonly FieldMeaning[] {
  const meanings: readonly FieldMeaning[] = isHeartbeat(method) ? [] : fieldsOfFigure[kind];
  return meanings.filter(
    (each) => names?.[each] === undefined && fieldOf(values, each) === undefined,
  );
}

/** The fields of a request that have no meaning of the paper. */
export function unknownFields(
  kind: ShownRequest["kind"],
  values: Fields,
  names: GivenFieldNames = {},
) {
  const meanings: readonly FieldMeaning[] = ["term", ...fieldsOfFigure[kind]];
  const known = new Set(meanings.map((each) => names[each] ?? fieldNameOf(values, each)));
  return Object.keys(values).filter((name) => !known.has(name));
}

/** Whether a request has numbers, lists or bytes that we do not know, apart from its sender and its snapshot. */
export function hasUnknownDataField(
  kind: ShownRequest["kind"],
  values: Fields,
  names?: GivenFieldNames,
) {
  const others = unknownFields(kind, values, names);
  const numbers = others.filter((name) => typeof values[name] === "number");
  const hasBytes =
    kind !== "InstallSnapshot" && others.some((name) => isBytes(values[name] ?? null));
  return numbers.length > 1 || hasBytes || others.some((name) => Array.isArray(values[name]));
}
