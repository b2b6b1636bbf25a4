import {
  addToOpenRuns,
  openWithProgress,
  proposedFileName,
  refuseNothingToSave,
  saveWithProgress,
  showOpenedRun,
} from "../../../commands/index.ts";
import { TimeSlicer } from "../../../platform/index.ts";
import {
  CannotUnpack,
  mayHoldRun,
  openPackedRun,
  openRunFile,
  runsOfReport,
  type EmbeddedRun,
} from "../../../sources/saved/packed/index.ts";
import type { RunFile } from "../../../sources/saved/reading/index.ts";
import {
  runMetadataOf,
  serializeWholeRun,
  withWriteProgress,
} from "../../../sources/saved/writing/index.ts";
import { onDroppedFile } from "../ui/dropped-files.ts";
import { chooseFile, download } from "../ui/files.ts";
import { showNotice } from "../ui/notices.ts";
import { readEmbeddedPageData } from "../ui/embedded-page-data.ts";
import type { WebContext } from "../window/web-context.ts";

/** Lets the user open a run from a file, and save the run on the panel as a download. */
export function registerSavedRunCommands(context: WebContext): void {
  const { host, shell } = context;
  host.offer(
    { "raftLab.openRun": () => openChosen(context), "raftLab.saveRun": () => downloadRun(context) },
    context,
  );
  const press = () => host.execute("raftLab.openRun");
  shell.add({ area: "menu", label: "Open Run…", icon: "folder-opened", press });
  onDroppedFile(async (file) => {
    if (!(await mayHoldRun(runFileOf(file)))) return false;
    await openFile(file, context);
    return true;
  });
}

/** Shows the run that was put into this page. Returns false if there is none, or if it was not opened. */
export async function showEmbeddedRun(context: WebContext): Promise<boolean> {
  try {
    const { run } = await readEmbeddedPageData();
    if (run === undefined) return false;
    return await show(run.name, (options) => openPackedRun(run, options), context);
  } catch (error) {
    if (!(error instanceof CannotUnpack)) throw error;
    context.host.refuse(error.message);
    return false;
  }
}

async function openChosen(context: WebContext): Promise<void> {
  const file = await chooseFile([".rafttrace", ".html"]);
  if (file !== undefined) await openFile(file, context);
}

async function openFile(file: File, context: WebContext): Promise<void> {
  const runs = await runsOfReport(runFileOf(file));
  if (runs.length > 1) await chooseRun(file.name, runs, context);
  else await show(file.name, (options) => openRunFile(runFileOf(file), options), context);
}

/** Opens one run of a report, and leaves a notice that leads to the others. */
async function chooseRun(
  report: string,
  runs: readonly EmbeddedRun[],
  context: WebContext,
): Promise<void> {
  const { host } = context;
  const items = runs.map((run) => ({ run, label: labelOf(run, runs) }));
  const text = `${report} has ${runs.length} saved runs.`;
  const chosen = await host.pickOne({
    title: "Open Run",
    placeholder: text,
    items: items.toSorted((one, other) =>
      one.label.localeCompare(other.label, "en", { numeric: true }),
    ),
    active: items[0],
  });
  if (chosen === undefined) return;
  const name = `${chosen.label} of ${report}`;
  await show(name, (options) => openPackedRun({ ...chosen.run, name }, options), context);
  const press = () => void chooseRun(report, runs, context);
  showNotice("information", text, [{ label: "Open Another One…", press }]);
}

function labelOf({ name, partId }: EmbeddedRun, runs: readonly EmbeddedRun[]): string {
  if (partId === undefined) return name;
  const isWhole = runs.every((each) => each.partId?.run !== partId.run || each.partId.part === 1);
  return isWhole ? `Run ${partId.run}` : `Run ${partId.run}, part ${partId.part}`;
}

async function show(
  name: string,
  open: Parameters<typeof openWithProgress>[2],
  { host, lab, panel }: WebContext,
): Promise<boolean> {
  const opened = await openWithProgress(host, name, open);
  if (opened === undefined || "refused" in opened) return false;
  const { run } = opened;
  addToOpenRuns(name, run, lab.runs);
  showOpenedRun(run, panel);
  return true;
}

function runFileOf(file: File): RunFile {
  const read: RunFile["read"] = async (into, position) => {
    const piece = await file.slice(position, position + into.length).arrayBuffer();
    into.set(new Uint8Array(piece));
    return piece.byteLength;
  };
  return { name: file.name, size: file.size, read };
}

async function downloadRun({ host, panel: { run, session } }: WebContext): Promise<unknown> {
  if (run === undefined) return refuseNothingToSave(host);
  const name = `${proposedFileName(run)}.rafttrace`;
  return await saveWithProgress(host, name, async (options) => {
    const written = serializeWholeRun(run.history, runMetadataOf(run), session?.bookmarks.items);
    const pieces: string[] = [];
    const slicer = new TimeSlicer();
    for (const piece of withWriteProgress(written, options)) {
      pieces.push(piece);
      if (slicer.isOver) await slicer.rest();
    }
    // For a type that it knows, a browser would add its ending to the name.
    download(name, "application/octet-stream", new Blob(pieces));
  });
}
