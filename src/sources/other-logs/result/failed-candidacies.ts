import { addToGroup } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { sanitizeForDisplay } from "../../file-text/index.ts";
import { elapsedText } from "../lines/format-time.ts";
import { formatLogLocation } from "../lines/log-location.ts";
import { removedMemberReason } from "../programs/etcd-server.ts";
import { formatVoteRefusal } from "../programs/vote-refusals.ts";
import type { LabLogLine } from "../runs/lab-log.ts";
import {
  isStatementOf,
  leaderNamedIn,
  termNamedIn,
  type NodeStatement,
  type NodeStatementOf,
} from "../runs/node-statement.ts";
import type { LeaderChangeClueFinder } from "./leader-change-clues.ts";
import { nodeNamesText } from "./leaderless.ts";

/** The tries of one node of a supported program to become leader, after the last line that shows a leader. */
export interface FailedCandidacy {
  /** 0 if only a reply shows that the node has asked. */
  readonly tries: number;
  /** Who asked and for how long, who refused, and who was not reached. A sentence without its full stop. */
  readonly text: string;
}

type Refusal = NodeStatementOf<"refuses">;
type Locate = (at: LabLogLine) => string;

/** At most this many candidates are described, and this many reasons of their voters. */
const [maxCandidates, maxReasons] = [5, 3];
/** A call that gets no reply fails at most this long after the request. */
const maxCallMillis: Millis = 15_000;

/** The candidates with the most tries are first. */
export function findFailedCandidacies(
  statements: readonly NodeStatement[],
  finder: LeaderChangeClueFinder,
  pathOf: (file: string) => string,
): readonly FailedCandidacy[] {
  // A follower refuses its vote for as long as it waits for a leader that is dead.
  const led = statements.findLastIndex(
    (at) => at.said.kind !== "refuses" && leaderNamedIn(at) !== null,
  );
  const byCandidate = new Map<string, NodeStatement[]>();
  const nonVoters = new Map<string, NodeStatement>();
  for (const at of statements.slice(led + 1)) {
    if (at.said.kind === "isNonVoter") nonVoters.set(at.node, at);
    else if (at.said.kind === "stands" || at.said.kind === "asks") nonVoters.delete(at.node);
    const candidate = at.isGuess ? null : candidateIn(at);
    if (candidate !== null) addToGroup(byCandidate, candidate, at);
  }
  const locate: Locate = ({ log, line }) => `(${formatLogLocation(pathOf(log.file), line)})`;
  // A voter's log alone does not show that a candidate has found no leader.
  const seeksLeader = ([node, lines]: [string, NodeStatement[]]) =>
    led === -1 || lines.some((at) => at.node === node);
  return [...byCandidate]
    .filter(seeksLeader)
    .map(([node, lines]) => ({ node, lines, tries: triesIn(lines) }))
    .toSorted((one, other) => other.tries.length - one.tries.length)
    .slice(0, maxCandidates)
    .map(({ node, lines, tries }) => {
      const [from, to] = [lines[0]?.time ?? NaN, lines.at(-1)?.time ?? NaN];
      const unreached = from <= to ? [...finder.unreachedBy(node, from, to + maxCallMillis)] : [];
      const clauses = [
        triesText(node, lines, tries, locate),
        ...refusalTexts(voteRefusalsIn(lines), locate),
        ...unreachedTexts(unreached, locate),
        ...silentVoterTexts(lines, locate),
        ...[...nonVoters.values()]
          .slice(0, maxReasons)
          .map((at) => `${sanitizeForDisplay(at.node)} is not a voter ${locate(at)}`),
      ];
      return { tries: tries.length, text: clauses.join("; ") };
    });
}

/** The refusals, whether the voter or the candidate has printed them. `node` is always the voter. */
export function voteRefusalsIn(statements: readonly NodeStatement[]): readonly Refusal[] {
  return statements.flatMap((at): Refusal | [] => {
    if (isStatementOf(at, "refuses")) return at;
    if (at.said.kind !== "isRefused" || at.said.voter === null) return [];
    const { voter, why, isPreVote } = at.said;
    const said = {
      kind: "refuses",
      candidate: at.node,
      why,
      ...(isPreVote && { isPreVote }),
    } as const;
    return { ...at, node: voter, said };
  });
}

function candidateIn({ node, said }: NodeStatement): string | null {
  // A member that was removed is refused whatever it sends.
  if (said.kind === "refuses") return said.why === removedMemberReason ? null : said.candidate;
  if (said.kind === "names") return said.areSilent ? node : null;
  return said.kind === "asks" || said.kind === "stands" || said.kind === "isRefused" ? node : null;
}

/** A pre-vote and the election after it are one try. */
function triesIn(lines: readonly NodeStatement[]): readonly NodeStatement[] {
  const all = lines.filter(({ said }) => said.kind === "asks" || said.kind === "stands");
  return all.filter(({ said }, at) => said.kind === "asks" || all[at - 1]?.said.kind !== "asks");
}

function triesText(
  node: string,
  lines: readonly NodeStatement[],
  tries: readonly NodeStatement[],
  locate: Locate,
): string {
  const first = tries[0] ?? lines[0];
  if (first === undefined) return "";
  const [from, to] = [first.time ?? NaN, tries.at(-1)?.time ?? NaN];
  const length = from < to ? ` in ${elapsedText(from, to)}` : "";
  // A pre-vote has the term before the election.
  const term = lines.map((at) => (at.said.kind === "asks" ? null : termNamedIn(at))).find(Boolean);
  const inTerm = term === undefined ? "" : ` in term ${term}`;
  const often = tries.length > 1 ? ` ${tries.length} times${length}` : inTerm;
  const last = lines.findLast((at) => at.node === node)?.said;
  const hasLost = last?.kind === "isRefused" && last.voter === null;
  const outcome = hasLost ? "gets too few" : "no line shows that it wins";
  return `${sanitizeForDisplay(node)} asks for votes${often} ${locate(first)}, and ${outcome}`;
}

/** Both sides may print a refusal, and often only the voter gives the reason. */
function refusalTexts(refusals: readonly Refusal[], locate: Locate): readonly string[] {
  const explained = new Set(refusals.flatMap(({ node, said }) => (said.why === "" ? [] : node)));
  const told = refusals.filter(({ node, said }) => said.why !== "" || !explained.has(node));
  return [...Map.groupBy(told, ({ said }) => formatVoteRefusal({ why: said.why }))]
    .slice(0, maxReasons)
    .flatMap(([reason, [first, ...others]]) => {
      if (first === undefined) return [];
      const voters = [...new Set([first, ...others].map(({ node }) => node))];
      const why = reason === "" ? "" : ` ${sanitizeForDisplay(reason, 120)}`;
      return `${nodeNamesText(voters)} ${voters.length === 1 ? "refuses" : "refuse"}${why} ${locate(first)}`;
    });
}

function silentVoterTexts(lines: readonly NodeStatement[], locate: Locate): readonly string[] {
  const last = lines.findLast((at) => isStatementOf(at, "names"));
  return last ? [`it gets no answer from ${nodeNamesText(last.said.nodes)} ${locate(last)}`] : [];
}

function unreachedTexts(
  peers: readonly (readonly [string, LabLogLine])[],
  locate: Locate,
): readonly string[] {
  const [first] = peers;
  if (first === undefined) return [];
  return [`it fails to reach ${nodeNamesText(peers.map(([peer]) => peer))} ${locate(first[1])}`];
}
