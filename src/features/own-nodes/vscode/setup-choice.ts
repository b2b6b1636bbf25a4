import { FileType, Uri, window, workspace, type ExtensionContext } from "vscode";
import type { PickItem } from "../../../commands/index.ts";
import { pathExists } from "../../../platform/node/index.ts";
import { proposeSetup, setupName, type SetupProposal } from "../index.ts";
import { pickOne } from "../../../hosts/vscode/ui/ask.ts";
import { notify, refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import { withProgressIfLong } from "../../../hosts/vscode/ui/progress.ts";
import { workspaceOnDisk } from "../../../hosts/vscode/ui/workspace-on-disk.ts";
import { lastSetupFile } from "../../../hosts/vscode/window/last-setup.ts";
import { copySample, writeNew } from "./node/new-files.ts";
import { pythonProgram } from "./node/python-program.ts";
import { findUsablePythons } from "./python-choice.ts";

type PickResult = Promise<Uri | Refused | undefined>;

interface SetupOption extends PickItem {
  readonly choose: () => PickResult;
}

/** The search for files looks into this many folders of the workspace. */
const maxFolders = 200;

/** The file whose nodes the user wants to start. It may have been written just now. */
export async function pickSetupFile(isAgain: boolean, extension: ExtensionContext): PickResult {
  const last = lastSetupFile(extension);
  if (isAgain && last !== undefined) return last;
  const root = workspaceOnDisk();
  if (root === undefined) return refuse("Open the folder with your program first.");
  const defaultFile = Uri.joinPath(root, setupName);
  const files = await setupFiles(last);
  const hasDefault = files.some(({ path }) => path === defaultFile.path);
  if (hasDefault && files.length === 1) return defaultFile;
  const written = files.map((file): SetupOption => ({
    label: `Start ${workspace.asRelativePath(file)}`,
    choose: () => Promise.resolve(file),
  }));
  const title = "Looking for your node's program";
  const propose = () => proposeSetup(root.fsPath, () => findUsablePythons(extension.globalState));
  const proposal = hasDefault ? undefined : await withProgressIfLong(title, propose);
  // The search for a Python may take seconds, in which the student may have pressed the button twice.
  if (!hasDefault && (await pathExists(defaultFile.fsPath))) return undefined;
  // The list Your Lab has offered these very scripts.
  if (isAgain && files.length === 0 && proposal?.wire === "raftos")
    return await newSetup(root, proposal);
  const option = await pickOne({
    title: "Start My Own Nodes",
    placeholder: "Which nodes?",
    items:
      proposal === undefined
        ? written
        : [...written, ...newSetupOptions(root, proposal, extension)],
    active: undefined,
  });
  return await option?.choose();
}

/** The last file first, then those in the folders of the workspace and in the folders directly inside them. */
async function setupFiles(last: Uri | undefined): Promise<readonly Uri[]> {
  const locations = new Map(last && [[last.path, last]]);
  for (const { uri } of workspace.workspaceFolders ?? []) {
    const entries = await workspace.fs.readDirectory(uri).then(undefined, () => []);
    const inside = entries.flatMap(([name, type]) => (type === FileType.Directory ? [name] : []));
    for (const name of [".", ...inside.slice(0, maxFolders)]) {
      const file = Uri.joinPath(uri, name, setupName);
      locations.set(file.path, file);
    }
  }
  const files = [...locations.values()];
  const looks = await Promise.allSettled(files.map((file) => workspace.fs.stat(file)));
  return files.filter((_, at) => looks[at]?.status === "fulfilled");
}

/** The ways for a workspace that has no file of its own yet. */
function newSetupOptions(
  root: Uri,
  proposal: SetupProposal,
  extension: ExtensionContext,
): readonly SetupOption[] {
  const { program, wire, command } = proposal;
  const own: SetupOption = {
    ...(program === undefined
      ? {
          label: `Write ${setupName} myself`,
          detail: "Raft Lab could not tell how to start a node here, so you get a form to fill in.",
        }
      : {
          label: `Write ${setupName} for ${program}`,
          description: `seems to use ${wire}`,
          detail: command,
        }),
    choose: () => newSetup(root, proposal),
  };
  const sample: SetupOption = {
    label: "Try the sample",
    description: "Python, 3 nodes",
    detail: "Copies a short Raft into a new folder here. You can read it, and break it.",
    choose: () => newSample(root, extension),
  };
  return program === undefined ? [sample, own] : [own, sample];
}

/** Writes and shows the file. Its nodes are started only if the student has nothing to fill in. */
async function newSetup(root: Uri, { text, advice }: SetupProposal): PickResult {
  const file = Uri.joinPath(root, setupName);
  await writeNew(file.fsPath, text);
  await window.showTextDocument(file, { preview: false });
  if (advice.length === 0) return file;
  const then = "Then press the play button above the file.";
  notify("information", [...advice, then].join(" "), []);
  return undefined;
}

async function newSample(root: Uri, extension: ExtensionContext): PickResult {
  const python = await pythonProgram();
  if (python === undefined) {
    return refuse(
      "The sample needs Python 3.8 or newer, and none was found. Install it from python.org, and restart VS Code.",
    );
  }
  const from = extension.asAbsolutePath("media/sample");
  const { program, setup } = await copySample(from, root.fsPath, python);
  await window.showTextDocument(Uri.file(program), { preview: false });
  return Uri.file(setup);
}
