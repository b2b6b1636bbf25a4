/** Tells listeners of what happens. */
export class Emitter<Value> {
  readonly #listeners = new Set<(value: Value) => unknown>();
  /** If a listener fires, the others get the earlier value first. So all get the values in one order. */
  readonly #deliveryQueue: (readonly [(value: Value) => unknown, Value])[] = [];

  /** Adds a listener, until the result is disposed. */
  readonly event = (listener: (value: Value) => unknown): { dispose(): void } => {
    this.#listeners.add(listener);
    return { dispose: () => void this.#listeners.delete(listener) };
  };

  fire(value: Value): void {
    for (const listener of this.#listeners) this.#deliveryQueue.push([listener, value]);
    for (
      let delivery = this.#deliveryQueue.shift();
      delivery !== undefined;
      delivery = this.#deliveryQueue.shift()
    ) {
      const [listener, queuedValue] = delivery;
      try {
        if (this.#listeners.has(listener)) listener(queuedValue);
      } catch (error) {
        // A view that fails must stop neither the cluster nor the other views. The host reports the error.
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }

  dispose(): void {
    this.#listeners.clear();
  }
}
