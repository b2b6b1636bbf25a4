import type { LogIndex } from "../../../raft/index.ts";
import type { ProblemKind } from "../../file-text/index.ts";
import { successionOf } from "../leaders/leaderships.ts";
import { formOfCommand } from "../lines/statement.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { isStatementOf, statementsPerStep, type NodeStatementOf } from "../runs/node-statement.ts";
import { lineReference, relatedLogLocation } from "./locations.ts";
import type { LogViolationReporter, SuspectedViolation } from "./violation-reporter.ts";

type Applied = NodeStatementOf<"applies">;

const different: ProblemKind = { rule: "state-machine-safety", severity: "error" };
/** A pair may also be a field that the program prints beside the command. */
const differentPair: ProblemKind = {
  ...different,
  severity: "warning",
  certainty: "likely",
  costsNoPoints: true,
};
const outOfOrder: ProblemKind = {
  rule: "applied-in-order",
  severity: "warning",
  certainty: "likely",
};

/** A gap is reported only after the node has applied this many entries without a gap. */
const minInOrder = 3;

/** §5.4.3: all nodes apply the same command at an index, and each node applies the indexes in order. */
export function* checkAppliedEntries(
  cluster: LoggedCluster,
  reporter: LogViolationReporter,
): Generator<void, void> {
  const first = new Map<LogIndex, Applied>();
  const last = new Map<string, { readonly at: Applied; readonly inOrder: number }>();
  const conflicts: (readonly [Applied, Applied])[] = [];
  const gaps: SuspectedViolation[] = [];
  /** If two nodes agree on a command, the lines are read correctly. */
  let haveAgreed = false;
  let count = 0;
  /** The first two forms of the commands, without the number of a pair. */
  const keys = new Set<string>();
  for (const [at, applied] of cluster.statements.entries()) {
    if (at % statementsPerStep === statementsPerStep - 1) yield;
    const { node } = applied;
    if (applied.said.kind === "restores" || applied.said.kind === "starts") last.delete(node);
    if (!isStatementOf(applied, "applies")) continue;
    const { index, command } = applied.said;
    const known = first.get(index);
    count++;
    if (command !== null && keys.size < 2) keys.add(command.replace(/(?<=[=:])\d{1,30}$/, ""));
    if (known === undefined) first.set(index, applied);
    else if (areDifferent(known, applied)) conflicts.push([known, applied]);
    else if (command !== null && command === known.said.command) haveAgreed ||= known.node !== node;
    const before = last.get(node);
    const isNext = index === (before?.at.said.index ?? 0) + 1;
    last.set(node, { at: applied, inOrder: isNext ? (before?.inOrder ?? 0) + 1 : 0 });
    if (before === undefined || before.inOrder < minInOrder) continue;
    // A smaller index is right: after a restart, a node applies its log again, from the beginning or its
    // snapshot.
    if (index > before.at.said.index + 1) gaps.push(gapBetween(before.at, applied));
  }
  const isComplaint = cluster.test?.complaints.some(
    ({ complaint }) => complaint.about === "applied",
  );
  const doubt =
    isComplaint === true || haveAgreed
      ? null
      : "the nodes agree on no command at all, so the commands may be misread";
  const violations = conflicts.map(([known, applied]) => conflictOf(known, applied, doubt));
  const isOfWords = (_: unknown, at: number) =>
    formOfCommand(conflicts[at]?.[0].said.command ?? null) === "word";
  yield* reporter.weigh(different, cluster, violations.filter(isOfWords), count);
  yield* reporter.weigh(
    differentPair,
    cluster,
    violations
      .filter((each, at) => !isOfWords(each, at))
      .map((each) => ({ ...each, doubt: each.doubt ?? doubtAboutCounter(keys) })),
    count,
  );
  const isInGap = gaps.length > 0 && hasMissingTerms(cluster);
  const skips = gaps.map((each) => ({ ...each, isInGap }));
  yield* reporter.weigh(outOfOrder, cluster, skips, count);
}

/** `logLen=3` looks like `x=3`. If nothing but the number ever changes, the lines cannot tell which it is. */
function doubtAboutCounter(keys: ReadonlySet<string>): string | null {
  const [key] = keys;
  return keys.size === 1 ? `each line has ${key}, so that may be the node's own counter` : null;
}

/** True if elections are missing in a log that prints them. Then other lines may be missing, too. */
function hasMissingTerms(cluster: LoggedCluster): boolean {
  const showsElections = cluster.statements.some(({ said }) => said.kind === "stands");
  return (
    showsElections && successionOf(cluster).gaps.some(({ evidence }) => evidence.kind === "terms")
  );
}

function conflictOf(known: Applied, at: Applied, doubt: string | null): SuspectedViolation {
  const claim = `${at.node} applies ${at.said.command} at index ${at.said.index}, where ${known.node} applied ${known.said.command}`;
  return {
    at,
    others: [known],
    claim,
    doubt: known.node === at.node ? "the lines may be from different runs" : doubt,
    details: () => ({
      fact: `${claim} (${lineReference(known, at)}).`,
      explanation:
        "All nodes must apply the same command at an index, so one of these entries was not committed.",
      because: [relatedLogLocation(known, `What ${known.node} applied there.`)],
    }),
  };
}

/** The entries that the node has applied in order before confirm that its lines are read correctly. */
function gapBetween(before: Applied, at: Applied): SuspectedViolation {
  const claim = `${at.node} applies entry ${at.said.index} after entry ${before.said.index}`;
  return {
    at,
    others: [before],
    claim,
    doubt: null,
    details: () => ({
      fact: `${claim}, and no recognised line shows anything in between.`,
      explanation:
        "Unless a snapshot came or the log was cut, an entry is missing: apply each index after the one before it.",
      because: [relatedLogLocation(before, "The entry before.")],
    }),
  };
}

/** True if the two commands surely differ. */
function areDifferent(one: Applied, other: Applied): boolean {
  const [first, second] = [one.said.command, other.said.command];
  return (
    first !== second &&
    formOfCommand(first) !== null &&
    formOfCommand(first) === formOfCommand(second)
  );
}
