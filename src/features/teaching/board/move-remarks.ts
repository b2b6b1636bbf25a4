import { ignores, lastIndex, RaftNode, type Log } from "../../../raft/index.ts";
import type { Game, GameNode, GameRequest, GameTurn } from "../../../sources/scenario/index.ts";
import type { EventOf, TraceEvent } from "../../../trace/index.ts";
import type { CitedSentence, Translate } from "../../../views/wording/index.ts";
import {
  formatReadResult,
  formatShortCommand,
  ignoredRuleRemark,
  keyRemark,
  minorRemark,
  nodeName,
  remark,
  stepRemarks,
  type BoardStep,
  type Remark,
} from "../../../views/wording/narrator/index.ts";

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
export function lastMoveRemarks(game: Game, t: Translate): readonly Remark[] {
  const turn = game.last;
  if (turn === null) return [];
  const isFailed = turn.events.some(({ kind }) => kind === "failed");
  const { nodes } = game;
  const logs = nodes.map(({ state, disk }) => (state ?? disk).log);
  // The step that has stopped a node would fail here again.
  const steps = isFailed ? [] : stepsOf(turn, logs);
  return [
    ...turn.events.flatMap((event) => lifeRemarks(event, nodes, t)),
    ...steps.flatMap((step) => stepRemarks(step, t)),
    ...diskRemarks(game, turn, steps, t),
    ...turn.events.flatMap((event) => clientRemarks(event, game.requests, t)),
  ];
}

/** Whether a node has done something in the last move that Raft forbids. */
export function isRuleBroken(game: Game, t: Translate): boolean {
  return lastMoveRemarks(game, t).some(({ broken }) => broken !== undefined);
}

function stepsOf({ inputs }: GameTurn, logs: readonly Log[]): readonly BoardStep[] {
  return inputs.map((taken) => {
    const node = RaftNode.at(taken.before);
    const effects = node.step(taken.input, taken.now);
    return { ...taken, after: node.state, effects, logs };
  });
}

function lifeRemarks(
  event: TraceEvent,
  nodes: readonly GameNode[],
  t: Translate,
): readonly Remark[] {
  switch (event.kind) {
    case "crashed":
      return nodes
        .filter(({ id }) => id === event.node)
        .map((node) => remark(crashText(node, event.unsaved > 0, t), "Figure 2"));
    case "started":
      return [remark(restartText(event, t), "Figure 2")];
    case "failed": {
      const text = t(
        "{0} stops: it has reached a state that cannot occur in Raft.",
        nodeName(event.node),
      );
      return [keyRemark(text, "")];
    }
    case "dropped":
      return [minorRemark(t("Nobody is told that a message is lost."), "")];
    default:
      return [];
  }
}

function crashText({ id, disk }: GameNode, hasLost: boolean, t: Translate): string {
  const node = nodeName(id);
  if (hasLost) return t("{0} is down, and has lost what was not on its disk yet.", node);
  if (disk.votedFor === null) {
    return lastIndex(disk.log) === 0
      ? t("{0} is down. Its disk has term {1}, and no vote.", node, disk.currentTerm)
      : t("{0} is down. Its disk has its log and term {1}, and no vote.", node, disk.currentTerm);
  }
  return lastIndex(disk.log) === 0
    ? t("{0} is down. Its term and its vote stay on its disk.", node)
    : t("{0} is down. Its term, its vote and its log stay on its disk.", node);
}

function restartText({ node, saved }: EventOf<"started">, t: Translate): string {
  const { currentTerm, votedFor, log } = saved;
  const name = nodeName(node);
  if (votedFor === null)
    return t("{0} is back as a follower in term {1}, with no vote on its disk.", name, currentTerm);
  return lastIndex(log) === 0
    ? t("{0} is back as a follower in term {1}, and remembers its vote.", name, currentTerm)
    : t("{0} is back as a follower in term {1}, with its vote and its log.", name, currentTerm);
}

/** Says what a slow disk holds back, or would have to hold back. */
function diskRemarks(
  game: Game,
  turn: GameTurn,
  steps: readonly BoardStep[],
  t: Translate,
): readonly Remark[] {
  const { move, events } = turn;
  if (move?.kind === "sync") {
    const text = events.some(({ kind }) => kind === "sent")
      ? t("{0} has saved its state, and its messages leave.", nodeName(move.node))
      : t("{0} has saved its state, so a crash cannot undo it.", nodeName(move.node));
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
            t("{0} sends its message before its disk has saved its state.", node),
            "save-before-answering",
            t,
          ),
        ]
      : [
          remark(
            t("{0} holds its message back until its disk has saved its state.", node),
            "Figure 2",
          ),
        ];
  });
}

function clientRemarks(
  event: TraceEvent,
  requests: readonly GameRequest[],
  t: Translate,
): readonly Remark[] {
  if (event.kind === "requested") return retryRemarks(event, t);
  if (event.kind !== "answered") return [];
  const operation = requests.find(({ id }) => id === event.action)?.operation;
  if (operation === undefined) return [];
  const [node, answer] = [nodeName(event.node), event.answer];
  if (operation.kind === "read") {
    return answer.kind === "read"
      ? [
          keyRemark(
            t(
              "{0} tells the client that {1}.",
              node,
              formatReadResult(operation.name, answer.value, t),
            ),
            "§8",
          ),
        ]
      : [remark(t("{0} refuses the read: the client must ask the new leader.", node), "§8")];
  }
  const [client, command] = [
    operation.by?.name ?? t("the client"),
    formatShortCommand(operation.command),
  ];
  if (answer.kind === "committed") {
    return [keyRemark(t("{0} tells {1} that {2} is committed.", node, client, command), "§5.3")];
  }
  if (answer.kind !== "superseded") return [];
  return [remark(t("{0} tells {1} that {2} was not committed.", node, client, command), "§5.3")];
}

function retryRemarks({ node, requests }: EventOf<"requested">, t: Translate): readonly Remark[] {
  if (!requests.some(({ withheld }) => withheld === "repeated")) return [];
  const text = t(
    "{0} recognises the retry, and does not append the command again.",
    nodeName(node),
  );
  return [keyRemark(text, "§8")];
}
