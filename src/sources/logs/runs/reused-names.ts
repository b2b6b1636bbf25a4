import type { Term } from "../../../raft/index.ts";
import { moment } from "../lines/times.ts";
import { replicaSet } from "../programs/mongodb.ts";
import { termOf, type NodeStatement } from "./node-statement.ts";
import { isRabbitGroup } from "../programs/rabbitmq.ts";
import { lastFirstTerm } from "./terms-across.ts";

/**
 * True if several clusters may have this group, one after the other or on different nodes: a queue of
 * RabbitMQ that is deleted and declared again, or a replica set of MongoDB.
 */
export function isReused(group: string): boolean {
  return group === replicaSet || isRabbitGroup(group);
}

/**
 * Splits statements where a new cluster with the same name begins. Its terms begin again, too. Otherwise its
 * first leader and that of the old cluster would seem to lead in one term.
 */
export function splitByReuse(
  statements: readonly NodeStatement[],
): readonly (readonly NodeStatement[])[] {
  const parts: (readonly NodeStatement[])[] = [];
  const [terms, firstLeaders] = [new Map<string, Term>(), new Map<Term, string>()];
  let [from, lastTime] = [0, NaN];
  for (const [at, statement] of statements.entries()) {
    const [{ node, ownTerm, said, time }, term] = [statement, termOf(statement)];
    if (term === null) continue;
    const before = terms.get(node) ?? 0;
    // A node may print its answer to a candidate when it is already in a later term.
    const isStillInTerm = ownTerm === null ? (time ?? NaN) - lastTime < moment : ownTerm >= before;
    lastTime = time ?? lastTime;
    if (said.kind === "votes" && term < before && isStillInTerm) continue;
    const isFirstWin = said.kind === "leads" && term <= lastFirstTerm;
    const hadOtherLeader = isFirstWin && (firstLeaders.get(term) ?? node) !== node;
    if (hadOtherLeader || Math.min(term, ownTerm ?? term) < before) {
      parts.push(statements.slice(from, at));
      from = at;
      for (const known of [terms, firstLeaders]) known.clear();
    }
    terms.set(node, term);
    if (isFirstWin) firstLeaders.set(term, node);
  }
  return [...parts, statements.slice(from)];
}
