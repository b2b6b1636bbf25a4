import type { Message } from "../../../src/raft/index.ts";
import type { Mail, StimulusId } from "./schedule.ts";

export interface Letter {
  readonly mail: Mail;
  hasArrived: boolean;
}

/**
 * Remembers every message that was sent. Finds a message again even if messages before it are now
 * missing.
 */
export class Post {
  readonly #byLink = new Map<string, Letter[]>();
  readonly #byCause = new Map<string, Letter[]>();

  send({ from, to, kind: type }: Message, cause: StimulusId | null): Letter {
    const ofLink = listAt(this.#byLink, `${from} ${to}`);
    const ofCause = listAt(this.#byCause, `${cause} ${from} ${to} ${type}`);
    const mail = { from, to, type, cause, nth: ofCause.length, number: ofLink.length + 1 };
    const letter = { mail, hasArrived: false };
    ofLink.push(letter);
    ofCause.push(letter);
    return letter;
  }

  /**
   * Finds the same message. If it is missing, takes another one that the same stimulus caused, or else
   * the newest of its type that is still on its way.
   */
  find({ from, to, type, cause, nth }: Mail): Letter | undefined {
    const caused = this.#byCause.get(`${cause} ${from} ${to} ${type}`) ?? [];
    const onItsWay = (): Letter | undefined =>
      this.#byLink
        .get(`${from} ${to}`)
        ?.findLast((letter) => isOpen(letter) && letter.mail.type === type);
    return caused[nth] ?? caused.find(isOpen) ?? onItsWay();
  }
}

function isOpen({ hasArrived }: Letter): boolean {
  return !hasArrived;
}

function listAt<T>(lists: Map<string, T[]>, name: string): T[] {
  let list = lists.get(name);
  if (list === undefined) lists.set(name, (list = []));
  return list;
}
