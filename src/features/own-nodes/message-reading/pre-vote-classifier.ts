import type { Term } from "../../../raft/index.ts";
import type { Call, NodeNumber, TranslationFact } from "../../message-checks/index.ts";
import { isJsonObject } from "../is-json-object.ts";
import { formatCorrectionAdvice } from "./evidence-gaps.ts";
import type { MessageGuessCounter } from "./guesses.ts";
import type { MessageFields } from "./message-fields.ts";
import { wordsOfIdentifier } from "./payload.ts";
import type { NormalizedWireRequest } from "./request-normalizer.ts";
import type { RoutedMessage } from "./routed-message.ts";
import type { MessageRuleRunner } from "./message-rule-runner.ts";

/** The requests for votes that have one name, and the same flags with the same values. */
export interface VoteRequestVariant {
  readonly key: string;
  readonly name: string;
  kind: "RequestVote" | "PreVote";
  isGuess: boolean;
  /** `name`: the rules have got it as a real vote, by its plain name alone. `mixed`: it seems to serve for both. */
  basis: "none" | "name" | "mixed" | "sure";
  /** For each candidate and voter: the last term for which the voter has said yes without entering it. */
  readonly unbound: Map<string, Term>;
  /** Its requests that the rules have not got yet. */
  held: NormalizedWireRequest[];
}

/** With any other word in its name, a request for a vote may be a trial. */
const plainWords = new Set("request req ask for vote votes handle raft rpc message msg".split(" "));

const maxForms = 16;
const maxKeyLength = 200;

/**
 * Tells a trial election (dissertation §9.6) from a real one, whatever its name. Requests with different names
 * or flags have different forms. The form that a winner used last is the real election, and a guessed form that
 * it used before is a trial. Until a node wins, the rules wait.
 *
 * A program may mark its trials only by a word or a number in an unknown field. Both elections then have one
 * form. We notice this when a voter says yes twice, and enters the term only the second time. That form stays a
 * guess, so the findings that need it are hints.
 */
export class PreVoteClassifier {
  readonly #ruleRunner: MessageRuleRunner;
  readonly #guesses: MessageGuessCounter;
  readonly #forms = new Map<string, VoteRequestVariant>();
  /** For each node: the forms that it has used since it last won, each with its newest term, oldest first. */
  readonly #used = new Map<NodeNumber, Map<VoteRequestVariant, Term>>();

  constructor(ruleRunner: MessageRuleRunner, guesses: MessageGuessCounter) {
    this.#ruleRunner = ruleRunner;
    this.#guesses = guesses;
  }

  /** Takes a message that looks like RequestVote. `isCorrected` is true if the student has said that it is one. */
  formOf(
    { name, values }: RoutedMessage,
    { payload, texts }: MessageFields,
    isCorrected: boolean,
  ): VoteRequestVariant {
    const flags = Object.keys(payload).filter((field) => typeof payload[field] === "boolean");
    // One call may serve for all messages, with the type in a field or in the name of a part.
    const type = texts.get("type") ?? "";
    const parts = isJsonObject(values)
      ? Object.keys(values).filter((field) => !(field in payload))
      : [];
    const marks = [
      ...(name.includes(type) ? [] : [type]),
      ...parts,
      ...flags.map((field) => (payload[field] ? field : `${field}: false`)),
    ];
    const own = [name, ...marks.toSorted()].join(" with ").slice(0, maxKeyLength);
    const key = this.#forms.has(own) || this.#forms.size < maxForms ? own : "…";
    const known = this.#forms.get(key);
    if (known !== undefined) return known;
    const words = wordsOfIdentifier(name.slice(name.lastIndexOf("/") + 1));
    const isPlain =
      words.some((word) => word.startsWith("vote")) &&
      words.every((word) => plainWords.has(word) || word === "requestvote");
    const isGuess = !isCorrected && (!isPlain || flags.length > 0);
    const hasReal = [...this.#forms.values()].some(
      (each) => !each.isGuess && each.kind === "RequestVote",
    );
    const kind = isGuess && hasReal ? "PreVote" : "RequestVote";
    const basis = isCorrected ? "sure" : isGuess ? "none" : "name";
    const form: VoteRequestVariant = {
      key,
      name,
      kind,
      isGuess,
      basis,
      unbound: new Map(),
      held: [],
    };
    this.#forms.set(key, form);
    if (isGuess) this.#ruleRunner.hold(assumptionOf(form, false));
    return form;
  }

  ask(form: VoteRequestVariant, from: NodeNumber, read: NormalizedWireRequest): void {
    if (form.isGuess && this.#ruleRunner.isHolding) form.held.push(read);
    const used = this.#used.get(from) ?? new Map<VoteRequestVariant, Term>();
    const { term } = read.request;
    // A slow link may still send a trial when the real election of that term has begun.
    if (term > (used.get(form) ?? Infinity)) used.delete(form);
    this.#used.set(from, used.set(form, Math.max(term, used.get(form) ?? term)));
  }

  /** A voter says yes, and names `term`. A real vote puts it into the request's term, and a trial does not. */
  grant(key: string, { from, to, request }: Call, term: Term): void {
    const form = this.#forms.get(key);
    if (form === undefined || form.basis === "sure") return;
    const link = `${from} ${to}`;
    // If the voter says yes again and now enters the term, an unknown field may have marked a trial.
    if (term === request.term && form.unbound.get(link) === term) form.basis = "mixed";
    if (term >= request.term) return;
    form.unbound.set(link, request.term);
    if (form.isGuess) return;
    form.isGuess = true;
    this.#ruleRunner.hold(assumptionOf(form, false));
  }

  /** The node sends AppendEntries in this term. */
  lead(node: NodeNumber, term: Term): void {
    const used = [...(this.#used.get(node) ?? [])];
    const [real] = used.findLast(([, newest]) => newest === term) ?? [];
    if (real === undefined) return;
    this.#used.delete(node);
    const assumptions = used.flatMap(([form]) => {
      if (form === real && form.basis === "mixed") return [assumptionOf(form, false)];
      const hasMisled = form.basis === "name" || !this.#ruleRunner.isHolding;
      if (form === real || form.isGuess) form.basis = "sure";
      if (!form.isGuess) return [];
      const kind = form === real ? "RequestVote" : "PreVote";
      const isRevised = kind !== form.kind && hasMisled;
      for (const { request, shown } of form.held) {
        Object.assign(request, { kind });
        Object.assign(shown, { kind });
      }
      const isAlone = [...this.#forms.values()].every(
        (each) => each === form || each.name !== form.name,
      );
      if (isAlone) this.#guesses.revise(form.name, form.kind, kind);
      [form.kind, form.isGuess, form.held] = [kind, false, []];
      return [assumptionOf(form, isRevised)];
    });
    if (assumptions.length > 0) this.#ruleRunner.release(assumptions);
  }
}

function assumptionOf(
  { key, name, kind, isGuess, basis }: VoteRequestVariant,
  isRevised: boolean,
): TranslationFact {
  const text = `${key} asks for a ${kind === "PreVote" ? "pre-vote, which is not binding" : "real vote, and not for a pre-vote"}.`;
  // The file can only say what all messages of a name are.
  const advice =
    key === name && basis !== "mixed" ? { advice: formatCorrectionAdvice(name, { is: kind }) } : {};
  const strength = isGuess ? "guessed" : "confirmed";
  return {
    kind: "read",
    assumption: { name: "message", subject: key, strength, text, ...advice },
    isRevised,
  };
}
