import { sleep } from "../../../../platform/index.ts";
import type {
  ClientApiDiscovery,
  ClientApiSummary,
  ClientOperation,
  DiscoveryClusterView,
} from "../../wire.ts";
import { messageNameOf, type ClientCall, type ClientCalls } from "./client-calls.ts";
import { noLikelyCallSummary, summarizeClientApi } from "./client-api-summary.ts";
import {
  ClientTrials,
  type FoundCalls,
  type TrialEnvironment,
  type TrialsResult,
} from "./client-trials.ts";

type TrialDependencies = Omit<TrialEnvironment, keyof DiscoveryClusterView>;

const lookAgainMillis = 20;

/** The end of a process may be noticed this long after its call has broken off, when the trials are over. */
const dyingMillis = 1000;

/**
 * Knows the calls of a client. Likely calls are tried as soon as a leader is seen. The calls of the setup are
 * used at once, and are tried only if one of their replies is not understood.
 */
export class ClientCallDiscovery implements ClientApiDiscovery {
  isPending: boolean;
  summary: ClientApiSummary | undefined;
  found: FoundCalls | undefined;
  readonly #calls: ClientCalls;
  readonly #dependencies: TrialDependencies;
  /** The nodes that have got a guessed call, and when the last one without a response has ended. */
  readonly #tried = new Map<number, number>();
  #isPuzzled = false;

  constructor(calls: ClientCalls, dependencies: TrialDependencies) {
    this.#calls = calls;
    this.#dependencies = dependencies;
    this.isPending = !calls.areGiven && calls.writes.length > 0;
    if (calls.writes.length === 0) this.summary = noLikelyCallSummary;
  }

  /** While the trials are pending, these are the operations that may turn out to exist. */
  get operations(): readonly ClientOperation["kind"][] {
    const mayRead = this.isPending && this.#calls.reads.length > 0;
    if (!this.isPending && this.callFor("write") === undefined) return [];
    return mayRead || this.callFor("read") !== undefined ? ["write", "read"] : ["write"];
  }

  callFor(kind: ClientOperation["kind"]): ClientCall | undefined {
    const { writes, reads, areGiven } = this.#calls;
    const learned = kind === "read" ? this.found?.read?.call : this.found?.write;
    return learned ?? (areGiven ? (kind === "read" ? reads : writes)[0] : undefined);
  }

  /**
   * We suspect our own calls if a node has received a guessed call, and fails during the trials or just after it
   * left such a call unanswered. Its death is then only a hint.
   */
  mayHaveHarmed(node: number): boolean {
    const unansweredAt = this.#tried.get(node);
    if (unansweredAt === undefined) return false;
    return this.isPending || performance.now() - unansweredAt < dyingMillis;
  }

  /** Takes note of a reply that was not understood. */
  notePuzzlingReply(): void {
    this.#isPuzzled = true;
  }

  /** Resolves when the trials have ended, or `signal` aborts. */
  async settled(signal: AbortSignal): Promise<void> {
    while (this.isPending && !signal.aborted) await sleep(lookAgainMillis, signal);
  }

  async run(view: DiscoveryClusterView, signal: AbortSignal): Promise<void> {
    const { writes, reads, areGiven } = this.#calls;
    if (writes.length === 0) return;
    const isDue = () => (!areGiven || this.#isPuzzled) && view.leader() !== undefined;
    while (!isDue() && !signal.aborted) await sleep(lookAgainMillis, signal);
    if (!signal.aborted) {
      const isAllowed = (call: ClientCall) => areGiven || !view.isRaftCall(messageNameOf(call));
      const dependencies = areGiven
        ? this.#dependencies
        : { ...this.#dependencies, ask: this.#guess.bind(this) };
      const allowed = { writes: writes.filter(isAllowed), reads: reads.filter(isAllowed) };
      const result = await tryCalls({ ...view, ...dependencies }, allowed, signal);
      this.#dependencies.watch.forget();
      if (result.kind === "found") this.found = result;
      this.summary = summarizeClientApi(result, areGiven ? this.#calls : undefined);
    }
    this.isPending = false;
  }

  async #guess(
    ...[node, ...rest]: Parameters<TrialDependencies["ask"]>
  ): ReturnType<TrialDependencies["ask"]> {
    const isFirst = !this.#tried.has(node);
    if (isFirst) this.#tried.set(node, -Infinity);
    const result = await this.#dependencies.ask(node, ...rest);
    if (result.kind === "notSent" && isFirst) this.#tried.delete(node);
    if (result.kind === "unanswered") this.#tried.set(node, performance.now());
    return result;
  }
}

/** On a busy machine, a timeout or an election can make a right call fail. The trials then run once more. */
async function tryCalls(
  environment: TrialEnvironment,
  { writes, reads }: Pick<ClientCalls, "writes" | "reads">,
  signal: AbortSignal,
): Promise<TrialsResult> {
  const trials = new ClientTrials(environment, signal);
  const first = await trials.run(writes, reads);
  const isComplete = first.kind === "found" && (first.read !== undefined || reads.length === 0);
  if (isComplete || !trials.wasDisturbed) return first;
  const second = await new ClientTrials(environment, signal).run(writes, reads);
  if (second.kind === "found") return second;
  return first.kind === "found"
    ? first
    : {
        ...first,
        calls: first.calls + second.calls,
        hasLeaderLasted: first.hasLeaderLasted || second.hasLeaderLasted,
      };
}
