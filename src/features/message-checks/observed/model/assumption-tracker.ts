import {
  classifyFinding,
  type FindingDecision,
  type UncheckedReason,
} from "../../../../rules/index.ts";
import { callInFact, callWithUnreadEntriesIn, isHeartbeat } from "./calls.ts";
import type { Call, ClusterFact } from "./facts.ts";
import type { DetectorNeeds } from "./detector-needs.ts";
import type { ObservedCluster } from "./observed-cluster.ts";
import type {
  AssumptionName,
  ClusterAssumption,
  Coverage,
  EvidenceGap,
  TranslationFact,
  UnreadMessage,
} from "./assumptions.ts";

/** A program may put a key or an id into each name. Further names are counted together. */
const maxNames = 8;

const otherNames = { name: "…", text: "Messages with further names were not read." };

/** What the findings can rest on: the assumptions about a program, and the gaps in the running test. */
export class AssumptionTracker {
  readonly #assumptions = new Map<string, ClusterAssumption>();
  /** The rules have taken wrong facts in this test, and remember them until it ends. */
  readonly #revised = new Map<AssumptionName, UncheckedReason>();
  /** The first gap of each kind in this test. */
  readonly #gaps = new Map<string, EvidenceGap>();
  readonly #unread = new Map<string, Coverage["unread"][number]>();
  #cut: UncheckedReason | undefined;

  get guesses(): readonly ClusterAssumption[] {
    return [...this.#assumptions.values()].filter(({ strength }) => strength === "guessed");
  }

  /** The unread messages of this test. */
  get unread(): Coverage["unread"] {
    return [...this.#unread.values()];
  }

  /** Why the rules have not got the facts to the end, if they have not. */
  get cut(): UncheckedReason | undefined {
    return this.#cut;
  }

  beginTest(): void {
    this.#revised.clear();
    this.#gaps.clear();
    this.#unread.clear();
  }

  state(fact: TranslationFact): void {
    if (fact.kind === "read") this.#read(fact.assumption, fact.isRevised === true);
    else if (fact.kind === "cut") this.#cut ??= fact.why;
    else if (fact.kind === "leftOut") this.#note(fact.gap);
    else this.#skip(fact.message);
  }

  /** Notes the values that a fact lacks, whether or not its source has said why. */
  take(fact: ClusterFact, cluster: ObservedCluster): void {
    const gap =
      unreadEntriesIn(fact) ??
      unreadVoteIn(fact) ??
      unplacedSnapshotIn(fact) ??
      hiddenEntriesIn(fact) ??
      hiddenVoteIn(fact) ??
      unplacedLogIn(fact, cluster);
    if (gap !== undefined) this.#note(gap);
  }

  /** What was not read so far, and could excuse the node that seems to break the rule with this call. */
  excuses({ all }: DetectorNeeds, call: Call | null): readonly UncheckedReason[] {
    const gaps = [...(call?.unseen ?? []), ...this.#gaps.values()].filter(({ mayBe }) => {
      return mayBe.some((subject) => all.includes(subject));
    });
    return this.#cut !== undefined && all.length > 0 ? [...gaps, this.#cut] : gaps;
  }

  /** A gap that has kept values from the rule. The rule has checked the rest. */
  leftOut({ assumptions }: DetectorNeeds): UncheckedReason | undefined {
    return [...this.#gaps.values()].find((gap) => {
      return gap.assumptions?.some((name) => assumptions.includes(name));
    });
  }

  decision(
    { assumptions: names }: DetectorNeeds,
    excuses: readonly UncheckedReason[],
  ): FindingDecision {
    const assumptions = [...this.#assumptions.values()].filter(({ name }) => names.includes(name));
    const revised = names.flatMap((name) => this.#revised.get(name) ?? []);
    return classifyFinding(assumptions, [...revised, ...excuses]);
  }

  #read(assumption: ClusterAssumption, isRevised: boolean): void {
    this.#assumptions.set(`${assumption.name} ${assumption.subject ?? ""}`, assumption);
    if (!isRevised) return;
    const text = `Raft Lab changed how it interprets the messages during a test. ${assumption.text}`;
    this.#revised.set(assumption.name, { ...assumption, text });
  }

  #note(gap: EvidenceGap): void {
    const key = `${gap.mayBe.join()} ${gap.assumptions?.join()}`;
    if (!this.#gaps.has(key)) this.#gaps.set(key, gap);
  }

  #skip(message: UnreadMessage): void {
    this.#note(message);
    const isListed = this.#unread.size < maxNames || this.#unread.has(message.text);
    const { name, text } = isListed ? message : otherNames;
    const { example, advice } = message;
    const before = this.#unread.get(text) ?? { name, text, example, ...(advice && { advice }) };
    this.#unread.set(text, { ...before, count: (this.#unread.get(text)?.count ?? 0) + 1 });
  }
}

function hasUnreadReply({ reply }: Call): boolean {
  return reply?.isGranted === undefined && reply?.mayGrant === undefined;
}

function unreadEntriesIn(fact: ClusterFact): EvidenceGap | undefined {
  const call = callWithUnreadEntriesIn(fact);
  if (call === undefined) return undefined;
  const text = `The field ${call.request.unreadField} of ${call.method} may carry entries, and Raft Lab cannot read them there.`;
  return { text, about: call.method, mayBe: ["carriedEntries"] };
}

/** A node has taken a snapshot, and we cannot tell which entries it holds now. */
function unplacedSnapshotIn(fact: ClusterFact): EvidenceGap | undefined {
  const call = callInFact(fact, "answered", "InstallSnapshot");
  if (call === undefined || call.request.lastIncludedIndex !== undefined) return undefined;
  const text = `Raft Lab could not tell at which index some snapshots of ${call.method} end.`;
  return { text, about: call.method, mayBe: ["successes"], assumptions: ["lastIncluded"] };
}

function unreadVoteIn(fact: ClusterFact): EvidenceGap | undefined {
  const call = callInFact(fact, "returned", "RequestVote");
  if (call?.returned?.isOk !== true || !hasUnreadReply(call)) return undefined;
  const text = `Raft Lab could not read whether some replies to ${call.method} grant the vote.`;
  return { text, about: call.method, mayBe: ["votes"], assumptions: ["voteGranted"] };
}

/** A node may have accepted entries, and we cannot tell which ones. */
function hiddenEntriesIn(fact: ClusterFact): EvidenceGap | undefined {
  const call = callInFact(fact, "answered", "AppendEntries");
  if (call === undefined || isHeartbeat(call)) return undefined;
  if (hasUnreadReply(call)) {
    const text = `Raft Lab could not read whether some replies to ${call.method} accept the entries.`;
    return { text, about: call.method, mayBe: ["successes"], assumptions: ["success"] };
  }
  if (call.reply?.isGranted === false || call.request.prevLogIndex !== undefined) return undefined;
  const text = `Raft Lab could not tell at which index some entries of ${call.method} belong.`;
  return { text, about: call.method, mayBe: ["successes"], assumptions: ["entries"] };
}

/** The term and the vote are two numbers, unless the vote is saved in a form that we do not know. */
function hiddenVoteIn(fact: ClusterFact): EvidenceGap | undefined {
  if (fact.kind !== "saved" || fact.state.numbers.length >= 2) return undefined;
  const text =
    "Some saved states are empty or have fewer than two numbers, so Raft Lab finds no vote in them.";
  return { text, mayBe: ["savedVote"] };
}

/** A node accepts entries, and we cannot tell which ones it has saved. */
function unplacedLogIn(fact: ClusterFact, cluster: ObservedCluster): EvidenceGap | undefined {
  const call = callInFact(fact, "answered", "AppendEntries");
  if (call?.reply?.isGranted !== true || isHeartbeat(call)) return undefined;
  const state = cluster.savedBy(call.to);
  if (state === undefined || state.placed !== undefined) return undefined;
  const text =
    "In some saved states, Raft Lab has found no log, or cannot tell at which index it begins.";
  return { text, mayBe: [], assumptions: ["savedLog"] };
}
