// A "yes" and a "no" each need something that was seen. A timeout decides no row, because a busy machine can
// cause one in a correct program.
import type { NodeId } from "../../../raft/index.ts";
import { book, type BookRuleId, type SummaryRow } from "../../../rules/index.ts";
import { clientRequestCount, type OwnNodesSummaryInput } from "./own-nodes-summary-input.ts";

type RowId = SummaryRow["id"];
type RowResult = Pick<SummaryRow, "status" | "text">;
type RowFinding = OwnNodesSummaryInput["findings"][number];

const yes = (text: string): RowResult => ({ status: "yes", text });
const no = (text: string): RowResult => ({ status: "no", text });
const notTested = (text: string): RowResult => ({ status: "notTested", text });

/** Before the first fault, these turn the row about elections to "no". Other rules blame replication. */
const electionRules: ReadonlySet<BookRuleId | null> = new Set([
  "election-safety",
  "one-vote-per-term",
  "leader-elected-by-quorum",
  "candidate-votes-for-itself",
  "vote-for-up-to-date-log",
  "old-terms-are-refused",
  "majority-makes-leader",
  "timeout-starts-election",
  "elections-are-apart",
]);

const restartRules: ReadonlySet<BookRuleId | null> = new Set([
  "terms-never-go-back",
  "log-survives-restart",
]);

/** Says what works, in the order in which a student builds a Raft. */
export function ownNodesRows(nodes: OwnNodesSummaryInput): readonly SummaryRow[] {
  const row = (id: RowId, title: string, seen: RowResult): SummaryRow => {
    return { id, title, ...withFindings(id, seen, nodes) };
  };
  return [
    row("starts", "Starts", starts(nodes)),
    row("elects", "Elects a leader", elects(nodes)),
    row("replicates", "Replicates", withRefusals(replicates(nodes), nodes)),
    row("survivesFaults", "Survives faults", survivesFaults(nodes)),
    row("survivesRestarts", "Survives restarts", survivesRestarts(nodes)),
  ];
}

/** An error makes its row a "no". A hint proves nothing, so it only takes a "yes" away. */
function withFindings(id: RowId, seen: RowResult, nodes: OwnNodesSummaryInput): RowResult {
  const own = nodes.findings.filter((finding) => rowOf(finding, nodes) === id);
  const claimOf = ({ rule }: RowFinding) => (rule === null ? "" : book[rule].claim);
  const error = own.find(isError);
  if (error !== undefined) return no(`This rule was broken: ${claimOf(error)}`);
  if (seen.status === "no") return seen;
  const [hint] = own;
  if (hint === undefined && seen.status === "notTested") return seen;
  // A mistake is often reported only once, so the silence after it means nothing. It can also cause later hints.
  const isEarlier = (finding: RowFinding) =>
    ![id, "survivesRestarts"].includes(rowOf(finding, nodes));
  const isLateRow = id === "survivesFaults" || id === "survivesRestarts";
  if (isLateRow && nodes.findings.some(isEarlier))
    return notTested("Look at the rule above first. One mistake can hide another.");
  if (hint === undefined) return seen;
  const doubt = `This rule may be broken, so check its hint: ${claimOf(hint)}`;
  return notTested(seen.status === "yes" ? `It ran, but is in doubt. ${doubt}` : doubt);
}

function isError({ certainty }: RowFinding): boolean {
  return certainty === "proved";
}

/** The first three rows are about the time before the first fault. */
function rowOf(
  { rule, at: { seq } }: RowFinding,
  { findings, result }: OwnNodesSummaryInput,
): RowId {
  const { elected, firstFaultSeq = Infinity, firstRestartSeq = Infinity } = result.progress;
  if (restartRules.has(rule)) return "survivesRestarts";
  // An earlier mistake can do its damage after a restart, which is then not to blame.
  const isAfterCleanRun = findings.every(({ at }) => at.seq > firstRestartSeq);
  if (isAfterCleanRun) return "survivesRestarts";
  if (seq > firstFaultSeq) return "survivesFaults";
  if (rule === "node-keeps-running" && seq < (elected?.seq ?? Infinity)) return "starts";
  return electionRules.has(rule) ? "elects" : "replicates";
}

function starts(nodes: OwnNodesSummaryInput): RowResult {
  const { obstacle, silent, warnings } = nodes.result;
  if (obstacle !== undefined)
    return obstacle.isOfProgram ? no(obstacle.text) : notTested(obstacle.text);
  if (silent.length === 0) return yes(`All ${nodes.members.length} nodes ran and sent messages.`);
  const exit = warnings.find(({ kind, node, isPlanned }) => {
    return kind === "exited" && !isPlanned && silent.some((id) => id === node);
  });
  if (exit !== undefined) return no(exit.text);
  const silence = warnings.findLast(({ kind }) => kind === "silent");
  if (silence !== undefined && nodes.result.messages === 0) return notTested(silence.text);
  const names = silent.map((id) => nameOf(id, nodes)).join(", ");
  return notTested(`No message came from ${names}. Check the nodes' output and addresses.`);
}

function elects(nodes: OwnNodesSummaryInput): RowResult {
  const { result, series, hasLed } = nodes;
  const { elected } = result.progress;
  if (result.messages === 0) return notTested("This needs messages between the nodes.");
  const remark = series?.ending === "noLeader" ? series.remarks[0] : undefined;
  if (remark !== undefined) return notTested(remark);
  if (!hasLed) return notTested("No leader was seen before the run ended.");
  if (elected === undefined) return notTested("A node led, but was not seen to ask for votes.");
  return yes(`${nameOf(elected.node, nodes)} was elected in term ${elected.term}.`);
}

function replicates(nodes: OwnNodesSummaryInput): RowResult {
  const { progress, coverage, clients, hasUnsentWrites, hasOnlyGuessedWrites } = nodes.result;
  if (lacksLeader(nodes)) return notTested("This needs a leader.");
  if (hasUnsentWrites)
    return no(
      "The leader confirmed writes, but sent only empty heartbeats. Send each entry to the followers.",
    );
  if (lacksEntries(nodes)) return notTested(howToGetEntries(nodes));
  if (!progress.hasCopied)
    return notTested("The leader sent entries, but no follower was seen to accept one.");
  if (coverage.exercised.commits > 0)
    return yes("Followers accepted entries, and the leader committed them.");
  if (clients.writes > 0 && hasOnlyGuessedWrites !== true)
    return yes("Followers accepted entries, and writes were confirmed.");
  return notTested("Followers accepted entries, but no commit was seen.");
}

function withRefusals(row: RowResult, nodes: OwnNodesSummaryInput): RowResult {
  const series = (nodes.result.progress.stuck ?? []).map(
    ({ node, refusals }) => `${nameOf(node, nodes)} refused its last ${refusals} AppendEntries.`,
  );
  return { ...row, text: [row.text, ...series].join(" ") };
}

function isMajorityStuck({ members, result }: OwnNodesSummaryInput): boolean {
  return 2 * (result.progress.stuck?.length ?? 0) >= members.length;
}

function survivesFaults(nodes: OwnNodesSummaryInput): RowResult {
  const { progress, clients } = nodes.result;
  const missing = missingForFaults(nodes);
  if (missing !== undefined) return notTested(missing);
  if (!hasReached("leader-replaced", nodes))
    return notTested("No new leader was seen to replace a cut-off one.");
  if (replicates(nodes).status !== "yes")
    return notTested("A new leader replaced a cut-off one. The other faults need replication.");
  if (!hasReached("lossy-network", nodes)) return notTested("The run did not reach all faults.");
  if (!progress.worksAfterKill) return notTested("No commit was seen after the last fault.");
  if (isMajorityStuck(nodes))
    return notTested("In the end, too many followers refused every AppendEntries.");
  if (!areLogsChecked(nodes))
    return notTested(
      "The nodes kept working after the faults, but their logs could not be checked.",
    );
  const evidence = "The nodes kept working after cuts, lost messages and a killed leader.";
  if (clients.verdict === "linearizable") return yes(evidence);
  return yes(`${evidence} Their reads may still be wrong.`);
}

function survivesRestarts(nodes: OwnNodesSummaryInput): RowResult {
  const { progress, hasLostTerm } = nodes.result;
  if (hasLostTerm)
    return no("A node restarted without its term. Many courses do not ask you to save it.");
  const missing = missingForFaults(nodes);
  if (missing !== undefined) return notTested(missing);
  if (progress.firstRestartSeq === undefined)
    return notTested("The run ended before the restarts.");
  if (!hasReached("restart-all", nodes))
    return notTested("The run did not get through a restart of all nodes.");
  if (replicates(nodes).status !== "yes")
    return notTested("The restarted nodes elected a leader. Testing their logs needs replication.");
  if (!progress.hasKeptLog || !progress.worksAfterRestart || !areLogsChecked(nodes))
    return notTested(
      "The restarted nodes elected a leader, but were not seen to continue their log.",
    );
  return yes("All nodes were killed and restarted, and continued their log.");
}

function missingForFaults(nodes: OwnNodesSummaryInput): string | undefined {
  if (lacksLeader(nodes)) return "This needs a leader.";
  // Only the editor runs nodes without a series, and only the terminal runs a series without faults.
  if (nodes.series === undefined) return "Choose Test with Faults while your nodes run.";
  return nodes.series.aims === undefined ? "Run again with --faults." : undefined;
}

function lacksLeader({ hasLed, series }: OwnNodesSummaryInput): boolean {
  return !hasLed || series?.ending === "noLeader";
}

/** Many leaders begin their term with an empty entry, which tests next to nothing. Those of raftos do not. */
function lacksEntries({ wire, result }: OwnNodesSummaryInput): boolean {
  const { entries, leaderships } = result.coverage.exercised;
  return !result.progress.hasSentWrite && entries <= (wire === "raftos" ? 0 : leaderships);
}

function howToGetEntries(nodes: OwnNodesSummaryInput): string {
  const { wire, result, series } = nodes;
  const wasAsked = clientRequestCount(nodes) > 0;
  if (wire === "raftos") return "Let your leader set a replicated value.";
  if (result.clients.writes > 0)
    return 'No confirmed write was seen in an entry. If your leader sends entries, name their field under "messages" in raft-nodes.jsonc.';
  if (series === undefined && !wasAsked) return "Submit an entry.";
  if (wire === "grpc" || wire === "http")
    return 'If your nodes accept writes, describe one under "client" in raft-nodes.jsonc.';
  return wasAsked
    ? "No write was confirmed, or seen in an entry. Check how your leader handles a write."
    : "The run ended before the first write.";
}

/** Whether a lost entry would have shown, in the messages or in a read. */
function areLogsChecked({ result: { coverage, clients } }: OwnNodesSummaryInput): boolean {
  const isUnchecked = coverage.unjudged.some(
    ({ rules, since }) => since !== "restart" && rules.includes("committed-stays"),
  );
  return !isUnchecked || clients.verdict === "linearizable";
}

function hasReached(aim: string, { series }: OwnNodesSummaryInput): boolean {
  return series?.aims?.some(({ id, isReached }) => id === aim && isReached) ?? false;
}

function nameOf(node: NodeId, { members }: OwnNodesSummaryInput): string {
  return members.find(({ id }) => id === node)?.name ?? node;
}
