import { changedHost } from "../host/changed-host.ts";
import type { CancellableTask, Host } from "../host/host.ts";
import type { CommandContext } from "./command.ts";
import type { Lab } from "./lab.ts";
import { runNotice } from "./run-notice.ts";
import type { RunningCluster } from "./running-cluster.ts";

/**
 * The host for a command that acts on this cluster. A simulation stands still while it is not in front, so its
 * notices would stay for ever, and the user would take them for those of the run that they see. They are hidden
 * for that time. The command goes on waiting, and returns its result as usual. If the user has a cluster of their
 * own, each notice and each box begins with the name of the simulation, and a refusal offers the way back.
 */
export function hostFor(
  running: RunningCluster,
  { host, lab }: Pick<CommandContext, "host" | "lab">,
): Host {
  if (!running.isSimulated) return host;
  const isInFront = () => lab.latest === running;
  const named = (text: string) => {
    const notice = runNotice(running.run, lab);
    return notice?.wayBack?.to?.isOwnCluster === true
      ? { text: `${notice.name}: ${text}`, back: [notice.wayBack] }
      : { text, back: [] };
  };
  return changedHost(host, {
    notify: (severity, text, offers) => {
      if (isInFront()) host.notify(severity, named(text).text, offers);
    },
    refuse: (refused, ...offers) => {
      const { text, back } = named(refused);
      if (isInFront()) host.refuse(text, ...offers, ...back);
      return { refused };
    },
    askText: (options) => host.askText({ ...options, title: named(options.title).text }),
    showDoneStatus: (text) => {
      if (isInFront()) host.showDoneStatus(named(text).text);
    },
    withProgress: (title, task) =>
      withProgressWhile(isInFront, lab, task, (shown) => host.withProgress(title, shown)),
    withProgressIfLong: (title, task, delayMillis) =>
      withProgressWhile(isInFront, lab, task, (shown) =>
        host.withProgressIfLong(title, shown, delayMillis),
      ),
  });
}

/** Runs the task once, and lets `show` show its progress for each period in which `isShown` holds. */
async function withProgressWhile<Result>(
  isShown: () => boolean,
  lab: Lab,
  task: CancellableTask<Result>,
  show: (period: CancellableTask<void>) => Promise<void>,
): Promise<Result> {
  const cancelling = new AbortController();
  let report: ((message: string) => void) | undefined;
  let endPeriod: (() => void) | undefined;
  const update = () => {
    if (!isShown()) {
      endPeriod?.();
      [endPeriod, report] = [undefined, undefined];
    } else if (endPeriod === undefined) {
      const period = new Promise<void>((resolve) => (endPeriod = resolve));
      void show((signal, reportProgress) => {
        signal.addEventListener("abort", () => cancelling.abort());
        report = reportProgress;
        return period;
      });
    }
  };
  const listening = lab.onDidChange(update);
  update();
  try {
    return await task(cancelling.signal, (message) => report?.(message));
  } finally {
    listening.dispose();
    endPeriod?.();
  }
}
