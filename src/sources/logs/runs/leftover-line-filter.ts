import type { Term } from "../../../raft/index.ts";
import { statementsPerStep, termOf, type NodeStatement } from "./node-statement.ts";
import { kindsRequiringLeader } from "./term-continuity.ts";

/** The statements of one run. */
export interface RunStatements {
  readonly statements: readonly NodeStatement[];
  readonly mayBeSeveralRuns: boolean;
  /** What the lines leave open about the borders of the run, as a sentence. */
  readonly doubt?: string | undefined;
}

/** A node of an old run may stand for election this often between two of the lines that we see. */
const unseenTerms = 3;
/** With these lines a node really enters a term. */
const entering: ReadonlySet<string> = new Set(["leads", "votes", "follows", "starts"]);

/**
 * Removes the lines that the nodes of earlier runs print into a later run. A test kills its nodes, but their
 * goroutines go on for a while, with their old terms. Their leader would seem to be a second leader. After the
 * first win their lines look like those of the new nodes, and only make the run unsure.
 */
export class LeftoverLineFilter {
  /** Each node with each term in which it ended a run. */
  readonly #endings = new Set<string>();
  #before: { readonly highest: Term; readonly hasWin: boolean } | undefined;

  /** Takes the runs of one log, in order. */
  *without(statements: readonly NodeStatement[]): Generator<void, RunStatements> {
    const [before, opening] = [this.#before, statements.findIndex(isOfFirstElection)];
    const [terms, suspects] = [new Map<string, Term>(), new Set<string>()];
    const kept: NodeStatement[] = [];
    let [highest, hasWin, mayBeSeveralRuns] = [0, false, false];
    for (const [at, each] of statements.entries()) {
      if (at % statementsPerStep === statementsPerStep - 1) yield;
      const { node, said } = each;
      const [term, own] = [termOf(each) ?? 0, terms.get(node) ?? 0];
      if (before !== undefined) {
        const isInOldTerm =
          term > own && !entering.has(said.kind) && this.#endings.has(`${node} ${term}`);
        const isBeforeElection = at < opening && (term > 0 || kindsRequiringLeader.has(said.kind));
        const leadsWithoutWin = said.kind === "actsAsLeader" && before.hasWin && !hasWin;
        if (isBeforeElection || (isInOldTerm && leadsWithoutWin)) continue;
        const jumpsToOldTerms = term > highest + 1 && term <= before.highest + unseenTerms;
        if ((isInOldTerm && term > own + 1) || jumpsToOldTerms) suspects.add(node);
        const fallsBack = suspects.has(node) && term > 0 && term <= own / 2;
        mayBeSeveralRuns ||= fallsBack || (isInOldTerm && hasWin && term > highest + unseenTerms);
      }
      kept.push(each);
      hasWin ||= said.kind === "leads";
      highest = Math.max(highest, term);
      terms.set(node, Math.max(term, own));
    }
    for (const [node, term] of terms) this.#endings.add(`${node} ${term}`);
    if (kept.length > 0) this.#before = { highest, hasWin };
    return { statements: kept, mayBeSeveralRuns };
  }
}

function isOfFirstElection(each: NodeStatement): boolean {
  const { kind } = each.said;
  return (kind === "stands" || kind === "votes" || kind === "leads") && (termOf(each) ?? 0) <= 1;
}
