import type { Term } from "../../../raft/index.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";

export const oldTermsAreRefused: ObservedDetector = {
  id: "old-terms-are-refused",
  watch(cluster) {
    const crashes = new CrashTerms(cluster);
    return (fact, found) => {
      if (crashes.forgottenIn(fact) !== undefined) return;
      if (fact.kind !== "answered" || fact.call.reply?.isGranted !== true) return;
      const { call } = fact;
      const { from, to, method, request } = call;
      const term = cluster.termBefore(call);
      if (request.kind === "PreVote" || request.term >= term) return;
      const text = `node ${to} accepts ${method} of term ${request.term} from node ${from}, but it was in term ${term} before: it must refuse older terms`;
      const clues = [
        { kind: "handler", method, mentions: ["term<", "currentTerm>", "term"] },
      ] as const;
      const because = [call.requestEvent];
      found({ about: `${to} ${request.term}`, text, call, because, node: to, clues });
    };
  },
};

export const observedTermsNeverGoBack: ObservedDetector = {
  id: "terms-never-go-back",
  watch(cluster) {
    const crashes = new CrashTerms(cluster);
    return (fact, found) => {
      const forgotten = crashes.forgottenIn(fact);
      if (forgotten === undefined) return;
      const { node, term, call } = forgotten;
      const act = node === call.from ? "asks for votes in" : `accepts ${call.method} of`;
      const text = `node ${node} ${act} term ${call.request.term} after a restart, but it was in term ${term} before it crashed: it has forgotten its term`;
      const clues = [
        { kind: "restart", mentions: ["currentTerm", "Decode", "term"] },
        { kind: "save", mentions: ["currentTerm", "Encode", "term"] },
      ] as const;
      found({ about: `${node} ${term}`, text, call, node, clues });
    };
  },
};

/** Remembers the term in which each node crashed. */
class CrashTerms {
  readonly #cluster: ObservedCluster;
  readonly #terms = new Map<NodeNumber, Term>();

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
  }

  /** Gets every fact. Answers if a restarted node acts in it as if it had never reached that term. */
  forgottenIn(fact: ClusterFact): { node: NodeNumber; term: Term; call: Call } | undefined {
    if (fact.kind === "crashed" && this.#cluster.hasSaved) {
      this.#terms.set(fact.node, this.#cluster.termOf(fact.node));
    }
    if (fact.kind !== "called" && fact.kind !== "answered") return undefined;
    const { call } = fact;
    const { request, reply } = call;
    const node = fact.kind === "called" ? call.from : call.to;
    const term = this.#terms.get(node);
    if (term === undefined || request.kind === "PreVote") return undefined;
    // A node that answers in a newer term has not forgotten it. It accepts an old request for another reason.
    const hasForgotten =
      fact.kind === "called"
        ? request.kind === "RequestVote" && request.term <= term
        : reply?.isGranted === true && Math.max(request.term, reply.term ?? 0) < term;
    return hasForgotten ? { node, term, call } : undefined;
  }
}
