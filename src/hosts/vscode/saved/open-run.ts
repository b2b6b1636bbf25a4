import { l10n, window, workspace, type Uri } from "vscode";
import { momentWorthSeeing, type Exploration } from "../../../run/history/index.ts";
import type { RunOf, SavedRunPicture } from "../../../views/panel/index.ts";
import { rules, unreachable } from "../../../raft/index.ts";
import { openRun as read, type OpenedRun, type RunAbout } from "../../../sources/saved/index.ts";
import { isAbsence } from "../../../platform/node/index.ts";
import { PanelSession } from "../../../views/presenter/index.ts";
import type { RunOpened } from "../ui/api.ts";
import { fileArgument } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import { earlierWorkItems, type RunItem } from "../window/earlier-work-items.ts";
import { keepOpen, runOfFile } from "../window/keep-open.ts";
import { keptRuns } from "../window/keep-run.ts";
import { runExtension } from "../ui/manifest.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { OpenRuns } from "../window/open-runs.ts";
import type { Explored } from "../window/panel.ts";
import type { Parts } from "../window/parts.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { uriOf } from "../ui/uri-of.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";

type Run = Extract<OpenedRun, { readonly kind: "run" }>;

/** Shows a saved run: that of the given file, or of one that the user chooses. */
export async function openRun(
  raw: unknown,
  { lab, panel }: Parts,
): Promise<RunOpened | Refused | undefined> {
  const given = fileArgument(raw);
  const uri = given === null ? await chosenFile() : uriOf(given);
  if (uri === undefined) return undefined;
  if (uri.scheme !== "file") return refuse(l10n.t("Only a file on disk can be opened as a run."));
  const name = uri.path.slice(uri.path.lastIndexOf("/") + 1);
  const missing = l10n.t("There is no file {0}.", workspace.asRelativePath(uri));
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
  const missing = l10n.t("No earlier run of a cluster has been kept here.");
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

interface Told {
  /** The name of the run. */
  readonly name: string;
  /** The text for the user if there is no such file. */
  readonly missing: string;
  /** Tells files with the same name apart. */
  readonly id: string;
}

async function show(
  uri: Uri,
  told: Told,
  { lab: { runs }, panel }: Pick<Parts, "lab" | "panel">,
): Promise<RunOpened | Refused | undefined> {
  const file = await stateOf(uri, told);
  const known = runOfFile(file, runs);
  const explored = known ?? (await open(uri, told, file, runs));
  if (explored === undefined || "refused" in explored) return explored;
  // If the panel still shows the run somewhere, the user returns to the moment at which they left it.
  const isNew = known === undefined || !panel.isOpen;
  panel.explore(explored);
  const { exploration } = explored;
  if (isNew && exploration.isObserved) panel.session?.seek(momentWorthSeeing(exploration));
  const source = explored.source();
  return {
    file: uri.fsPath,
    events: exploration.count - exploration.start.seq,
    findings: exploration.findings.map(({ code, text }) => ({ check: code, text })),
    problem: source.kind === "run" ? source.problem : null,
  };
}

/** A text that changes when the file changes; undefined if there is no such file. */
async function stateOf(uri: Uri, { id }: Told): Promise<string | undefined> {
  return await workspace.fs.stat(uri).then(
    ({ ctime, mtime, size }) => [id, ctime, mtime, size].join(" "),
    () => undefined,
  );
}

/** Reads a run, and keeps it open. Answers undefined if the user cancels. */
async function open(
  uri: Uri,
  { name, missing }: Told,
  file: string | undefined,
  runs: OpenRuns,
): Promise<Explored | Refused | undefined> {
  const opened = await withProgressIfLong(l10n.t("Opening {0}", name), async (signal, tell) => {
    try {
      const progress = (share: number): void => tell(`${Math.round(100 * share)} %`);
      return await read(uri.fsPath, { signal, progress });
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
  const explored = exploredOf(opened, name);
  keepOpen(name, explored, runs, file);
  return explored;
}

/** A run as the panel shows it. */
export function exploredOf(run: Run, name: string): Explored {
  const { about, bookmarks, exploration, members } = run;
  const { date, run: of } = about ?? { date: null, run: null };
  const source: SavedRunPicture = {
    kind: "run",
    name,
    of: of && pictureOf(of),
    date,
    without: rulesLeftOut(exploration),
    problem: run.problem?.text ?? null,
  };
  const { timing } = exploration.moment(exploration.count);
  return {
    exploration,
    members,
    bookmarks,
    bundle: { PanelSession },
    source: () => source,
    saved: { date, run: of },
    // A scenario is played slowly, because its messages are too fast to follow. Other runs are played as
    // fast as they went.
    ...(of?.kind === "scenario" && timing && { speed: timing.heartbeatMillis / 1000 }),
  };
}

function pictureOf(run: NonNullable<RunAbout["run"]>): RunOf {
  switch (run.kind) {
    case "live":
      return run;
    case "simulation":
      return { kind: "simulation", seed: seedIn(run.recipe) };
    case "scenario":
      return { kind: "scenario", title: run.name };
    case "recording":
      return run;
    default:
      return unreachable(run);
  }
}

function seedIn(recipe: unknown): number | null {
  const isObject = typeof recipe === "object" && recipe !== null;
  return isObject && "seed" in recipe && typeof recipe.seed === "number" ? recipe.seed : null;
}

/**
 * Within this many events, every node has started. The event `started` tells which rules a node leaves out.
 */
const settled = 100;

function rulesLeftOut(exploration: Exploration): SavedRunPicture["without"] {
  const { seq } = exploration.start;
  const begun = exploration.events(seq, seq + settled).filter((event) => event.kind === "started");
  const nodes = [...exploration.moment(seq).states.values(), ...begun];
  const ignored = new Set(nodes.flatMap(({ ignoring = [] }) => ignoring));
  return rules
    .filter(({ id }) => ignored.has(id))
    .map(({ says, section }) => ({ text: says, section }));
}

async function chosenFile(): Promise<Uri | undefined> {
  const defaultUri = workspaceOnDisk();
  const chosen = await window.showOpenDialog({
    title: l10n.t("Open Run"),
    openLabel: l10n.t("Open"),
    filters: { [l10n.t("Raft runs")]: [runExtension.slice(1)] },
    ...(defaultUri && { defaultUri }),
  });
  return chosen?.[0];
}
