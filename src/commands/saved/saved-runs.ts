import { firstMomentToShow } from "../../run/history/index.ts";
import type { Run } from "../../run/index.ts";
import type { OpenedRun } from "../../sources/saved/reading/index.ts";
import type { Refused } from "../host/command-results.ts";
import type { Host } from "../host/host.ts";
import type { Panel } from "../lab/panel.ts";

// The steps of saving and opening a run that are the same in every host. The file is the host's part.

/** Long work on a file. It reports the part that is done, from 0 to 1, and rejects if the signal aborts. */
type FileWork<Result> = (options: {
  readonly signal: AbortSignal;
  readonly progress: (share: number) => void;
}) => Promise<Result>;

/** Reads a run, and shows the progress. Returns undefined if the user cancels. */
export async function openWithProgress(
  host: Host,
  name: string,
  open: FileWork<OpenedRun>,
): Promise<Extract<OpenedRun, { readonly kind: "run" }> | Refused | undefined> {
  const opened = await withPercent(host, `Opening ${name}`, open);
  if (opened?.kind !== "refused") return opened;
  return host.refuse(`${name} cannot be opened as a run. ${opened.problem.text}`);
}

/** Writes a run, and shows the progress. Returns undefined if the user cancels. */
export function saveWithProgress<Result>(
  host: Host,
  name: string,
  save: FileWork<Result>,
): Promise<Result | undefined> {
  return withPercent(host, `Saving ${name}`, save);
}

function withPercent<Result>(host: Host, title: string, work: FileWork<Result>) {
  return host.withProgressIfLong(title, async (signal, reportProgress) => {
    try {
      return await work({
        signal,
        progress: (share) => reportProgress(`${Math.round(100 * share)} %`),
      });
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
}

/** Shows a run that was just opened. The run of another program opens at its diagnosis or its first finding. */
export function showOpenedRun(run: Run, panel: Panel): void {
  panel.showOtherRun(run);
  const { history, description } = run;
  if (history.isObserved) panel.session?.seek(firstMomentToShow(history, description.diagnoses));
}

export function refuseNothingToSave(host: Host): Refused {
  return host.refuse("There is no run to save. Start a cluster or play a lesson first.");
}

/** The name that is proposed for the file of a run, without an ending. */
export function proposedFileName({ description }: Run): string {
  const name = description.file?.name ?? `raft-run-${nowInName()}`;
  const ending = [".rafttrace", ".html"].find((each) => name.endsWith(each)) ?? "";
  return name.slice(0, name.length - ending.length);
}

/** The local time, as in `2026-12-19-1830`. */
function nowInName(): string {
  const now = new Date();
  const [day = "", time = ""] = new Date(now.getTime() - now.getTimezoneOffset() * 60_000)
    .toISOString()
    .split("T");
  return `${day}-${time.slice(0, 5).replace(":", "")}`;
}
