import { filesBelow, isPassedOver } from "../node/folder-files.ts";
import { Budget, limits, Unreadable, type HeldFile } from "./held-file.ts";
import { openZip, type OpenZip } from "./zip-files.ts";

/** The files in a submission. */
export interface Listing {
  /** All files, including those in zips. */
  readonly files: readonly HeldFile[];
  /** A sentence for each zip in the submission that cannot be opened. */
  readonly problems: readonly string[];
}

/**
 * Opens a submission, which is a folder or a zip, and calls `use` with its files. They can be read only until
 * `use` is done.
 *
 * @throws Unreadable if nothing of the submission can be read
 */
export async function listed<Result>(
  path: string,
  isZip: boolean,
  use: (listing: Listing) => Promise<Result> | Result,
): Promise<Result> {
  const budget = new Budget();
  const zips: OpenZip[] = [];
  const problems: string[] = [];
  const opened = async (source: string | Buffer, at: string): Promise<readonly HeldFile[]> => {
    const zip = await openZip(source, at, budget);
    zips.push(zip);
    return zip.files;
  };
  try {
    let files = isZip ? await opened(path, "") : await filesBelow(path, budget);
    for (let depth = isZip ? 1 : 0; depth < limits.zips; depth++) {
      files = files.filter(isLookedAt);
      const found: HeldFile[] = [];
      for (const file of files) {
        if (!/\.zip$/i.test(file.path)) {
          found.push(file);
          continue;
        }
        try {
          found.push(...(await opened(file.onDisk ?? Buffer.from(await file.read()), file.path)));
        } catch (error) {
          if (!(error instanceof Unreadable)) throw error;
          problems.push(error.message);
        }
      }
      if (found.length > limits.files) {
        throw new Unreadable(`The submission holds more than ${limits.files} files.`);
      }
      files = found;
    }
    return await use({ files: files.filter(isLookedAt), problems });
  } finally {
    for (const zip of zips) zip.close();
  }
}

function isLookedAt({ path }: HeldFile): boolean {
  return !path.split("/").some(isPassedOver);
}
