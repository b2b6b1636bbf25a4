import { readFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * The text of one of our files in the folder `virtual/go`, such as `runtime/clock.go`.
 *
 * A bundle has no such folder. There, `build.ts` replaces this module by one that holds the texts.
 */
export function readBundledGoFile(name: string): Promise<string> {
  return readFile(join(import.meta.dirname, "../virtual/go", name), "utf8");
}
