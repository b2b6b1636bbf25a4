import {
  findFallbackIndexName,
  meaningsOfName,
  numberMeanings,
  type MethodCorrection,
  type NumberMeaning,
  type ReplyFlagMeaning,
} from "../../message-checks/index.ts";
import { isJsonObject } from "../is-json-object.ts";
import {
  findMatchingIndexField,
  integerOf,
  memoizeByName,
  parseIfJson,
  withoutWrappers,
  type Payload,
} from "./payload.ts";

/** What the fields of a message mean. The numbers count as the program counts. */
export interface MessageFields {
  readonly payload: Payload;
  /** A field that is there without a number, such as null, has the value undefined. */
  readonly numbers: ReadonlyMap<NumberMeaning, number | undefined>;
  /** Undefined if no field is for entries. */
  readonly entries: readonly unknown[] | undefined;
  /** The fields that may say yes or no, by what their names tell. */
  readonly answers: ReadonlyMap<ReplyFlagMeaning, boolean>;
  readonly texts: ReadonlyMap<TextMeaning, string>;
  /** A flag says that this election is only a trial. */
  readonly isTrial: boolean;
}

type FieldNames = NonNullable<MethodCorrection["request"]>;
type TextMeaning = (typeof textShapes)[number][0];

/** The first shape that fits a name gives its meaning. */
const textShapes = [
  ["type", /^(?:msg|message|rpc|m)?(?:type|kind)$|^(?:rpc|method|action)$/],
  ["leader", /^.?leader(?:id)?$/],
  ["candidate", /^voted?for$|candidate(?:id)?$|^cid$/],
] as const;

const yes = /^(?:true|yes|ok|success|grant(?:ed)?|accept(?:ed)?)$/i;
const no = /^(?:false|no|fail(?:ed|ure)?|reject(?:ed)?|den(?:y|ied)|err\w{0,30})$/i;

const meaningsOf = memoizeByName((name) => {
  const text = name.toLowerCase().replace(/[^a-z\d]/g, "");
  return {
    ...meaningsOfName(text),
    spelling: { name, text },
    text: textShapes.find(([, shape]) => shape.test(text))?.[0],
    isPlainTerm: /^(?:cur(?:r|rent)?)?term$/.test(text),
    isTrial: /^(?:is)?(?:pre(?:vote|election)?|trial|dryrun)$/.test(text),
    // `vote: 1` may name node 1.
    takesNumber: /grant|suc{1,2}es/.test(text),
  };
});

/** `named` is the student's word on which field has which meaning. */
export function fieldsOfMessage(values: unknown, named: FieldNames = {}): MessageFields {
  const payload = withoutWrappers(values);
  const numbers = new Map<NumberMeaning, number | undefined>();
  const answers = new Map<ReplyFlagMeaning, boolean>();
  const texts = new Map<TextMeaning, string>();
  let entries: readonly unknown[] | undefined;
  let isTrial = false;
  const position = positionIn(payload);
  for (const [name, value] of Object.entries(payload)) {
    const meanings = meaningsOf(name);
    const integer = integerOf(value);
    const { answer, text } = meanings;
    const number = position?.get(name) ?? meanings.number;
    if (number !== undefined && (integer !== undefined || value === null)) {
      if (numbers.get(number) === undefined || meanings.isPlainTerm) numbers.set(number, integer);
    }
    const said = answer && answerIn(value, meanings.takesNumber);
    if (answer !== undefined && said !== undefined && !answers.has(answer)) {
      answers.set(answer, said);
    }
    if (text !== undefined && (typeof value === "string" || typeof value === "number")) {
      texts.set(text, String(value).slice(0, 80));
    }
    if (meanings.isEntries && integer === undefined) entries ??= entriesIn(value);
    isTrial ||= meanings.isTrial && value === true;
  }
  const isAppend = entries !== undefined && answers.size === 0 && !texts.has("candidate");
  if (isAppend && lacksOnlyIndex(numbers)) {
    const names = Object.keys(payload).filter((name) => integerOf(payload[name]) !== undefined);
    const spellings = names.map((name) => meaningsOf(name).spelling);
    const found = findFallbackIndexName(spellings, "prevLogIndex", "alone");
    if (found !== undefined) numbers.set("prevLogIndex", integerOf(payload[found.name]));
  }
  for (const meaning of numberMeanings) {
    const name = meaning === "other" || meaning === "matchIndex" ? undefined : named[meaning];
    if (name === null) numbers.delete(meaning);
    else if (name !== undefined) numbers.set(meaning, integerOf(payload[name]));
  }
  for (const meaning of ["refusal", "voteGranted", "success"] as const) {
    const name = named[meaning];
    if (name === undefined) continue;
    answers.clear();
    // Some encoders leave out a field that is false.
    if (name !== null) answers.set(meaning, answerIn(payload[name], true) ?? false);
  }
  if (named.entries !== undefined) {
    entries = named.entries === null ? undefined : entriesIn(payload[named.entries] ?? null);
  } else if (numbers.has("prevLogIndex")) entries ??= onlyListIn(payload);
  return { payload, numbers, entries, answers, texts, isTrial };
}

/**
 * Two numbers with names such as `BaseIndex` and `BaseTerm` name an entry, although we do not know the word. So
 * that term is not the sender's. The other fields may show which entry it is.
 */
function positionIn(payload: Payload): ReadonlyMap<string, NumberMeaning> | undefined {
  const fields = Object.keys(payload).map((name) => meaningsOf(name));
  const terms = fields
    .filter(({ number }) => number === "term")
    .map(({ spelling }) => spelling.name);
  const term = terms.find((name) => findMatchingIndexField(name, payload) !== undefined);
  const index = term && findMatchingIndexField(term, payload);
  if (term === undefined || index === undefined) return undefined;
  const isAppend =
    onlyListIn(payload) !== undefined || fields.some(({ number }) => number === "leaderCommit");
  const isVote = fields.some(({ text }) => text === "candidate");
  return new Map([
    [index, isAppend ? "prevLogIndex" : isVote ? "lastLogIndex" : "other"],
    [term, isAppend ? "prevLogTerm" : isVote ? "lastLogTerm" : "other"],
  ]);
}

/** Whether these are the numbers of AppendEntries, and none of them can place its entries. */
function lacksOnlyIndex(numbers: MessageFields["numbers"]): boolean {
  const placeless = ["term", "prevLogTerm", "entryTerm", "leaderCommit", "other"];
  return (
    numbers.has("leaderCommit") && [...numbers.keys()].every((each) => placeless.includes(each))
  );
}

function answerIn(value: unknown, takesNumber: boolean): boolean | undefined {
  if (typeof value === "boolean") return value;
  if (typeof value === "string") return yes.test(value) || (no.test(value) ? false : undefined);
  return takesNumber && (value === 0 || value === 1) ? value === 1 : undefined;
}

function entriesIn(field: unknown): readonly unknown[] | undefined {
  const value = parseIfJson(field);
  if (Array.isArray(value)) return value;
  if (isJsonObject(value)) return Object.keys(value).length === 0 ? [] : [value];
  if (typeof value === "string") return value === "" ? [] : [value];
  return value === null ? [] : undefined;
}

function onlyListIn(payload: Payload): readonly unknown[] | undefined {
  const [only, other] = Object.values(payload).filter((value) => Array.isArray(value));
  return other === undefined ? only : undefined;
}
