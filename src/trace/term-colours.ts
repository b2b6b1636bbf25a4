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

/** The colours for all nodes of the view that is shown. The logs of other views count, too, unless they disagree. */
export function termColoursIn(shown: ClusterView, ...others: readonly ClusterView[]): TermColours {
  const logs = [shown, ...others].flatMap(({ nodes }) =>
    [...nodes.values()].map(({ log }) => termsIn(log)),
  );
  const leading = [...shown.nodes.values()]
    .filter(({ role, life }) => role === "leader" && life.kind === "running")
    .map(({ currentTerm }) => currentTerm);
  return withLeadersApart(termColoursOf(logs), [...new Set(leading)], logs);
}

/**
 * A stale leader's term takes a free colour while it would look like a newer leader's. The newer term keeps its colour,
 * because that is the colour of the entries that come next, also in the editor, which knows no leaders.
 */
function withLeadersApart(
  ofLogs: TermColours,
  leading: readonly Term[],
  logs: readonly (readonly Term[])[],
): TermColours {
  const colours = { ...ofLogs };
  const colourOf = (term: Term) => termColourNumber(term, colours);
  const all = Array.from({ length: termColourCount }, (_, at) => at + 1);
  for (const term of leading.toSorted((one, other) => other - one)) {
    if (!leading.some((other) => other > term && colourOf(other) === colourOf(term))) continue;
    const neighbours = logs.flatMap((terms) =>
      terms.filter((_, at) => terms[at - 1] === term || terms[at + 1] === term),
    );
    const freeOf = (terms: readonly Term[]) =>
      all.find((colour) => terms.every((other) => colourOf(other) !== colour));
    colours[term] = freeOf([...leading, ...neighbours]) ?? freeOf(leading) ?? colourOf(term);
  }
  return colours;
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
