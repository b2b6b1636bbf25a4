import { randomInt } from "node:crypto";
import { sleep } from "../../../../platform/index.ts";
import type { DiscoveryClusterView } from "../../wire.ts";
import {
  indicatesSuccess,
  possibleValuesIn,
  saysNotLeader,
  type WireResponse,
} from "./client-response.ts";
import type { ClientCall } from "./client-calls.ts";
import type { ClientResult, KeyAndValue } from "./client-request.ts";
import { hasKey } from "./likely-calls/index.ts";
import { findValueLocation, normalizeReply, saysPending } from "./reply-forms.ts";
import type { TrialValueReplication, TrialValueWatcher } from "./value-watch.ts";

/** The manual states the first two. */
export const trialLimits = {
  calls: 200,
  millis: 25_000,
  /** A leader may refuse clients until it has a lease, or has committed an entry of its term. */
  retryMillis: 12_000,
  /** Some programs send and commit entries only with a heartbeat, once in a second or two. */
  stepMillis: 4000,
  /** How much longer a write waits if no heartbeat has come. Time must be left for the reads. */
  heartbeatMillis: 8000,
  /** A command in a wrong form stays in the log, so only a few forms are stored. */
  storedForms: 3,
  /** One reply may come after a majority by chance. */
  receipts: 4,
};

export interface TrialEnvironment extends DiscoveryClusterView {
  readonly ids: readonly string[];
  readonly watch: TrialValueWatcher;
  ask(
    node: number,
    call: ClientCall,
    keyAndValue: KeyAndValue,
    signal: AbortSignal,
  ): Promise<ClientResult>;
}

export interface TrialReply {
  readonly call: ClientCall;
  readonly response: WireResponse;
}

/** What the trial calls have shown. */
export type TrialsResult =
  | {
      readonly kind: "none";
      readonly calls: number;
      /** The writes that were tried, without their queries. */
      readonly routes: readonly string[];
      readonly example: TrialReply | undefined;
      /** False if the leader has changed or gone meanwhile, so that a right call may have failed. */
      readonly hasLeaderLasted: boolean;
    }
  | {
      readonly kind: "found";
      readonly write: ClientCall;
      /** False if only a read has shown that the call writes. */
      readonly isInAppends: boolean;
      /** The leader's reply to the write. */
      readonly response: WireResponse | undefined;
      readonly receipt: WriteReceipt | undefined;
      /** The form in which a follower refuses. */
      readonly refusal: string | undefined;
      readonly read: LearnedRead | undefined;
      /** The reply to the likeliest read, if no read has returned the value. */
      readonly unreadExample: TrialReply | undefined;
    };

export type FoundCalls = Extract<TrialsResult, { kind: "found" }>;

/** The reply that we take to confirm a write. */
export interface WriteReceipt {
  /** The first write of a key may get another reply than the later ones. */
  readonly forms: readonly string[];
  /** True if it has always come after a majority had the entry. Otherwise it may only mean "accepted". */
  readonly isAfterMajority: boolean;
}

export interface LearnedRead {
  /** Its `value` says where the reply has the value. */
  readonly call: ClientCall;
  /** The form of the reply about a key that nobody has written. */
  readonly absent: string | undefined;
}

interface TrialWrite {
  readonly call: ClientCall;
  readonly keyAndValue: KeyAndValue;
  readonly response: WireResponse | undefined;
  readonly spread: TrialValueReplication;
  readonly isAfterMajority: boolean;
}

/**
 * Tries calls at the leader. A write is recognised when the leader sends its value to another node, and a read
 * when it returns that value. The keys and values are long random numbers, which no other client uses.
 */
export class ClientTrials {
  readonly #environment: TrialEnvironment;
  readonly #signal: AbortSignal;
  readonly #firstLeader: number | undefined;
  readonly #began = performance.now();
  readonly #replies: TrialReply[] = [];
  readonly #routes = new Set<string>();
  readonly #readReplies = new Map<ClientCall, WireResponse>();
  #calls = 0;
  #hasTimedOut = false;
  #hasLeaderChanged = false;

  constructor(environment: TrialEnvironment, signal: AbortSignal) {
    this.#environment = environment;
    this.#firstLeader = environment.leader();
    this.#signal = AbortSignal.any([signal, AbortSignal.timeout(trialLimits.millis)]);
  }

  /** Whether a call has timed out or the leader has changed, so that a right call may have failed. */
  get wasDisturbed(): boolean {
    return this.#hasTimedOut || this.#hasLeaderChanged;
  }

  async run(writes: readonly ClientCall[], reads: readonly ClientCall[]): Promise<TrialsResult> {
    const stored: TrialWrite[] = [];
    for await (const write of this.#takenWrites(writes)) {
      const timeout = write.spread.appends.size > 0 ? trialLimits.stepMillis : 0;
      const fitting = hasKey(write.call.name, write.call.request) ? reads : [];
      const read = await this.#readOf(write.keyAndValue, fitting, timeout);
      if (read !== undefined) return this.#examine(write, read);
      if (write.spread.appends.size > 0) stored.push(write);
      if (stored.length >= (fitting.length === 0 ? 1 : trialLimits.storedForms)) break;
      // Enough time must be left to examine the write that we have.
      if (stored.length > 0 && this.#millis > trialLimits.millis / 3) break;
    }
    if (stored[0] !== undefined) return this.#examine(stored[0], undefined);
    const example = mostInformative(this.#replies);
    const hasLeaderLasted = !this.#hasLeaderChanged;
    return {
      kind: "none",
      calls: this.#calls,
      routes: [...this.#routes],
      example,
      hasLeaderLasted,
    };
  }

  /** The writes that the leader has sent on, or has at least not refused. */
  async *#takenWrites(writes: readonly ClientCall[]): AsyncGenerator<TrialWrite> {
    const missing = new Set<string>();
    for (let calls = writes; calls.length > 0;) {
      const again: ClientCall[] = [];
      let isTaken = false;
      for (const call of calls) {
        if (missing.has(routeOf(call))) continue;
        const leader = await this.#leader();
        if (leader === undefined) return;
        this.#routes.add(routeOf(call));
        const write = await this.#write(call, newKey(), leader);
        const { response, spread } = write;
        if (isWelcome(write)) await this.#awaitSpread(spread, leader);
        if (spread.appends.size > 0 || isWelcome(write)) {
          isTaken = true;
          yield write;
        } else if (response !== undefined && isNoSuchCall(response)) missing.add(routeOf(call));
        else if (
          response === undefined ||
          mayBeTooEarly(response) ||
          this.#environment.leader() !== leader
        )
          again.push(call);
      }
      calls = isTaken || this.#millis > trialLimits.retryMillis ? [] : again.slice(0, 4);
      if (calls.length > 0) await sleep(400, this.#signal);
    }
  }

  /** A leader may send a new entry only with its next heartbeat, which can take longer than a step. */
  async #awaitSpread({ appends }: TrialValueReplication, leader: number): Promise<void> {
    const { watch, ids } = this.#environment;
    // The requests of one heartbeat may have been built before the write.
    const nextHeartbeat = watch.requestsBy(leader) + ids.length;
    const isSent = () => appends.size > 0;
    const isDue = () =>
      watch.requestsBy(leader) >= nextHeartbeat || this.#environment.leader() !== leader;
    await this.#until(isSent);
    const hasHeartbeats = watch.requestsBy(leader) > 0;
    if (hasHeartbeats) await this.#until(() => isSent() || isDue(), trialLimits.heartbeatMillis);
  }

  /** The first call that returns the value, which the node may apply only some time after its reply. */
  async #readOf(keyAndValue: KeyAndValue, reads: readonly ClientCall[], timeout: number) {
    const end = this.#millis + timeout;
    for (let pause = 50, calls = reads; calls.length > 0; pause *= 3) {
      const leader = await this.#leader();
      if (leader === undefined) break;
      for (const call of calls) {
        const response = await this.#ask(leader, call, { key: keyAndValue.key, value: "" });
        if (response === undefined) continue;
        this.#readReplies.set(call, response);
        const value = isGood(response, call) ? findValueLocation(response, keyAndValue) : undefined;
        if (value === undefined) continue;
        const read = { ...call, value };
        if (possibleValuesIn(response, read, keyAndValue.key).includes(keyAndValue.value))
          return read;
      }
      if (this.#millis >= end) break;
      calls = calls.filter((call) => this.#readReplies.has(call));
      await sleep(Math.min(pause, end - this.#millis), this.#signal);
    }
    return undefined;
  }

  /** Writes the same key again, at the leader and at a follower, to see what the replies mean. */
  async #examine(first: TrialWrite, read: ClientCall | undefined): Promise<TrialsResult> {
    const { call } = first;
    const leader = await this.#leader();
    const follower = this.#environment.ids.findIndex((_, node) => node !== leader);
    const [aside, writes] = await Promise.all([
      leader === undefined ? undefined : this.#write(call, newKey(), leader, follower),
      leader === undefined ? [first] : this.#repeated(first, leader),
    ]);
    const newest = writes.findLast(isWelcome) ?? writes.at(-1) ?? first;
    if (read !== undefined && leader !== undefined && first.spread.appends.size > 0)
      await this.#awaitSpread(newest.spread, leader);
    const learnedRead = read && (await this.#checked(read, newest));
    const receipt = this.#receiptOf(writes, aside);
    const asideForm = aside && this.#formOf(aside);
    const isRefusal =
      aside?.response !== undefined &&
      aside.spread.appends.size === 0 &&
      indicatesSuccess(aside.response, call) !== true &&
      writes.every((write) => this.#formOf(write) !== asideForm);
    const unread = [...this.#readReplies].map(([each, response]) => ({ call: each, response }));
    return {
      kind: "found",
      write: call,
      isInAppends: writes.some(({ spread }) => spread.appends.size > 0),
      response: first.response,
      receipt,
      refusal: isRefusal ? asideForm : undefined,
      read: learnedRead,
      unreadExample: learnedRead === undefined ? mostInformative(unread) : undefined,
    };
  }

  /** The first write and its repetitions. One early reply settles the question, so it ends them. */
  async #repeated(first: TrialWrite, leader: number): Promise<readonly TrialWrite[]> {
    const writes = [first];
    do writes.push(await this.#write(first.call, first.keyAndValue.key, leader));
    while (writes.length < trialLimits.receipts && writes.every((each) => each.isAfterMajority));
    return writes;
  }

  /** A read must follow a newer write. A call that shows the log, for example, goes on showing the first. */
  async #checked(call: ClientCall, newer: TrialWrite): Promise<LearnedRead | undefined> {
    const again = await this.#readOf(newer.keyAndValue, [call], trialLimits.stepMillis);
    const leader = await this.#leader();
    if (again?.value !== call.value || leader === undefined) return undefined;
    const keyAndValue = { key: newKey(), value: "" };
    const response = await this.#ask(leader, call, keyAndValue);
    // A call that ignores its key returns the value here, too.
    if (response !== undefined && findValueLocation(response, newer.keyAndValue) !== undefined)
      return undefined;
    return {
      call,
      absent: response && normalizeReply(response, keyAndValue, this.#environment.ids),
    };
  }

  #receiptOf(
    writes: readonly TrialWrite[],
    aside: TrialWrite | undefined,
  ): WriteReceipt | undefined {
    const welcome = writes.filter(isWelcome);
    const [first] = welcome;
    const forms = welcome.flatMap((write) => this.#formOf(write) ?? []);
    if (first?.response === undefined) return undefined;
    const isPending = saysPending(first.response);
    if (isPending && indicatesSuccess(first.response, first.call) !== true) return undefined;
    // A follower that says the same without a majority shows that the reply promises nothing.
    const alike = aside !== undefined && forms.includes(this.#formOf(aside) ?? "") ? [aside] : [];
    const isAlwaysLate = [...welcome, ...alike].every(({ isAfterMajority }) => isAfterMajority);
    return { forms, isAfterMajority: isAlwaysLate && welcome.length > 2 && !isPending };
  }

  #formOf({ response, keyAndValue }: TrialWrite): string | undefined {
    return response && normalizeReply(response, keyAndValue, this.#environment.ids);
  }

  async #write(call: ClientCall, key: string, leader: number, node = leader): Promise<TrialWrite> {
    const keyAndValue = { key, value: String(randomInt(100_000_000, 900_000_000)) };
    const spread = this.#environment.watch.watch(keyAndValue.value, leader);
    const response = await this.#ask(node, call, keyAndValue);
    if (response !== undefined) this.#replies.push({ call, response });
    const isAfterMajority = 2 * spread.holders.size > this.#environment.ids.length;
    return { call, keyAndValue, response, spread, isAfterMajority };
  }

  async #ask(
    node: number,
    call: ClientCall,
    keyAndValue: KeyAndValue,
  ): Promise<WireResponse | undefined> {
    if (this.#isOver) return undefined;
    this.#calls++;
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), trialLimits.stepMillis);
    const signal = AbortSignal.any([this.#signal, timeout.signal]);
    const result = await this.#environment.ask(node, call, keyAndValue, signal);
    clearTimeout(timer);
    this.#hasTimedOut ||= timeout.signal.aborted;
    this.#hasLeaderChanged ||= this.#environment.leader() !== this.#firstLeader;
    return result.kind === "answered" ? result.response : undefined;
  }

  /** Undefined if no further call may be made. */
  async #leader(): Promise<number | undefined> {
    this.#hasLeaderChanged ||= this.#environment.leader() === undefined;
    await this.#until(() => this.#environment.leader() !== undefined, Infinity);
    return this.#isOver ? undefined : this.#environment.leader();
  }

  async #until(isReached: () => boolean, millis = trialLimits.stepMillis): Promise<void> {
    const end = this.#millis + millis;
    while (!isReached() && !this.#isOver && this.#millis < end) await sleep(10, this.#signal);
  }

  get #millis(): number {
    return performance.now() - this.#began;
  }

  get #isOver(): boolean {
    return (
      this.#signal.aborted || this.#millis > trialLimits.millis || this.#calls >= trialLimits.calls
    );
  }
}

function newKey(): string {
  return String(randomInt(10_000_000, 100_000_000));
}

/** The call without its query. */
function routeOf({ name }: ClientCall): string {
  return name.split("?")[0] ?? "";
}

function isWelcome({ response, call }: TrialWrite): boolean {
  return response !== undefined && isGood(response, call);
}

function isGood(response: WireResponse, call: ClientCall): boolean {
  return indicatesSuccess(response, call) ?? !saysNotLeader(response);
}

/** 12 is gRPC's "unimplemented". */
function isNoSuchCall({ protocol, code = 0 }: WireResponse): boolean {
  return (protocol === "grpc" ? [12] : [404, 405, 501]).includes(code);
}

/** 9 and 14 are gRPC's "failed precondition" and "unavailable". */
function mayBeTooEarly(response: WireResponse): boolean {
  return (
    response.status !== "failed" ||
    refersElsewhere(response) ||
    [9, 14, 503].includes(response.code ?? 0)
  );
}

/** Whether the node says that it does not lead, in words or by a redirect. */
function refersElsewhere(response: WireResponse): boolean {
  return saysNotLeader(response) || [302, 303, 307].includes(response.code ?? 0);
}

function mostInformative(replies: readonly TrialReply[]): TrialReply | undefined {
  return (
    replies.find(({ response }) => response.status !== "failed") ??
    replies.find(({ response }) => !isNoSuchCall(response)) ??
    replies[0]
  );
}
