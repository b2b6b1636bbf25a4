import { runLabel } from "../../views/presenter/index.ts";
import { timeText } from "../../views/wording/index.ts";
import { argumentFields } from "../host/arguments.ts";
import type { Refused, RunShown } from "../host/command-results.ts";
import type { CommandContext } from "../lab/command.ts";
import type { ShownRun } from "../lab/open-runs.ts";
import { ownRun } from "../lab/run-notice.ts";

/** Shows the given run, the present of the user's own cluster, or a run that the user chooses. */
export async function showOtherRun(
  raw: unknown,
  { host, lab, panel }: CommandContext,
): Promise<RunShown | Refused | undefined> {
  const { all } = lab.runs;
  if (typeof raw === "string") {
    const named = all.find(({ name }) => name === raw);
    if (named === undefined) return host.refuse(`There is no run called ${raw}.`);
    panel.showRun(named);
    return { name: raw };
  }
  const own = argumentFields(raw)["isOwnCluster"] === true ? ownRun(lab) : undefined;
  if (own !== undefined) {
    panel.showRun(own);
    panel.session?.goLive();
    panel.refresh();
    return { name: own.name };
  }
  const items = all.map((run) => ({
    label: runLabel(run, all),
    description: originText(run),
    run,
  }));
  const [title, placeholder] = ["Show Another Run", "Which run?"];
  const chosen = await host.pickOne({ title, placeholder, items, active: undefined });
  if (chosen === undefined) return undefined;
  panel.showRun(chosen.run);
  return { name: chosen.run.name };
}

function originText({ origin }: ShownRun): string {
  if (origin === null) return "";
  const { of, seq } = origin;
  return `from ${of.name}, ${timeText(of.history.timeAt(seq), 100)}`;
}
