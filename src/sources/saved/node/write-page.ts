import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { renameToBackup, writeAtomically } from "../../../platform/node/index.ts";
import { beginsAsReport } from "./open-run.ts";
import { embedInPage, type PageContent } from "./pack.ts";

/** The name of the plain page. The build puts it into `dist`, beside the bundles. */
export const plainPageName = "raft-lab.html";

/**
 * Writes the plain page from the folder `built` to a file, with this content in it. A lab report in its place is
 * the only store of a student's answers, so it is kept: `keptAs` is its new path.
 *
 * @throws TooLargeForPage
 */
export async function writePage(
  built: string,
  content: PageContent,
  path: string,
): Promise<{ readonly bytes: number; readonly keptAs: string | null }> {
  const page = await embedInPage(await readFile(join(built, plainPageName), "utf8"), content);
  const keptAs = (await beginsAsReport(path)) ? await renameToBackup(path) : null;
  await writeAtomically(path, page);
  return { bytes: Buffer.byteLength(page), keptAs };
}
