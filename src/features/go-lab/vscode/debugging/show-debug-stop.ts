import { unreachable } from "../../../../raft/index.ts";
import { momentOfStatement } from "../../../../run/history/index.ts";
import type { Run } from "../../../../run/index.ts";
import type { DebugStop } from "../../index.ts";
import type { PanelSession } from "../../../../views/presenter/index.ts";

/** Shows the cluster as it is at a stop of the debugger. `count` tells this stop from the one before. */
export function showDebugStop(
  { statement, node, difference }: DebugStop,
  count: number,
  { history, members }: Pick<Run, "history" | "members">,
  session: PanelSession,
): void {
  // Another run has other statements, so its numbers would lead to a wrong moment.
  if (difference === null) session.seek(momentOfStatement(history, statement));
  const member = node === null ? undefined : history.membersAt(session.seq, members)[node];
  const departure = difference === null ? null : departureText(difference);
  session.followDebugger({ stop: count, node: member?.id ?? null, departure });
}

function departureText(difference: NonNullable<DebugStop["difference"]>): string {
  switch (difference) {
    case "valueSet":
      return "You have set a value, so this is no longer the same run. The panel follows again if you step back.";
    case "codeEdited":
      return "You have edited the code, so it is no longer the same run. Run this seed again, and debug the new run.";
    case "otherGo":
    case "otherRun":
      return "The debugger is not in the same run as the panel. Run this seed again, and debug the new run.";
    default:
      return unreachable(difference);
  }
}
