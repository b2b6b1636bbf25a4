import { statementsInStep, type NodeStatement } from "./node-statement.ts";
import { renamed } from "./renamed.ts";

/**
 * Calls the members of etcd by their names, where a line gives them. A member that was replaced has the same
 * name as its successor, so both keep their ids, too.
 */
export function* withMemberNames(
  statements: readonly NodeStatement[],
): Generator<void, readonly NodeStatement[]> {
  const names = new Map<string, string>();
  for (const { node, said } of statements) if (said.kind === "isCalled") names.set(node, said.name);
  if (names.size === 0) return statements;
  const all = [...names.values()];
  for (const [id, name] of names) {
    if (all.indexOf(name) !== all.lastIndexOf(name)) names.set(id, `${name} (${id})`);
  }
  const named: NodeStatement[] = [];
  for (const each of statements) {
    if (named.push(renamed(each, (id) => names.get(id) ?? id)) % statementsInStep === 0) yield;
  }
  return named;
}
