import type { LogIndex, Term } from "../../../raft/index.ts";
import {
  mayCarryEntries,
  type AssumptionName,
  type Call,
  type NodeNumber,
  type Reply,
  type Request,
  type ShownRequest,
  type TranslationFact,
} from "../observed/index.ts";
import { ReplyFlagInference, type CallerInTerm } from "./reply-flag-inference.ts";
import { CallClassifier, type CallForm } from "./call-classifier.ts";
import {
  absentFields,
  carriesSnapshot,
  fieldsThatMayHideEntries,
  hasUnknownDataField,
  possibleSubjectsOfCall,
  toPaperRequest,
} from "./calls.ts";
import {
  correctionAdviceFor,
  correctionFileAndLine,
  correctionsFileName,
  correctionsLocationText,
  type Corrections,
} from "./corrections.ts";
import { EntryInterner, isZeroEntry } from "./entry-interner.ts";
import { ReplyPredictor } from "./reply-predictor.ts";
import type { ObservedState } from "./facts.ts";
import type { FieldValue } from "./field-value.ts";
import { abbreviateFields } from "./paper-messages.ts";
import {
  fieldNameOf,
  fieldOf,
  isFields,
  numberFieldOf,
  type Fields,
  type GivenFieldNames,
} from "./field-lookup.ts";
import { IndexNormalizer, type ReindexedRequest } from "./index-normalizer.ts";
import { unwrapFields } from "./unwrap-fields.ts";
import { RepeatedEntryInference } from "./repeated-entry-inference.ts";
import { SavedStateReader } from "./saved-state-reader.ts";
import { AssumptionReporter } from "./assumption-reporter.ts";
import { UnknownFieldInference } from "./unknown-field-inference.ts";
import { matchesMeaning, type FieldMeaning } from "./vocabulary.ts";

type Route = Pick<Call, "from" | "to" | "method">;

export interface ClassifiedRequest extends Pick<ReindexedRequest, "shown"> {
  /** For the rules. It has no value of which we are not sure. */
  readonly request: Request;
  readonly form: CallForm;
}

/** A node asks for votes in each term that it begins, so no reply is this far ahead of all requests. */
const maxUnseenTerms = 1000;

const assumptionOfField: { readonly [M in FieldMeaning]?: AssumptionName } = {
  lastLogIndex: "lastLog",
  lastLogTerm: "lastLog",
  prevLogIndex: "entries",
  prevLogTerm: "entries",
  entries: "entries",
  leaderCommit: "leaderCommit",
  lastIncludedIndex: "lastIncluded",
  lastIncludedTerm: "lastIncluded",
};

/**
 * Reads the requests, replies and saved states of one solution. What it learns about the solution holds for
 * all tests of a recording. What it cannot find out is undefined for the rules, and `missing` says so.
 *
 * While `isUnsure`, it may still correct what it has returned, so the rules must not get that yet.
 */
export class Conventions {
  readonly normalizer: IndexNormalizer;
  readonly #corrections: Corrections;
  readonly #assumptions = new AssumptionReporter();
  readonly #forms = new CallClassifier((form) => this.#stateForm(form));
  readonly #repeats = new RepeatedEntryInference();
  readonly #saved: SavedStateReader;
  readonly #flags = new Map<string, ReplyFlagInference>();
  readonly #missing = new Set<string>();
  /** The forms whose fields we have looked at. */
  readonly #seen = new Set<CallForm>();
  /** For each method whose prevLogIndex has no name of the paper: the field that we take for it. */
  readonly #guessedIndexFields = new Map<string, string>();
  readonly #unnamed = new Map<CallForm, UnknownFieldInference>();
  /** For each method that we cannot read: how often it was called. */
  readonly #unread = new Map<string, number>();
  /** The methods whose replies have another number in the field that looks like the term. */
  readonly #termless = new Set<string>();
  /** Each of these corrects something that we have returned while we were unsure. */
  #provisional: (() => void)[] = [];
  #newestTerm: Term = 0;
  #entries: EntryInterner;
  #expected = new ReplyPredictor();

  constructor(corrections: Corrections) {
    this.#corrections = corrections;
    this.#entries = new EntryInterner(corrections.entry);
    this.normalizer = new IndexNormalizer(corrections.firstIndex);
    this.#saved = new SavedStateReader(this.#assumptions, this.normalizer);
  }

  /** What we could not find out, as sentences for the user. */
  get missing(): readonly string[] {
    const unread = [...this.#unread].map(([method, count]) => {
      const calls = count === 1 ? `1 call of ${method} was` : `${count} calls of ${method} were`;
      return `${calls} not checked: the method does not look like a Raft message with a term. Declare its kind in ${correctionsLocationText}.`;
    });
    const { mistakes } = this.#corrections;
    return [...new Set([...mistakes, ...unread, ...this.#missing, ...this.#assumptions.missing])];
  }

  /** Whether we wait for evidence that decides between two assumptions. */
  get isUnsure(): boolean {
    if (this.#repeats.isOpen || this.normalizer.isOpen || this.normalizer.hasOpenField) return true;
    for (const flag of this.#flags.values()) if (flag.isOpen) return true;
    for (const form of this.#forms.all) if (form.isOpen) return true;
    return false;
  }

  /** Takes the likeliest assumptions, because the evidence has not come in time. */
  stopWaiting(): void {
    for (const each of [this.#repeats, this.normalizer, ...this.#flags.values()])
      each.stopWaiting();
    for (const form of this.#forms.all) form.isOpen = false;
    for (const form of this.#seen) this.#stateForm(form);
    this.#stateIndexes();
  }

  /** What the rules must know before they get what was returned since the last call. */
  takeUpdates(): readonly TranslationFact[] {
    if (this.#provisional.length > 0 && !this.isUnsure) {
      for (const correct of this.#provisional) correct();
      this.#provisional = [];
    }
    return this.#assumptions.takeUpdates();
  }

  beginTest(): void {
    for (const flag of this.#flags.values()) flag.beginTest();
    this.#entries = new EntryInterner(this.#corrections.entry);
    this.#expected = new ReplyPredictor();
    for (const each of [this.normalizer, this.#forms, this.#repeats, this.#saved]) each.beginTest();
  }

  /** `Start` has accepted this command. */
  started(command: string): void {
    this.#entries.noteStarted(command);
  }

  /** Undefined if the call is no message of the paper. `stream` is as in `EntryInterner.list`. */
  request(route: Route, body: Fields, stream: string): ClassifiedRequest | undefined {
    const { method } = route;
    const correction = this.#corrections.methods.get(method);
    if (correction?.is === "other") return undefined;
    const names = correction?.request;
    const opened = unwrapFields(body, names);
    const form = this.#forms.formOf(method, opened, correction);
    const values: Fields =
      opened === body ? body : Object.assign(Object.create(form.shape), opened);
    const term = numberFieldOf(values, "term", names);
    if (term !== undefined) this.#forms.learn(form, route, term);
    if (form.choice === "AppendEntries" && carriesSnapshot(values)) {
      const text = `Some calls of ${method} carry a snapshot, and Raft Lab cannot tell what they do to the log.`;
      const mayBe = ["AppendEntries", "InstallSnapshot", "successes", "otherMessage"] as const;
      this.#assumptions.skip({ name: method, mayBe, example: exampleOf(method, values), text });
      return undefined;
    }
    const store = { entries: this.#entries, stream };
    const unnamed = this.#unnamedIn(form, values, names);
    const all = { ...names, ...unnamed?.namesIn(values, route.from) };
    const own = toPaperRequest(form.name, values, store, { is: form.choice, request: all });
    if (!this.#seen.has(form)) this.#inspect(form, values, own, all);
    this.#stateForm(form);
    if (own === undefined) return this.#skip(method, values);
    this.#newestTerm = Math.max(this.#newestTerm, own.term);
    const stripped = this.#withoutRepeat(route, own, values, names);
    const counted = this.normalizer.count(route, stripped);
    const { request, shown } = counted;
    if (unnamed !== undefined && form.choice !== "PreVote") {
      unnamed.learn(this.normalizer.predicts(route.from, shown));
      // No rule rests on an index while all logs are empty.
      const matters = this.normalizer.hasEntries || unnamed.strength === "missing";
      if (matters) this.#assumptions.state(unnamed.assumption, form.key, unnamed);
    }
    this.#expected.send(route, shown, form.key);
    if (shown.kind === "AppendEntries") {
      let index = shown.prevLogIndex;
      if (index !== undefined)
        for (const each of shown.entries) this.#entries.notePosition(each, ++index);
      this.#noteProgress("voteGranted", { from: route.from, term: shown.term });
      if ((request.kind === "AppendEntries" ? (request.leaderCommit ?? 0) : 0) > 0) {
        this.#noteProgress("success");
      }
    }
    this.#stateIndexes();
    if (this.isUnsure) this.#provisional.push(() => this.#correct(counted, form, own, stripped));
    const isUnread = request.kind === "AppendEntries" && request.unreadField !== undefined;
    return { request: isUnread ? { ...request, entries: undefined } : request, shown, form };
  }

  /** `asked` is what `request` has returned for this call. */
  reply(call: Call, asked: ClassifiedRequest, body: Fields): Reply {
    const { to, method, request } = call;
    const names = this.#corrections.methods.get(method)?.reply;
    const values = unwrapFields(body, names);
    if (names !== undefined) this.#checkNames(`reply of ${method}`, values, names);
    const term = this.#termIn(method, values, names);
    const reply: { term: Term | undefined; isGranted: boolean | undefined } = {
      term,
      isGranted: undefined,
    };
    const { form, shown } = asked;
    const expected = this.#expected.predictReply(call, shown, form.key, term);
    const flag = this.#flagOf(form, request, values, names);
    if (flag !== undefined) {
      flag.learn(values, expected, mayCarryEntries(shown), { from: call.from, term: shown.term });
      this.#stateForm(form);
      const read = (): void => {
        reply.isGranted = flag.read(values, expected);
        if (reply.isGranted === true) this.normalizer.accepted(to, request);
      };
      read();
      if (this.isUnsure) this.#provisional.push(read);
    }
    this.#saved.noteReply(call, reply.isGranted);
    return reply;
  }

  /** `saved` are the values that a node has saved, in their order. */
  state(node: NodeNumber, saved: readonly FieldValue[], stream: string): ObservedState {
    const state = this.#saved.read(node, saved, stream, this.#entries);
    if (!state.isCounted && this.isUnsure) {
      this.#provisional.push(() => {
        Object.assign(state, { isCounted: this.normalizer.isEstablished });
      });
    }
    return state;
  }

  /** Compares our assumptions with a command that the tester has received. */
  applied(node: NodeNumber, index: LogIndex, command: string): void {
    this.#repeats.applied(node, this.normalizer.ownIndexOf(index), command);
    this.normalizer.applied(node, index, command);
    this.#noteProgress("success");
    this.#stateIndexes();
  }

  /** Compares our assumptions with a snapshot that the tester has received. */
  restored(node: NodeNumber, index: LogIndex): void {
    this.normalizer.restored(node, index);
    this.#stateIndexes();
  }

  #unnamedIn(
    form: CallForm,
    values: Fields,
    names?: GivenFieldNames,
  ): UnknownFieldInference | undefined {
    if (this.#seen.has(form) || form.choice === "other") return this.#unnamed.get(form);
    const unnamed = UnknownFieldInference.in(form.method, form.choice, values, names);
    if (unnamed !== undefined) this.#unnamed.set(form, unnamed);
    return unnamed;
  }

  #withoutRepeat(
    { from }: Route,
    own: ShownRequest,
    values: Fields,
    names?: GivenFieldNames,
  ): ShownRequest {
    if (own.kind !== "AppendEntries") return own;
    this.#repeats.learn(from, own, this.normalizer.emptyTerm, () => {
      const list = fieldOf(values, "entries", names);
      const last: FieldValue | undefined = Array.isArray(list) ? list.at(-1) : list;
      return isFields(last) ? numberFieldOf(last, "index", this.#corrections.entry) : undefined;
    });
    return this.#repeats.strip(own);
  }

  #correct(
    { request, shown }: ReindexedRequest,
    form: CallForm,
    own: ShownRequest,
    stripped: ShownRequest,
  ) {
    const set = (fields: object): void => {
      for (const each of [request, shown]) Object.assign(each, fields);
    };
    if (own.kind === "RequestVote" && form.choice === "PreVote") set({ kind: "PreVote" });
    if (own.kind !== "AppendEntries" || shown.kind !== "AppendEntries") return;
    const isWronglyStripped = own !== stripped && this.#repeats.choice === false;
    if (isWronglyStripped && !own.entries.every(isZeroEntry)) set({ entries: own.entries });
    if (this.normalizer.isConfirmed) set({ prevLogIndex: shown.prevLogIndex });
  }

  #termIn(method: string, values: Fields, names?: GivenFieldNames): Term | undefined {
    const term = numberFieldOf(values, "term", names);
    if ((term ?? 0) > this.#newestTerm + maxUnseenTerms) {
      this.#termless.add(method);
      this.#lack(method, "reply", ["term"]);
    }
    return this.#termless.has(method) ? undefined : term;
  }

  #flagOf(form: CallForm, request: Request, values: Fields, names: GivenFieldNames = {}) {
    if (request.kind === "InstallSnapshot") return undefined;
    const { method } = form;
    const meaning = request.kind === "AppendEntries" ? "success" : "voteGranted";
    const flag =
      this.#flags.get(flagKeyOf(form)) ?? ReplyFlagInference.in(method, meaning, values, names);
    if (flag !== undefined) this.#flags.set(flagKeyOf(form), flag);
    else if (names[meaning] === undefined) {
      const isNeeded = "entries" in request ? mayCarryEntries(request) : request.kind !== "PreVote";
      this.#lack(method, "reply", [meaning], isNeeded ? [meaning] : []);
    }
    return flag;
  }

  #noteProgress(meaning: ReplyFlagInference["meaning"], winner?: CallerInTerm): void {
    const doubted = [...this.#flags.values()].filter((flag) => {
      return flag.meaning === meaning && flag.mayChange;
    });
    for (const flag of doubted) flag.noteProgress(winner);
    if (doubted.length > 0) for (const form of this.#seen) this.#stateForm(form);
  }

  /** A trial binds nobody, so no rule rests on its term or its replies. An open form may still prove to be one. */
  #stateForm(form: CallForm): void {
    this.#assumptions.state("message", form.key, form);
    if (form.isOpen || form.choice === "other" || form.choice === "PreVote") return;
    this.#assumptions.state("term", form.key, form.term);
    const flag = this.#flags.get(flagKeyOf(form));
    if (flag !== undefined) this.#assumptions.state(flag.meaning, flagKeyOf(form), flag);
  }

  #stateIndexes(): void {
    this.normalizer.state(this.#assumptions);
    if (this.#repeats.choice !== undefined)
      this.#assumptions.state("entries", "first", this.#repeats);
    for (const [method, field] of this.#guessedIndexFields) {
      this.#assumptions.state("entries", method, {
        strength: this.normalizer.isConfirmed ? "confirmed" : "guessed",
        describe: () => ({
          text: `The field ${field} of ${method} is PrevLogIndex.`,
          advice: correctionAdviceFor(method, { request: { prevLogIndex: field } }),
        }),
      });
    }
  }

  /** Looks at the fields of the first call of a form. */
  #inspect(form: CallForm, values: Fields, own?: ShownRequest, names?: GivenFieldNames): void {
    const { method } = form;
    if (Object.keys(values).length > 0) this.#checkNames(`request of ${method}`, values, names);
    if (own === undefined) return;
    this.#seen.add(form);
    // It would not help to name a field whose entries are packed into bytes or a text.
    const isPacked = fieldsThatMayHideEntries(form.name, own.kind, values, names).some((name) => {
      return typeof values[name] === "string";
    });
    const absent = absentFields(form.name, own.kind, values, names).filter((each) => {
      return each !== "entries" || !isPacked;
    });
    const mayBeHidden = own.kind !== "PreVote" && hasUnknownDataField(own.kind, values, names);
    const assumptions = mayBeHidden ? absent.flatMap((each) => assumptionOfField[each] ?? []) : [];
    this.#lack(method, "request", absent, assumptions);
    const indexField =
      own.kind === "AppendEntries" ? fieldNameOf(values, "prevLogIndex") : undefined;
    if (indexField === undefined || names?.prevLogIndex !== undefined) return;
    if (!matchesMeaning(indexField, "prevLogIndex"))
      this.#guessedIndexFields.set(method, indexField);
  }

  #skip(method: string, values: Fields): undefined {
    this.#unread.set(method, (this.#unread.get(method) ?? 0) + 1);
    const subjects = possibleSubjectsOfCall(values, (kind) => this.#forms.has(kind));
    this.#assumptions.skip({
      name: method,
      mayBe: [...subjects, "otherMessage"],
      example: exampleOf(method, values),
      text: `${method} does not look like a Raft message with a term.`,
      advice: `Declare its kind in ${correctionsLocationText}, such as "methods": { "${method}": { "is": "other" } }.`,
    });
    return undefined;
  }

  /** A struct may really lack a field. `assumptions` are those that the rules miss because we may not know its name. */
  #lack(
    method: string,
    part: "request" | "reply",
    meanings: readonly FieldMeaning[],
    assumptions: readonly AssumptionName[] = [],
  ): void {
    if (meanings.length === 0) return;
    const struct = `${part} of ${method}`;
    const fields = Object.fromEntries(meanings.map((meaning) => [meaning, "YourField"]));
    const text = `The ${struct} has no field that looks like ${meanings.join(" or ")}, so the rules that need one cannot be checked.`;
    const advice = `If it has one, name it in ${correctionFileAndLine(method, { [part]: fields })}.`;
    this.#missing.add(`${text} ${advice}`);
    for (const name of assumptions) {
      this.#assumptions.state(name, struct, {
        strength: "missing",
        describe: () => ({ text, advice }),
      });
    }
  }

  #checkNames(struct: string, values: Fields, names: GivenFieldNames = {}): void {
    for (const name of Object.values(names)) {
      if (name === null || Object.hasOwn(values, name)) continue;
      this.#missing.add(
        `${correctionsFileName} names the field ${name}, but the ${struct} has only ${Object.keys(values).join(", ")}.`,
      );
    }
  }
}

/** The replies to AppendEntries mean the same whichever flags the request has set. A trial's replies may not. */
function flagKeyOf({ choice, key, keyWithoutFlags }: CallForm): string {
  return choice === "AppendEntries" ? keyWithoutFlags : key;
}

function exampleOf(method: string, values: Fields): string {
  const fields = abbreviateFields(values).map(([name, value]) => `${name}: ${value}`);
  return `${method} {${fields.join(", ")}}`;
}
