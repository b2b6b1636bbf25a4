import {
  isJoint,
  lastIndex,
  leaderOf,
  sameEntry,
  sameNodes,
  slice,
  unreachable,
  type NodeId,
  type PlacedConfiguration,
  type RaftState,
} from "../../raft/index.ts";
import { formatLogTail, formatNodeStates, sameTerms } from "./format-state.ts";
import type {
  CommittedExpectation,
  Expectation,
  NodeCount,
  NodeSelection,
  ReadResult,
} from "./scenario.ts";
import type { ScenarioCluster } from "./scenario-cluster.ts";

/** An expectation that can be checked at every moment. */
export interface ExpectationCheck {
  holds(): boolean;
  /** Tells what is true instead, when the expectation does not hold. */
  instead(): string;
}

/** The claim that an expectation makes. It is about the nodes that the text chooses at this moment. */
export function createExpectationCheck(
  expectation: Expectation,
  cluster: ScenarioCluster,
): ExpectationCheck {
  switch (expectation.kind) {
    case "leader":
      return leads(cluster, expectation.among);
    case "noLeader": {
      const holds = (): boolean => cluster.leader() === undefined;
      return { holds, instead: () => `${cluster.leader() ?? "nobody"} is the leader` };
    }
    case "voters":
      return voters(cluster, expectation.are);
    case "role": {
      const isSo = (state: RaftState): boolean => state.role.kind === expectation.role;
      return everyNode(cluster, expectation.on, isSo);
    }
    case "log": {
      const isSo = ({ log }: RaftState): boolean => sameTerms(log, expectation.terms);
      return everyNode(cluster, expectation.on, isSo);
    }
    case "entries": {
      const { which, comparison, amount, on } = expectation;
      const isSo = ({ log }: RaftState): boolean => {
        const count = which === "kept" ? log.length : log.start;
        return comparison === "<=" ? count <= amount : count >= amount;
      };
      return everyNode(cluster, on, isSo);
    }
    case "same":
      return expectation.what === "logs"
        ? allAlike(cluster, expectation.on, sameLog)
        : allAlike(cluster, expectation.on, (one, other) => one.currentTerm === other.currentTerm);
    case "applied":
      return applied(cluster, expectation.commands, expectation.on);
    case "committed":
      return committed(cluster, expectation.what, expectation.on);
    case "uncommitted":
      return uncommitted(cluster, expectation);
    case "total":
      return total(cluster, expectation);
    case "read":
      return read(cluster, expectation.what, expectation.on);
    default:
      return unreachable(expectation);
  }
}

function leads(cluster: ScenarioCluster, among: NodeSelection | null): ExpectationCheck {
  const nodes = among === null ? cluster.of("connected") : cluster.choose(among);
  const holds = (): boolean => {
    const states = nodes.flatMap((id) => cluster.stateOf(id) ?? []);
    const leader = states.find(({ role }) => role.kind === "leader");
    if (leader === undefined) return false;
    return states.every(
      (state) => state.currentTerm === leader.currentTerm && leaderOf(state) === leader.id,
    );
  };
  return { holds, instead: () => formatNodeStates(cluster, nodes) };
}

function voters(cluster: ScenarioCluster, are: NodeSelection): ExpectationCheck {
  const wanted = cluster.choose(are);
  const newest = (): PlacedConfiguration | undefined => {
    return cluster.stateOf(cluster.leader() ?? "")?.configurations.at(-1);
  };
  return {
    holds: () => {
      const placed = newest();
      const commitIndex = cluster.stateOf(cluster.leader() ?? "")?.commitIndex ?? 0;
      if (placed === undefined || placed.index > commitIndex) return false;
      const { configuration } = placed;
      return !isJoint(configuration) && sameNodes(configuration.voters, wanted);
    },
    instead: () => {
      const configuration = newest()?.configuration;
      if (configuration === undefined) return "there is no leader";
      const old = isJoint(configuration) ? ` with ${configuration.outgoing.join(", ")}` : "";
      return `the voters are ${configuration.voters.join(", ")}${old}`;
    },
  };
}

/** `isSo` must be true for every chosen node. A node that is down makes the claim false. */
function everyNode(
  cluster: ScenarioCluster,
  on: NodeSelection,
  isSo: (state: RaftState) => boolean,
): ExpectationCheck {
  const nodes = cluster.choose(on);
  const isSoAt = (id: NodeId): boolean => {
    const state = cluster.stateOf(id);
    return state !== undefined && isSo(state);
  };
  return {
    holds: () => nodes.length > 0 && nodes.every(isSoAt),
    instead: () =>
      formatNodeStates(
        cluster,
        nodes.filter((id) => !isSoAt(id)),
      ),
  };
}

function allAlike(
  cluster: ScenarioCluster,
  on: NodeSelection,
  areAlike: (one: RaftState, other: RaftState) => boolean,
): ExpectationCheck {
  const nodes = cluster.choose(on);
  const holds = (): boolean => {
    const first = cluster.stateOf(nodes[0] ?? "");
    return nodes.every((id) => {
      const state = cluster.stateOf(id);
      return first !== undefined && state !== undefined && areAlike(first, state);
    });
  };
  return { holds, instead: () => formatNodeStates(cluster, nodes) };
}

function sameLog({ log: one }: RaftState, { log: other }: RaftState): boolean {
  if (one === other) return true;
  if (lastIndex(one) !== lastIndex(other)) return false;
  const others = slice(other, 1);
  return slice(one, 1).every((entry, at) => {
    const beside = others[at];
    return beside !== undefined && sameEntry(entry, beside);
  });
}

function applied(
  cluster: ScenarioCluster,
  commands: readonly string[],
  on: NodeSelection,
): ExpectationCheck {
  const nodes = cluster.choose(on);
  const isSoAt = (id: NodeId): boolean => {
    const found = cluster.facts.appliedAt(id);
    return found.length === commands.length && found.every((each, at) => each === commands[at]);
  };
  const instead = (): string => {
    const wrong = nodes.filter((id) => !isSoAt(id));
    return wrong
      .map((id) => `${id} has applied ${formatLogTail(cluster.facts.appliedAt(id))}`)
      .join("; ");
  };
  return { holds: () => nodes.length > 0 && nodes.every(isSoAt), instead };
}

function read(cluster: ScenarioCluster, what: ReadResult, on: NodeSelection): ExpectationCheck {
  const nodes = cluster.choose(on);
  const isSoAt = (id: NodeId): boolean => {
    const newest = cluster.readAt(id);
    if (newest === undefined) return false;
    const { name, fate } = newest;
    if (what.kind === "nothing") return fate?.kind !== "read";
    if (what.kind === "refused") return fate?.kind === "readRefused";
    return fate?.kind === "read" && name === what.name && fate.value === what.value;
  };
  return {
    holds: () => nodes.length > 0 && nodes.every(isSoAt),
    instead: () => nodes.map((id) => `${id} ${shownRead(cluster, id)}`).join("; "),
  };
}

function shownRead(cluster: ScenarioCluster, id: NodeId): string {
  const newest = cluster.readAt(id);
  if (newest === undefined) return "was not asked to read";
  const { name, fate } = newest;
  if (fate === undefined) return `has not answered the read of ${name}`;
  if (fate.kind !== "read") return `did not answer the read of ${name}: ${fate.kind}`;
  return `answered that ${name} is ${fate.value ?? "not set"}, as of entry ${fate.index}`;
}

function committed(
  cluster: ScenarioCluster,
  what: CommittedExpectation,
  on: NodeCount,
): ExpectationCheck {
  const wanted = on === "all" ? cluster.members.length : on;
  const { facts } = cluster;
  if (what.kind === "index") {
    const holders = (): readonly NodeId[] =>
      cluster.members.filter((id) => facts.commitIndexOf(id) >= what.index);
    const instead = (): string => `it is committed on ${formatLogTail(holders())}`;
    return { holds: () => holders().length >= wanted, instead };
  }
  const commands = what.kind === "commands" ? what.commands : [...facts.acknowledged];
  const isOn = (command: string): number =>
    cluster.members.filter((id) => facts.hasApplied(id, command)).length;
  const instead = (): string => {
    if (commands.length === 0) return "nothing was acknowledged";
    const missing = commands.filter((command) => isOn(command) < wanted);
    const [first = ""] = missing;
    return `${missing.length} of ${commands.length} are not committed; ${first} is on ${isOn(first)} nodes`;
  };
  // If nothing was acknowledged, there is nothing to check, and the claim is false.
  const holds = (): boolean =>
    commands.length > 0 && commands.every((command) => isOn(command) >= wanted);
  return { holds, instead };
}

function uncommitted(
  { facts }: ScenarioCluster,
  { what }: Extract<Expectation, { kind: "uncommitted" }>,
): ExpectationCheck {
  if (what.kind === "index") {
    const holds = (): boolean => facts.highestCommit < what.index;
    return { holds, instead: () => `index ${facts.highestCommit} was committed` };
  }
  const found = (): readonly string[] => what.commands.filter((each) => facts.wasCommitted(each));
  return {
    holds: () => found().length === 0,
    instead: () => `${formatLogTail(found())} was committed`,
  };
}

function total(
  { facts }: ScenarioCluster,
  expectation: Extract<Expectation, { kind: "total" }>,
): ExpectationCheck {
  const { of, comparison, amount } = expectation;
  const holds = (): boolean => (comparison === "<=" ? facts[of] <= amount : facts[of] >= amount);
  return { holds, instead: () => `there were ${facts[of]}` };
}
