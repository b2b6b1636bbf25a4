/** After the palette has closed, VS Code waits 50 ms, and then tells the active webview to take the focus. */
const focusDelayMillis = 60;
/** A page that has not replied by then may never do so. */
const timeoutMillis = 2_000;
/** Longer than the walkthrough's animation, which takes 250 ms. */
const refocusMillis = 400;

/** The part of a `Webview` that is needed here. */
export interface Page {
  postMessage(message: unknown): PromiseLike<boolean>;
  onDidReceiveMessage(listener: (message: unknown) => void): unknown;
}

/** The part of a `QuickInput` that is needed here. */
export interface OpenQuestion {
  ignoreFocusOut: boolean;
  onDidHide(listener: () => void): unknown;
}

/**
 * Keeps our pages from closing a question. VS Code sends a webview a message to take the focus, and the page obeys
 * whenever it gets to it (`_doFocus` in VS Code's webviewElement.ts). A list that is open by then closes, and typed
 * letters become keys of the page. So a command waits until each page has handled its messages.
 */
export class PageFocus {
  /** The pages that may be on the screen. */
  readonly #pages = new Set<Page>();
  readonly #onReply = new Set<(page: Page | "focused") => void>();
  /** True if a page has opened or lost the focus, and no command has waited for it since. */
  #mayReturn = false;
  /** When the user last chose something in the palette or in a question, perhaps with Enter. */
  #chosenAt = -Infinity;

  follow(page: Page): void {
    this.#pages.add(page);
    this.#mayReturn = true;
    page.onDidReceiveMessage((message) => {
      const hasFocus = focusIn(message);
      if (hasFocus === undefined) return;
      this.#pages.add(page);
      if (!isReply(message)) this.#mayReturn = !hasFocus;
      if (hasFocus || isReply(message))
        for (const tell of this.#onReply) tell(hasFocus ? "focused" : page);
    });
  }

  /**
   * A command of the palette waits for this. Resolves when a page has taken the focus, or none is about to.
   * `roundTrip` goes to the window and back.
   */
  async settled(roundTrip: () => Promise<void>): Promise<void> {
    this.noteChoice();
    if (!this.#mayReturn) return;
    const silent = new Set(this.#pages);
    await new Promise<void>((resolve) => {
      const onReply = (page: Page | "focused") => {
        if (page !== "focused") silent.delete(page);
        if (page === "focused" || silent.size === 0) end();
      };
      const ping = async (page: Page) => {
        if (await page.postMessage({ kind: "ping" })) return;
        this.#pages.delete(page);
        onReply(page);
      };
      const pingAll = async () => {
        await roundTrip();
        await Promise.all([...silent].map(ping));
      };
      const timers = [setTimeout(() => end(), timeoutMillis)];
      const pingSoon = () => {
        if (this.#onReply.has(onReply))
          timers.push(setTimeout(() => void pingAll().catch(end), focusDelayMillis));
      };
      const end = () => {
        timers.forEach(clearTimeout);
        this.#onReply.delete(onReply);
        resolve();
      };
      this.#onReply.add(onReply);
      // A busy window closes our own list late, and VS Code's delay begins only then.
      roundTrip().then(pingSoon, end);
    });
    this.#mayReturn = false;
  }

  noteChoice(): void {
    this.#chosenAt = performance.now();
  }

  /**
   * VS Code's walkthrough acts on the release of the Enter key that closed a list: after its animation, it focuses
   * its step (`selectStep` in gettingStarted.ts), which would close the next question. No API reports this. So a
   * question that follows a choice stays open for a moment, and takes the keyboard back once.
   */
  guardAgainstWalkthrough(question: OpenQuestion, refocus: () => void): void {
    if (performance.now() - this.#chosenAt > timeoutMillis) return;
    const { ignoreFocusOut } = question;
    question.ignoreFocusOut = true;
    const timers = [
      setTimeout(refocus, refocusMillis),
      setTimeout(() => (question.ignoreFocusOut = ignoreFocusOut), timeoutMillis),
    ];
    question.onDidHide(() => timers.forEach(clearTimeout));
  }
}

/** A window has only one focus. */
export const pageFocus = new PageFocus();

/** What a page's message says about its focus; undefined for other messages. */
export function focusIn(message: unknown): boolean | undefined {
  const isReport = typeof message === "object" && message !== null && "hasFocus" in message;
  return isReport ? message.hasFocus === true : undefined;
}

function isReply(message: unknown): boolean {
  return (
    typeof message === "object" &&
    message !== null &&
    "isReply" in message &&
    message.isReply === true
  );
}
