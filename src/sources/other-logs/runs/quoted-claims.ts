import { lineQuote } from "./lab-log.ts";
import { termOf, type NodeStatement } from "./node-statement.ts";

/**
 * Takes out the guessed wins that only quote a leader's message, as in "received from 7001: I am the new leader".
 * Several nodes then print the same sender for the same term, and none of them has stood for election.
 */
export function withoutQuotedClaims(
  logs: readonly (readonly NodeStatement[])[],
): readonly (readonly NodeStatement[])[] {
  const [wins, candidates] = [new Array<NodeStatement>(), new Set<string>()];
  for (const statements of logs) {
    for (const each of statements) {
      if (each.said.kind === "stands") candidates.add(`${each.node} ${termOf(each)}`);
      if (each.said.kind === "leads" && each.isGuess && senderIn(each) !== undefined)
        wins.push(each);
    }
  }
  const hasStood = (win: NodeStatement) =>
    [termOf(win), null].some((term) => candidates.has(`${win.node} ${term}`));
  const quoted = new Set(
    [...Map.groupBy(wins, (win) => `${senderIn(win)} ${termOf(win)}`).values()]
      .filter((same) => new Set(same.map(({ node }) => node)).size > 1 && !same.some(hasStood))
      .flat(),
  );
  return quoted.size === 0 ? logs : logs.map((all) => all.filter((each) => !quoted.has(each)));
}

/** Two real winners may have a vote from the same node. */
function senderIn(win: NodeStatement): string | undefined {
  const line = lineQuote(win) ?? "";
  return /vote|majority/i.test(line)
    ? undefined
    : /\bfrom (?!term)((?:[a-z]{1,9} )?\S{0,40}\d)/i.exec(line)?.[1];
}
