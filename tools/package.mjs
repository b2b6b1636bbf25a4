/**
 * `npm run package`: builds the extension and packs it into raft-lab.vsix. vsce runs the build, as the
 * script `vscode:prepublish`, and takes its options from the field `vsce` of package.json.
 *
 * vsce refuses an extension without the address of its source code, which is the field `repository`
 * of package.json. As long as that field is missing, we tell vsce to accept this.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { bootstrap } from "./bootstrap.mjs";
import { root, runQuietly } from "./npm.mjs";

const node = await bootstrap();
const { repository } = JSON.parse(await readFile(join(root, "package.json"), "utf8"));
const vsce = join("node_modules", "@vscode", "vsce", "vsce");
const parameters = ["package"];
if (repository === undefined) parameters.push("--allow-missing-repository");
console.log((await runQuietly(node, [vsce, ...parameters, "--out", "raft-lab.vsix"])).trim());
