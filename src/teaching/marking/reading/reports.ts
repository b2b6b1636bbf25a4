import { CannotUnpack, carriedFiles } from "../../../sources/saved/index.ts";
import { isPage } from "../file-types.ts";
import { limits, pathIn, UnreadableSubmission, type Budget, type HeldFile } from "./held-file.ts";

/** The web pages that may be lab reports. The largest come first, because a report that carries a run is large. */
export function pagesAmong(files: readonly HeldFile[]): readonly HeldFile[] {
  return files
    .filter(({ path }) => isPage(path))
    .toSorted((one, other) => other.bytes - one.bytes)
    .slice(0, limits.packs);
}

/**
 * The files that a report carries, as if the report were their folder. Other pages carry none.
 *
 * @throws Unreadable
 */
export async function filesOfReport(page: HeldFile, budget: Budget): Promise<readonly HeldFile[]> {
  const carried = carriedFiles(await page.read());
  budget.takeFiles(page.path, carried.length);
  return carried.map(({ name, bytes, unpack }) => {
    const path = pathIn(page.path, name);
    const read = async () => {
      budget.take(path, bytes);
      try {
        return await unpack();
      } catch (error) {
        throw error instanceof CannotUnpack ? new UnreadableSubmission(error.message) : error;
      }
    };
    return { path, bytes, onDisk: null, read };
  });
}
