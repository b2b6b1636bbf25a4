import type { EvidenceGap, TranslationFact, MethodCorrection } from "../../message-checks/index.ts";
import { setupName } from "../setup/index.ts";
import { displayNameOfNodeId } from "../wire.ts";

const correct = `under "messages" in ${setupName}`;
const aboutLogs = "so the rules about logs and commits cannot be checked";

// Each sentence gets the name of a message or a node.

/** We no longer know where entries belong. */
const lostEntries = {
  unplacedEntries: (name: string) =>
    `${name} carries entries, but no field shows where they belong, ${aboutLogs}. If a field has the index of the entry before them, name it as prevLogIndex ${correct}. The index of the first entry that is sent does not fit.`,
  unsureIndex: (name: string) =>
    `The field that is read as prevLogIndex in ${name} may be the index of the first entry that is sent, ${aboutLogs}.`,
  termlessEntries: (name: string) =>
    `The entries in ${name} do not show their terms, ${aboutLogs}. If they have terms, name the field ${correct}.`,
  movedEntries: (name: string) =>
    `A leader seems to send one entry at two indexes in ${name}. Its prevLogIndex is wrong, or does not mean what it means in the paper, ${aboutLogs}.`,
  lowIndex: (name: string) =>
    `A leader sends ${name} with a prevLogIndex before the beginning of the log, ${aboutLogs}. Its nextIndex may have gone too low.`,
  longLog: () => "A log has more than 100,000 entries. Later entries and commits were not checked.",
};

/** No later message is checked. */
const cuts = {
  manyTerms: () => "The nodes have used more than 10,000 terms. Later messages were not checked.",
  unelected: (name: string) =>
    `A node that has never asked for votes sends ${name} in another leader's term. Raft Lab has probably misread a message, so later messages were not checked. Check the guesses, and correct them ${correct}.`,
  lostTerm: (node: string) =>
    `${displayNameOfNodeId(node)} has restarted without its term. Many courses do not ask you to save it. Raft guarantees nothing after such a restart, so later messages and replies were not checked.`,
  forgetful: (node: string) =>
    `At a restart, ${displayNameOfNodeId(node)} has forgotten its state. Raft guarantees nothing after that, so later messages were not checked.`,
};

const guessedResponse = (name: string) =>
  `${name} has no field that says yes or no. It is shown as a yes, but no rule blames a node for it. Name the field, or say "answer": true, ${correct}.`;

/** The facts lack something, and the rules check the rest. */
const leftOut = {
  oldLogs: {
    sentence: () =>
      "Some entries have a term in which no node was seen to lead. They may be entries from an earlier run, or a node may append without leading. They are shown only if they were sent, and their commits were not checked.",
    mayBe: [],
    assumptions: ["leaderCommit"],
  },
  commitAhead: {
    sentence: (name: string) =>
      `The commit index in ${name} seems to be one more than a majority holds. It is read as a count of entries. If it is an index, the leader commits too early.`,
    mayBe: [],
    assumptions: ["leaderCommit"],
  },
  unreadEntries: {
    sentence: (name: string) =>
      `${name} may carry entries that were not read, so the rules about who holds an entry cannot be checked.`,
    mayBe: ["entries"],
  },
  undecoded: {
    sentence: (name: string) =>
      `Some requests ${name} could not be read, so the rules about majorities cannot be checked.`,
    mayBe: ["votes", "entries"],
  },
  relayed: {
    sentence: (name: string) =>
      `Nodes pass on ${name} for another node. These copies are not shown and not checked, and replies may be for them.`,
    mayBe: ["otherMessage"],
  },
  unsureLogs: {
    sentence: () =>
      "The logs could not be rebuilt entry by entry, so they were not compared with what the nodes say.",
    mayBe: ["otherMessage"],
  },
  unseenVotes: {
    sentence: () =>
      "Replies to vote requests were not seen, so a leader's majority could not be checked. They may bypass Raft Lab, such as to an address in the request.",
    mayBe: ["votes"],
  },
  unseenCopies: {
    sentence: () =>
      "Replies to appends were not seen, so the rules about who holds an entry could not be checked. They may bypass Raft Lab, such as to an address in the request.",
    mayBe: ["successes"],
  },
  unreadVotes: {
    sentence: (name: string) =>
      `A candidate received ${name}, which may be a vote that was not read, so its majority was not checked.`,
    mayBe: ["votes"],
  },
  unreadCandidacy: {
    sentence: (name: string) =>
      `A leader has sent ${name}, which may be a request for votes that was not read, so its majority was not checked.`,
    mayBe: ["votes"],
  },
  givenLeader: {
    sentence: (node: string) =>
      `${displayNameOfNodeId(node)} has led before any node asked for votes. The program may begin with a given leader, so its majority was not checked.`,
    mayBe: ["votes"],
  },
  unknownMembers: {
    sentence: (node: string) =>
      `Majorities were not checked while no node had sent anything to ${displayNameOfNodeId(node)}, because the program might have counted fewer nodes than were started.`,
    mayBe: ["votes", "successes"],
  },
  guessedVote: { sentence: guessedResponse, mayBe: [], assumptions: ["voteGranted"] },
  guessedSuccess: { sentence: guessedResponse, mayBe: [], assumptions: ["success"] },
  noLastEntry: {
    sentence: (name: string) =>
      `${name} names no last entry, so votes were compared only with the entries that the candidate received. If it names one, say where ${correct}.`,
    mayBe: [],
    assumptions: ["lastLog"],
  },
} satisfies Record<string, Omit<EvidenceGap, "text"> & { sentence(name: string): string }>;

export type UnreadableEntriesReason = keyof typeof lostEntries;
type Gap = UnreadableEntriesReason | keyof typeof cuts | keyof typeof leftOut;

/** So many names are told for one kind of gap. */
const maxNames = 3;

/** Tells the rules and the user what the reader could not make out. */
export class EvidenceGapReporter {
  readonly #state: (fact: TranslationFact) => void;
  readonly #texts = new Map<Gap, Set<string>>();

  constructor(state: (fact: TranslationFact) => void) {
    this.#state = state;
  }

  get sentences(): readonly string[] {
    return [...this.#texts.values()].flatMap((texts) => [...texts]);
  }

  has(gap: Gap): boolean {
    return this.#texts.has(gap);
  }

  loseEntries(why: UnreadableEntriesReason, name: string): void {
    const text = lostEntries[why](name);
    this.#report(why, text, {
      kind: "read",
      assumption: { name: "entries", strength: "missing", text, about: name },
    });
  }

  /** `first` is the index that the program seems to give to its first entry. */
  countFrom(first: number, strength: "guessed" | "confirmed"): void {
    const text = `The first entry of a log has the index ${first}.`;
    const advice = first === 0 && {
      advice: `Confirm or correct it in ${setupName}: "firstIndex": 0.`,
    };
    const assumption = { name: "entries", subject: "counting", strength, text, ...advice } as const;
    this.#state({ kind: "read", assumption });
  }

  cut(why: keyof typeof cuts, name = ""): void {
    const text = cuts[why](name);
    const isAtRestart = why === "lostTerm" || why === "forgetful";
    this.#report(why, text, {
      kind: "cut",
      why: isAtRestart ? { text, since: "restart" } : { text, about: name },
    });
  }

  note(why: keyof typeof leftOut, name = ""): void {
    const gap = evidenceGap(why, name);
    this.#report(why, gap.text, { kind: "leftOut", gap });
  }

  #report(gap: Gap, text: string, fact: TranslationFact): void {
    const texts = this.#texts.get(gap) ?? new Set();
    if (texts.size >= maxNames || texts.has(text)) return;
    this.#texts.set(gap, texts.add(text));
    this.#state(fact);
  }
}

export function evidenceGap(why: keyof typeof leftOut, name = ""): EvidenceGap {
  const { sentence, ...gap } = leftOut[why];
  return { ...gap, text: sentence(name), about: name };
}

/** The sentence that tells the user how to make a guess about a message certain, or to correct it. */
export function formatCorrectionAdvice(name: string, correction: MethodCorrection): string {
  return `Confirm or correct it in ${setupName}: "messages": ${JSON.stringify({ [name]: correction })}.`;
}
