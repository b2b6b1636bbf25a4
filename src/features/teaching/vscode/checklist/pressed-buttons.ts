/** Keeps a button of the list disabled from its press until a check of the lab has seen its result. */
export class PressedButtons {
  readonly #running = new Set<string>();
  readonly #ended = new Set<string>();

  get keys(): readonly string[] {
    return [...this.#running, ...this.#ended];
  }

  /** Runs the button's action, unless the button is disabled. */
  async press(key: string, action: () => Promise<void>): Promise<void> {
    if (this.keys.includes(key)) return;
    this.#running.add(key);
    try {
      await action();
    } finally {
      this.#running.delete(key);
      this.#ended.add(key);
    }
  }

  /** Call the result when the check is over. A check that began during an action may have missed its result. */
  beginCheck(): () => void {
    const seen = [...this.#ended];
    return () => {
      for (const key of seen) this.#ended.delete(key);
    };
  }
}
