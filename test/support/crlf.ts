import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";

/** Ends each line of each file below this folder with CRLF, as a checkout by Git for Windows does. */
export async function checkOutWithCrlf(folder: string): Promise<void> {
  for (const name of await readdir(folder, { recursive: true })) {
    const path = join(folder, name);
    if (!(await stat(path)).isFile()) continue;
    await writeFile(path, (await readFile(path, "latin1")).replace(/\r?\n/g, "\r\n"), "latin1");
  }
}
