import type { NodeId, Term } from "../../../raft/index.ts";
import {
  exportedFinding,
  type BookRuleId,
  type Diagnosis,
  type Finding,
} from "../../../rules/index.ts";
import {
  firstCause,
  messageDetectors,
  ObservedChecker,
  repeatsIn,
  type Call,
  type UntimedFact,
  type LogOf,
  type NodeNumber,
} from "../../../rules/observed/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { setupName } from "../setup/index.ts";
import type { Gaps } from "./gaps.ts";
import type { MessageFields } from "./message-fields.ts";
import type { ProjectCode } from "./project-code.ts";
import { SeenElections } from "./seen-elections.ts";
import { SeenReplies } from "./seen-replies.ts";
import type { ReadingContext } from "./seen.ts";

type Rules = readonly (BookRuleId | null)[];

const aboutRestarts: Rules = ["terms-never-go-back", "log-survives-restart"];
const aboutHolders: Rules = [
  "quorum-holds-committed",
  "only-success-is-counted",
  "leader-commits-own-term",
];

/** A node that has lost its log at a restart can cause these, although every handler is right. */
const afterLostLog: Rules = ["committed-stays", "log-matching"];

/** The rules remember something about each term, so they stop after this many. */
const termLimit = 10_000;

/** Has the rules judge the facts, and passes on a finding unless something that was not read may excuse it. */
export class MessageVerdicts {
  readonly elections: SeenElections;
  readonly replies = new SeenReplies();
  readonly #run: ReadingContext;
  readonly #code: ProjectCode;
  readonly #gaps: Gaps;
  readonly #checker: ObservedChecker;
  readonly #findings: Finding[] = [];
  readonly #terms = new Set<Term>();
  readonly #receivers = new Set<NodeNumber>();
  readonly #replyNames = new Map<string, Set<string>>();
  /** The nodes that have restarted, and have not shown that they have kept their log. */
  readonly #restarted = new Map<NodeNumber, "unknown" | "empty">();
  readonly #seen = { append: "", commit: false, entries: false, unread: false, loosePair: false };
  #at: TraceEvent | undefined;
  #isStopped = false;
  #hasEntryField = false;
  #doubted: string | undefined;

  constructor(run: ReadingContext, code: ProjectCode, gaps: Gaps, logOf: LogOf) {
    this.elections = new SeenElections(run.nodes.length);
    this.#run = run;
    this.#code = code;
    this.#gaps = gaps;
    this.#checker = new ObservedChecker((finding) => this.#weigh(finding), logOf, messageDetectors);
  }

  /** The rules that had nothing to judge, as sentences for the user. */
  get unjudged(): readonly string[] {
    const { append, commit, entries } = this.#seen;
    if (this.#terms.size === 0) return ["No message of Raft was seen, so no rule could judge."];
    if (append === "") return ["No node has led, so only the rules about votes could judge."];
    if (
      !entries &&
      (!this.#hasEntryField || this.#seen.unread || this.#gaps.has("unreadEntries"))
    ) {
      return [
        `No entry could be read in ${append}, so the rules about logs and commits cannot judge. If it carries entries, name their field under "messages" in ${setupName}.`,
      ];
    }
    if (!entries)
      return ["No entry was sent, so the rules about logs and commits had nothing to judge."];
    if (commit) return [];
    return [
      `${append} has no field that looks like leaderCommit, so the rules about commits cannot judge.`,
    ];
  }

  /** The next facts are shown by this event. */
  showAt(event: TraceEvent): void {
    this.#at = event;
  }

  /** No later fact is judged. */
  stop(): void {
    this.#isStopped = true;
  }

  take(happened: UntimedFact, at = this.#at): void {
    if (this.#isStopped) return;
    if (at === undefined || this.#gaps.has("forgetful") || this.#gaps.has("manyTerms")) return;
    this.#at = at;
    this.#follow(happened);
    const time = this.#run.now();
    // Most facts are about calls, and a spread takes much longer.
    const fact =
      "call" in happened
        ? { time, kind: happened.kind, call: happened.call }
        : { time, ...happened };
    this.#checker.take(fact, at);
  }

  /** No finding is passed on while the guess about a message is in doubt. Undefined ends the doubt. */
  doubt(name: string | undefined): void {
    this.#doubted = name;
  }

  noteReceiver(node: NodeNumber): void {
    if (this.#receivers.has(node)) return;
    this.#receivers.add(node);
    const name = this.#run.nodes[node] ?? "";
    if (this.#gaps.withdraw("unknownMembers", name)) this.#gaps.note("lateMember", name);
  }

  noteUnread(receiver: NodeNumber, name: string): void {
    this.#seen.unread = true;
    this.elections.noteUnread(receiver, name);
  }

  /** A reply's request or answer was not certain. */
  noteLoosePair(): void {
    this.#seen.loosePair = true;
  }

  noteReplyName(request: string, reply: string): void {
    const names = this.#replyNames.get(request) ?? new Set();
    if (this.#replyNames.size < 20 && names.size < 4)
      this.#replyNames.set(request, names.add(reply));
  }

  noteFields({ method, request }: Call, { numbers, entries }: MessageFields): void {
    if (request.kind === "RequestVote" && !numbers.has("lastLogIndex"))
      this.#gaps.note("noLastEntry", method);
    if (request.kind !== "AppendEntries") return;
    this.#seen.append = method;
    this.#hasEntryField ||= entries !== undefined;
    this.#seen.commit ||= numbers.has("leaderCommit");
    this.#seen.entries ||= request.entries.length > 0;
  }

  /** `isPlain` is true if the logs can be rebuilt entry by entry. */
  end(others: readonly Finding[], isPlain: boolean): readonly Diagnosis[] {
    const { unread, loosePair } = this.#seen;
    // A contradiction in the rebuilt logs may be our own mistake. It is told only if it can explain a fault.
    const hasFailed =
      isPlain &&
      !loosePair &&
      this.#findings.some(({ rule }) =>
        [...afterLostLog, "vote-for-up-to-date-log"].includes(rule),
      );
    const isStalled = !unread && this.elections.isHopeless;
    const complaints = isStalled ? ([{ kind: "noLeader" }] as const) : [];
    this.take({ kind: "testEnded", name: "", hasFailed, text: "", complaints });
    if (this.replies.areAllEmpty("RequestVote")) this.#gaps.note("unseenVotes");
    if (this.replies.areAllEmpty("AppendEntries")) this.#gaps.note("unseenCopies");
    return this.#diagnoses(others);
  }

  #follow(happened: UntimedFact): void {
    if (happened.kind === "crashed") this.#restarted.set(happened.node, "unknown");
    if (!("call" in happened)) return;
    const { to, request, reply, returned } = happened.call;
    if (happened.kind === "called") {
      if (this.#terms.add(request.term).size > termLimit) this.#gaps.note("manyTerms");
      this.elections.send(happened.call);
    }
    if (happened.kind === "returned" && returned?.isOk === true) this.elections.hear(happened.call);
    const isAccepted = happened.kind === "answered" && reply?.isGranted === true;
    if (isAccepted && request.kind === "AppendEntries" && request.entries.length > 0) {
      if (this.#restarted.get(to) !== "unknown") return;
      if ((request.prevLogIndex ?? 0) > 0) this.#restarted.delete(to);
      else this.#restarted.set(to, "empty");
    }
  }

  #weigh(found: Finding): void {
    if (this.#gaps.has("forgetful") || this.#isExcused(found)) return;
    if (this.#doubted !== undefined) return this.#gaps.note("contradiction", this.#doubted);
    const { nodes } = this.#run;
    const places = this.#code.placesOf(found.clues ?? [], this.#replyNames);
    let finding = { ...found, text: withOwnNames(found.text, nodes), places };
    const restarted = [...this.#restarted].find(
      ([node, log]) => log === "empty" || node === found.node,
    );
    if (restarted !== undefined && afterLostLog.includes(found.rule)) {
      const text = `${finding.text}. Before that, ${nodes[restarted[0]]} has restarted, perhaps without its log: that would explain it`;
      finding = { ...finding, text, certainty: "likely" };
    }
    if (aboutRestarts.includes(found.rule)) this.#gaps.note("forgetful", nodes[found.node ?? 0]);
    this.#findings.push(finding);
    this.#run.found(finding);
  }

  #isExcused({ rule, node = 0, at }: Finding): boolean {
    if (rule === "previous-entry-is-checked") return this.#gaps.has("unreadEntries");
    const isAboutVotes = rule === "leader-elected-by-quorum";
    const isAboutHolders = aboutHolders.includes(rule);
    const term = at.kind === "sent" ? at.message.term : undefined;
    const hasAsked = term !== undefined && this.elections.hasAsked(node, term);
    if (isAboutVotes && hasAsked && this.replies.mayMiss("RequestVote", node)) {
      this.#gaps.note("unseenVotes");
      return true;
    }
    if (isAboutHolders && this.replies.mayMiss("AppendEntries", node)) {
      this.#gaps.note("unseenCopies");
      return true;
    }
    const stranger = this.#run.nodes.find((_, each) => each !== node && !this.#receivers.has(each));
    if (stranger !== undefined && (isAboutVotes || isAboutHolders)) {
      this.#gaps.note("unknownMembers", stranger);
      return true;
    }
    if (!isAboutVotes) return isAboutHolders && this.#gaps.has("unreadEntries");
    const unread = this.elections.unreadBy(node);
    if (unread !== undefined) this.#gaps.note("unreadVotes", unread);
    return unread !== undefined || (term !== undefined && term === this.elections.givenTerm);
  }

  #diagnoses(others: readonly Finding[]): readonly Diagnosis[] {
    const all = [...this.#findings, ...others];
    const errors = all.filter(({ certainty }) => certainty === "proved");
    // What comes after the first error cannot have caused it.
    const first = errors.reduce((time, { at }) => Math.min(time, at.time), Infinity);
    const isEarly = ({ at }: Finding) => at.time <= first;
    const [proved, suspects] = [errors.filter(isEarly), this.#findings.filter(isEarly)];
    const restart = suspects.find(({ rule }) => aboutRestarts.includes(rule));
    const isFirst = restart !== undefined && proved.every(({ at }) => at.seq >= restart.at.seq);
    // A hint about something else must not hide what clients were wrongly told.
    const isOnlyClients = proved.length > 0 && proved.every((each) => others.includes(each));
    const own = isOnlyClients ? undefined : firstCause(suspects, new Map());
    const finding = isFirst ? restart : (own ?? proved[0]);
    if (finding === undefined) return [];
    const { at, code, places = [] } = finding;
    const alike = all.filter((each) => each.code === code && each !== finding);
    const cause = {
      ...exportedFinding(finding),
      node: finding.node ?? null,
      seconds: at.time / 1000,
      repeats: repeatsIn([finding, ...alike])[0]?.repeats ?? 0,
      places,
    };
    return [{ test: "Your nodes", cause, seq: at.seq + 1, complaint: "", lastEvents: [] }];
  }
}

const nodeNumbers =
  /\b(?:[Nn]odes? \d{1,3}(?:(?:, | and )\d{1,3}\b(?! of)){0,20}|votes for \d{1,3}(?: and for \d{1,3})?)\b/g;

/** The rules count the nodes from 0, and the program may call them `n1` or `0002`. Puts its ids into a finding. */
function withOwnNames(text: string, nodes: readonly NodeId[]): string {
  return text.replace(nodeNumbers, (found) => {
    const named = found.replace(/\d{1,3}/g, (number) => nodes[Number(number)] ?? number);
    return named.replace(/^nodes? (?=node)/i, "");
  });
}
