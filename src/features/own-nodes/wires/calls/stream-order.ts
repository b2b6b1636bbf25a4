/** The parts of one stream leave in their order, even if the router delays them differently. */
export class OrderedSendQueue {
  readonly #waiting: { readonly send: () => void; isDue: boolean }[] = [];

  /** Gives a part its position. It is sent when the returned function was called for it and for all before it. */
  add(send: () => void): () => void {
    const part = { send, isDue: false };
    this.#waiting.push(part);
    return () => {
      part.isDue = true;
      while (this.#waiting[0]?.isDue === true) this.#waiting.shift()?.send();
    };
  }
}
