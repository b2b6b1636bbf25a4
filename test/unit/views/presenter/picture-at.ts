import assert from "node:assert/strict";
import type { Selection } from "../../../../src/views/panel/index.ts";
import { PanelSession } from "../../../../src/views/presenter/panel/panel-session.ts";
import { liveSource } from "../../../support/sources.ts";
import { historyOf, simulateRun } from "../../run/history/runs.ts";

export const { events, simulator } = simulateRun(6, 100);
export const history = historyOf(events);

/** What a new panel shows of this run after `seq` events. */
export function pictureAt(seq: number, selection: Selection | null = null) {
  const session = new PanelSession({
    history,
    members: simulator.members,
    source: () => liveSource,
  });
  session.request({ kind: "select", selection });
  session.seek(seq);
  const update = session.nextUpdate();
  assert(update?.kind === "opened");
  return update.picture;
}
