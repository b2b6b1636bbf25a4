import { Uri } from "vscode";
import { runsRaftos } from "../../../commands/index.ts";
import { labFilesIn } from "../../../sources/node-files/disk/index.ts";
import { fileKindOfName, nodeOfFileName } from "../../../sources/file-text/index.ts";
import { lastRunFolder } from "./last-run.ts";
import type { WindowContext } from "./window-context.ts";

/** The folder with the files of the run that the Node Output view shows. Undefined if that run has none. */
export function shownOutputFolder({
  lab: { latest },
  panel,
  extension,
}: Pick<WindowContext, "lab" | "panel" | "extension">): string | undefined {
  if (latest === undefined || latest.run !== panel.run) return undefined;
  return runsRaftos(latest) ? lastRunFolder(extension) : latest.files?.folder;
}

/** A script of raftos chooses the name of its file, such as `task2_node1.txt`. It may write none. */
export async function outputFileOfScript(folder: string, name: string): Promise<Uri | undefined> {
  const found = (await labFilesIn(folder)).names.findLast(
    (each) => fileKindOfName(each) === "nodeOutput" && nodeOfFileName(each) === name,
  );
  return found === undefined ? undefined : Uri.joinPath(Uri.file(folder), found);
}
