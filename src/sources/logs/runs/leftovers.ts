import type { Term } from "../../../raft/index.ts";
import { statementsInStep, termOf, type NodeStatement } from "./node-statement.ts";
import { needsLeader } from "./terms-across.ts";

/** The statements of one run. */
export interface RunStatements {
  readonly statements: readonly NodeStatement[];
  readonly mayBeSeveralRuns: boolean;
  /** What the lines leave open about the borders of the run, as a sentence. */
  readonly doubt?: string | undefined;
}

/** A node of an old run may stand for election this often between two of the lines that we see. */
const unseenTerms = 3;
/** The tester delays a lost request for seconds. Its sender may print the failure this many short tests later. */
const runsRemembered = 3;

/**
 * Removes the lines that the nodes of earlier runs print into a later run. A test kills its nodes, but their
 * goroutines go on for a while, with their old terms. Their leader would seem to be a second leader.
 */
export class Leftovers {
  /** The highest term of each node in the last runs, with the run before this one first. */
  #before: readonly ReadonlyMap<string, Term>[] = [];
  /** The highest term in the run before, and in the lines that are left over; null in the first run. */
  #highest: Term | null = null;
  /** True if the run before printed a win. Then a leader of this run prints its win, too. */
  #hadWinner = false;

  /** Takes the runs of one log, in order. */
  *without(statements: readonly NodeStatement[]): Generator<void, RunStatements> {
    const lowestAfter = yield* lowestLaterTerms(statements, false);
    const lowestAtWork = yield* lowestLaterTerms(statements, true);
    const opening = statements.findIndex(opensRun);
    const isOpeningSure = termOfAny(statements[opening]) !== null;
    const kept: NodeStatement[] = [];
    const terms = new Map<string, Term>();
    /** The last term of each old node that goes on printing. */
    const oldNodeTerms = new Map<string, Term>();
    let [highest, hasWinner, mayBeSeveralRuns] = [0, false, false];
    for (const [at, each] of statements.entries()) {
      if (at % statementsInStep === statementsInStep - 1) yield;
      const { node, said } = each;
      const term = termOfAny(each);
      if (this.#highest !== null) {
        if (term === null) {
          if (at < opening && needsLeader.has(said.kind)) continue;
        } else if (term > 0) {
          const isOld = term === this.#before[0]?.get(node);
          const isEarly = at < opening && (isOpeningSure || isOld);
          const stillLeads = said.kind === "actsAsLeader" && isOld && term > (terms.get(node) ?? 0);
          const goesOn = said.kind === "stands" && term === (oldNodeTerms.get(node) ?? -2) + 1;
          const fallsLater =
            term <= this.#highest + unseenTerms && (lowestAfter[at] ?? term) < term;
          const jumps = term > highest + 1 && (fallsLater || goesOn);
          // The node is suddenly in the term in which an earlier test left it, and no line takes it there.
          const echoes =
            term > (terms.get(node) ?? 0) &&
            (!entering.has(said.kind) || said.isByTag === true) &&
            this.#before.some((run) => run.get(node) === term) &&
            ((lowestAtWork[at] ?? term) < term || (hasWinner && term > highest + unseenTerms));
          if (isEarly || jumps || echoes || (stillLeads && !hasWinner && this.#hadWinner)) {
            oldNodeTerms.set(node, term);
            this.#highest = Math.max(this.#highest, term);
            // Soon the terms of the old nodes and of the new ones cannot be told apart.
            mayBeSeveralRuns ||= jumps && hasWinner && term <= highest + unseenTerms;
            continue;
          }
        }
      }
      kept.push(each);
      hasWinner ||= said.kind === "leads";
      if (term === null) continue;
      highest = Math.max(highest, term);
      terms.set(node, Math.max(term, terms.get(node) ?? 0));
    }
    if (kept.length > 0) {
      this.#before = [terms, ...this.#before].slice(0, runsRemembered);
      this.#hadWinner = hasWinner;
      this.#highest = Math.max(highest, ...oldNodeTerms.values());
    }
    return { statements: kept, mayBeSeveralRuns };
  }
}

/** With these lines a node really enters a term. */
const entering: ReadonlySet<string> = new Set(["leads", "votes", "follows", "starts"]);

/** True if the line can be the first one about an election in a new cluster. */
function opensRun(statement: NodeStatement): boolean {
  const { kind } = statement.said;
  return (
    (kind === "stands" || kind === "votes" || kind === "leads") && (termOf(statement) ?? 0) <= 1
  );
}

/** The term in a line, also if it is the term of another node. */
function termOfAny(statement: NodeStatement | undefined): Term | null {
  if (statement === undefined) return null;
  const { said } = statement;
  const isOfOther = said.kind === "knowsLeader" || said.kind === "counts";
  return termOf(statement) ?? (isOfOther ? said.term : null);
}

/** For each line, the lowest term in which its node later stands, votes, wins or follows, or also works as leader. */
function* lowestLaterTerms(
  statements: readonly NodeStatement[],
  countsWork: boolean,
): Generator<void, Float64Array> {
  const lowest = new Float64Array(statements.length);
  const terms = new Map<string, Term>();
  for (let at = statements.length - 1; at >= 0; at--) {
    const each = statements[at];
    if (each === undefined) continue;
    const later = terms.get(each.node) ?? Infinity;
    lowest[at] = later;
    const term = termOf(each) ?? 0;
    // Term 0 is printed by a node that starts again, before it has read its saved term.
    if (term > 0 && term < later && (countsWork || each.said.kind !== "actsAsLeader"))
      terms.set(each.node, term);
    if (at % statementsInStep === 0) yield;
  }
  return lowest;
}
