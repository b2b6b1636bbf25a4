import { invariant } from "../../../raft/index.ts";
import type { RandomGenerator } from "../../../sources/simulator/index.ts";
import {
  isAsUpToDate,
  pickRandom,
  reachableStates,
  type GeneratedNode,
  type HistoryGeneratorOptions,
  type ReachedState,
} from "./reachable-states.ts";
import type { QuestionGame } from "./question-game.ts";

/** With longer logs, a student would need more than a minute for a question. */
export const maxQuestionLogLength = 7;

/** The three nodes of a question about requests. The sender and the third node are in the newest term. */
export interface RequestNodes {
  readonly sender: GeneratedNode;
  readonly receiver: GeneratedNode;
  readonly third: GeneratedNode;
}

/** Draws states that can occur until one fits, with its nodes in any order. */
export function generateRequestNodes(
  random: RandomGenerator,
  history: Omit<HistoryGeneratorOptions, "size" | "terms">,
  fits: (nodes: RequestNodes) => boolean,
): RequestNodes {
  for (;;) {
    const states = reachableStates(random, { ...history, size: 3, terms: 6 });
    const trios = states.slice(2).flatMap(triosIn).filter(fits);
    if (trios.length > 0) return pickRandom(random, trios);
  }
}

function triosIn({ disks, term }: ReachedState): readonly RequestNodes[] {
  const trios: RequestNodes[] = [];
  for (const sender of disks) {
    const [one, other] = disks.filter((disk) => disk !== sender);
    invariant(one !== undefined && other !== undefined, "there are three nodes");
    const inTerm = (disk: GeneratedNode) => ({ ...disk, currentTerm: term });
    trios.push(
      { sender: inTerm(sender), receiver: one, third: inTerm(other) },
      { sender: inTerm(sender), receiver: other, third: inTerm(one) },
    );
  }
  return trios;
}

export function canSenderLead({ sender, third }: RequestNodes): boolean {
  return isAsUpToDate(sender.log, third.log);
}

/** The third node elects the sender. The receiver learns the new term only if it `isAsked` for its vote. */
export function electSender(
  game: QuestionGame,
  { sender, receiver, third }: RequestNodes,
  isAsked: boolean,
): void {
  game.play(`wake ${sender.id}`);
  if (isAsked) game.deliver(sender.id, receiver.id);
  game.deliver(sender.id, third.id);
  game.deliver(third.id, sender.id);
}
