/**
 * How long a command waits for the page to get the focus back, in milliseconds. On a busy machine, it takes
 * 100 to 200.
 */
const timeoutMillis = 400;

/** Knows whether the page of the panel has the keyboard focus, and whether it will get it back. */
export class PanelFocus {
  #isHere = false;
  /** The page has lost the focus, but the panel is still the active editor. */
  #isReturnExpected = false;
  #waiters: (() => void)[] = [];

  get isHere(): boolean {
    return this.#isHere;
  }

  /** Takes in where the focus is now. Returns whether that is new. */
  update(isHere: boolean, isActive: boolean): boolean {
    const isNew = isHere !== this.#isHere;
    this.#isHere = isHere;
    this.#isReturnExpected = isActive && !isHere && (isNew || this.#isReturnExpected);
    if (!this.#isReturnExpected) this.#endWaiting();
    return isNew;
  }

  /**
   * When a command is chosen in the palette or in a menu, VS Code gives the focus back to the panel, and the
   * page may take it late. A question that is there already would lose the focus, and typed letters would be
   * keys of the panel. So a command waits for this before it begins.
   */
  async waitForReturn(): Promise<void> {
    if (!this.#isReturnExpected) return;
    await new Promise<void>((resolve) => {
      this.#waiters.push(resolve);
      setTimeout(resolve, timeoutMillis);
    });
    // The command may have been called elsewhere, so that the page does not get the focus back.
    this.#isReturnExpected = false;
  }

  #endWaiting(): void {
    for (const resolve of this.#waiters.splice(0)) resolve();
  }
}
