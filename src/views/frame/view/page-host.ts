/** All that a page knows of the program that shows it. Requests, updates and the state are plain JSON. */
export interface PageHost<Request, Update> {
  readonly send: (request: Request) => void;
  /**
   * Passes each update to `take`, and sends `ready`, which the host answers with all that the page needs.
   * Updates are not decoded, because the host and the page come from the same build.
   */
  readonly listen: (take: (update: Update) => void) => void;
  /** What the page saved before it was loaded again. An older version of the page may have saved it. */
  readonly savedState: unknown;
  readonly saveState: (state: unknown) => void;
}

declare function acquireVsCodeApi(): {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: unknown): void;
};

/** The page replies at once, with whether it has the focus. See `PageFocus`. */
interface Ping {
  readonly kind: "ping";
}

function isPing(message: unknown): message is Ping {
  return (
    typeof message === "object" && message !== null && "kind" in message && message.kind === "ping"
  );
}

/** Connects a page to VS Code, which allows this once for each page. The host also learns if the page has the focus. */
export function connectToHost<Request, Update>(): PageHost<Request, Update> {
  const vscode = acquireVsCodeApi();
  preventSelectionByButtons();
  return {
    send: (request) => vscode.postMessage(request),
    listen(take) {
      const reportFocus = (hasFocus: boolean, isReply = false) =>
        vscode.postMessage({ kind: "focus", hasFocus, isReply });
      window.addEventListener("message", (event: MessageEvent<Update | Ping>) => {
        if (!isFromHost(event)) return;
        if (isPing(event.data)) reportFocus(document.hasFocus(), true);
        else take(event.data);
      });
      window.addEventListener("focus", () => reportFocus(true));
      window.addEventListener("blur", () => reportFocus(false));
      if (document.hasFocus()) reportFocus(true);
      vscode.postMessage({ kind: "ready" });
    },
    savedState: vscode.getState(),
    saveState: (state) => vscode.setState(state),
  };
}

/** A button such as Next moves when it is pressed. The second click of a double click would select the text below it. */
function preventSelectionByButtons(): void {
  let beganOnButton = false;
  const onMouseDown = (event: MouseEvent) => {
    const { detail, target } = event;
    if (detail <= 1) beganOnButton = target instanceof Element && target.closest("button") !== null;
    else if (beganOnButton) event.preventDefault();
  };
  window.addEventListener("mousedown", onMouseDown, { capture: true });
}

/**
 * VS Code posts from the frame around the page, which has the page's origin. An extension of the browser
 * posts from the page's own window. `window.parent` cannot be compared, because VS Code hides it.
 */
function isFromHost({ origin, source }: MessageEvent): boolean {
  return origin === window.origin && source !== window;
}
