import { randomInt } from "node:crypto";
import type { ClientOperation, ClientOutcome, WireClient } from "../../wire.ts";
import type { CalleeRegistry } from "./callees.ts";
import {
  indicatesSuccess,
  leaderNamesIn,
  possibleValuesIn,
  quotedResponse,
  saysNoSuchKey,
  saysNotLeader,
  valueFieldIn,
  type WireResponse,
} from "./client-response.ts";
import { portOfCall, type ClientCall, type ClientCalls } from "./client-calls.ts";
import { ClientCallDiscovery } from "./client-call-discovery.ts";
import {
  formatResponseWithStatus,
  unseenWriteAssumption,
  writeReceiptAssumption,
} from "./client-api-summary.ts";
import {
  notListening,
  sendGrpcClientRequest,
  sendHttpClientRequest,
  type ClientResult,
  type KeyAndValue,
} from "./client-request.ts";
import type { RelayPorts } from "./relay-ports.ts";
import type { ListeningPort } from "./listening-ports.ts";
import { mayMeanAccepted, normalizeReply, saysPending } from "./reply-forms.ts";
import type { TrialValueWatcher } from "./value-watch.ts";

const rememberedWrites = 50_000;

/** What programs return for a key without a value. */
const nothing: readonly unknown[] = [null, "", "None", "null", "nil"];

/**
 * Writes and reads by the program's own calls. Each program responds in its own way, and a misread response
 * would cause a false positive. So a response that leaves a doubt has an unknown outcome.
 */
export class RpcClient implements WireClient {
  readonly learning: ClientCallDiscovery;
  readonly #areGiven: boolean;
  readonly #nodes: readonly { readonly endpoint: ListeningPort; readonly port2: number }[];
  readonly #callees: CalleeRegistry;
  readonly #relays: RelayPorts;
  /** The newest keys and values that we have sent. Any other text in a response may be a remark. */
  readonly #written = new Set<string>();
  /** A program may remember the numbers of an earlier run. */
  #serial = randomInt(1, 900_000_000);

  constructor(
    calls: ClientCalls,
    nodes: readonly { readonly endpoint: ListeningPort; readonly port2: number }[],
    callees: CalleeRegistry,
    relays: RelayPorts,
    watch: TrialValueWatcher,
  ) {
    this.learning = new ClientCallDiscovery(calls, {
      ids: callees.ids,
      watch,
      ask: (...question) => this.#ask(...question),
    });
    this.#areGiven = calls.areGiven;
    this.#nodes = nodes;
    this.#callees = callees;
    this.#relays = relays;
  }

  get operations(): readonly ClientOperation["kind"][] {
    return this.learning.operations;
  }

  async perform(
    node: number,
    operation: ClientOperation,
    signal: AbortSignal,
  ): Promise<ClientOutcome> {
    if (this.learning.isPending) await this.learning.settled(signal);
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
    const call = this.learning.callFor(operation.kind);
    if (call === undefined) return { kind: "refused" };
    const { key } = operation;
    const value = operation.kind === "write" ? operation.value : "";
    const callsBefore = this.#callees.callsBy(node);
    const result = await this.#ask(node, call, { key, value }, signal);
    if (result.kind === "notSent") return { kind: "refused" };
    if (result.kind === "unanswered") return { kind: "unknown" };
    const { response } = result;
    const success = indicatesSuccess(response, call);
    const leader = this.#leaderIn(response, node);
    const reply = formatResponseWithStatus(response);
    const { found } = this.learning;
    const form = found && normalizeReply(response, { key, value }, this.#callees.ids);
    const isKnownRefusal = form !== undefined && form === found?.refusal;
    const isSentAway =
      isKnownRefusal || (success !== true && (saysNotLeader(response) || leader !== undefined));
    const isRefusal = isKnownRefusal || (isSentAway && success === false);
    const refusal = { kind: "refused", reply, ...(leader !== undefined && { leader }) } as const;
    const isUnseen = !this.#areGiven && found?.isInAppends === false;
    const doubt = isUnseen && { guess: unseenWriteAssumption(found.write) };
    const isUnclear = response.status !== "failed" && success !== false && !isSentAway;
    if (operation.kind === "read") {
      if (isRefusal) return refusal;
      const read = this.#valueRead(key, response, call, isSentAway ? false : success, form);
      if (read !== undefined) return { kind: "ok", value: read, ...doubt };
      if (isUnclear && this.#hidesWrittenValue(key, response)) this.learning.notePuzzlingReply();
      return { kind: "unknown", reply };
    }
    const confirmation = this.#confirmationIn(response, call, form);
    const isSure = confirmation !== undefined && !("guess" in confirmation);
    if (isUnclear && !isSure && call.ok === undefined) this.learning.notePuzzlingReply();
    if (confirmation !== undefined) return { ...confirmation, ...doubt };
    // A leader that is deposed while it waits also says "not the leader", and its entry may still be committed.
    // Such a node has called others meanwhile, and so has a node that forwards the write.
    const wasSilent = this.#callees.callsBy(node) === callsBefore;
    return isRefusal && wasSilent ? refusal : { kind: "unknown", reply };
  }

  /** Undefined if the response does not confirm the write. */
  #confirmationIn(response: WireResponse, call: ClientCall, form: string | undefined) {
    const success = indicatesSuccess(response, call);
    const isBareSuccess =
      response.protocol === "http" && response.status === "ok" && response.values === "";
    // Only "ok" in the setup can declare that a reply such as "queued" promises a commit.
    const isTrusted = this.#areGiven && (call.ok !== undefined || !mayMeanAccepted(response));
    if (isTrusted && (success ?? (isBareSuccess && call.ok === undefined)))
      return { kind: "ok" } as const;
    const receipt = this.learning.found?.receipt;
    const isReceipt = receipt?.forms.includes(form ?? "") === true;
    if (isReceipt && receipt.isAfterMajority) return { kind: "ok" } as const;
    const mayConfirm = isReceipt || (success === true && !saysPending(response));
    return mayConfirm
      ? ({ kind: "ok", guess: writeReceiptAssumption(response) } as const)
      : undefined;
  }

  #hidesWrittenValue(key: string, { values }: WireResponse): boolean {
    const words = quotedResponse(values).split(/\W/);
    return words.some((word) => this.#written.has(JSON.stringify([key, word])));
  }

  #ask(
    node: number,
    call: ClientCall,
    words: KeyAndValue,
    signal: AbortSignal,
  ): Promise<ClientResult> {
    const serial = String(++this.#serial);
    return untilAborted(signal, () => this.#send(node, call, { ...words, serial }, signal));
  }

  async #send(
    node: number,
    call: ClientCall,
    words: KeyAndValue,
    signal: AbortSignal,
  ): Promise<ClientResult> {
    const asked = this.#nodes[node];
    const port = asked && portOfCall(call, asked.endpoint, asked.port2);
    const endpoint = this.#callees.endpoints.find(
      (each) => each.node === node && each.port === port,
    );
    if (endpoint === undefined) return notListening;
    await this.#callees.look(endpoint);
    if (signal.aborted) return { kind: "unanswered" };
    if (call.kind === "grpc") {
      const session = this.#callees.sessionTo(endpoint);
      return session === undefined
        ? notListening
        : sendGrpcClientRequest(session, call, words, signal);
    }
    const host = this.#callees.hostOf(endpoint);
    return host === undefined
      ? notListening
      : sendHttpClientRequest({ ...endpoint, host }, call, words, signal);
  }

  #remember(pair: string): void {
    this.#written.add(pair);
    if (this.#written.size <= rememberedWrites) return;
    const [oldest = ""] = this.#written;
    this.#written.delete(oldest);
  }

  /** Null if the key has no value, and undefined if the response is not understood. */
  #valueRead(
    key: string,
    response: WireResponse,
    call: ClientCall,
    success: boolean | undefined,
    form: string | undefined,
  ): string | null | undefined {
    const isGood = success ?? (response.status === "ok" && call.ok === undefined);
    const [text, other] = possibleValuesIn(response, call, key).filter((each) =>
      this.#written.has(JSON.stringify([key, each])),
    );
    if (isGood && text !== undefined && other === undefined) return text;
    // A node that cannot answer may send an empty value, too. So it must say what it said of an unknown key.
    if (!this.#areGiven && form !== this.learning.found?.read?.absent) return undefined;
    const value = valueFieldIn(response, call, key);
    // An empty field is also what a node sends that refuses without a word.
    const isEmpty =
      success === true
        ? nothing.includes(value)
        : isGood && value === null && response.protocol === "http";
    return isEmpty || saysNoSuchKey(response) ? null : undefined;
  }

  /** The other node that the response names as the leader. */
  #leaderIn(response: WireResponse, asked: number): number | undefined {
    const { ids } = this.#callees;
    const nodes = leaderNamesIn(response).map((name) => {
      const address = name.replace(/^http:\/\//, "").split("/")[0] ?? "";
      const endpoint = this.#relays.endpointAt(address) ?? this.#relays.endpointAt(`:${name}`);
      return endpoint?.node ?? ids.findIndex((id) => id === name || id === `node${name}`);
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
