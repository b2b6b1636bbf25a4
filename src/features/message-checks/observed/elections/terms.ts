import type { Term } from "../../../../raft/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import {
  handlerClue,
  persistenceAdvice,
  possibleCause,
  restartClues,
  unreadStateCause,
} from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";

/** Figure 2, both RPCs: reply false if term < currentTerm. */
export const oldTermsAreRefused: ObservedDetector = {
  id: "old-terms-are-refused",
  needs: needsMessages({ assumptions: ["voteGranted", "success"] }),
  watch(cluster) {
    const restarts = new RestartedTerms();
    return (fact, found) => {
      restarts.take(fact, cluster);
      if (fact.kind !== "answered") return;
      const { call } = fact;
      const { from, to, method, request } = call;
      // A node that has lost its term at a restart cannot know that a request is old.
      const term = Math.min(cluster.termBefore(call), restarts.keptTermAt(call));
      if (!acceptsOlderTerm(call, term)) return;
      const text = `node ${to} accepts ${method} of term ${request.term} from node ${from}, although it was in term ${term} before`;
      const advice = "A node must refuse older terms";
      const clues = [handlerClue(call)];
      const because = [call.requestEvent];
      found({ about: `${to} ${request.term}`, text, advice, call, because, node: to, clues });
    };
  },
};

/** Figure 2: currentTerm is persistent state. */
export const observedTermsNeverGoBack: ObservedDetector = {
  id: "terms-never-go-back",
  needs: needsMessages({
    assumptions: ["voteGranted", "success"],
    occasions: ["restarts", "saves"],
  }),
  watch(cluster) {
    const restarts = new RestartedTerms();
    /** What each node had saved when it crashed. A program that saves nothing yet need not keep its term. */
    const saved = new Map<NodeNumber, readonly number[]>();
    return (fact, found) => {
      if (fact.kind === "crashed" && cluster.hasSaved) {
        saved.set(fact.node, cluster.savedBy(fact.node)?.numbers ?? []);
      }
      const forgotten = restarts.take(fact, cluster);
      const numbers = forgotten && saved.get(forgotten.node);
      if (forgotten === undefined || numbers === undefined) return;
      const { node, term, call, text } = forgotten;
      found({ about: `${node} ${term}`, text, call, node, ...whyForgotten(term, numbers) });
    };
  },
};

/** The saved numbers have no names, so they can only show that the term is not among them. */
function whyForgotten(term: Term, numbers: readonly number[]): Omit<MistakeDescription, "text"> {
  const save = { kind: "save" } as const;
  const isUnsaved = numbers.length > 0 && !numbers.includes(term);
  if (isUnsaved)
    return { reason: "term-not-saved", cause: "it had not saved that term", clues: [save] };
  return {
    possibleCauses: [
      unreadStateCause("it does not read its term back"),
      possibleCause("it had not saved that term", save),
    ],
  };
}

/** The same rule for nodes whose saves we do not see. They must keep their term at every restart. */
export const restartKeepsTerm: ObservedDetector = {
  id: "terms-never-go-back",
  needs: needsMessages({ assumptions: ["voteGranted", "success"], occasions: ["restarts"] }),
  watch(cluster) {
    const restarts = new RestartedTerms();
    return (fact, found) => {
      const forgotten = restarts.take(fact, cluster);
      if (forgotten === undefined) return;
      const { node, call, text } = forgotten;
      const cause = "it has forgotten its term";
      found({
        about: `${node}`,
        text,
        reason: "term-forgotten",
        cause,
        advice: persistenceAdvice,
        call,
        node,
        clues: restartClues,
      });
    };
  },
};

/** In this call, a restarted node acts as if it had never reached the term. */
interface ForgottenTerm {
  readonly node: NodeNumber;
  readonly term: Term;
  readonly call: Call;
  readonly text: string;
}

/** Follows the terms of the nodes that have restarted. */
class RestartedTerms {
  /** The term that each node had reached before its last restart. */
  readonly #reached = new Map<NodeNumber, Term>();
  /** The newest term that each node has named since then. */
  readonly #named = new Map<NodeNumber, Term>();
  readonly #namedAtArrival = new WeakMap<Call, Term>();

  /** The newest term that the receiver surely knew when it answered; infinity if it has never restarted. */
  keptTermAt(call: Call): Term {
    return Math.max(this.#namedAtArrival.get(call) ?? Infinity, call.reply?.term ?? 0);
  }

  /** Gets every fact. Returns a result if the fact shows that a node has lost its term. */
  take(fact: ClusterFact, cluster: ObservedCluster): ForgottenTerm | undefined {
    if (fact.kind === "appeared" && cluster.termOf(fact.node) > 0) {
      this.#reached.set(fact.node, cluster.termOf(fact.node));
      this.#named.set(fact.node, 0);
    }
    if (!("call" in fact) || fact.kind === "returned") return undefined;
    const { call } = fact;
    const { method, request, reply } = call;
    const isRequest = fact.kind === "called";
    const node = isRequest ? call.from : call.to;
    const [term, named] = [this.#reached.get(node), this.#named.get(node)];
    if (term === undefined || named === undefined || request.kind === "PreVote") return undefined;
    if (fact.kind === "arrived") return void this.#namedAtArrival.set(call, named);
    this.#named.set(node, Math.max(named, isRequest ? request.term : (reply?.term ?? 0)));
    // What a node does after it has named the term again has another cause than its restart.
    const hasRegainedTerm = named >= term;
    const showsLoss = isRequest ? asksInUsedTerm : repliesInOlderTerm;
    if (hasRegainedTerm || !showsLoss(call, term)) return undefined;
    const act = isRequest ? "asks for votes in" : `accepts ${method} of`;
    const text = `node ${node} was in term ${term}, but after its restart it ${act} term ${request.term}`;
    return { node, term, call, text };
  }
}

/** A candidate increments currentTerm, so its election is for a term after all that it has reached. */
function asksInUsedTerm({ request }: Call, reached: Term): boolean {
  return request.kind === "RequestVote" && request.term <= reached;
}

/** A node whose reply names the term has not forgotten it. It accepts the old request for another reason. */
function repliesInOlderTerm(call: Call, reached: Term): boolean {
  const namesReachedTerm = (call.reply?.term ?? 0) >= reached;
  return acceptsOlderTerm(call, reached) && !namesReachedTerm;
}

function acceptsOlderTerm({ request, reply }: Call, reached: Term): boolean {
  // A PreVote binds nobody, whatever its term.
  if (request.kind === "PreVote") return false;
  return reply?.isGranted === true && request.term < reached;
}
