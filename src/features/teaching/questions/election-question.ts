import { majorityOf, type Term } from "../../../raft/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { Film, BoardFrame } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { isSamePick } from "./check-answer.ts";
import {
  distinctWrongAnswers,
  nodeNamesOf,
  nodeOption,
  noneOption,
  orNone,
} from "./answer-options.ts";
import type { PartWithAnswer, Question } from "./question.ts";
import {
  isAsUpToDate,
  pickRandom,
  reachableStates,
  shuffled,
  type GeneratedNode,
} from "./reachable-states.ts";
import { QuestionGame } from "./question-game.ts";
import { explainVotes } from "./explain-votes.ts";

/**
 * Who can be elected, and by whose votes (§5.2, §5.4.1)?
 *
 * 1. The nodes that can win. Ids: the running nodes, `n1` …
 * 2. The other nodes that vote for the marked node. Ids: the other running nodes, and `none`.
 */
export function electionQuestion(seed: number): Question {
  const random = new RandomGenerator(seed);
  const cluster = generateCluster(random);
  const candidate = pickCandidate(random, cluster);
  return {
    situation: situationOf(cluster),
    board: gameOf(cluster).board,
    parts: [winnersPart(cluster), votersPart(cluster, candidate)],
    proof: () => proofOf(cluster, candidate),
  };
}

interface Cluster {
  readonly disks: readonly GeneratedNode[];
  readonly running: readonly GeneratedNode[];
}

/** Whether a node votes for a candidate, by the rule or by a mistake. */
type Voting = (candidate: GeneratedNode, voter: GeneratedNode) => boolean;

const byRule: Voting = (candidate, voter) => isAsUpToDate(candidate.log, voter.log);

/** With fewer than two nodes down, a majority of the running nodes is a majority of all. */
const shapes = [
  { size: 3, down: 0 },
  { size: 5, down: 0 },
  { size: 5, down: 0 },
  { size: 5, down: 0 },
  { size: 5, down: 1 },
  { size: 5, down: 1 },
  { size: 5, down: 2 },
] as const;

function generateCluster(random: RandomGenerator): Cluster {
  const { size, down } = pickRandom(random, shapes);
  const isLengthMisleading = random.happens(0.7);
  for (;;) {
    const states = reachableStates(random, { size, terms: 3 + random.below(4), maxLogLength: 6 });
    const disks = states.at(-1)?.disks ?? [];
    const stopped = shuffled(random, disks).slice(0, down);
    const cluster = { disks, running: disks.filter((disk) => !stopped.includes(disk)) };
    const winners = idsOf(winnersOf(cluster, byRule));
    if (winners.length === cluster.running.length) continue;
    if (!isLengthMisleading || !isSamePick(idsOf(winnersOf(cluster, byLength)), winners))
      return cluster;
  }
}

/** A candidate for which all or none vote teaches least, so it is drawn less often. */
function pickCandidate(random: RandomGenerator, cluster: Cluster): GeneratedNode {
  const weighted = cluster.running.flatMap((disk) => {
    const { length } = votersOf(cluster, disk, byRule);
    return length === 0 || length === cluster.running.length - 1 ? [disk] : [disk, disk, disk];
  });
  return pickRandom(random, weighted);
}

const byLength: Voting = (candidate, voter) => candidate.log.length >= voter.log.length;
const byCurrentTerm: Voting = (candidate, voter) => candidate.currentTerm >= voter.currentTerm;
const byLastTerm: Voting = (candidate, voter) =>
  (candidate.log.at(-1) ?? 0) >= (voter.log.at(-1) ?? 0);
const onlyIfNewer: Voting = (candidate, voter) => !byRule(voter, candidate);

/** The other running nodes that vote for the candidate. */
function votersOf(
  cluster: Cluster,
  candidate: GeneratedNode,
  votes: Voting,
): readonly GeneratedNode[] {
  return othersOf(cluster, candidate).filter((voter) => votes(candidate, voter));
}

function winnersOf(
  cluster: Cluster,
  votes: Voting,
  needed = majorityOf(cluster.disks.length),
): readonly GeneratedNode[] {
  return cluster.running.filter((disk) => 1 + votersOf(cluster, disk, votes).length >= needed);
}

function idsOf(disks: readonly GeneratedNode[]): readonly string[] {
  return disks.map(({ id }) => id);
}

function othersOf({ running }: Cluster, candidate: GeneratedNode): readonly GeneratedNode[] {
  return running.filter((disk) => disk !== candidate);
}

/** The votes that the candidate gets by the rule, its own included. */
function voteCountOf(cluster: Cluster, candidate: GeneratedNode): number {
  return 1 + votersOf(cluster, candidate, byRule).length;
}

function stoppedIn({ disks, running }: Cluster): readonly GeneratedNode[] {
  return disks.filter((disk) => !running.includes(disk));
}

function situationOf(cluster: Cluster): string {
  const stopped = stoppedIn(cluster);
  return [
    `These ${cluster.disks.length} nodes have no leader.`,
    ...(stopped.length === 1 ? [`${nodeNamesOf(stopped)} stays down.`] : []),
    ...(stopped.length > 1 ? [`${nodeNamesOf(stopped)} stay down.`] : []),
    "One node becomes a candidate in a term that is newer than all terms here. It votes for itself and asks the others. No message is lost, and no log changes before the votes.",
  ].join(" ");
}

/** The wrong ways to vote, each with its correction. */
function wrongVotings(): readonly { readonly votes: Voting; readonly text: string }[] {
  return [
    {
      votes: byLength,
      text: "A longer log is not always more up-to-date. The term of the last entry counts first.",
    },
    {
      votes: onlyIfNewer,
      text: "The candidate's log need not be newer than the voter's. An equal log is enough.",
    },
    {
      votes: byLastTerm,
      text: "If two logs end with the same term, the longer one is more up-to-date.",
    },
    {
      votes: byCurrentTerm,
      text: "A high current term wins no votes. Voters compare the last entries of the logs.",
    },
  ];
}

function winnersPart(cluster: Cluster): PartWithAnswer {
  const { disks, running } = cluster;
  const winners = winnersOf(cluster, byRule);
  const right = idsOf(winners);
  const counts = running.map((disk) => `${voteCountOf(cluster, disk)} for ${nodeName(disk.id)}`);
  return {
    prompt: "Which nodes could win this election?",
    picks: "many",
    options: idsOf(running).map(nodeOption),
    marked: [],
    right,
    why: [
      {
        text: `${nodeNamesOf(winners)} can win. A candidate needs ${majorityOf(disks.length)} votes, its own included.`,
        section: "§5.2",
      },
      { text: `The votes that each candidate would get: ${counts.join(", ")}.`, section: "" },
      voteRule(),
    ],
    mistakes: distinctWrongAnswers(right, [
      {
        picked: idsOf(winnersOf(cluster, byRule, running.length)),
        text: "The winner need not have the most up-to-date log of all. A majority of the votes is enough.",
      },
      {
        picked: idsOf(winnersOf(cluster, byRule, majorityOf(running.length))),
        text: "A candidate needs a majority of all nodes, not only of those that are running.",
      },
      // A mistake can count a majority as well, or pick only the nodes that it takes for the best.
      ...wrongVotings().flatMap(({ votes, text }) => [
        { picked: idsOf(winnersOf(cluster, votes)), text },
        { picked: idsOf(winnersOf(cluster, votes, running.length)), text },
      ]),
    ]),
  };
}

function voteRule(): CitedSentence {
  const text =
    "A node refuses a candidate if its own log is more up-to-date: it ends with a newer term, or it ends with the same term and is longer.";
  return { text, section: "§5.4.1" };
}

function votersPart(cluster: Cluster, candidate: GeneratedNode): PartWithAnswer {
  const others = othersOf(cluster, candidate);
  const pickedBy = (votes: Voting) => orNone(idsOf(votersOf(cluster, candidate, votes)));
  const right = pickedBy(byRule);
  return {
    prompt: `Suppose that ${nodeName(candidate.id)} is the candidate. Which other nodes vote for it?`,
    picks: "many",
    options: [...idsOf(others).map(nodeOption), noneOption()],
    marked: [{ kind: "node", node: candidate.id }],
    right,
    why: explainVotes(candidate, others),
    mistakes: distinctWrongAnswers(
      right,
      wrongVotings().map(({ votes, text }) => ({ picked: pickedBy(votes), text })),
    ),
  };
}

function gameOf(cluster: Cluster): QuestionGame {
  const game = new QuestionGame(cluster.disks);
  game.play(...stoppedIn(cluster).map(({ id }) => `crash ${id}`));
  return game;
}

/**
 * A loser and then a winner stand, and the asked candidate is one of them. The other is the one that comes
 * closest to the line between them. A lost election changes no log, so the second one has the same votes.
 */
function* proofOf(cluster: Cluster, asked: GeneratedNode): Generator<void, Film> {
  const winners = winnersOf(cluster, byRule);
  const ranked = cluster.running.toSorted(
    (one, other) => voteCountOf(cluster, one) - voteCountOf(cluster, other),
  );
  const candidates = winners.includes(asked)
    ? [ranked.findLast((disk) => !winners.includes(disk)), asked]
    : [asked, ranked.find((disk) => winners.includes(disk))];
  const game = gameOf(cluster);
  const frames = [game.firstFrame()];
  const newest = Math.max(...cluster.disks.map(({ currentTerm }) => currentTerm));
  for (const [at, candidate] of candidates.filter((disk) => disk !== undefined).entries()) {
    yield;
    frames.push(...electionFrames(game, { cluster, candidate, term: newest + 1 + at }));
  }
  const text = `With the logs of the question, only ${nodeNamesOf(winners)} could win.`;
  return {
    title: "One candidate loses, and another wins",
    frames,
    conclusion: [{ text, section: "" }, voteRule()],
  };
}

function electionFrames(
  game: QuestionGame,
  { cluster, candidate, term }: { cluster: Cluster; candidate: GeneratedNode; term: Term },
): readonly BoardFrame[] {
  const { id } = candidate;
  const name = nodeName(id);
  const isBehind = () => game.diskOf(id).currentTerm < term - 1;
  const timeOut = isBehind()
    ? `${name} times out again and again, until it is in term ${term}`
    : `${name} times out`;
  const [votes, needed] = [voteCountOf(cluster, candidate), majorityOf(cluster.disks.length)];
  const result =
    votes < needed
      ? `${name} needs ${needed} votes, and gets only ${votes}. No log has changed.`
      : `${name} needs ${needed} votes, and gets ${votes}. It becomes leader, and appends a no-op entry.`;
  while (isBehind()) game.play(`wake ${id}`);
  game.clearNetwork();
  return [
    game.frameAfter({ lines: [`wake ${id}`], caption: timeOut }),
    game.frameAfter({
      lines: [`deliver ${id} to up`, `lose ${id} to down`],
      caption: `The requests of ${name} arrive`,
      effects: explainVotes(candidate, othersOf(cluster, candidate)),
    }),
    game.frameAfter({
      lines: [`deliver up to ${id}`],
      caption: `The replies arrive at ${name}`,
      effects: [{ text: result, section: "§5.2" }],
    }),
  ];
}
