import {
  withWalEvidence,
  type FolderView,
  type ProblemsByFile,
} from "../../sources/files/index.ts";
import { originalTextFromWal } from "../../sources/live/written/index.ts";

/** Lets each error say what the node wrote, if its wal shows that. Only the wals of files with an error are read. */
export async function problemsWithWals(
  problems: ProblemsByFile,
  view: FolderView,
  folder: string | null,
): Promise<ProblemsByFile> {
  if (folder === null) return problems;
  const explained = new Map(problems);
  for (const document of [...view.logs, ...view.storages]) {
    const { file, text } = document;
    const found = problems.get(file) ?? [];
    if (!found.some(({ severity }) => severity === "error")) continue;
    // The error is true without the wal, too.
    const written = await originalTextFromWal(folder, file, text.replaceAll("\r\n", "\n")).catch(
      () => undefined,
    );
    if (written !== undefined) explained.set(file, withWalEvidence(found, document, written, view));
  }
  return explained;
}
