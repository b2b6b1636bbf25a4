import { window, workspace, type Uri } from "vscode";
import {
  addToOpenRuns,
  findOpenRunByFile,
  openWithProgress,
  showOpenedRun,
} from "../../../commands/index.ts";
import { isNotFoundError } from "../../../platform/node/index.ts";
import type { Run } from "../../../run/index.ts";
import { openRun as read } from "../../../sources/saved/index.ts";
import type { RunOpened } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import { runBackupItems, type RunItem } from "../window/run-backup-items.ts";
import { savedRunUris } from "../window/autosave-run.ts";
import { runFileExtension } from "../ui/manifest.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";
import { fileNameOf, parseUriOrPath } from "../ui/parse-uri-or-path.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";

/** Shows a saved run: that of the given file, report or exported page, or of one that the user chooses. */
export async function openRunCommand(
  raw: unknown,
  context: WindowContext,
): Promise<RunOpened | Refused | undefined> {
  const given = fileArgument(raw);
  const uri = given === null ? await chosenFile() : parseUriOrPath(given);
  if (uri === undefined) return undefined;
  if (uri.scheme !== "file") return refuse("Only a file on disk can be opened as a run.");
  const name = fileNameOf(uri);
  const missing = `${workspace.asRelativePath(uri)} does not exist.`;
  return await show(uri, { name, missing, id: uri.toString() }, context);
}

/** Shows the run of the cluster that ran last, also if the window was closed since then. */
export async function openLastRun(
  _raw: unknown,
  context: WindowContext,
): Promise<RunOpened | Refused | undefined> {
  const { extension, lab, lastRun } = context;
  const earlier = await runBackupItems({ extension, lastRun });
  const { last, previous } = savedRunUris(extension);
  // If a cluster runs, the panel can show its run anyway, so the run before it is meant.
  const uri = lab.started.kind === "idle" ? last : previous;
  const missing = "There is no earlier run in this workspace.";
  const newest = { label: "Last run", uri };
  const chosen = earlier.length === 0 ? newest : await chosenPart(newest, earlier);
  if (chosen === undefined) return undefined;
  // The id is not the path: when another cluster starts, the file gets another name.
  return await show(chosen.uri, { name: chosen.label, missing, id: "last" }, context);
}

async function chosenPart(
  newest: RunItem,
  earlier: readonly RunItem[],
): Promise<RunItem | undefined> {
  const items = await workspace.fs.stat(newest.uri).then(
    () => [newest, ...earlier],
    () => earlier,
  );
  const [title, placeholder] = ["Open Last Run", "Which part do you want to see?"];
  return await pickOne({ title, placeholder, items, active: undefined });
}

interface RunFileLabels {
  /** The name of the run. */
  readonly name: string;
  /** The text for the user if there is no such file. */
  readonly missing: string;
  /** Tells files with the same name apart. */
  readonly id: string;
}

async function show(
  uri: Uri,
  labels: RunFileLabels,
  context: WindowContext,
): Promise<RunOpened | Refused | undefined> {
  const { lab, panel } = context;
  const file = await stateOf(uri, labels);
  const known = findOpenRunByFile(file, lab.runs);
  const run = known ?? (await open(uri, labels, file, context));
  if (run === undefined || "refused" in run) return run;
  // If the panel still shows the run somewhere, the user returns to the moment at which they left it.
  if (known !== undefined && panel.isOpen) panel.showOtherRun(run);
  else showOpenedRun(run, panel);
  const { history } = run;
  return {
    file: uri.fsPath,
    events: history.count - history.start.seq,
    findings: history.findings.map(({ code, text }) => ({ check: code, text })),
    problem: run.description.file?.problem ?? null,
  };
}

/** A text that changes when the file changes; undefined if there is no such file. */
async function stateOf(uri: Uri, { id }: RunFileLabels): Promise<string | undefined> {
  return await workspace.fs.stat(uri).then(
    ({ ctime, mtime, size }) => [id, ctime, mtime, size].join(" "),
    () => undefined,
  );
}

/** Reads a run, and keeps it open. Returns undefined if the user cancels. */
async function open(
  uri: Uri,
  { name, missing }: RunFileLabels,
  file: string | undefined,
  { host, lab: { runs } }: WindowContext,
): Promise<Run | Refused | undefined> {
  const opened = await openWithProgress(host, name, (options) => {
    return read(uri.fsPath, { name, ...options });
  }).catch((error: unknown) => {
    if (isNotFoundError(error)) return refuse(missing);
    throw error;
  });
  if (opened === undefined || "refused" in opened) return opened;
  // The user may have opened a long run a second time before it was read.
  const known = findOpenRunByFile(file, runs);
  if (known !== undefined) return known;
  addToOpenRuns(name, opened.run, runs, file);
  return opened.run;
}

async function chosenFile(): Promise<Uri | undefined> {
  const defaultUri = workspaceOnDisk();
  const chosen = await window.showOpenDialog({
    title: "Open Run",
    openLabel: "Open",
    filters: { ["Raft runs and lab reports"]: [runFileExtension.slice(1), "html"] },
    ...(defaultUri && { defaultUri }),
  });
  return chosen?.[0];
}
