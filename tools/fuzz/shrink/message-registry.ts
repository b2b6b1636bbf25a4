import type { Message } from "../../../src/raft/index.ts";
import type { MessageRef, StimulusId } from "./schedule.ts";

export interface SentMessage {
  readonly messageRef: MessageRef;
  hasArrived: boolean;
}

/**
 * Remembers every message that was sent. Finds a message again even if messages before it are now
 * missing.
 */
export class MessageRegistry {
  readonly #byLink = new Map<string, SentMessage[]>();
  readonly #byCause = new Map<string, SentMessage[]>();

  send({ from, to, kind: type }: Message, cause: StimulusId | null): SentMessage {
    const ofLink = listAt(this.#byLink, `${from} ${to}`);
    const ofCause = listAt(this.#byCause, `${cause} ${from} ${to} ${type}`);
    const messageRef = { from, to, type, cause, nth: ofCause.length, number: ofLink.length + 1 };
    const sentMessage = { messageRef, hasArrived: false };
    ofLink.push(sentMessage);
    ofCause.push(sentMessage);
    return sentMessage;
  }

  /**
   * Finds the same message. If it is missing, takes another one that the same stimulus caused, or else
   * the newest of its type that is still on its way.
   */
  find({ from, to, type, cause, nth }: MessageRef): SentMessage | undefined {
    const caused = this.#byCause.get(`${cause} ${from} ${to} ${type}`) ?? [];
    const onItsWay = (): SentMessage | undefined =>
      this.#byLink
        .get(`${from} ${to}`)
        ?.findLast((sentMessage) => isOpen(sentMessage) && sentMessage.messageRef.type === type);
    return caused[nth] ?? caused.find(isOpen) ?? onItsWay();
  }
}

function isOpen({ hasArrived }: SentMessage): boolean {
  return !hasArrived;
}

function listAt<T>(lists: Map<string, T[]>, name: string): T[] {
  let list = lists.get(name);
  if (list === undefined) lists.set(name, (list = []));
  return list;
}
