/** A page that has not loaded by then may never do so. */
const maxWaitMillis = 10_000;

/** Knows whether the page of a webview has loaded. VS Code unloads it whenever it is hidden. */
export class PageLoad {
  readonly #waiting = new Set<() => void>();
  #isLoaded = false;

  /** Call this when the page has loaded, and when it is hidden or closed. Each ends the waiting. */
  set(isLoaded: boolean): void {
    this.#isLoaded = isLoaded;
    for (const end of this.#waiting) end();
  }

  /** Resolves when the page has loaded, or when it is no use to wait any longer. */
  wait(signal: AbortSignal): Promise<void> {
    if (this.#isLoaded || signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        signal.removeEventListener("abort", end);
        this.#waiting.delete(end);
        resolve();
      };
      const timer = setTimeout(end, maxWaitMillis);
      signal.addEventListener("abort", end);
      this.#waiting.add(end);
    });
  }
}
