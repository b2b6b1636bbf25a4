import { commands, Uri, window, workspace } from "vscode";
import { runName } from "../../../../commands/index.ts";
import { pickOne } from "../../../../hosts/vscode/ui/ask.ts";
import type { Run } from "../../../../run/index.ts";
import { runMetadataOf, saveRun as write } from "../../../../sources/saved/index.ts";
import { removeWithRetry } from "../../../../platform/node/index.ts";
import { runBackupItems } from "../../../../hosts/vscode/window/run-backup-items.ts";
import { findRaftosOutputFolder } from "../raftos-output-folder.ts";
import { savedRunUris } from "../../../../hosts/vscode/window/autosave-run.ts";
import { hasLastRun, lastRunFolder } from "../../../../hosts/vscode/window/last-run.ts";
import type { CommandId } from "../../../../hosts/vscode/ui/command-table.ts";
import { runFileExtension } from "../../../../hosts/vscode/ui/manifest.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";

/** The files from which a report is made. The thread that writes the report can read them. */
export interface ReportFiles {
  /** A saved run, or a folder with the files of nodes. */
  readonly path: string;
  /** The folder in which the nodes of that run have their files now; null if there is none. */
  readonly folder: string | null;
  /** Must be called when the report is written. */
  readonly release: () => Promise<void>;
}

/**
 * Finds the files for a report: the chosen file, or a run of this window, which is first saved for the
 * thread.
 */
export async function prepareReportFiles(
  subject: ReportSubject,
  { extension, lab }: WindowContext,
  signal: AbortSignal,
): Promise<ReportFiles> {
  if (subject.kind === "file") {
    return {
      path: subject.uri.fsPath,
      folder: subject.folder?.fsPath ?? null,
      release: () => Promise.resolve(),
    };
  }
  const { run } = subject;
  const { storageUri, globalStorageUri } = extension;
  const folder = Uri.joinPath(storageUri ?? globalStorageUri, "reports");
  await workspace.fs.createDirectory(folder);
  const path = Uri.joinPath(folder, `${crypto.randomUUID()}${runFileExtension}`).fsPath;
  const release = (): Promise<void> => removeWithRetry(path);
  try {
    // Only the cluster that the user started has files. They are as new as its run.
    const { latestStarted } = lab;
    const isStarted = latestStarted?.run === run;
    const files = isStarted ? latestStarted.files : null;
    const ofOwnNodes = isStarted ? lastRunFolder(extension) : undefined;
    await write(run.history, path, runMetadataOf(run), { signal });
    await files?.settled();
    return { path, folder: files?.folder ?? ofOwnNodes ?? null, release };
  } catch (error) {
    await release();
    throw error;
  }
}

/** What a user wants a report about. */
export type ReportSubject =
  | { readonly kind: "run"; readonly run: Run }
  /**
   * `folder` is where the nodes of a saved run have their files now. With `isClusterHistory`, `uri` is the folder of the
   * user's cluster, and has its runs.
   */
  | {
      readonly kind: "file";
      readonly uri: Uri;
      readonly folder?: Uri;
      readonly isClusterHistory?: true;
    };

/** Asks what the report is to be about. `ofLab` is the subject of the lab's own report. */
export async function chooseSubject(
  { extension, lab, lastRun, panel }: WindowContext,
  hasPractised: boolean,
  ofLab?: ReportSubject,
): Promise<ReportSubject | undefined> {
  const { run: onPanel } = panel;
  const shown = onPanel && {
    label: "The run on the panel",
    detail: nameOfShown(panel),
    choose: () => Promise.resolve({ kind: "run", run: onPanel } as const),
  };
  const last = {
    label: "The last run",
    detail: "The most recent cluster in this workspace",
    choose: async () => {
      await lastRun.settled();
      const folder = lastRunFolder(extension);
      const files = folder !== undefined && { folder: Uri.file(folder) };
      return { kind: "file", uri: savedRunUris(extension).last, ...files } as const;
    },
  };
  const { previous } = savedRunUris(extension);
  const hasPrevious = await workspace.fs.stat(previous).then(
    () => true,
    () => false,
  );
  const before = {
    label: "The run before",
    detail: "What happened before the cluster was last started",
    choose: async () => {
      await lastRun.settled();
      return { kind: "file", uri: previous } as const;
    },
  };
  const nothingYet = {
    label: "Start Raft Cluster",
    detail: "Nothing has run here yet, so there is nothing to report.",
    choose: async () => {
      const start: CommandId = "raftLab.startCluster";
      await commands.executeCommand(start);
      return undefined;
    },
  };
  const practice = {
    label: "Your puzzles and questions",
    detail: "What you have done in Practice",
    choose: async () => {
      const writeOfLab: CommandId = "raftLab.writeReport";
      await commands.executeCommand(writeOfLab, { lab: true });
      return undefined;
    },
  };
  const run = {
    label: "A saved run…",
    detail: "A file written by Save Run, or an HTML report",
    choose: () =>
      opened({ filters: { ["Raft runs and lab reports"]: [runFileExtension.slice(1), "html"] } }),
  };
  const folder = {
    label: "A folder with node files…",
    detail: "Files from Raft Lab or raftos. They show less than a run does.",
    choose: () => opened({ canSelectFolders: true, canSelectFiles: false }),
  };
  const earlier = (await runBackupItems({ extension, lastRun })).map(({ uri, ...texts }) => ({
    ...texts,
    choose: () => Promise.resolve({ kind: "file", uri } as const),
  }));
  const first = shown ?? (hasLastRun(extension) ? last : hasPractised ? practice : nothingYet);
  const whole = {
    label: "Your cluster",
    detail: "All its runs, from its first start",
    choose: () => Promise.resolve(ofLab),
  };
  // The cluster history has everything that the last runs of the same cluster have.
  const showsOther =
    shown !== undefined && ofLab !== undefined && onPanel !== lab.latestStarted?.run;
  const own =
    ofLab?.kind === "file" && ofLab.isClusterHistory === true
      ? [...(showsOther ? [shown] : []), whole]
      : [first, ...earlier];
  const finished = await finishedFilesItems();
  const defaultItems = finished.length > 0 ? own.filter((each) => each !== nothingYet) : own;
  const chosen = await pickOne({
    title: "Write Lab Report",
    placeholder: "What is the report about?",
    items: [...defaultItems, ...finished, ...(hasPrevious ? [before] : []), run, folder],
    active: undefined,
  });
  return await chosen?.choose();
}

async function finishedFilesItems() {
  const uri = await findRaftosOutputFolder();
  if (uri === undefined) return [];
  return [
    {
      label: `The node files in ${fileNameOf(uri)}`,
      detail: "What your scripts wrote when you ran them yourself",
      choose: () => Promise.resolve({ kind: "file", uri } as const),
    },
  ];
}

function nameOfShown({ run }: WindowContext["panel"]): string {
  const name = run && runName(run);
  if (name !== undefined) return name;
  return run?.history.start.seq === 0
    ? "From the start until now"
    : "Only the most recent part: the panel no longer has the beginning";
}

async function opened(options: {
  readonly canSelectFolders?: boolean;
  readonly canSelectFiles?: boolean;
  readonly filters?: { [name: string]: string[] };
}): Promise<ReportSubject | undefined> {
  const defaultUri = workspaceOnDisk();
  const title = "Write Lab Report";
  const [uri] =
    (await window.showOpenDialog({ title, ...options, ...(defaultUri && { defaultUri }) })) ?? [];
  return uri && { kind: "file", uri };
}
