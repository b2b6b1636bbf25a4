import { unreachable } from "../../../raft/index.ts";
import {
  serializeMove,
  type Game,
  type GameMove,
  type MessageEnvelope,
} from "../../../sources/scenario/index.ts";
import type { MoveOffer } from "../pages/practice/index.ts";
import type { Translate } from "../../../views/wording/index.ts";
import { boardMessageKey, formatMessagePhrase } from "./board-message.ts";
import { formatShortCommand, nodeName } from "../../../views/wording/narrator/index.ts";

/** The moves that are possible now, as buttons. */
export function listMoveOffers(game: Game, t: Translate): readonly MoveOffer[] {
  const { envelopes, nodes, requests } = game;
  return game.moves().flatMap((move): readonly MoveOffer[] => {
    const line = serializeMove(move);
    if ("node" in move) {
      const isLeader = nodes.find(({ id }) => id === move.node)?.state?.role.kind === "leader";
      const isRetry = isClientRetry(move, requests);
      const at = { kind: "node", node: move.node } as const;
      return [{ line, kind: move.kind, at, ...formatNodeMove(move, { isLeader, isRetry }, t) }];
    }
    return envelopes
      .filter(({ message: { from, to }, number }) => {
        return from === move.from && to === move.to && number === move.number;
      })
      .map((envelope) => {
        const at = { kind: "message", key: boardMessageKey(envelope) } as const;
        return { line, at, ...formatMessageMove(move.kind, envelope, t) };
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
  t: Translate,
): Pick<MoveOffer, "label" | "description"> {
  const node = nodeName(move.node);
  switch (move.kind) {
    case "wake":
      return isLeader
        ? { label: t("Heartbeat"), description: t("Let {0} send heartbeats", node) }
        : { label: t("Time Out"), description: t("Let {0}'s election timer run out", node) };
    case "crash":
      return { label: t("Crash"), description: t("Crash {0}", node) };
    case "restart":
      return { label: t("Restart"), description: t("Restart {0}", node) };
    case "sync":
      return { label: t("Save"), description: t("Let {0}'s disk finish saving", node) };
    case "read":
      return {
        label: t("Read {0}", move.name),
        description: t("Read {0} from {1}", move.name, node),
      };
    case "submit": {
      const command = formatShortCommand(move.command);
      const label = isRetry ? t("Retry {0}", command) : t("Submit {0}", command);
      if (move.by === null) return { label, description: t("Submit {0} to {1}", command, node) };
      const description = isRetry
        ? t("Let {0} submit {1} again, to {2}", move.by.name, command, node)
        : t("Let {0} submit {1} to {2}", move.by.name, command, node);
      return { label, description };
    }
    default:
      return unreachable(move);
  }
}

export function formatMessageMove(
  kind: "deliver" | "lose",
  { message, fate }: MessageEnvelope,
  t: Translate,
): Pick<MoveOffer, "kind" | "label" | "description"> {
  const [what, to] = [formatMessagePhrase(message, t), nodeName(message.to)];
  if (kind === "lose") {
    return { kind, label: t("Drop"), description: t("Drop {0} on its way to {1}", what, to) };
  }
  if (fate === "waiting") {
    return { kind, label: t("Deliver"), description: t("Deliver {0} to {1}", what, to) };
  }
  const description = t("Deliver {0} to {1} again", what, to);
  return { kind: "repeat", label: t("Deliver Again"), description };
}
