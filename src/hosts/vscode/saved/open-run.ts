import { l10n, window, workspace, type Uri } from "vscode";
import { keepOpen, runOfFile, type OpenRuns } from "../../../commands/index.ts";
import { isAbsence } from "../../../platform/node/index.ts";
import { momentWorthSeeing } from "../../../run/history/index.ts";
import type { Run } from "../../../run/index.ts";
import { openRun as read } from "../../../sources/saved/index.ts";
import type { RunOpened } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import { earlierWorkItems, type RunItem } from "../window/earlier-work-items.ts";
import { keptRuns } from "../window/keep-run.ts";
import { runExtension } from "../ui/manifest.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { fileNameOf, uriOf } from "../ui/uri-of.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";

/** Shows a saved run: that of the given file or HTML report, or of one that the user chooses. */
export async function openRunCommand(
  raw: unknown,
  { lab, panel }: Parts,
): Promise<RunOpened | Refused | undefined> {
  const given = fileArgument(raw);
  const uri = given === null ? await chosenFile() : uriOf(given);
  if (uri === undefined) return undefined;
  if (uri.scheme !== "file") return refuse(l10n.t("Only a file on disk can be opened as a run."));
  const name = fileNameOf(uri);
  const missing = l10n.t("{0} does not exist.", workspace.asRelativePath(uri));
  return await show(uri, { name, missing, id: uri.toString() }, { lab, panel });
}

/** Shows the run of the cluster that ran last, also if the window was closed since then. */
export async function openLastRun(
  _raw: unknown,
  { extension, lab, lastRun, panel }: Parts,
): Promise<RunOpened | Refused | undefined> {
  const earlier = await earlierWorkItems({ extension, lastRun });
  const { last, previous } = keptRuns(extension);
  // If a cluster runs, the panel can show its run anyway, so the run before it is meant.
  const uri = lab.started.kind === "idle" ? last : previous;
  const missing = l10n.t("There is no earlier run in this workspace.");
  const newest = { label: l10n.t("Last run"), uri };
  const chosen = earlier.length === 0 ? newest : await chosenPart(newest, earlier);
  if (chosen === undefined) return undefined;
  // The id is not the path: when another cluster starts, the file gets another name.
  return await show(chosen.uri, { name: chosen.label, missing, id: "last" }, { lab, panel });
}

async function chosenPart(
  newest: RunItem,
  earlier: readonly RunItem[],
): Promise<RunItem | undefined> {
  const items = await workspace.fs.stat(newest.uri).then(
    () => [newest, ...earlier],
    () => earlier,
  );
  const [title, placeholder] = [l10n.t("Open Last Run"), l10n.t("Which part do you want to see?")];
  return await pickOne({ title, placeholder, items, active: undefined });
}

interface RunDescription {
  /** The name of the run. */
  readonly name: string;
  /** The text for the user if there is no such file. */
  readonly missing: string;
  /** Tells files with the same name apart. */
  readonly id: string;
}

async function show(
  uri: Uri,
  told: RunDescription,
  { lab: { runs }, panel }: Pick<Parts, "lab" | "panel">,
): Promise<RunOpened | Refused | undefined> {
  const file = await stateOf(uri, told);
  const known = runOfFile(file, runs);
  const run = known ?? (await open(uri, told, file, runs));
  if (run === undefined || "refused" in run) return run;
  // If the panel still shows the run somewhere, the user returns to the moment at which they left it.
  const isNew = known === undefined || !panel.isOpen;
  panel.explore(run);
  const { history } = run;
  if (isNew && history.isObserved)
    panel.session?.seek(momentWorthSeeing(history, run.description.diagnoses));
  return {
    file: uri.fsPath,
    events: history.count - history.start.seq,
    findings: history.findings.map(({ code, text }) => ({ check: code, text })),
    problem: run.description.file?.problem ?? null,
  };
}

/** A text that changes when the file changes; undefined if there is no such file. */
async function stateOf(uri: Uri, { id }: RunDescription): Promise<string | undefined> {
  return await workspace.fs.stat(uri).then(
    ({ ctime, mtime, size }) => [id, ctime, mtime, size].join(" "),
    () => undefined,
  );
}

/** Reads a run, and keeps it open. Answers undefined if the user cancels. */
async function open(
  uri: Uri,
  { name, missing }: RunDescription,
  file: string | undefined,
  runs: OpenRuns,
): Promise<Run | Refused | undefined> {
  const opened = await withProgressIfLong(l10n.t("Opening {0}", name), async (signal, tell) => {
    try {
      const progress = (share: number): void => tell(`${Math.round(100 * share)} %`);
      return await read(uri.fsPath, { name, signal, progress });
    } catch (error) {
      if (signal.aborted) return undefined;
      if (isAbsence(error)) return "missing";
      throw error;
    }
  });
  if (opened === undefined) return undefined;
  if (opened === "missing") return refuse(missing);
  if (opened.kind === "refused") {
    return refuse(l10n.t("{0} cannot be opened as a run. {1}", name, opened.problem.text));
  }
  // The user may have opened a long run a second time before it was read.
  const known = runOfFile(file, runs);
  if (known !== undefined) return known;
  keepOpen(name, opened.run, runs, file);
  return opened.run;
}

async function chosenFile(): Promise<Uri | undefined> {
  const defaultUri = workspaceOnDisk();
  const chosen = await window.showOpenDialog({
    title: l10n.t("Open Run"),
    openLabel: l10n.t("Open"),
    filters: { [l10n.t("Raft runs and lab reports")]: [runExtension.slice(1), "html"] },
    ...(defaultUri && { defaultUri }),
  });
  return chosen?.[0];
}
