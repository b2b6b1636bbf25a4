/** `node test/features/teaching/support/write-class.ts FOLDER`: writes the class of 30 there, to try raft-lab mark on it. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { classOf30, taskText, writeClass } from "./class-of-30.ts";

const [, , folder] = process.argv;
if (folder === undefined) {
  console.error("usage: node test/features/teaching/support/write-class.ts FOLDER");
  process.exit(2);
}
await mkdir(folder, { recursive: true });
await writeClass(folder, await classOf30());
await writeFile(join(folder, "lab.jsonc"), taskText);
