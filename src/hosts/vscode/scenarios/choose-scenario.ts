import { FileType, Uri, window, workspace } from "vscode";
import { textOfBytes } from "../../../platform/index.ts";
import { pickScenario, scenarioHeadings, type OfferedScenario } from "../../../commands/index.ts";
import type { WindowContext } from "../window/window-context.ts";
import { fileNameOf } from "../ui/parse-uri-or-path.ts";

interface Listed extends OfferedScenario {
  readonly uri: Uri;
}

const extension = ".raft";

/** The list offers at most this many files of the workspace. */
const maxFound = 200;

/**
 * Lets the user choose a scenario: one of the workspace, one that comes with the extension, or any other
 * file.
 */
export async function chooseScenario({
  extension: { extensionUri },
  host,
}: WindowContext): Promise<Uri | undefined> {
  const own = await listed(await foundInWorkspace());
  const bundled = await listed(await listBundled(Uri.joinPath(extensionUri, "scenarios")));
  const chosen = await pickScenario(own, bundled, host);
  return chosen === null ? openFile() : chosen?.uri;
}

async function foundInWorkspace(): Promise<readonly Uri[]> {
  try {
    return await workspace.findFiles("**/*.raft", "**/node_modules/**", maxFound);
  } catch {
    // Some workspaces cannot be searched. The user can still choose one of our scenarios or open a file.
    return [];
  }
}

async function listBundled(folder: Uri): Promise<readonly Uri[]> {
  const entries = await workspace.fs.readDirectory(folder);
  return entries
    .filter(([name, type]) => type === FileType.File && name.endsWith(extension))
    .map(([name]) => Uri.joinPath(folder, name));
}

function listed(files: readonly Uri[]): Promise<readonly Listed[]> {
  return Promise.all(
    files.map(async (uri) => {
      const name = fileNameOf(uri).slice(0, -extension.length);
      return { name, title: name, shows: "", ...(await headingsIn(uri)), uri };
    }),
  );
}

async function headingsIn(uri: Uri): Promise<Partial<Listed>> {
  try {
    return scenarioHeadings(textOfBytes(await workspace.fs.readFile(uri)));
  } catch {
    // The user learns why the file cannot be read when they play it.
    return {};
  }
}

async function openFile(): Promise<Uri | undefined> {
  const filters = { ["Scenarios"]: ["raft"] };
  const chosen = await window.showOpenDialog({ filters, openLabel: "Play" });
  return chosen?.[0];
}
