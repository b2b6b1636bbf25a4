import type { Millis, NodeId, Term } from "../../../raft/index.ts";
import {
  citeRule,
  exportedFinding,
  uncheckedReasonText,
  unreadMessagesText,
  type BookRuleId,
  type Diagnosis,
  type Finding,
} from "../../../rules/index.ts";
import {
  firstCause,
  formatCauseParts,
  groupRepeatedFindings,
  mapFindingText,
  messageDetectors,
  ObservedChecker,
  withRemark,
  type Call,
  type ClusterAssumption,
  type Coverage,
  type EvidenceGap,
  type NodeLogLookup,
  type NodeNumber,
  type TranslationFact,
  type UntimedFact,
} from "../../message-checks/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { setupName } from "../setup/index.ts";
import { displayNameOfNodeId } from "../wire.ts";
import { evidenceGap, type EvidenceGapReporter } from "./evidence-gaps.ts";
import type { MessageFields } from "./message-fields.ts";
import { ElectionTracker } from "./election-tracker.ts";
import { ReplyVisibilityTracker } from "./reply-tracker.ts";
import { RestartTracker } from "./restart-tracker.ts";
import type { MessageReaderContext, RoutedMessage } from "./routed-message.ts";

type Rules = readonly (BookRuleId | null)[];

/** A node has lost its state in a restart. Checking stops there, so the consequences are not reported. */
const aboutRestarts: Rules = ["terms-never-go-back", "log-survives-restart"];

/** A node that has lost its log at a restart can cause these, although every handler is right. */
const afterLostLog: Rules = ["committed-stays", "log-matching"];

/** Only a leader's next request shows its commit, and a client may have heard of it up to this long before. */
const earlyCommits: Rules = ["only-success-is-counted", "quorum-holds-committed"];
const maxHeartbeatMillis: Millis = 3000;

/** A right node that takes itself for a peer counts itself twice, and obeys its own heartbeats. */
const afterSelfCall: Rules = [
  "leader-elected-by-quorum",
  "election-safety",
  "one-vote-per-term",
  "candidate-votes-for-itself",
  "votes-of-old-term",
  ...earlyCommits,
  ...afterLostLog,
];

/** The rules remember something about each term, so they stop after this many. */
const termLimit = 10_000;

/** The rules wait for at most this many facts until an assumption is decided. */
const maxHeld = 2000;

const backlog = "The nodes sent messages faster than Raft Lab could read them.";

const correct = `under "messages" in ${setupName}`;

/** Gives the rules the facts and what they rest on, and puts the program's names into the findings. */
export class MessageRuleRunner {
  readonly elections: ElectionTracker;
  readonly replies = new ReplyVisibilityTracker();
  readonly restarts = new RestartTracker();
  readonly #run: MessageReaderContext;
  readonly #gaps: EvidenceGapReporter;
  readonly #checker: ObservedChecker;
  readonly #findings: Finding[] = [];
  readonly #terms = new Set<Term>();
  readonly #receivers = new Set<NodeNumber>();
  /** The last message of each node that was not read. It may have asked for a vote. */
  readonly #unreadFrom = new Map<NodeNumber, string>();
  /** The nodes that have restarted, and have not shown that they have kept their log. */
  readonly #restarted = new Map<NodeNumber, "unknown" | "empty">();
  readonly #seen = {
    append: "",
    selfCall: false,
    entryField: false,
    commit: false,
    unread: false,
    loosePair: false,
  };
  /** The text with which each assumption is missing now, by its name. */
  readonly #missing = new Map<string, string | undefined>();
  #at: TraceEvent | undefined;
  /** What the rules will get once an assumption is decided. Undefined while they get everything at once. */
  #held: (() => void)[] | undefined;
  #nodeWithoutTerm: NodeId | undefined;
  #isStopped = false;
  #hasEntries = false;

  constructor(run: MessageReaderContext, gaps: EvidenceGapReporter, logOf: NodeLogLookup) {
    this.elections = new ElectionTracker(run.nodes.length);
    this.#run = run;
    this.#gaps = gaps;
    this.#checker = new ObservedChecker(
      (finding) => this.#report(finding),
      logOf,
      messageDetectors,
    );
  }

  /** The first node that has restarted without its term and its log. */
  get nodeWithoutTerm(): NodeId | undefined {
    return this.#nodeWithoutTerm;
  }

  get coverage(): Coverage {
    return this.#checker.coverage;
  }

  /** What was not read, and what the rules could not check or had nothing to check, as sentences for the user. */
  get sentences(): readonly string[] {
    const { unread, unjudged, exercised } = this.coverage;
    const counts = unread.map(unreadMessagesText);
    const others = unjudged.filter(({ text }) => {
      return text !== backlog && unread.every((each) => each.text !== text);
    });
    const all = [
      ...counts,
      ...this.#gaps.sentences,
      ...others.map(uncheckedReasonText),
      ...this.#idle(exercised),
    ];
    return [...new Set(all)];
  }

  /** Those of `sentences` that say which rules had nothing to check. */
  get idle(): readonly string[] {
    return this.#idle(this.coverage.exercised);
  }

  /** The next facts are shown by this event. */
  showAt(event: TraceEvent): void {
    this.#at = event;
  }

  /** The router leaves out messages from now on, and says so itself. */
  overflow(): void {
    this.state({ kind: "cut", why: { text: backlog } });
  }

  state(fact: TranslationFact): void {
    this.#isStopped ||= fact.kind === "cut";
    if (this.#held === undefined) this.#checker.state(fact);
    else this.#keep(() => this.#checker.state(fact));
  }

  get isHolding(): boolean {
    return this.#held !== undefined;
  }

  /** States a guess that may soon change. The rules would remember misread facts, so they get none for now. */
  hold(guess: TranslationFact): void {
    this.#checker.state(guess);
    this.#held ??= [];
  }

  /** States the assumptions, and then gives the rules the facts that have waited for them. */
  release(assumptions: readonly TranslationFact[] = []): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const assumption of assumptions) this.#checker.state(assumption);
    for (const give of held) give();
  }

  take(happened: UntimedFact, at = this.#at): void {
    if (this.#isStopped || at === undefined) return;
    this.#at = at;
    this.#followRestarts(happened);
    if (this.#gaps.has("lostTerm")) return;
    this.#follow(happened);
    const time = this.#run.now();
    // Most facts are about calls, and a spread takes much longer.
    const fact =
      "call" in happened
        ? { time, kind: happened.kind, call: happened.call }
        : { time, ...happened };
    if (this.#held === undefined) this.#checker.take(fact, at);
    else this.#keep(() => this.#checker.take(fact, at));
  }

  /** `name` is a message whose fields contradict its name. Undefined ends the doubt. */
  doubt(name: string | undefined): void {
    this.#miss(
      "message",
      name &&
        `The name of ${name} and its fields suggest different messages, so no rule can be checked. Declare its kind ${correct}.`,
      name,
    );
  }

  noteSelfCall(): void {
    this.#seen.selfCall = true;
  }

  noteReceiver(node: NodeNumber): void {
    this.#receivers.add(node);
  }

  noteUnread({ from, to: receiver, name }: RoutedMessage): void {
    this.#unreadFrom.set(from, name);
    this.#seen.unread = true;
    this.elections.noteUnread(receiver, name);
    this.#stateFields();
  }

  /** A reply's request or answer was not certain. */
  noteLoosePair(): void {
    this.#seen.loosePair = true;
  }

  noteFields({ method, request }: Call, { numbers, entries }: MessageFields): void {
    if (request.kind === "RequestVote" && !numbers.has("lastLogIndex"))
      this.#gaps.note("noLastEntry", method);
    if (request.kind !== "AppendEntries") return;
    this.#seen.append = method;
    this.#seen.entryField ||= entries !== undefined;
    this.#seen.commit ||= numbers.has("leaderCommit");
    this.#hasEntries ||= request.entries?.length !== 0;
    this.#stateFields();
  }

  /** `isPlain` is true if the logs can be rebuilt entry by entry. */
  end(others: readonly Finding[], isPlain: boolean): readonly Diagnosis[] {
    this.release();
    // No tester fails the run. These findings stand for its verdict, so that the rules look for their cause.
    const hasFailed = this.#findings.some(({ rule }) =>
      [...afterLostLog, "vote-for-up-to-date-log"].includes(rule),
    );
    if (hasFailed && (!isPlain || this.#seen.loosePair)) this.#gaps.note("unsureLogs");
    const complaints = this.elections.isHopeless ? ([{ kind: "noLeader" }] as const) : [];
    this.take({ kind: "testEnded", name: "", hasFailed, text: "", complaints });
    this.#checker.end();
    if (this.replies.areAllEmpty("RequestVote")) this.#gaps.note("unseenVotes");
    if (this.replies.areAllEmpty("AppendEntries")) this.#gaps.note("unseenCopies");
    return this.#diagnoses(others);
  }

  #idle({ requests, leaderships }: Coverage["exercised"]): readonly string[] {
    if (requests === 0) return ["No message of Raft was seen, so no rule could be checked."];
    if (leaderships === 0)
      return ["No leader was seen, so only the rules about votes could be checked."];
    if (this.#hasEntries || this.#missing.get("entries") !== undefined) return [];
    return ["No entry was sent, so the rules about logs and commits had nothing to check."];
  }

  #keep(give: () => void): void {
    if ((this.#held?.push(give) ?? 0) >= maxHeld) this.release();
  }

  #stateFields(): void {
    const { append, entryField, commit, unread } = this.#seen;
    if (append === "") return;
    const mayHideEntries = !entryField || unread || this.#gaps.has("unreadEntries");
    const noEntries = `No entry could be read in ${append}, so the rules about logs and commits cannot be checked. If it carries entries, name their field ${correct}.`;
    const noCommit = `${append} has no field that looks like leaderCommit, so the rules about commits cannot be checked.`;
    this.#miss("entries", !this.#hasEntries && mayHideEntries ? noEntries : undefined, append);
    this.#miss("leaderCommit", this.#hasEntries && !commit ? noCommit : undefined, append);
  }

  /** States that an assumption is missing for this reason, or without a reason that it no longer is. */
  #miss(name: ClusterAssumption["name"], why: string | undefined, about = ""): void {
    if (this.#missing.get(name) === why) return;
    this.#missing.set(name, why);
    const strength = why === undefined ? "confirmed" : "missing";
    const text = why ?? "Later messages have shown what the fields mean.";
    this.state({ kind: "read", assumption: { name, subject: "fields", strength, text, about } });
  }

  /** What a leader may have heard, although no message that we have read shows it. */
  #unseenBy({ from, request: { term } }: Call): readonly EvidenceGap[] {
    const { elections, replies } = this;
    const { nodes } = this.#run;
    const gaps: EvidenceGap[] = [];
    const mayMissVotes = elections.hasAsked(from, term) && replies.mayMiss("RequestVote", from);
    if (mayMissVotes) gaps.push(evidenceGap("unseenVotes"));
    if (replies.mayMiss("AppendEntries", from)) gaps.push(evidenceGap("unseenCopies"));
    const stranger = nodes.find((_, each) => each !== from && !this.#receivers.has(each));
    if (stranger !== undefined) gaps.push(evidenceGap("unknownMembers", stranger));
    const unread = elections.unreadBy(from);
    if (unread !== undefined) gaps.push(evidenceGap("unreadVotes", unread));
    const request = elections.hasAsked(from, term) ? undefined : this.#unreadFrom.get(from);
    if (request !== undefined) gaps.push(evidenceGap("unreadCandidacy", request));
    if (term === elections.givenTerm) gaps.push(evidenceGap("givenLeader", nodes[from]));
    return gaps;
  }

  /** A program that saves nothing breaks no rule by that, so the rules must not get the request that shows it. */
  #followRestarts(happened: UntimedFact): void {
    const { restarts } = this;
    if (happened.kind === "crashed") restarts.crash(happened.node);
    if (happened.kind === "appeared") restarts.appear(happened.node);
    if (happened.kind === "answered") restarts.onReply(happened.call);
    if (happened.kind !== "called") return;
    const kept = restarts.send(happened.call);
    if (kept === "term") happened.call.hasKeptTerm = true;
    if (kept !== "nothing") return;
    this.#nodeWithoutTerm ??= this.#run.nodes[happened.call.from];
    this.#gaps.cut("lostTerm", this.#run.nodes[happened.call.from]);
  }

  /** The rules stop before this message, so they would not report it. */
  suspectSecondLeader(node: NodeNumber, term: Term, name: string): void {
    if (this.#at === undefined) return;
    const sender = displayNameOfNodeId(this.#run.nodes[node] ?? "");
    const text = `${sender} sends ${name} in term ${term}, which has another leader, and it has never asked for votes`;
    const cited = citeRule("observed", "election-safety");
    this.#run.found({ ...cited, certainty: "likely", text, at: this.#at, because: [] });
  }

  #follow(happened: UntimedFact): void {
    if (happened.kind === "crashed") this.#restarted.set(happened.node, "unknown");
    if (!("call" in happened)) return;
    const { to, request, reply, returned } = happened.call;
    if (happened.kind === "called") {
      if (this.#terms.add(request.term).size > termLimit) this.#gaps.cut("manyTerms");
      this.elections.send(happened.call);
      if (request.kind === "AppendEntries") happened.call.unseen = this.#unseenBy(happened.call);
    }
    if (happened.kind === "returned" && returned?.isOk === true)
      this.elections.onReply(happened.call);
    const isAccepted = happened.kind === "answered" && reply?.isGranted === true;
    if (isAccepted && request.kind === "AppendEntries" && request.entries?.length !== 0) {
      if (this.#restarted.get(to) !== "unknown") return;
      if ((request.prevLogIndex ?? 0) > 0) this.#restarted.delete(to);
      else this.#restarted.set(to, "empty");
    }
  }

  #report(found: Finding): void {
    if (this.#gaps.has("forgetful")) return;
    const { nodes } = this.#run;
    let finding: Finding = mapFindingText(found, (text) => withOwnNames(text, nodes));
    const restarted = [...this.#restarted].find(
      ([node, log]) => log === "empty" || node === found.node,
    );
    if (restarted !== undefined && afterLostLog.includes(found.rule)) {
      const remark = `Before that, ${displayNameOfNodeId(nodes[restarted[0]] ?? "")} has restarted, perhaps without its log: that would explain it`;
      finding = { ...withRemark(finding, remark), certainty: "likely" };
    }
    if (this.#seen.selfCall && afterSelfCall.includes(found.rule)) {
      const remark = "A node sends requests to itself: that may explain it";
      finding = { ...withRemark(finding, remark), certainty: "likely" };
    }
    if (aboutRestarts.includes(found.rule)) this.#gaps.cut("forgetful", nodes[found.node ?? 0]);
    this.#findings.push(finding);
    this.#run.found(finding);
  }

  #diagnoses(others: readonly Finding[]): readonly Diagnosis[] {
    const all = [...this.#findings, ...others];
    const errors = all.filter(({ certainty }) => certainty === "proved");
    // What comes after the first error cannot have caused it.
    const first = errors.reduce((time, { at }) => Math.min(time, at.time), Infinity);
    const isReportedFirst = others.some((each) => errors.includes(each) && each.at.time === first);
    const isEarly = ({ at, rule }: Finding) => {
      return (
        at.time <= first + (isReportedFirst && earlyCommits.includes(rule) ? maxHeartbeatMillis : 0)
      );
    };
    const [proved, suspects] = [errors.filter(isEarly), this.#findings.filter(isEarly)];
    const restart = suspects.find(({ rule }) => aboutRestarts.includes(rule));
    const isFirst = restart !== undefined && proved.every(({ at }) => at.seq >= restart.at.seq);
    // A hint about something else must not hide what clients were wrongly told.
    const isOnlyClients = proved.length > 0 && proved.every((each) => others.includes(each));
    const own = isOnlyClients ? undefined : firstCause(suspects, new Map());
    // A lost entry that leads back to a vote says more than a hint does.
    const traced = proved.find(({ rule, clues }) => rule === "committed-stays" && clues?.length);
    const best = own?.certainty === "proved" ? own : (traced ?? own);
    const finding = isFirst ? restart : (best ?? proved[0]);
    if (finding === undefined) return [];
    const { at, code, places = [] } = finding;
    const alike = all.filter((each) => each.code === code && each !== finding);
    const cause = {
      ...exportedFinding(finding),
      ...formatCauseParts(finding.parts ?? { fact: finding.text }),
      node: finding.node ?? null,
      seconds: at.time / 1000,
      repeats: groupRepeatedFindings([finding, ...alike])[0]?.repeats ?? 0,
      places,
    };
    return [{ test: "Your nodes", cause, seq: at.seq + 1, complaint: "", lastEvents: [] }];
  }
}

const nodeNumbers = /\b[Nn]odes? \d{1,3}(?:(?:, | and )\d{1,3}\b(?! of)){0,20}\b/g;

/** The rules count the nodes from 0, and the program may call them `n1` or `0002`. Puts its ids into a finding. */
function withOwnNames(text: string, nodes: readonly NodeId[]): string {
  return text.replace(nodeNumbers, (found) => {
    const named = found.replace(/\d{1,3}/g, (number) => nodes[Number(number)] ?? number);
    return named.replace(/^nodes? (?=node|replica|server|peer)/i, "");
  });
}
