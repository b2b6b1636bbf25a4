import { ProgressLocation, window, type CancellationToken } from "vscode";
import type { CancellableTask } from "../../../commands/index.ts";
import { escapeUiText } from "./plain-text.ts";

/** After this time, the user is shown that a task is still running. */
const progressDelayMillis = 1000;

/** Runs a task. If it takes long, a notification shows its progress, and the user can cancel it there. */
export async function withProgressIfLong<Result>(
  title: string,
  task: CancellableTask<Result>,
  delayMillis = progressDelayMillis,
): Promise<Result> {
  const cancelling = new AbortController();
  let forwardProgress = (_message: string): void => {};
  const result = task(cancelling.signal, (message) => forwardProgress(message));
  if (await endsWithin(delayMillis, result)) return result;
  return withProgress(title, (signal, reportProgress) => {
    forwardProgress = reportProgress;
    signal.addEventListener("abort", () => cancelling.abort());
    return result;
  });
}

/** Runs a task. A notification shows its progress from the beginning, and the user can cancel it there. */
export function withProgress<Result>(
  title: string,
  task: CancellableTask<Result>,
): Promise<Result> {
  const options = {
    location: ProgressLocation.Notification,
    title: escapeUiText(title),
    cancellable: true,
  };
  return Promise.resolve(
    window.withProgress(options, async (progress, token) => {
      // Messages of the first second are held back: if the task ended then, nobody could read them.
      let pendingMessage: string | undefined;
      let reportProgress = (message: string): void => void (pendingMessage = message);
      const timer = setTimeout(() => {
        reportProgress = (message) => progress.report({ message: escapeUiText(message) });
        if (pendingMessage !== undefined) reportProgress(pendingMessage);
      }, progressDelayMillis);
      try {
        return await task(signalOf(token), (message) => reportProgress(message));
      } finally {
        clearTimeout(timer);
      }
    }),
  );
}

/** A signal that aborts when the token is cancelled. */
function signalOf(token: CancellationToken): AbortSignal {
  const cancelling = new AbortController();
  if (token.isCancellationRequested) cancelling.abort();
  token.onCancellationRequested(() => cancelling.abort());
  return cancelling.signal;
}

function endsWithin(millis: number, work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(false), millis);
    const end = () => {
      clearTimeout(timer);
      resolve(true);
    };
    work.then(end, end);
  });
}
