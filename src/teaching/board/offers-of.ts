import { unreachable } from "../../raft/index.ts";
import { lineOfMove, type Game, type GameMove, type Letter } from "../../sources/scenario/index.ts";
import type { MoveOffer } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { letterKey, messageWords } from "./message-words.ts";
import { commandWords, nodeName } from "../../views/wording/narrator/index.ts";

/** The moves that are possible now, as buttons. */
export function offersOf(game: Game, say: Say): readonly MoveOffer[] {
  const { letters, nodes, requests } = game;
  return game.moves().flatMap((move): readonly MoveOffer[] => {
    const line = lineOfMove(move);
    if ("node" in move) {
      const isLeader = nodes.find(({ id }) => id === move.node)?.state?.role.kind === "leader";
      const isRetry = isRetryIn(move, requests);
      const at = { kind: "node", node: move.node } as const;
      return [{ line, kind: move.kind, at, ...nodeMoveWords(move, { isLeader, isRetry }, say) }];
    }
    return letters
      .filter(({ message: { from, to }, number }) => {
        return from === move.from && to === move.to && number === move.number;
      })
      .map((letter) => {
        const at = { kind: "message", key: letterKey(letter) } as const;
        return { line, at, ...messageMoveWords(move.kind, letter, say) };
      });
  });
}

type NodeMove = Extract<GameMove, { readonly node: string }>;

/** Whether the move submits a command that its client has submitted in one of these requests. */
export function isRetryIn(move: GameMove, requests: Game["requests"]): boolean {
  if (move.kind !== "submit" || move.by === null) return false;
  const { name, sequence } = move.by;
  return requests.some(({ errand }) => {
    return errand.kind === "submit" && errand.by?.name === name && errand.by.sequence === sequence;
  });
}

export function nodeMoveWords(
  move: NodeMove,
  { isLeader, isRetry }: { readonly isLeader: boolean; readonly isRetry: boolean },
  say: Say,
): Pick<MoveOffer, "label" | "description"> {
  const node = nodeName(move.node);
  switch (move.kind) {
    case "wake":
      return isLeader
        ? { label: say("Heartbeat"), description: say("Let {0} send heartbeats", node) }
        : { label: say("Time Out"), description: say("Let {0}'s election timer run out", node) };
    case "crash":
      return { label: say("Crash"), description: say("Crash {0}", node) };
    case "restart":
      return { label: say("Restart"), description: say("Restart {0}", node) };
    case "sync":
      return { label: say("Save"), description: say("Let {0}'s disk finish saving", node) };
    case "read":
      return {
        label: say("Read {0}", move.name),
        description: say("Read {0} from {1}", move.name, node),
      };
    case "submit": {
      const command = commandWords(move.command);
      const label = isRetry ? say("Retry {0}", command) : say("Submit {0}", command);
      if (move.by === null) return { label, description: say("Submit {0} to {1}", command, node) };
      const description = isRetry
        ? say("Let {0} submit {1} again, to {2}", move.by.name, command, node)
        : say("Let {0} submit {1} to {2}", move.by.name, command, node);
      return { label, description };
    }
    default:
      return unreachable(move);
  }
}

export function messageMoveWords(
  kind: "deliver" | "lose",
  { message, fate }: Letter,
  say: Say,
): Pick<MoveOffer, "kind" | "label" | "description"> {
  const [what, to] = [messageWords(message, say), nodeName(message.to)];
  if (kind === "lose") {
    return { kind, label: say("Drop"), description: say("Drop {0} on its way to {1}", what, to) };
  }
  if (fate === "waiting") {
    return { kind, label: say("Deliver"), description: say("Deliver {0} to {1}", what, to) };
  }
  const description = say("Deliver {0} to {1} again", what, to);
  return { kind: "repeat", label: say("Deliver Again"), description };
}
