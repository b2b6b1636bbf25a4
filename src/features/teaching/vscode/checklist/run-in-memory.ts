import type { RunningCluster } from "../../../../commands/index.ts";
import type { HistoryPartId } from "../../../../sources/saved/index.ts";
import type { RunInMemory } from "../../checklist/node/index.ts";

/** `id` is where the run of the started cluster is being saved. */
export function runInMemory(
  running: RunningCluster | undefined,
  id: HistoryPartId | undefined,
): RunInMemory | undefined {
  if (running === undefined || id === undefined) return undefined;
  const { run, history, watch } = running;
  const opened = {
    about: null,
    members: run.members,
    history,
    get verdicts() {
      return watch.verdicts;
    },
  };
  return { id, opened, hasEnded: () => watch.isEnded };
}
