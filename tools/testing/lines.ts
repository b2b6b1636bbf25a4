/** `npm run trial -- lines`: counts the lines of TypeScript in src, with comments and blank lines. */
import { globSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { offMainPath } from "../../test/unit/layer-table.ts";
import { root } from "../setup/npm.mjs";

const src = join(root, "src");
const files = globSync("**/*.ts", { cwd: src }).map((path) => path.replaceAll(sep, "/"));
const isIn = (path: string, folders: readonly string[]) =>
  folders.some((folder) => path.startsWith(`${folder}/`));

for (const [name, counted] of Object.entries({
  src: files,
  "main path": files.filter((path) => !isIn(path, offMainPath)),
  Raft: files.filter((path) => isIn(path, ["raft", "driver", "cluster"])),
})) {
  const lines = counted.reduce(
    (sum, path) => sum + readFileSync(join(src, path), "utf8").split("\n").length - 1,
    0,
  );
  console.log(`${name}: ${lines} lines in ${counted.length} files`);
}
