import { FileType, Uri, workspace, type TextDocument } from "vscode";
import { findLab, findRecordingObstacle, type GoLab } from "../index.ts";

/** A student's Raft, with the tests of the lab. */
export interface StudentLab extends GoLab {
  /** The folder of the package that holds the tests. */
  readonly uri: Uri;
  /** The folder's path in the workspace, as the user sees it. */
  readonly name: string;
}

/** The lab's own network. We recognise a lab by this file. */
const network = "labrpc/labrpc.go";
/** The only package with tests that does not lie beside the network. */
const deeper = "kvraft1/rsm";
const maxFound = 50;

/** Finds the labs anywhere in the workspace, the labs of open files, and those in these folders. */
export async function findLabs(folders: readonly Uri[]): Promise<readonly StudentLab[]> {
  const roots = new Map<string, Uri>();
  const named = folders.map(networkAbove);
  for (const uri of [...(await networks()), ...named]) {
    const root = Uri.joinPath(uri, "../..");
    roots.set(root.toString(), root);
  }
  const found = await Promise.all([...roots.values()].map(labsIn));
  // A command that names no folder means the first lab, and that must be Raft's own.
  const rank = ({ folder, raftFolder }: GoLab) => Number(folder !== raftFolder);
  return found
    .flat()
    .toSorted((one, other) => rank(one) - rank(other) || one.name.localeCompare(other.name));
}

/** Says why the tests in these folders, or beside an open file, cannot be recorded; undefined if none are. */
export async function explainUnrecordableLabs(
  folders: readonly Uri[],
): Promise<string | undefined> {
  for (const folder of folders.length > 0 ? folders : openFolders()) {
    const cause = await findRecordingObstacle(folder.fsPath);
    if (cause === undefined) continue;
    const name = workspace.asRelativePath(folder);
    return `The tests in ${name} cannot be recorded: ${cause}.`;
  }
  return undefined;
}

async function networks(): Promise<readonly Uri[]> {
  const beside = openFolders().map(networkAbove);
  try {
    return [...(await workspace.findFiles(`**/${network}`, undefined, maxFound)), ...beside];
  } catch {
    // If the workspace cannot be searched, open files still lead to their labs.
    return beside;
  }
}

function openFolders(): readonly Uri[] {
  return workspace.textDocuments.filter(isGoFile).map(({ uri }) => Uri.joinPath(uri, ".."));
}

/** Where the lab's network is, if this folder is a package of a lab. */
function networkAbove(folder: Uri): Uri {
  const isDeeper = folder.path.endsWith(`/${deeper}`);
  return Uri.joinPath(folder, isDeeper ? "../.." : "..", network);
}

function isGoFile({ languageId, uri }: TextDocument): boolean {
  return languageId === "go" && uri.scheme === "file";
}

/** Raft's folder and those of the labs on top of it. A student may keep copies beside them. */
async function labsIn(root: Uri): Promise<readonly StudentLab[]> {
  if (root.scheme !== "file") return [];
  const folders = (await entriesOf(root)).filter(([, type]) => (type & FileType.Directory) !== 0);
  const labs = await Promise.all(
    [...folders.map(([name]) => name), deeper].map(async (name): Promise<readonly StudentLab[]> => {
      const uri = Uri.joinPath(root, name);
      const lab = await findLab(uri.fsPath);
      return lab === undefined ? [] : [{ ...lab, uri, name: workspace.asRelativePath(uri) }];
    }),
  );
  return labs.flat();
}

export interface GoTestFile {
  readonly uri: Uri;
  readonly name: string;
  /** The text in the editor if the file is open, else the text on disk. */
  readonly text: string;
}

/** The files of a folder whose names have this ending. */
export async function goFilesOf(folder: Uri, ending = ".go"): Promise<readonly GoTestFile[]> {
  const names = (await entriesOf(folder)).map(([name]) => name);
  return await Promise.all(
    names
      .filter((name) => name.endsWith(ending))
      .map(async (name) => {
        const uri = Uri.joinPath(folder, name);
        return { uri, name, text: await textOf(uri) };
      }),
  );
}

async function entriesOf(folder: Uri): Promise<readonly (readonly [string, FileType])[]> {
  try {
    return await workspace.fs.readDirectory(folder);
  } catch {
    // The folder is gone or cannot be read, so it has no tests to run.
    return [];
  }
}

async function textOf(uri: Uri): Promise<string> {
  const open = workspace.textDocuments.find((each) => each.uri.toString() === uri.toString());
  if (open !== undefined) return open.getText();
  try {
    return new TextDecoder().decode(await workspace.fs.readFile(uri));
  } catch {
    return "";
  }
}
