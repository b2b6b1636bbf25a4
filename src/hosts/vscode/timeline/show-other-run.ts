import { l10n } from "vscode";
import { timeText } from "../../../views/wording/index.ts";
import type { RunShown } from "../ui/api.ts";
import { pickOne } from "../ui/ask.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { ShownRun } from "../window/open-runs.ts";
import { showRun, type Shown } from "../window/show-run.ts";

/** Shows the given run, or one that the user chooses. */
export async function showOtherRun(
  raw: unknown,
  parts: Shown,
): Promise<RunShown | Refused | undefined> {
  const { all } = parts.lab.runs;
  if (typeof raw === "string") {
    const named = all.find(({ name }) => name === raw);
    if (named === undefined) return refuse(l10n.t("There is no run called {0}.", raw));
    showRun(named, parts);
    return { name: raw };
  }
  const items = all.map((run) => ({ label: run.name, description: originText(run), run }));
  const [title, placeholder] = [l10n.t("Show Another Run"), l10n.t("Which run?")];
  const chosen = await pickOne({ title, placeholder, items, active: undefined });
  if (chosen === undefined) return undefined;
  showRun(chosen.run, parts);
  return { name: chosen.run.name };
}

function originText({ origin }: ShownRun): string {
  if (origin === null) return "";
  const { of, seq } = origin;
  return l10n.t("from {0}, {1}", of.name, timeText(of.history.timeAt(seq), 100));
}
