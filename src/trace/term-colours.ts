import { firstIndexFromTerm, lastIndex, termAt, type Log, type Term } from "../raft/index.ts";
import type { ClusterView } from "./view.ts";

/** The terms that do not have their default colour, each with the number of the colour that it has. */
export type TermColours = Readonly<Record<Term, number>>;

export const termColourCount = 6;

/**
 * Gives neighbouring terms in a log different colours. By default the colours repeat every six terms. A term
 * that would look like the term before it takes the colour that is three further.
 *
 * A term follows the same term in every log (Log Matching, §5.3). So the panel and the editor choose the same
 * colour, though one reads a run and the other reads files. Each log is given as its terms, in order.
 */
export function termColoursOf(logs: readonly (readonly Term[])[]): TermColours {
  const termsBefore = new Map<Term, Term>();
  for (const terms of logs) {
    for (const [at, term] of terms.entries()) {
      const before = terms[at - 1] ?? 0;
      if (before > 0 && before < term && !termsBefore.has(term)) termsBefore.set(term, before);
    }
  }
  const colours: Record<Term, number> = {};
  for (const [term, before] of [...termsBefore].toSorted(([one], [other]) => one - other)) {
    if (termColourNumber(term) === termColourNumber(before, colours))
      colours[term] = termColourNumber(term + termColourCount / 2);
  }
  return colours;
}

/** The colours for the logs of all nodes. If the views disagree about a term, the first one decides. */
export function termColoursIn(...views: readonly ClusterView[]): TermColours {
  return termColoursOf(
    views.flatMap(({ nodes }) => [...nodes.values()].map(({ log }) => termsIn(log))),
  );
}

/** The number of a term's colour, from 1 to 6. Term 0 has no colour, and gets 0. */
export function termColourNumber(term: Term, colours: TermColours = {}): number {
  return term < 1 ? 0 : (colours[term] ?? ((term - 1) % termColourCount) + 1);
}

/** The panel asks with every heartbeat, and most logs have not changed since. */
const termsOfLogs = new WeakMap<Log, readonly Term[]>();

function termsIn(log: Log): readonly Term[] {
  const known = termsOfLogs.get(log);
  if (known !== undefined) return known;
  const terms = [];
  for (let index = log.start; index <= lastIndex(log);) {
    const term = termAt(log, index) ?? 0;
    terms.push(term);
    // A student's program may store terms that decrease, and the search then leads backwards.
    index = Math.max(index + 1, firstIndexFromTerm(log, term + 1));
  }
  termsOfLogs.set(log, terms);
  return terms;
}
