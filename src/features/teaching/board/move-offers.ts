import { unreachable } from "../../../raft/index.ts";
import {
  serializeMove,
  type Game,
  type GameMove,
  type MessageEnvelope,
} from "../../../sources/scenario/index.ts";
import type { MoveOffer } from "../pages/practice/index.ts";
import { boardMessageKey, formatMessagePhrase } from "./board-message.ts";
import { formatShortCommand, nodeName } from "../../../views/wording/narrator/index.ts";

/** The moves that are possible now, as buttons. */
export function listMoveOffers(game: Game): readonly MoveOffer[] {
  const { envelopes, nodes, requests } = game;
  return game.moves().flatMap((move): readonly MoveOffer[] => {
    const line = serializeMove(move);
    if ("node" in move) {
      const isLeader = nodes.find(({ id }) => id === move.node)?.state?.role.kind === "leader";
      const isRetry = isClientRetry(move, requests);
      const at = { kind: "node", node: move.node } as const;
      return [{ line, kind: move.kind, at, ...formatNodeMove(move, { isLeader, isRetry }) }];
    }
    return envelopes
      .filter(({ message: { from, to }, number }) => {
        return from === move.from && to === move.to && number === move.number;
      })
      .map((envelope) => {
        const at = { kind: "message", key: boardMessageKey(envelope) } as const;
        return { line, at, ...formatMessageMove(move.kind, envelope) };
      });
  });
}

type NodeMove = Extract<GameMove, { readonly node: string }>;

/** Whether the move submits a command that its client has submitted in one of these requests. */
export function isClientRetry(move: GameMove, requests: Game["requests"]): boolean {
  if (move.kind !== "submit" || move.by === null) return false;
  const { name, sequence } = move.by;
  return requests.some(({ operation }) => {
    return (
      operation.kind === "submit" &&
      operation.by?.name === name &&
      operation.by.sequence === sequence
    );
  });
}

export function formatNodeMove(
  move: NodeMove,
  { isLeader, isRetry }: { readonly isLeader: boolean; readonly isRetry: boolean },
): Pick<MoveOffer, "label" | "description"> {
  const node = nodeName(move.node);
  switch (move.kind) {
    case "wake":
      return isLeader
        ? { label: "Heartbeat", description: `Let ${node} send heartbeats` }
        : { label: "Time Out", description: `Let ${node}'s election timer run out` };
    case "crash":
      return { label: "Crash", description: `Crash ${node}` };
    case "restart":
      return { label: "Restart", description: `Restart ${node}` };
    case "sync":
      return { label: "Save", description: `Let ${node}'s disk finish saving` };
    case "read":
      return { label: `Read ${move.name}`, description: `Read ${move.name} from ${node}` };
    case "submit": {
      const command = formatShortCommand(move.command);
      const label = isRetry ? `Retry ${command}` : `Submit ${command}`;
      if (move.by === null) return { label, description: `Submit ${command} to ${node}` };
      const description = isRetry
        ? `Let ${move.by.name} submit ${command} again, to ${node}`
        : `Let ${move.by.name} submit ${command} to ${node}`;
      return { label, description };
    }
    default:
      return unreachable(move);
  }
}

export function formatMessageMove(
  kind: "deliver" | "lose",
  { message, fate }: MessageEnvelope,
): Pick<MoveOffer, "kind" | "label" | "description"> {
  const [what, to] = [formatMessagePhrase(message), nodeName(message.to)];
  if (kind === "lose") {
    return { kind, label: "Drop", description: `Drop ${what} on its way to ${to}` };
  }
  if (fate === "waiting") {
    return { kind, label: "Deliver", description: `Deliver ${what} to ${to}` };
  }
  const description = `Deliver ${what} to ${to} again`;
  return { kind: "repeat", label: "Deliver Again", description };
}
