import { majorityOf, slice, type RaftState, type RuleId, type Term } from "../../../raft/index.ts";
import {
  isAllowed,
  type Game,
  type GameNode,
  type WinCondition,
} from "../../../sources/scenario/index.ts";
import { formatShortCommand } from "../../../views/wording/narrator/index.ts";

// Each reason here is a proof that no moves can win. In doubt the goal counts as within reach, so silence
// does not mean that the puzzle can still be won.

/** Why the goal can no longer be reached. Null unless that is certain. */
export function explainDeadEnd(game: Game): string | null {
  if (game.isWon) return null;
  const [reason = game.moves().length === 0 ? "No move is left." : undefined] = game.unmet.flatMap(
    (condition) => reasonAgainst(condition, game) ?? [],
  );
  return reason === undefined ? null : `${reason} Undo some moves, or start over.`;
}

function reasonAgainst(condition: WinCondition, game: Game): string | undefined {
  switch (condition.kind) {
    case "twoLeaders":
      return condition.terms === "one" && !canShareTerm(game)
        ? "From here, no two nodes can win the same term."
        : undefined;
    case "confirmedLost":
    case "confirmedOverwritten": {
      const commands = [
        ...game.requests.map(({ operation }) => operation),
        ...allowedIn(game),
      ].flatMap((each) => (each.kind === "submit" ? each.command : []));
      // With two leaders in a term, a client can get a confirmation for another entry with the same index and term.
      const isWaiting = game.requests.some(({ answer }) => answer === null);
      if (isWaiting && twoLeaderRules.some((rule) => leavesOut(game, rule))) return undefined;
      if (game.requests.some(({ answer }) => answer?.kind === "committed")) return undefined;
      return commands.every((command) => isGone(command, game))
        ? goneText(commands.at(-1))
        : undefined;
    }
    case "holds": {
      const { expectation } = condition;
      const needed = expectation.kind === "applied" ? expectation.commands : [];
      return goneText(needed.find((command) => isGone(command, game)));
    }
    default:
      return undefined;
  }
}

/** Without one of these rules, a term can have two leaders. */
const twoLeaderRules: readonly RuleId[] = [
  "one-vote-per-term",
  "majority-elects",
  "save-before-answering",
];

function goneText(command: string | undefined): string | undefined {
  if (command === undefined) return undefined;
  return `The goal needs ${formatShortCommand(command)}, but it is in no log and in no message, and it cannot be submitted any more.`;
}

/** Whether the command was never committed, is nowhere now, and cannot come back. */
function isGone(command: string, game: Game): boolean {
  const { nodes, envelopes, requests, committed } = game;
  // A disk that is writing may hold an older log, and messages that the board does not show yet.
  if (nodes.some(({ isWriting }) => isWriting)) return false;
  const isSubmitted = requests.some(
    ({ operation }) =>
      operation.kind === "submit" && operation.command === command && operation.by === null,
  );
  const canSubmit = allowedIn(game).some(
    (each) =>
      each.kind === "submit" && each.command === command && (each.by !== null || !isSubmitted),
  );
  const entries = [
    ...nodes.flatMap(({ state, disk }) => slice((state ?? disk).log, 1)),
    ...envelopes.flatMap(({ message }) =>
      message.kind === "AppendEntries" ? message.entries : [],
    ),
    ...committed.map(({ entry }) => entry),
  ];
  return !canSubmit && !entries.some((each) => each.kind === "command" && each.command === command);
}

/** Whether there may be a term that two nodes lead, now or later. */
function canShareTerm(game: Game): boolean {
  const prospects = game.nodes.map((node) => prospectOf(node, game));
  if (prospects.filter(({ from }) => from < Infinity).length > 1) return true;
  return prospects.some(({ now }, at) =>
    prospects.some(
      (other, position) =>
        at !== position && now !== undefined && (now === other.now || now >= other.from),
    ),
  );
}

/** The terms that a node may lead: its own one, and all from a later one on. */
function prospectOf(node: GameNode, game: Game): { now: Term | undefined; from: Term } {
  const { id, state, disk } = node;
  const mayLead =
    state?.role.kind === "leader" || (state !== undefined && mayBeElected(state, game));
  const canTimeOut = isAllowed({ kind: "wake", node: id }, allowedIn(game));
  // After a crash, a node goes on from the term on its disk.
  return {
    now: mayLead ? state?.currentTerm : undefined,
    from: canTimeOut ? disk.currentTerm + 1 : Infinity,
  };
}

/** Whether the node is a candidate that may still get a majority in its term. It asks each voter only once. */
function mayBeElected({ id, role, currentTerm: term }: RaftState, game: Game): boolean {
  if (role.kind !== "candidate") return false;
  const { nodes, envelopes } = game;
  const holdsBack = ({ isWriting }: GameNode): boolean =>
    isWriting && !leavesOut(game, "save-before-answering");
  if (leavesOut(game, "majority-elects") || nodes.some(holdsBack)) return true;
  const voters = nodes.filter(({ id: voter, disk }) => {
    if (voter === id || role.votes.has(voter)) return true;
    const isBound =
      disk.currentTerm === term &&
      (disk.votedFor ?? id) !== id &&
      !leavesOut(game, "one-vote-per-term");
    return envelopes.some(({ message }) => {
      if (message.term !== term) return false;
      const { from, to } = message;
      if (message.kind === "RequestVote") return from === id && to === voter && !isBound;
      return (
        message.kind === "RequestVoteReply" && message.voteGranted && from === voter && to === id
      );
    });
  });
  return voters.length >= majorityOf(nodes.length);
}

function allowedIn({ scenario }: Game) {
  return scenario.puzzle?.allowed ?? [];
}

function leavesOut({ scenario }: Game, rule: RuleId): boolean {
  return scenario.ignoring.includes(rule);
}
