import { stat } from "node:fs/promises";
import type { TestContext } from "node:test";

/** The options of a test that needs modes of files. */
export const needsFileModes = { skip: process.platform === "win32" && "files have no mode" };

/** Sets the umask until the test ends. */
export function setUmask(context: TestContext, mask: number): void {
  const before = process.umask(mask);
  context.after(() => process.umask(before));
}

/** The mode of a file in octal digits, such as `644`. */
export async function modeOf(path: string): Promise<string> {
  return ((await stat(path)).mode & 0o777).toString(8);
}
