import type { Millis, Term } from "../../../raft/index.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { exchangesOf, patience, type CalmPeriod } from "../model/recent-past.ts";
import { callsByTerm, stallDetector, type CallsInTerm } from "./stall.ts";

/** A call in which a node has seen a term: in the request if it is the receiver, or else in the reply. */
interface SeenTerm {
  readonly call: Call;
  readonly term: Term;
  readonly time: Millis;
}

type Office = CallsInTerm<"RequestVote" | "AppendEntries">;

/** The request of an election that had already begun may leave this much later. */
const longestDelay: Millis = 60;

/** A node sees a newer term, and then starts elections in older terms, or goes on leading. */
export const newerTermIsAdopted = stallDetector(
  "newer-term-is-adopted",
  ["noLeader", "noAgreement"],
  (calm, cluster) => {
    const offices = callsByTerm(cluster.past.exchanges, "RequestVote", "AppendEntries");
    const seenTerms = new Map(calm.nodes.map((node) => [node, termsSeenBy(node, calm)]));
    const missed = offices.flatMap((office) => {
      // Some programs repeat a call until it gets through, even after their term has moved on.
      const isRetry = offices.some(({ node, term, first }) => {
        return node === office.node && term > office.term && first.sent < endOf(office);
      });
      const seen = isRetry ? [] : (seenTerms.get(office.node) ?? []);
      const stood = seen.find((each) => isBeforeElection(each, office));
      const seenTerm = stood ?? seen.find((each) => isIgnoredByLeader(each, office));
      return seenTerm === undefined ? [] : [{ office, seenTerm, isLeader: stood === undefined }];
    });
    const [first] = missed;
    if (first === undefined || (missed.length < 2 && !first.isLeader)) return undefined;
    const { office, seenTerm, isLeader } = first;
    const { node, term } = office;
    const { call } = seenTerm;
    const { from, method } = call;
    const [kind, source, advice] =
      from === node
        ? (["caller", `a reply to its ${method}`, "every reply"] as const)
        : ([
            "handler",
            `${method} of node ${from}`,
            "a request, even if it refuses the request",
          ] as const);
    const goesOn = isLeader ? "goes on leading" : "later starts an election for";
    const text = `node ${node} sees term ${seenTerm.term} in ${source}, but ${goesOn} term ${term}: a node must first take over the newer term of ${advice}`;
    const clues = [{ kind, method, mentions: ["Term >", "Term <", "currentTerm"] }];
    return { text, call, node, at: call.replyEvent, clues };
  },
);

function termsSeenBy(node: NodeNumber, { exchanges }: CalmPeriod): readonly SeenTerm[] {
  return exchangesOf(exchanges, "RequestVote", "AppendEntries").flatMap(
    ({ call, answered, heard }) => {
      if (call.to === node && answered !== undefined) {
        return [{ call, term: call.request.term, time: answered }];
      }
      const term = call.from === node ? call.reply?.term : undefined;
      return term === undefined || heard === undefined ? [] : [{ call, term, time: heard }];
    },
  );
}

/** Only requests count, because a node may ignore a late reply. */
function isBeforeElection({ call, term, time }: SeenTerm, office: Office): boolean {
  const { first, node } = office;
  const isElection = first.call.request.kind === "RequestVote";
  return isElection && call.to === node && term >= office.term && time < first.sent - longestDelay;
}

/** A leader may ignore a candidate while a majority still follows it. So requests for votes do not count. */
function isIgnoredByLeader({ call, term, time }: SeenTerm, office: Office): boolean {
  const { kind, term: own } = call.request;
  const isLeading = office.exchanges.at(-1)?.call.request.kind === "AppendEntries";
  const isCurrent = kind === "AppendEntries" && (call.to === office.node || own === office.term);
  return isLeading && isCurrent && term > office.term && time < endOf(office) - patience;
}

function endOf({ first, exchanges }: Office): Millis {
  return (exchanges.at(-1) ?? first).sent;
}
