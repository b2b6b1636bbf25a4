import type { NodeStatement } from "./node-statement.ts";
import type { StatementContent } from "../lines/statement.ts";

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
  if (former === undefined || former.leader === null) return said;
  return { ...said, former: { ...former, leader: nameOf(former.leader) } };
}

function renamedIn(said: StatementContent, nameOf: (name: string) => string): StatementContent {
  switch (said.kind) {
    case "votes":
    case "refuses": {
      const candidate = said.candidate && nameOf(said.candidate);
      return candidate === null || candidate === said.candidate ? said : { ...said, candidate };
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
      return said.heir === undefined ? said : { ...said, heir: nameOf(said.heir) };
    case "differsInTime":
      return { ...said, other: nameOf(said.other) };
    case "names":
      return { ...said, nodes: said.nodes.map(nameOf) };
    default:
      return said;
  }
}
