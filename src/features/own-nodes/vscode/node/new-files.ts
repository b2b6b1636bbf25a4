import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isAlreadyExistsError } from "../../../../platform/node/index.ts";
import { setupName } from "../../index.ts";

// Files that we add to a user's project. None replaces a file that is there.

const sampleName = "raft-sample";

/** Copies the sample into a new folder of `parent`, and returns the paths of its two files. */
export async function copySample(
  from: string,
  parent: string,
  python: string,
): Promise<{ readonly program: string; readonly setup: string }> {
  const text = await readFile(join(from, setupName), "utf8");
  const folder = await newFolder(parent);
  const [program, setup] = [join(folder, "raft.py"), join(folder, setupName)];
  await writeNew(program, await readFile(join(from, "raft.py"), "utf8"));
  await writeNew(setup, text.replace('["python3"', `["${python}"`));
  return { program, setup };
}

/** Rejects if the file exists. */
export function writeNew(path: string, text: string): Promise<void> {
  return writeFile(path, text, { flag: "wx" });
}

async function newFolder(parent: string): Promise<string> {
  for (let number = 1; ; number++) {
    const folder = join(parent, number === 1 ? sampleName : `${sampleName}-${number}`);
    try {
      await mkdir(folder);
      return folder;
    } catch (error) {
      if (!isAlreadyExistsError(error)) throw error;
    }
  }
}
