import type { Term } from "../../../raft/index.ts";
import { handlerClue, mustSave, restartClues } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { ofMessages } from "../model/needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";

/** Figure 2, both RPCs: reply false if term < currentTerm. */
export const oldTermsAreRefused: ObservedDetector = {
  id: "old-terms-are-refused",
  needs: ofMessages({ readings: ["voteGranted", "success"] }),
  watch(cluster) {
    const crashes = new CrashTerms(cluster);
    return (fact, found) => {
      // A term that was lost at a restart is reported as that.
      if (crashes.forgottenIn(fact) !== undefined || fact.kind !== "answered") return;
      const { call } = fact;
      const { from, to, method, request } = call;
      const term = cluster.termBefore(call);
      if (!acceptsOlderTerm(call, term)) return;
      const text = `node ${to} accepts ${method} of term ${request.term} from node ${from}, but it was in term ${term} before: it must refuse older terms`;
      const clues = [handlerClue(call, ["term<", "currentTerm>", "term"])];
      const because = [call.requestEvent];
      found({ about: `${to} ${request.term}`, text, call, because, node: to, clues });
    };
  },
};

/** Figure 2: currentTerm is persistent state. */
export const observedTermsNeverGoBack: ObservedDetector = {
  id: "terms-never-go-back",
  needs: ofMessages({ readings: ["voteGranted", "success"], occasions: ["restarts", "saves"] }),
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

/** The same rule for nodes whose saves we do not see. They must keep their term at every restart. */
export const restartKeepsTerm: ObservedDetector = {
  id: "terms-never-go-back",
  needs: ofMessages({ readings: ["voteGranted", "success"], occasions: ["restarts"] }),
  watch(cluster) {
    const terms = new Map<NodeNumber, Term>();
    return (fact, found) => {
      if (fact.kind === "appeared" && cluster.termOf(fact.node) > 0) {
        terms.set(fact.node, cluster.termOf(fact.node));
      }
      const forgotten = forgottenTermIn(fact, terms);
      if (forgotten === undefined) return;
      const { node, term, call } = forgotten;
      const act = fact.kind === "called" ? "asks for votes in" : `accepts ${call.method} of`;
      const text = `node ${node} was in term ${term}, and after its restart it ${act} term ${call.request.term}: it has forgotten its term. ${mustSave}`;
      found({ about: `${node}`, text, call, node, clues: restartClues });
    };
  },
};

/** Remembers the term in which each node crashed, if the program saves anything yet. */
class CrashTerms {
  readonly #cluster: ObservedCluster;
  readonly #terms = new Map<NodeNumber, Term>();

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
  }

  /** Gets every fact. */
  forgottenIn(fact: ClusterFact): ForgottenTerm | undefined {
    if (fact.kind === "crashed" && this.#cluster.hasSaved) {
      this.#terms.set(fact.node, this.#cluster.termOf(fact.node));
    }
    return forgottenTermIn(fact, this.#terms);
  }
}

/** In this call, a restarted node acts as if it had never reached the term. */
interface ForgottenTerm {
  readonly node: NodeNumber;
  readonly term: Term;
  readonly call: Call;
}

/** `terms` has the term that each node had reached before its last restart. */
function forgottenTermIn(
  fact: ClusterFact,
  terms: ReadonlyMap<NodeNumber, Term>,
): ForgottenTerm | undefined {
  if (fact.kind !== "called" && fact.kind !== "answered") return undefined;
  const { call } = fact;
  const node = fact.kind === "called" ? call.from : call.to;
  const term = terms.get(node);
  if (term === undefined) return undefined;
  const showsLoss = fact.kind === "called" ? asksInUsedTerm : answersInOlderTerm;
  return showsLoss(call, term) ? { node, term, call } : undefined;
}

/** A candidate increments currentTerm, so its election is for a term after all that it has reached. */
function asksInUsedTerm({ request }: Call, reached: Term): boolean {
  return request.kind === "RequestVote" && request.term <= reached;
}

/** A node whose reply names the term has not forgotten it. It accepts the old request for another reason. */
function answersInOlderTerm(call: Call, reached: Term): boolean {
  const namesReachedTerm = (call.reply?.term ?? 0) >= reached;
  return acceptsOlderTerm(call, reached) && !namesReachedTerm;
}

function acceptsOlderTerm({ request, reply }: Call, reached: Term): boolean {
  // A PreVote binds nobody, whatever its term.
  if (request.kind === "PreVote") return false;
  return reply?.isGranted === true && request.term < reached;
}
