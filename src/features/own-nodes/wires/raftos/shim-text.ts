import { readFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * The text of `sitecustomize.py`.
 *
 * A bundle has no such file. There, `build.ts` replaces this module by one that holds the text.
 */
export function shimText(): Promise<string> {
  return readFile(join(import.meta.dirname, "sitecustomize.py"), "utf8");
}
