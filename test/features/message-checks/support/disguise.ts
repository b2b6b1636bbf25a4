/**
 * Writes the messages and states of a Raft as another student might have, by a seed. What the nodes do stays the
 * same. It takes plain values with the paper's names and gives plain values, so it serves for any encoding.
 */
import { createHash } from "node:crypto";
import { getOrInsert } from "../../../../src/platform/index.ts";
import type { FieldValue } from "../../../../src/features/message-checks/translation/index.ts";

export type Body = { readonly [name: string]: FieldValue };
export type PaperMethod = "RequestVote" | "AppendEntries" | "InstallSnapshot";

/** A call that the disguise sends in place of the original, or in addition to it. */
export interface DisguisedCall {
  readonly method: string;
  readonly request: Body;
  /** True for a trial election, which is sent before the call that stands for the original. */
  readonly isTrial?: boolean;
  /** Gets the original reply. */
  reply(original: Body): Body;
}

export interface PaperEntry {
  readonly Term: number;
  readonly Command: FieldValue;
}

/** The first entry of `log` is a placeholder at the index `start`. */
export interface PaperState {
  readonly term: number;
  readonly vote: number;
  readonly log: readonly PaperEntry[];
  readonly start: number;
}

/** The ways to differ from the paper, each with how many of 100 disguises have it. */
const variants = {
  names: { paper: 35, plausible: 35, odd: 22, meaningless: 8 },
  flag: {
    yes: 50,
    refusal: 20,
    refusalOrTerm: 10,
    invertedUnderItsName: 5,
    status: 8,
    twoFlags: 7,
  },
  count: { paper: 55, from0: 20, from0WithCounts: 7, lastIsLength: 10, prevIsNext: 8 },
  emptyTerm: { zero: 70, minus1: 30 },
  entryIndex: { none: 50, carried: 50 },
  repeat: { never: 75, always: 13, withEntries: 12 },
  entries: { list: 91, bytes: 3, text: 3, alsoInSnapshot: 3 },
  body: { plain: 55, header: 9, wrapped: 9, places: 7, untyped: 7, tagged: 5, parts: 6, bytes: 2 },
  extra: { none: 70, ping: 10, forward: 10, notice: 10 },
  heartbeat: { none: 60, moved: 13, bare: 17, minus1: 10 },
  trial: { none: 70, method: 18, flag: 12 },
  damage: { none: 95, some: 5 },
  savedLog: { list: 70, noPlaceholder: 15, map: 10, columns: 3, bytes: 2 },
  savedVote: { number: 75, plus1: 15, text: 5, withFlag: 5 },
  savedShape: { values: 50, struct: 25, moreNumbers: 25 },
} as const;

export type Variants = { readonly [W in keyof typeof variants]: keyof (typeof variants)[W] };

/** For each name: plausible ones, and after the bar odd ones. */
const otherNames: Readonly<Record<string, string>> = {
  RequestVote: "HandleRequestVote AskForVote Vote | Campaign Elect Canvass",
  AppendEntries: "HandleAppendEntries AppendEntry Append | Replicate Sync Push",
  InstallSnapshot: "HandleInstallSnapshot SendSnapshot Snap | CatchUp Restore",
  PreVote: "RequestPreVote PreRequestVote | StrawVote Poll Sound",
  Heartbeat: "HeartBeat HandleHeartbeat | Pulse KeepAlive",
  Term: "CurrentTerm CurTerm MyTerm | Epoch Round Era",
  CandidateId: "Candidate From Id | Who Me",
  LeaderId: "Leader From Id | Boss Me",
  LastLogIndex: "LastIndex LastLogIdx Last_log_index | TipIndex LogLength",
  LastLogTerm: "LastTerm Last_log_term | TipTerm LogTerm",
  PrevLogIndex: "PreLogIndex PrevIndex PrevLogIdx | BaseIndex IndexBefore After",
  PrevLogTerm: "PreLogTerm PrevTerm Prev_log_term | BaseTerm TermBefore AfterTerm",
  Entries: "Logs LogEntries Log | Batch Suffix Items",
  LeaderCommit: "CommitIndex LeaderCommitIndex Commit | Committed SafeToCommit Stable",
  LastIncludedIndex: "SnapshotIndex LastIndex LastIncludeIndex | CutIndex UpTo",
  LastIncludedTerm: "SnapshotTerm LastTerm LastIncludeTerm | CutTerm UpToTerm",
  Data: "Snapshot State | Blob",
  VoteGranted: "Granted Voted Ok | Yes Support Ballot",
  Success: "Ok Succeeded Accepted | Fine Matched Flag",
  Rejected: "Refused Denied Failed | TooLate Nope Behind",
  NextIndex: "ConflictIndex XIndex | Hint RetryFrom",
  Trial: "IsPreVote Pre | DryRun Tentative",
  Command: "Cmd Data Op | Payload Thing",
  EntryTerm: "TermReceived LogTerm | Epoch Born",
  Index: "Idx LogIndex | Position Slot",
};

export class Disguise {
  readonly variants: Variants;
  readonly #seed: number;
  readonly #drawn = new Map<string, number>();
  /** For each struct: its own names in their order, each with the paper's name. */
  readonly #structs = new Map<string, ReadonlyMap<string, string>>();

  /** `fixed` sets some ways, and leaves the others as in the paper. */
  constructor(seed: number, fixed?: Partial<Variants>) {
    this.#seed = seed;
    const variant = <Variant extends string>(
      name: string,
      shares: Readonly<Record<Variant, number>>,
    ): Variant => {
      let rest = fixed === undefined ? this.happens(name) * 100 : 0;
      for (const each in shares) if ((rest -= shares[each]) < 0) return each;
      throw new Error(`the shares of ${name} are less than 100`);
    };
    this.variants = {
      names: variant("names", variants.names),
      flag: variant("flag", variants.flag),
      count: variant("count", variants.count),
      emptyTerm: variant("emptyTerm", variants.emptyTerm),
      entryIndex: variant("entryIndex", variants.entryIndex),
      repeat: variant("repeat", variants.repeat),
      entries: variant("entries", variants.entries),
      body: variant("body", variants.body),
      extra: variant("extra", variants.extra),
      heartbeat: variant("heartbeat", variants.heartbeat),
      trial: variant("trial", variants.trial),
      damage: variant("damage", variants.damage),
      savedLog: variant("savedLog", variants.savedLog),
      savedVote: variant("savedVote", variants.savedVote),
      savedShape: variant("savedShape", variants.savedShape),
      ...fixed,
    };
  }

  /** The ways in which it differs from the paper. */
  toString(): string {
    const standard = new Map(Object.entries(new Disguise(0, {}).variants));
    const own = Object.entries(this.variants).filter(
      ([name, variant]) => standard.get(name) !== variant,
    );
    return `disguise ${this.#seed} (${own.map((each) => each.join(": ")).join(", ")})`;
  }

  /** A number from 0 to 1. The same question always gets the same number. */
  happens(question: string): number {
    const known = this.#drawn.get(question);
    if (known !== undefined) return known;
    const bytes = createHash("sha256").update(`${this.#seed} ${question}`).digest();
    const drawn = bytes.readUInt32LE() / 2 ** 32;
    this.#drawn.set(question, drawn);
    return drawn;
  }

  /**
   * The calls for one call of the paper, in their order. `previous` is the sender's entry at prevLogIndex. A call
   * in `back` goes from the receiver to the sender, once the receiver has replied.
   */
  calls(method: PaperMethod, args: Body, previous: PaperEntry) {
    if (method === "AppendEntries") return this.#append(args, previous);
    if (method === "RequestVote") return { forth: this.#vote(args), back: [] };
    const LastIncludedIndex = Number(args["LastIncludedIndex"]) + this.#shift;
    const next = { Term: Number(args["Term"]), Command: 7 };
    const tail = this.variants.entries === "alsoInSnapshot" && {
      Entries: [this.#entry(next, Number(args["LastIncludedIndex"]) + 1)],
    };
    const call = this.#call(method, { ...args, LastIncludedIndex, ...tail }, (reply) => reply);
    const back =
      this.variants.extra === "notice" ? [extraCall("SnapshotDone", args, { From: 1 })] : [];
    return { forth: [call], back };
  }

  saved({ term, vote, log, start }: PaperState): readonly FieldValue[] {
    const { savedLog, savedVote, savedShape } = this.variants;
    const skipped = savedLog === "noPlaceholder" || this.#shift !== 0 ? 1 : 0;
    const kept = log.slice(skipped);
    const entries = kept.map((entry, at) => this.#entry(entry, start + skipped + at));
    const logs = {
      list: { Log: entries },
      noPlaceholder: { Log: entries },
      map: { Log: Object.fromEntries(entries.map((entry, at) => [start + at, entry])) },
      columns: { Terms: kept.map(({ Term }) => Term), Commands: kept.map((each) => each.Command) },
      bytes: { Log: `${10 * kept.length} bytes` },
    };
    const votes = {
      number: { Vote: vote },
      plus1: { Vote: vote + 1 },
      text: { Vote: vote < 0 ? "" : `node-${vote}` },
      withFlag: { HasVoted: vote >= 0, Vote: Math.max(vote, 0) },
    };
    const more = { Length: kept.length, StartTerm: log[0]?.Term ?? 0, Version: 1 };
    const state = this.#shuffled("state", {
      Term: term,
      ...votes[savedVote],
      ...logs[savedLog],
      Start: start + this.#shift,
      ...(savedShape === "moreNumbers" && more),
    });
    return savedShape === "struct" ? [state] : Object.values(state);
  }

  get #shift(): number {
    return this.variants.count.startsWith("from0") ? -1 : 0;
  }

  #termAt(index: number, term: FieldValue | undefined): number {
    return index === 0 && this.variants.emptyTerm === "minus1" ? -1 : Number(term);
  }

  #vote(args: Body): readonly DisguisedCall[] {
    const { count, trial } = this.variants;
    const [term, last] = [Number(args["Term"]), Number(args["LastLogIndex"])];
    const isLength = count === "lastIsLength" || count === "from0WithCounts";
    const own = {
      ...args,
      LastLogIndex: last + this.#shift + (isLength ? 1 : 0),
      LastLogTerm: this.#termAt(last, args["LastLogTerm"]),
    };
    const flagged = (Trial: boolean) => (trial === "flag" ? { ...own, Trial } : own);
    const real = this.#call("RequestVote", flagged(false), (reply) => {
      return this.#reply("VoteGranted", reply, term);
    });
    if (trial === "none") return [real];
    // A trial binds nobody, so a node may say yes to several candidates.
    const name = trial === "flag" ? "RequestVote" : "PreVote";
    const tried = this.#call(name, flagged(true), (reply) => {
      const isLate = Number(reply["Term"]) > term;
      const Term = isLate ? Number(reply["Term"]) : term - Math.round(this.happens("trial term"));
      return this.#reply("VoteGranted", { Term, VoteGranted: !isLate }, term);
    });
    return [{ ...tried, isTrial: true }, real];
  }

  #append(args: Body, previous: PaperEntry) {
    const { count, repeat, heartbeat, extra } = this.variants;
    const [Term, prev] = [Number(args["Term"]), Number(args["PrevLogIndex"])];
    const sent: readonly PaperEntry[] = Array.isArray(args["Entries"]) ? args["Entries"] : [];
    const repeats = repeat === "always" || (repeat === "withEntries" && sent.length > 0);
    const first = repeats && prev + this.#shift >= 0 ? [this.#entry(previous, prev)] : [];
    const head = { Term, LeaderId: Number(args["LeaderId"]) };
    const position = {
      ...head,
      PrevLogIndex: prev + this.#shift + (count === "prevIsNext" ? 1 : 0),
      PrevLogTerm: this.#termAt(prev, args["PrevLogTerm"]),
      LeaderCommit: Number(args["LeaderCommit"]) + (count === "from0" ? -1 : 0),
    };
    const list = [...first, ...sent.map((entry, at) => this.#entry(entry, prev + 1 + at))];
    const Entries = this.#encoded(list);
    const answer = (reply: Body) => this.#reply("Success", reply, Term);
    const heartbeatReply = (reply: Body) => {
      return answer({ Term: Number(reply["Term"]), Success: Number(reply["Term"]) <= Term });
    };
    const forth = [
      heartbeat === "moved" && sent.length === 0
        ? this.#call("Heartbeat", position, answer)
        : this.#call("AppendEntries", { ...position, Entries }, answer),
    ];
    if (heartbeat === "bare") forth.push(this.#call("Heartbeat", head, heartbeatReply));
    if (heartbeat === "minus1" && this.#shift === 0) {
      const unset = { ...head, PrevLogIndex: -1, PrevLogTerm: -1, LeaderCommit: 0, Entries: [] };
      forth.push(this.#call("AppendEntries", unset, heartbeatReply));
    }
    const isRare = sent.length > 0 && prev % 3 === 0;
    if (extra === "notice" && isRare) forth.push(extraCall("AnnounceVote", args, { For: 1 }));
    const backs = {
      none: [],
      notice: [],
      ping: [extraCall("Ping", args, { From: 1 })],
      forward: [
        extraCall(this.#pick("forward", ["Forward", "AppendCommand"]), args, { Command: 7 }),
      ],
    };
    return { forth, back: isRare ? backs[extra] : [] };
  }

  #encoded(entries: readonly Body[]): FieldValue {
    if (this.variants.entries === "bytes") return `${10 * entries.length} bytes`;
    return this.variants.entries === "text" ? JSON.stringify(entries) : entries;
  }

  #entry({ Term, Command }: PaperEntry, index: number): Body {
    const indexField = this.variants.entryIndex === "carried" && { Index: index + this.#shift };
    const entry = { EntryTerm: this.#termAt(index, Term), Command, ...indexField };
    return this.#renamed("entry", entry);
  }

  #reply(name: "Success" | "VoteGranted", reply: Body, term: number): Body {
    const { [name]: said, ...rest } = reply;
    const [isYes, isLate] = [said === true, Number(reply["Term"]) > term];
    const flags = {
      yes: { [name]: isYes },
      refusal: { Rejected: !isYes },
      refusalOrTerm: { Rejected: !isYes && !isLate },
      invertedUnderItsName: { [name]: !isYes },
      status: { Status: isYes ? "OK" : "ErrRefused" },
      twoFlags: { Stale: !isYes && isLate, Mismatch: !isYes && !isLate },
    };
    return { ...rest, ...flags[this.variants.flag] };
  }

  #call(method: string, request: Body, answer: (reply: Body) => Body): DisguisedCall {
    const { body } = this.variants;
    const name = this.#nameOf("method", method);
    return {
      method: body === "tagged" || body === "parts" ? "Handle" : name,
      request: this.#packed(method, request, name),
      reply: (original) => this.#packed(`${method}Reply`, answer(original)),
    };
  }

  #packed(struct: string, fields: Body, method?: string): Body {
    const part = (isIn: (name: string) => boolean): Body => {
      const own = Object.entries(fields).filter(([name]) => isIn(name));
      return this.#renamed(struct, Object.fromEntries(own));
    };
    const whole = this.#renamed(struct, fields);
    switch (this.variants.body) {
      case "header": {
        const rest = part((name) => !isOfHeader(name));
        return { Header: part(isOfHeader), ...rest };
      }
      case "wrapped":
        return { [this.#pick("wrapper", ["Args", "Body", "Payload"])]: whole };
      case "places": {
        const stem = ["PrevLog", "LastLog", "LastIncluded"].find((each) => `${each}Term` in fields);
        if (stem === undefined) return whole;
        const [Index, Term] = [Number(fields[`${stem}Index`]), Number(fields[`${stem}Term`])];
        return { ...part((name) => !name.startsWith(stem)), [stem]: { Index, Term } };
      }
      case "tagged":
        return { Type: method ?? "Reply", ...whole };
      case "parts":
        return { Unused: { [this.#nameOf(struct, "Term")]: 0, Seq: 0 }, [struct]: whole };
      case "bytes":
        return { Json: `${JSON.stringify(whole).length} bytes` };
      default:
        return whole;
    }
  }

  #renamed(struct: string, fields: Body): Body {
    const names = getOrInsert(this.#structs, `${struct} ${Object.keys(fields).join()}`, () => {
      const paper = new Map<string, string>();
      for (const name of Object.keys(this.#shuffled(struct, fields))) {
        const own = this.#nameOf(struct, name);
        paper.set(paper.has(own) ? name : own, name);
      }
      return paper;
    });
    const renamed: Record<string, FieldValue> = {};
    for (const [own, name] of names) renamed[own] = fields[name] ?? null;
    return renamed;
  }

  #shuffled(struct: string, fields: Body): Body {
    const rank = (name: string): number => this.happens(`order ${struct} ${name}`);
    const sorted = Object.entries(fields).toSorted(([one], [other]) => rank(one) - rank(other));
    return Object.fromEntries(sorted);
  }

  /** A student with odd or meaningless names has them for a third of all things, and plausible ones otherwise. */
  #nameOf(struct: string, name: string): string {
    const standard = name === "EntryTerm" ? "Term" : name;
    const [plausible, odd] = otherNames[name]?.split(" | ") ?? [];
    const { names } = this.variants;
    if (names === "paper" || plausible === undefined || odd === undefined) return standard;
    // The index and the term of one entry are named alike.
    const stem = name.length > 5 && !name.startsWith("Entry") ? name.slice(0, 7) : name;
    const isUnusual = names !== "plausible" && this.happens(`unusual ${stem}`) < 1 / 3;
    if (!isUnusual) return this.#pick(`${struct} ${name}`, [standard, ...plausible.split(" ")]);
    if (names === "odd") return this.#pick(stem, odd.split(" "));
    return `F${Object.keys(otherNames).indexOf(name)}`;
  }

  #pick(question: string, names: readonly string[]): string {
    return names[Math.floor(this.happens(`pick ${question}`) * names.length)] ?? "";
  }
}

function isOfHeader(name: string): boolean {
  return name === "Term" || name.endsWith("Id");
}

/** A call that is no part of Raft, although it has a term. */
function extraCall(method: string, args: Body, more: Body): DisguisedCall {
  return { method, request: { Term: Number(args["Term"]), ...more }, reply: () => ({ Ok: true }) };
}
