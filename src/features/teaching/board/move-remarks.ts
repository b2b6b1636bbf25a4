import { ignores, lastIndex, RaftNode, type Log } from "../../../raft/index.ts";
import type { Game, GameNode, GameRequest, GameTurn } from "../../../sources/scenario/index.ts";
import type { EventOf, TraceEvent } from "../../../trace/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import {
  formatReadResult,
  formatShortCommand,
  nodeName,
} from "../../../views/wording/narrator/index.ts";
import {
  ignoredRuleRemark,
  keyRemark,
  minorRemark,
  remark,
  type BoardStep,
  type Remark,
} from "./remarks/remark.ts";
import { stepRemarks } from "./remarks/step-remarks.ts";

const maxSentences = 3;

/** The weightiest remarks, in the order in which things happened. Of equal ones, the later are kept. */
export function selectMainRemarks(remarks: readonly Remark[]): readonly CitedSentence[] {
  const distinct = remarks.filter(
    ({ text }, at) => remarks.findIndex((each) => each.text === text) === at,
  );
  const kept = distinct.toSorted((one, other) => one.weight - other.weight).slice(-maxSentences);
  return distinct
    .filter((each) => kept.includes(each))
    .map(({ text, section }) => ({ text, section }));
}

/** Everything that can be said about the game's last move or step. */
export function lastMoveRemarks(game: Game): readonly Remark[] {
  const turn = game.last;
  if (turn === null) return [];
  const isFailed = turn.events.some(({ kind }) => kind === "failed");
  const { nodes } = game;
  const logs = nodes.map(({ state, disk }) => (state ?? disk).log);
  // The step that has stopped a node would fail here again.
  const steps = isFailed ? [] : stepsOf(turn, logs);
  return [
    ...turn.events.flatMap((event) => lifeRemarks(event, nodes)),
    ...steps.flatMap((step) => stepRemarks(step)),
    ...diskRemarks(game, turn, steps),
    ...turn.events.flatMap((event) => clientRemarks(event, game.requests)),
  ];
}

/** Whether a node has done something in the last move that Raft forbids. */
export function isRuleBroken(game: Game): boolean {
  return lastMoveRemarks(game).some(({ broken }) => broken !== undefined);
}

function stepsOf({ inputs }: GameTurn, logs: readonly Log[]): readonly BoardStep[] {
  return inputs.map((taken) => {
    const node = RaftNode.at(taken.before);
    const effects = node.step(taken.input, taken.now);
    return { ...taken, after: node.state, effects, logs };
  });
}

function lifeRemarks(event: TraceEvent, nodes: readonly GameNode[]): readonly Remark[] {
  switch (event.kind) {
    case "crashed":
      return nodes
        .filter(({ id }) => id === event.node)
        .map((node) => remark(crashText(node, event.unsaved > 0), "Figure 2"));
    case "started":
      return [remark(restartText(event), "Figure 2")];
    case "failed": {
      const text = `${nodeName(event.node)} stops: it has reached a state that cannot occur in Raft.`;
      return [keyRemark(text, "")];
    }
    case "dropped":
      return [minorRemark("Nobody is told that a message is lost.", "")];
    default:
      return [];
  }
}

function crashText({ id, disk }: GameNode, hasLost: boolean): string {
  const node = nodeName(id);
  if (hasLost) return `${node} is down, and has lost what was not on its disk yet.`;
  if (disk.votedFor === null) {
    return lastIndex(disk.log) === 0
      ? `${node} is down. Its disk has term ${disk.currentTerm}, and no vote.`
      : `${node} is down. Its disk has its log and term ${disk.currentTerm}, and no vote.`;
  }
  return lastIndex(disk.log) === 0
    ? `${node} is down. Its term and its vote stay on its disk.`
    : `${node} is down. Its term, its vote and its log stay on its disk.`;
}

function restartText({ node, saved }: EventOf<"started">): string {
  const { currentTerm, votedFor, log } = saved;
  const name = nodeName(node);
  if (votedFor === null)
    return `${name} is back as a follower in term ${currentTerm}, with no vote on its disk.`;
  return lastIndex(log) === 0
    ? `${name} is back as a follower in term ${currentTerm}, and remembers its vote.`
    : `${name} is back as a follower in term ${currentTerm}, with its vote and its log.`;
}

/** Says what a slow disk holds back, or would have to hold back. */
function diskRemarks(game: Game, turn: GameTurn, steps: readonly BoardStep[]): readonly Remark[] {
  const { move, events } = turn;
  if (move?.kind === "sync") {
    const text = events.some(({ kind }) => kind === "sent")
      ? `${nodeName(move.node)} has saved its state, and its messages leave.`
      : `${nodeName(move.node)} has saved its state, so a crash cannot undo it.`;
    return [remark(text, "Figure 2")];
  }
  const writing = game.nodes.filter(({ isWriting }) => isWriting).map(({ id }) => id);
  return steps.flatMap(({ before, effects }) => {
    const isPromising = effects.some(
      (each) => each.kind === "send" && each.message.kind !== "AppendEntries",
    );
    if (move === null || !isPromising || !writing.includes(before.id)) return [];
    const node = nodeName(before.id);
    return ignores(before, "save-before-answering")
      ? [
          ignoredRuleRemark(
            `${node} sends its message before its disk has saved its state.`,
            "save-before-answering",
          ),
        ]
      : [remark(`${node} holds its message back until its disk has saved its state.`, "Figure 2")];
  });
}

function clientRemarks(event: TraceEvent, requests: readonly GameRequest[]): readonly Remark[] {
  if (event.kind === "requested") return retryRemarks(event);
  if (event.kind !== "answered") return [];
  const operation = requests.find(({ id }) => id === event.action)?.operation;
  if (operation === undefined) return [];
  const [node, answer] = [nodeName(event.node), event.answer];
  if (operation.kind === "read") {
    return answer.kind === "read"
      ? [
          keyRemark(
            `${node} tells the client that ${formatReadResult(operation.name, answer.value)}.`,
            "§8",
          ),
        ]
      : [remark(`${node} refuses the read: the client must ask the new leader.`, "§8")];
  }
  const [client, command] = [
    operation.by?.name ?? "the client",
    formatShortCommand(operation.command),
  ];
  if (answer.kind === "committed") {
    return [keyRemark(`${node} tells ${client} that ${command} is committed.`, "§5.3")];
  }
  if (answer.kind !== "superseded") return [];
  return [remark(`${node} tells ${client} that ${command} was not committed.`, "§5.3")];
}

function retryRemarks({ node, requests }: EventOf<"requested">): readonly Remark[] {
  if (!requests.some(({ withheld }) => withheld === "repeated")) return [];
  const text = `${nodeName(node)} recognises the retry, and does not append the command again.`;
  return [keyRemark(text, "§8")];
}
