import type { LogIndex, Term } from "../../../raft/index.ts";
import {
  ReplyPredictor,
  type Call,
  type ClusterAssumption,
  type NodeNumber,
  type TranslationFact,
} from "../../message-checks/index.ts";
import type { ReplyMeaning } from "./reply-interpreter.ts";
import { formatCorrectionAdvice } from "./evidence-gaps.ts";
import type { MessageFields } from "./message-fields.ts";
import { hintsOfName, type RequestKind } from "./message-kind.ts";

/** A reply, and what the names in it suggest. */
export interface ReplyWithFlags {
  readonly name: string;
  readonly fields: MessageFields;
  readonly byName: ReplyMeaning;
}

/** How the replies of one name say yes. */
interface Flag {
  readonly name: string;
  readonly meaning: "voteGranted" | "success";
  /** The fields with true or false. Undefined if a name tells which field is the answer, and what it means. */
  readonly unnamed: readonly string[] | undefined;
  readonly isOfPaper: boolean;
  /** The value that says yes. With a name, `true` is what the name suggests. */
  yes: string | undefined;
  /** How often the run has spoken for that value, and for another one. */
  agreed: number;
  contradicted: number;
  /** A node has seemed to refuse where it had to agree. */
  isDoubted: boolean;
  /** The first two values, also in other replies with the same fields. */
  readonly values: Set<string>;
  /** The values that each node has got in its newest term, since it last won or committed. */
  readonly heard: Map<NodeNumber, { readonly term: Term; readonly values: Set<string> }>;
  stated?: ClusterAssumption["strength"];
}

const maxFlags = 16;

/** After so many agreements, we stop testing an assumption. */
const enough = 8;

/**
 * Learns which value of a reply's flag means yes. By Figure 2, a node must grant some requests, such as the first
 * request for a vote in a run. So the value in such a reply probably means yes. And if a node wins or commits
 * after replies that all had one value, it has taken that value for a yes.
 */
export class ReplyFlagLearner {
  readonly #state: (fact: TranslationFact) => void;
  readonly #flags = new Map<string, Flag>();
  readonly #expected = new ReplyPredictor();
  readonly #commits = new Map<NodeNumber, { readonly term: Term; readonly commit: LogIndex }>();

  constructor(state: (fact: TranslationFact) => void) {
    this.#state = state;
  }

  /** `commit` is the program's own leaderCommit. */
  send(call: Call, form: string, commit = 0): void {
    const { from, request } = call;
    this.#expected.send(call, request, form);
    const before = this.#commits.get(from);
    if (request.kind !== "AppendEntries" || request.term < (before?.term ?? 0)) return;
    const hasWon = request.term !== before?.term;
    if (!hasWon && commit <= before.commit) return;
    this.#commits.set(from, { term: request.term, commit });
    for (const flag of this.#flags.values()) {
      const heard = flag.meaning === (hasWon ? "voteGranted" : "success") && flag.heard.get(from);
      if (!heard || heard.term !== request.term) continue;
      flag.heard.delete(from);
      const [only, other] = heard.values;
      if (only !== undefined && other === undefined) this.#noteYes(flag, only, "progress");
    }
  }

  /** Takes a reply to this call. */
  learn(reply: ReplyWithFlags, call: Call, form: string): void {
    const { from, request } = call;
    const expected = this.#expected.predictReply(
      call,
      request,
      form,
      reply.fields.numbers.get("term"),
    );
    const flag =
      this.#flags.get(keyOf(reply.name, request.kind)) ?? this.#newFlag(reply, request.kind);
    const value = flag && valueIn(reply, flag);
    if (flag === undefined || value === undefined) return;
    if (flag.values.size < 2) flag.values.add(value);
    const heard = flag.heard.get(from);
    if (request.term > (heard?.term ?? -1))
      flag.heard.set(from, { term: request.term, values: new Set([value]) });
    else if (request.term === heard?.term && heard.values.size < 2) heard.values.add(value);
    // Some followers never say yes to a heartbeat, and a node may refuse a trial for reasons of its own.
    const isWeak =
      "entries" in request ? request.entries?.length === 0 : request.kind === "PreVote";
    // A candidate may say yes to another node's trial, so only an older term surely gets a no.
    const mustRefuse = expected === "olderTerm";
    if (expected === "yes") this.#noteYes(flag, value, isWeak ? "weak" : "prediction");
    else if (mustRefuse && flag.yes !== undefined && value !== flag.yes) flag.agreed++;
    this.#report(flag, false);
  }

  /** What the reply says. `asked` is the term of its request. */
  read(reply: ReplyWithFlags, kind: RequestKind, asked: Term): ReplyMeaning {
    const { name, fields, byName } = reply;
    const flag = this.#flags.get(keyOf(name, kind));
    const value = flag && valueIn(reply, flag);
    const isKnown = flag?.yes !== undefined && value !== undefined;
    const isYes = isKnown ? value === flag.yes : byName.isYes;
    const isYesUnset =
      isKnown && flag.unnamed
        ? !flag.yes?.includes("true")
        : fields.answers.get("refusal") === false;
    // A flag that refuses may stay unset if the newer term says no already.
    if (isYes && isYesUnset && (fields.numbers.get("term") ?? 0) > asked)
      return { isYes: false, isSure: true };
    if (!isKnown) return byName;
    return { isYes, isSure: isYes || isYesUnset || (flag.unnamed?.length ?? 1) === 1 };
  }

  #newFlag(
    { name, fields: { answers, payload } }: ReplyWithFlags,
    kind: RequestKind,
  ): Flag | undefined {
    const fields = Object.keys(payload);
    const flags = fields.filter((field) => typeof payload[field] === "boolean");
    const isFlagged = hintsOfName(name).answer === undefined && answers.size + flags.length > 0;
    if (!isFlagged || this.#flags.size >= maxFlags) return undefined;
    const isNamed = answers.size > 0;
    const alike = [...this.#flags.values()].find(
      ({ unnamed }) => unnamed?.join() === flags.toSorted().join(),
    );
    const flag: Flag = {
      name,
      meaning: meaningOf(kind),
      unnamed: isNamed ? undefined : flags.toSorted(),
      isOfPaper: fields.some((field) =>
        ["success", "votegranted"].includes(field.toLowerCase().replaceAll("_", "")),
      ),
      yes: isNamed ? "true" : alike?.yes,
      agreed: 0,
      contradicted: 0,
      isDoubted: false,
      values: (!isNamed && alike?.values) || new Set(),
      heard: new Map(),
    };
    this.#flags.set(keyOf(name, kind), flag);
    return flag;
  }

  /** The run suggests that this value says yes. */
  #noteYes(flag: Flag, value: string, by: "weak" | "prediction" | "progress"): void {
    if (flag.agreed >= enough) return;
    flag.yes ??= value;
    if (value === flag.yes) flag.agreed++;
    else if (by !== "weak") flag.contradicted++;
    flag.isDoubted ||= value !== flag.yes;
    // A broken Raft may refuse at every opportunity, too, but it then gets nowhere.
    const isContradicted = by === "progress" && flag.agreed === 0 && flag.contradicted > 2;
    // A win on `vote_granted: false` is more likely a bug than a habit, so that assumption stays a guess.
    const isRefuted = isContradicted && !(flag.isOfPaper && flag.meaning === "voteGranted");
    if (isRefuted) [flag.yes, flag.agreed, flag.contradicted] = [value, flag.contradicted, 0];
    this.#report(flag, isRefuted);
  }

  #report(flag: Flag, isRevised: boolean): void {
    const strength = strengthOf(flag);
    if (flag.yes === undefined || (strength === flag.stated && !isRevised)) return;
    flag.stated = strength;
    const { name, meaning, unnamed, yes } = flag;
    const act = meaning === "success" ? "accepts the request" : "grants the vote";
    const condition = unnamed
      ? `it has ${unnamed.join(", ")}: ${yes}`
      : `its reply seems to say ${yes === "true" ? "yes" : "no"}`;
    const [field, other] = unnamed ?? [];
    const named = { [yes === "true" ? meaning : "refusal"]: field ?? "YOUR FIELD" };
    const advice =
      other === undefined ? { advice: formatCorrectionAdvice(name, { reply: named }) } : {};
    const text = `A reply ${name} ${act} if ${condition}.`;
    this.#state({
      kind: "read",
      assumption: { name: meaning, subject: name, strength, text, ...advice },
      isRevised,
    });
  }
}

function strengthOf({ agreed, contradicted, unnamed, values, isOfPaper, isDoubted, stated }: Flag) {
  // A flag that never changes may be about something else.
  const mayBeOther = unnamed !== undefined && values.size < 2;
  if (stated === "confirmed" || (agreed > contradicted && !mayBeOther)) return "confirmed";
  return isOfPaper && !isDoubted ? "given" : "guessed";
}

function valueIn({ fields, byName }: ReplyWithFlags, { unnamed }: Flag): string | undefined {
  if (unnamed === undefined) return byName.isSure ? String(byName.isYes) : undefined;
  const values = unnamed.map((field) => fields.payload[field]);
  return values.every((value) => typeof value === "boolean") ? values.join(", ") : undefined;
}

function meaningOf(kind: RequestKind): Flag["meaning"] {
  return kind === "RequestVote" || kind === "PreVote" ? "voteGranted" : "success";
}

function keyOf(name: string, kind: RequestKind): string {
  return `${meaningOf(kind)} ${name}`;
}
