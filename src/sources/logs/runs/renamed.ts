import { leaderNamedIn, statementsInStep, type NodeStatement } from "./node-statement.ts";
import type { StatementContent } from "../lines/statement.ts";

/** For names that lines have, the name that the node has instead. */
export type NewNames = ReadonlyMap<string, string>;

/** Renames the nodes, in steps. A leader's name that `isExact` is no nickname: it can mean no other node. */
export function* allRenamed(
  statements: readonly NodeStatement[],
  names: NewNames,
  isExact: (name: string) => boolean = () => false,
): Generator<void, readonly NodeStatement[]> {
  if (names.size === 0) return statements;
  const nameOf = (name: string) => names.get(name) ?? name;
  const all: NodeStatement[] = [];
  for (const printed of statements) {
    let each = renamed(printed, nameOf);
    if (each.said.isNickname === true && isExact(leaderNamedIn(each) ?? "")) {
      each = { ...each, said: { ...each.said, isNickname: false } };
    }
    if (all.push(each) % statementsInStep === 0) yield;
  }
  return all;
}

/** The statement with another name for each node in it. It is the same object if no name changes. */
export function renamed(statement: NodeStatement, nameOf: (name: string) => string): NodeStatement {
  const [node, said] = [
    nameOf(statement.node),
    withFormer(renamedIn(statement.said, nameOf), nameOf),
  ];
  return node === statement.node && said === statement.said
    ? statement
    : { ...statement, node, said };
}

function withFormer(said: StatementContent, nameOf: (name: string) => string): StatementContent {
  const { former } = said;
  if (former === undefined) return said;
  const why = former.why?.replace(/^.{1,100}(?= had a newer term$)/, nameOf);
  const leader = former.leader && nameOf(former.leader);
  return { ...said, former: { ...former, leader, ...(why !== undefined && { why }) } };
}

function renamedIn(said: StatementContent, nameOf: (name: string) => string): StatementContent {
  switch (said.kind) {
    case "votes":
    case "refuses": {
      const candidate = said.candidate && nameOf(said.candidate);
      const leader = "leader" in said && { leader: nameOf(said.leader) };
      if (candidate === null || (candidate === said.candidate && !leader)) return said;
      return { ...said, candidate, ...leader };
    }
    case "counts": {
      const voter = said.voter && nameOf(said.voter);
      return voter === said.voter ? said : { ...said, voter };
    }
    case "follows":
    case "knowsLeader": {
      const leader = said.leader && nameOf(said.leader);
      return leader == null || leader === said.leader ? said : { ...said, leader };
    }
    case "actsAsLeader":
      return said.handsOverTo === undefined
        ? said
        : { ...said, handsOverTo: nameOf(said.handsOverTo) };
    case "differsInTime":
      return { ...said, other: nameOf(said.other) };
    case "names":
      return { ...said, nodes: said.nodes.map(nameOf) };
    case "starts":
      return said.members === undefined ? said : { ...said, members: said.members.map(nameOf) };
    default:
      return said;
  }
}
