import type { ClientOperation, ClientOutcome, WireClient } from "../../wire.ts";
import type { Callees } from "./callees.ts";
import {
  quotedAnswer,
  leaderNamesIn,
  saysNoSuchKey,
  saysNotLeader,
  successIn,
  valueIn,
  type WireAnswer,
} from "./client-answer.ts";
import { portOfCall, type ClientCall, type ClientCalls } from "./client-calls.ts";
import {
  askByGrpc,
  askByHttp,
  notListening,
  type ClientResult,
  type KeyAndValue,
} from "./client-request.ts";
import type { Doors } from "./doors.ts";
import type { ListeningPort } from "./places.ts";

const rememberedWrites = 50_000;

/** What programs answer for a key without a value. */
const nothing: readonly unknown[] = [null, "", "None", "null", "nil"];

/**
 * Writes and reads by the program's own calls. Each program answers in its own way, and a misread answer
 * would accuse it falsely. So an answer that leaves a doubt has an unknown outcome.
 */
export class CallsClient implements WireClient {
  readonly operations: readonly ClientOperation["kind"][];
  readonly #calls: ClientCalls;
  readonly #nodes: readonly { readonly place: ListeningPort; readonly port2: number }[];
  readonly #callees: Callees;
  readonly #doors: Doors;
  /** The newest keys and values that we have sent. Any other text in an answer may be a remark. */
  readonly #written = new Set<string>();
  #hasReadBack = false;

  constructor(
    calls: ClientCalls,
    nodes: readonly { readonly place: ListeningPort; readonly port2: number }[],
    callees: Callees,
    doors: Doors,
  ) {
    this.operations = calls.read === undefined ? ["write"] : ["write", "read"];
    this.#calls = calls;
    this.#nodes = nodes;
    this.#callees = callees;
    this.#doors = doors;
  }

  async perform(
    node: number,
    operation: ClientOperation,
    signal: AbortSignal,
  ): Promise<ClientOutcome> {
    if (operation.kind !== "write") return this.#outcomeOf(node, operation, signal);
    const pair = JSON.stringify([operation.key, operation.value]);
    const isNew = !this.#written.has(pair);
    this.#remember(pair);
    const outcome = await this.#outcomeOf(node, operation, signal);
    // If this value is read after all, we may have misread the refusal, or an earlier run has stored it.
    if (outcome.kind === "refused" && isNew) this.#written.delete(pair);
    return outcome;
  }

  async #outcomeOf(
    node: number,
    operation: ClientOperation,
    signal: AbortSignal,
  ): Promise<ClientOutcome> {
    const call = this.#calls[operation.kind];
    if (call === undefined) return { kind: "refused", reason: "The nodes have no call for that." };
    const { key } = operation;
    const value = operation.kind === "write" ? operation.value : "";
    const callsBefore = this.#callees.callsBy(node);
    const result = await untilAborted(signal, () => this.#ask(node, call, { key, value }, signal));
    if (result.kind === "notSent") return { kind: "refused", reason: result.reason };
    if (result.kind === "unanswered")
      return { kind: "unknown", reason: "The node did not answer." };
    const { answer } = result;
    const success = successIn(answer, call);
    const leader = this.#leaderIn(answer, node);
    const reason = `The node answered: ${quotedAnswer(answer.values)}`;
    const isSentAway = success !== true && (saysNotLeader(answer) || leader !== undefined);
    const refusal = { kind: "refused", reason, ...(leader !== undefined && { leader }) } as const;
    if (operation.kind === "read") {
      if (isSentAway && success === false) return refusal;
      const read = this.#valueRead(key, answer, call, isSentAway ? false : success);
      return read === undefined ? { kind: "unknown", reason } : { kind: "ok", value: read };
    }
    const isBareSuccess =
      answer.protocol === "http" && answer.status === "ok" && answer.values === "";
    if (success ?? (isBareSuccess && call.ok === undefined)) return { kind: "ok" };
    // A leader that is deposed while it waits also says "not the leader", and its entry may still be committed.
    // Such a node has called others meanwhile, and so has a node that forwards the write.
    const wasSilent = this.#callees.callsBy(node) === callsBefore;
    return isSentAway && success === false && wasSilent ? refusal : { kind: "unknown", reason };
  }

  async #ask(
    node: number,
    call: ClientCall,
    words: KeyAndValue,
    signal: AbortSignal,
  ): Promise<ClientResult> {
    const asked = this.#nodes[node];
    const port = asked && portOfCall(call, asked.place, asked.port2);
    const place = this.#callees.places.find((each) => each.node === node && each.port === port);
    if (place === undefined) return notListening;
    await this.#callees.look(place);
    if (signal.aborted) return { kind: "unanswered" };
    if (call.kind === "grpc") {
      const session = this.#callees.sessionTo(place);
      return session === undefined ? notListening : askByGrpc(session, call, words, signal);
    }
    const host = this.#callees.hostOf(place);
    return host === undefined ? notListening : askByHttp({ ...place, host }, call, words, signal);
  }

  #remember(pair: string): void {
    this.#written.add(pair);
    if (this.#written.size <= rememberedWrites) return;
    const [oldest = ""] = this.#written;
    this.#written.delete(oldest);
  }

  /** Null if the key has no value, and undefined if the answer is not understood. */
  #valueRead(
    key: string,
    answer: WireAnswer,
    call: ClientCall,
    success: boolean | undefined,
  ): string | null | undefined {
    const value = valueIn(answer, call);
    const text = typeof value === "string" ? value : JSON.stringify(value);
    const isGood = success ?? (answer.status === "ok" && call.ok === undefined);
    if (isGood && this.#written.has(JSON.stringify([key, text]))) {
      this.#hasReadBack = true;
      return text;
    }
    // A wrong guess at the calls would find every key empty.
    if (this.#calls.isGuessed && !this.#hasReadBack) return undefined;
    // An empty field is also what a node sends that refuses without a word.
    const isEmpty =
      success === true
        ? nothing.includes(value)
        : isGood && value === null && answer.protocol === "http";
    return isEmpty || saysNoSuchKey(answer) ? null : undefined;
  }

  /** The other node that the answer names as the leader. */
  #leaderIn(answer: WireAnswer, asked: number): number | undefined {
    const { ids } = this.#callees;
    const nodes = leaderNamesIn(answer).map((name) => {
      const address = name.replace(/^http:\/\//, "").split("/")[0] ?? "";
      const place = this.#doors.placeAt(address) ?? this.#doors.placeAt(`:${name}`);
      return place?.node ?? ids.findIndex((id) => id === name || id === `node${name}`);
    });
    return nodes.find((node) => node !== -1 && node !== asked);
  }
}

/** The result of `ask`, unless it fails or the signal aborts first. */
async function untilAborted(
  signal: AbortSignal,
  ask: () => Promise<ClientResult>,
): Promise<ClientResult> {
  if (signal.aborted) return { kind: "unanswered" };
  return new Promise((resolve) => {
    const giveUp = () => resolve({ kind: "unanswered" });
    signal.addEventListener("abort", giveUp);
    void ask()
      .then(resolve, giveUp)
      .finally(() => signal.removeEventListener("abort", giveUp));
  });
}
