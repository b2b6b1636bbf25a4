import type { Term } from "../../../raft/index.ts";
import type { Call, NodeNumber, Request } from "../observed/index.ts";
import { kindOfCall } from "./calls.ts";
import { correctionAdviceFor, type MethodCorrection } from "./corrections.ts";
import { fieldNameOf, type Fields } from "./field-lookup.ts";
import type { Inference } from "./assumption-reporter.ts";
import { canonicalSpellingOf, matchesMeaning } from "./vocabulary.ts";

type Kind = Request["kind"] | "other";

/** With any other word beside `Term`, a field may be the term of an entry. */
const termOwners = new Set(["", "cur", "curr", "current", "my", "leader", "candidate", "sender"]);

/** The calls of one method that have the same fields and flags. One method may serve for several messages. */
export class CallForm implements Inference {
  readonly key: string;
  readonly keyWithoutFlags: string;
  readonly method: string;
  /** The method, with the name of the message if a field has one. */
  readonly name: string;
  /** The prototype of its opened bodies, so that each field is searched for once. */
  readonly shape: object = {};
  /** The message of the paper that it is. */
  choice: Kind;
  strength: Inference["strength"];
  isOpen: boolean;
  /** Whether a field is the term. */
  readonly term: { strength: Inference["strength"] } & Inference;

  constructor(key: string, method: string, values: Fields, correction: MethodCorrection = {}) {
    [this.key, this.method] = [key, method];
    this.keyWithoutFlags = key.replaceAll("!", "");
    const { is, request: names } = correction;
    const field = names?.term ?? fieldNameOf(values, "term");
    const name = `${method}${tagIn(values)}`;
    this.name = name;
    this.choice = field === undefined ? "other" : (is ?? kindOfCall(name, values, names));
    const isGiven = is !== undefined || isPlain(this.choice, canonicalSpellingOf(name), values);
    this.strength = isGiven ? "given" : "guessed";
    this.isOpen = !isGiven && this.choice === "RequestVote";
    const owner = canonicalSpellingOf(field ?? "").replace("term", "");
    const isTerm = names?.term !== undefined || termOwners.has(owner);
    this.term = {
      strength: isTerm ? "given" : "guessed",
      describe: () => ({
        text:
          this.term.strength === "missing"
            ? `The field ${field} of ${method} does not behave like the sender's term, so the rules cannot be checked.`
            : `The field ${field} of ${method} is the sender's term.`,
        advice: correctionAdviceFor(method, { request: { term: field ?? null } }),
      }),
    };
  }

  describe() {
    const is = this.choice;
    const message = is === "other" ? "no message of the paper" : `the paper's ${is}`;
    return {
      text: `${this.method} is ${message}.`,
      advice: correctionAdviceFor(this.method, { is }),
    };
  }

  confirm(kind: Kind): void {
    if (this.strength === "guessed") [this.choice, this.strength] = [kind, "confirmed"];
    this.isOpen = false;
  }
}

/** Whether the names leave no doubt about the message. Any flag may turn an election into a trial. */
function isPlain(kind: Kind, name: string, values: Fields): boolean {
  if (kind === "RequestVote") {
    const hasFlag = Object.values(values).some((value) => typeof value === "boolean");
    return name.includes("requestvote") && !hasFlag;
  }
  if (kind === "AppendEntries") {
    return name.includes("appendentr") || fieldNameOf(values, "prevLogIndex") !== undefined;
  }
  return kind !== "InstallSnapshot" || fieldNameOf(values, "lastIncludedTerm") !== undefined;
}

/** A method for all messages may have the name of each in a field. */
function tagIn(values: Fields): string {
  const tag = Object.keys(values).find((name) => {
    return typeof values[name] === "string" && matchesMeaning(name, "tag");
  });
  const text = tag === undefined ? undefined : values[tag];
  return typeof text === "string" ? ` ${text}` : "";
}

/**
 * Finds out which message of the paper a call is. Where its names leave a doubt, the run decides: only a leader
 * sends AppendEntries and snapshots, and the election that a winner has held last is the real one.
 */
export class CallClassifier {
  readonly #forms = new Map<string, CallForm>();
  readonly #onChange: (form: CallForm) => void;
  /** For each node: the forms with which it has asked for votes, in the order of their first use. */
  #elections = new Map<NodeNumber, { readonly forms: Set<CallForm>; term: Term }>();
  #leaders = new Map<Term, NodeNumber>();

  /** `onChange` gets each form about which a call of another form has taught us something. */
  constructor(onChange: (form: CallForm) => void) {
    this.#onChange = onChange;
  }

  get all(): Iterable<CallForm> {
    return this.#forms.values();
  }

  has(kind: Kind): boolean {
    return [...this.all].some(({ choice }) => choice === kind);
  }

  beginTest(): void {
    this.#elections = new Map();
    this.#leaders = new Map();
  }

  formOf(method: string, values: Fields, correction?: MethodCorrection): CallForm {
    const names = Object.keys(values).map((name) => (values[name] === true ? `${name}!` : name));
    const key = `${method}${tagIn(values)} ${names.join()}`;
    const known = this.#forms.get(key);
    if (known !== undefined) return known;
    const form = new CallForm(key, method, values, correction);
    if (form.isOpen && this.#leaders.size > 0) {
      // A node has won without it. So it is a variant of the real election, or no election at all.
      const isVariant = [...this.all].some((each) => {
        return each.method === method && each.choice === "RequestVote";
      });
      form.confirm(isVariant ? "RequestVote" : "other");
    }
    this.#forms.set(key, form);
    return form;
  }

  learn(form: CallForm, { from }: Pick<Call, "from">, term: Term): void {
    // The term of an entry is 0 while the logs are empty. The term of a candidate or a leader never is.
    if (term <= 0 && form.term.strength === "guessed") form.term.strength = "missing";
    const election = this.#elections.get(from);
    if (form.choice === "RequestVote" || form.choice === "PreVote") {
      const forms = (election?.forms ?? new Set()).add(form);
      this.#elections.set(from, { forms, term: Math.max(term, election?.term ?? 0) });
      return;
    }
    if (form.choice === "other") return;
    const leader = this.#leaders.get(term);
    const mayLead = leader === undefined ? election?.term === term : leader === from;
    if (mayLead || leader !== undefined) form.confirm(mayLead ? form.choice : "other");
    if (mayLead) confirmTerm(form);
    if (leader !== undefined || form.strength === "guessed" || form.choice !== "AppendEntries")
      return;
    this.#leaders.set(term, from);
    if (mayLead) this.#win([...(election?.forms ?? [])]);
  }

  #win(forms: readonly CallForm[]): void {
    const real = forms.findLast(({ choice }) => choice === "RequestVote");
    for (const form of forms) {
      form.confirm(form === real ? "RequestVote" : "PreVote");
      confirmTerm(form);
      this.#onChange(form);
    }
  }
}

function confirmTerm({ term }: CallForm): void {
  if (term.strength === "guessed") term.strength = "confirmed";
}
