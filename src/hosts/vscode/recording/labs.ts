import { FileType, l10n, Uri, workspace, type TextDocument } from "vscode";
import { findLab, obstacleIn, type Lab } from "../../../sources/go-tests/index.ts";

/** A student's Raft, with the tests of the lab. */
export interface StudentLab extends Lab {
  /** The folder of the package that holds the tests. */
  readonly uri: Uri;
  /** The folder's path in the workspace, as the user sees it. */
  readonly name: string;
}

/** The lab's own network. We recognise a lab by this file. */
const network = "labrpc/labrpc.go";
const mostFound = 50;

/** Finds the labs anywhere in the workspace, the labs of open files, and those in these folders. */
export async function findLabs(folders: readonly Uri[]): Promise<readonly StudentLab[]> {
  const roots = new Map<string, Uri>();
  const named = folders.map((folder) => Uri.joinPath(folder, "..", network));
  for (const uri of [...(await networks()), ...named]) {
    const root = Uri.joinPath(uri, "../..");
    roots.set(root.toString(), root);
  }
  const found = await Promise.all([...roots.values()].map(labsIn));
  return found.flat().toSorted((one, other) => one.name.localeCompare(other.name));
}

/** Says why the tests in these folders, or beside an open file, cannot be recorded; undefined if none are. */
export async function obstacleText(folders: readonly Uri[]): Promise<string | undefined> {
  const open = workspace.textDocuments.filter(isGoFile).map(({ uri }) => Uri.joinPath(uri, ".."));
  for (const folder of folders.length > 0 ? folders : open) {
    const cause = await obstacleIn(folder.fsPath);
    if (cause === undefined) continue;
    const name = workspace.asRelativePath(folder);
    return l10n.t("The tests in {0} cannot be recorded: {1}.", name, cause);
  }
  return undefined;
}

async function networks(): Promise<readonly Uri[]> {
  const beside = workspace.textDocuments.filter(isGoFile).map(networkBeside);
  try {
    return [...(await workspace.findFiles(`**/${network}`, undefined, mostFound)), ...beside];
  } catch {
    // If the workspace cannot be searched, open files still lead to their labs.
    return beside;
  }
}

/** The path of the lab's network, if this file belongs to a lab. */
function networkBeside({ uri }: TextDocument): Uri {
  return Uri.joinPath(uri, "../..", network);
}

function isGoFile({ languageId, uri }: TextDocument): boolean {
  return languageId === "go" && uri.scheme === "file";
}

/** The folder is `raft`, or `raft1` since 2025. A student may keep copies beside it. */
async function labsIn(root: Uri): Promise<readonly StudentLab[]> {
  if (root.scheme !== "file") return [];
  const folders = (await entriesOf(root)).filter(([, type]) => (type & FileType.Directory) !== 0);
  const labs = await Promise.all(
    folders.map(async ([name]): Promise<readonly StudentLab[]> => {
      const uri = Uri.joinPath(root, name);
      const lab = await findLab(uri.fsPath);
      return lab === undefined ? [] : [{ ...lab, uri, name: workspace.asRelativePath(uri) }];
    }),
  );
  return labs.flat();
}

export interface GoFile {
  readonly uri: Uri;
  readonly name: string;
  /** The text in the editor if the file is open, else the text on disk. */
  readonly text: string;
}

/** The files of a folder whose names have this ending. */
export async function goFilesOf(folder: Uri, ending = ".go"): Promise<readonly GoFile[]> {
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
