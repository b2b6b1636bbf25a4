import type { Millis } from "../../../raft/index.ts";
import {
  sanitizeForDisplay,
  type ProblemCollector,
  type ProblemKind,
} from "../../file-text/index.ts";
import { voteRefusalsIn } from "../result/failed-candidacies.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { LabLog } from "../runs/lab-log.ts";
import {
  isStatementOf,
  leaderNamedIn,
  termOf,
  type NodeStatement,
  type NodeStatementOf,
} from "../runs/node-statement.ts";
import { secondsText } from "../lines/statement-text.ts";
import { lineReference, locationOfLogLine, relatedLogLocation } from "./locations.ts";

const kind: ProblemKind = { rule: "elections-without-leader", severity: "warning" };

/** A node may fail this often by chance, or while the others are restarted. */
const minTries = 6;
/** After a longer pause, a new series of elections begins. */
export const maxElectionPauseMillis: Millis = 60_000;
/** A finding lists at most this many refusals. */
const maxRefusals = 3;

/** The tries of one node to become leader, without a leader in between. */
interface Series {
  readonly tries: NodeStatement[];
  /** True if the node had a leader before, since it started. If not, it may wait for the others to start. */
  readonly hadLeader: boolean;
  /** True if the node had a leader in the end. */
  hasLeader: boolean;
  /** True if that leader is the node itself. */
  hasWon?: boolean;
}

interface KnownElections {
  /** The nodes of which a finding already says that they compete. */
  readonly reportedKeys: ReadonlySet<string>;
  /** The logs that would show a win. */
  readonly logsWithWins: ReadonlySet<LabLog>;
  /** True if the history has a gap, or if no line shows what a win looks like. */
  readonly mayHideWin: boolean;
}

/**
 * Reports each node that tries again and again to become leader, and does not get a majority. The responses of
 * the other nodes tell why. Returns the tries of each finding.
 */
export function checkFailingCandidates(
  cluster: LoggedCluster,
  { reportedKeys, logsWithWins, mayHideWin }: KnownElections,
  found: ProblemCollector,
): readonly (readonly NodeStatement[])[] {
  const reported: (readonly NodeStatement[])[] = [];
  const allRefusals = voteRefusalsIn(cluster.statements);
  for (const series of seriesIn(cluster)) {
    const { tries, hadLeader, hasLeader } = series;
    const [first, last] = [tries[0], tries.at(-1)];
    if (first === undefined || last === undefined) continue;
    if (reportedKeys.has(first.node) || !logsWithWins.has(first.log)) continue;
    if (hasLeader && !hadLeader) continue;
    reported.push(tries);
    found.add(first.log.file, kind, () => {
      const seconds = ((last.time ?? 0) - (first.time ?? 0)) / 1000;
      const every =
        seconds > 0
          ? `, every ${secondsText(seconds / (tries.length - 1))} for ${secondsText(seconds)}`
          : "";
      const isAlone = cluster.statements.every(({ node }) => node === first.node);
      const responses = refusalsOf(allRefusals, first, last);
      // Nodes that come back refuse the last tries. That does not explain the tries before.
      const areLate = seconds > 0 && (responses[0]?.time ?? NaN) >= (tries.at(-3)?.time ?? NaN);
      const refusals = areLate ? [] : responses;
      const failure =
        first.isGuess || mayHideWin
          ? "no recognised line shows that one of these tries wins"
          : "gets no majority";
      return {
        range: locationOfLogLine(first).range,
        fact: `${first.node} tries ${tries.length} times to become leader from here to ${lineReference(last, first)}${every}, and ${series.hasWon === true ? "then wins" : failure}.`,
        explanation: reasonIn(refusals, first, isAlone, areLate),
        because: refusals
          .slice(0, maxRefusals)
          .map((each) => relatedLogLocation(each, `${sanitizeForDisplay(each.node)} refuses it.`)),
      };
    });
  }
  return reported;
}

/** The series of at least `minTries`. */
function seriesIn({ statements }: LoggedCluster): readonly Series[] {
  const all: Series[] = [];
  const open = new Map<string, Series>();
  const led = new Set<string>();
  // A node that first asks whether it would get votes says so at each try.
  const asking = new Set(
    statements.filter((each) => isStatementOf(each, "asks")).map(({ node }) => node),
  );
  for (const statement of statements) {
    const { node, said, time } = statement;
    if (said.kind === "names" || said.kind === "starts") led.delete(node);
    // Few students print that a node has found a leader. But only such a node gets new entries.
    const hasEntries = statement.isGuess && /^(?:appends|commits|applies)$/.test(said.kind);
    const leader = leaderNamedIn(statement);
    if (leader !== null || hasEntries) {
      led.add(node);
      const series = open.get(node);
      if (series !== undefined) Object.assign(series, { hasLeader: true, hasWon: leader === node });

      open.delete(node);
    }
    if (said.kind !== (asking.has(node) ? "asks" : "stands")) continue;
    const series = open.get(node);
    const last = series?.tries.at(-1);
    // A student's candidate may print a line for each node that it asks.
    if (statement.isGuess && last !== undefined && isSameTry(last, statement)) continue;
    const before = last?.time ?? null;
    const isLate = before !== null && time !== null && time - before > maxElectionPauseMillis;
    if (series !== undefined && !isLate) {
      if (series.tries.push(statement) === minTries) all.push(series);
      continue;
    }
    open.set(node, { tries: [statement], hadLeader: led.has(node), hasLeader: false });
  }
  return all;
}

function isSameTry(one: NodeStatement, other: NodeStatement): boolean {
  const term = termOf(one);
  if (term !== null) return term === (termOf(other) ?? term);
  return one.time !== null && other.time !== null && other.time - one.time < 50;
}

type Refusal = NodeStatementOf<"refuses">;

function refusalsOf(all: readonly Refusal[], first: NodeStatement, last: NodeStatement) {
  const [from, to] = [first.time ?? -Infinity, (last.time ?? Infinity) + maxElectionPauseMillis];
  return all.filter(
    ({ said, time }) =>
      (time ?? from) >= from && (time ?? to) <= to && said.candidate === first.node,
  );
}

function reasonIn(
  refusals: readonly Refusal[],
  { node, isGuess }: NodeStatement,
  isAlone: boolean,
  areAnsweredLate: boolean,
): string {
  const reasons = refusals.map(({ said }) => said.why);
  if (reasons.some((why) => /removed|not in configuration|not a voter/.test(why))) {
    return `The others refuse it, because it is not a member any more. Stop ${node}, or add it to the cluster again.`;
  }
  if (reasons.some((why) => why.includes("have a leader"))) {
    return `The others have a leader, which ${node} does not hear. Look for a network that is cut in one direction, or for a firewall.`;
  }
  if (reasons.some((why) => /last (?:index|term)|behind/.test(why))) {
    return "The others refuse it, because its log is behind theirs. One of them must become leader.";
  }
  if (reasons.length > 0) {
    const advice = isAlone ? " Their logs may show why: put them into the same folder." : "";
    return `The others refuse it.${advice}`;
  }
  if (isAlone) {
    return `Check whether ${node} reaches the others. If it does, their logs show why they refuse it: put them into the same folder.`;
  }
  const advice = `Check whether ${node} reaches the others, and whether a majority of them is up.`;
  return isGuess
    ? advice
    : `No recognised line shows a reply${areAnsweredLate ? " before the last tries" : ""}. ${advice}`;
}
