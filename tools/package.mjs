/**
 * `npm run package`: builds the extension and packs it into raft-lab.vsix.
 *
 * vsce refuses an extension without the address of its source code, which is the field `repository`
 * of package.json. As long as that field is missing, we tell vsce to accept this.
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { bootstrap } from "./bootstrap.mjs";
import { extensionPage } from "./extension-page.mjs";
import { root, runQuietly } from "./npm.mjs";

const node = await bootstrap();
await runQuietly(node, ["build.ts"]);
const { repository } = JSON.parse(await readFile(join(root, "package.json"), "utf8"));
const page = await readFile(join(root, "docs/extension.md"), "utf8");
await writeFile(join(root, "dist/extension.md"), extensionPage(page, repository));
const vsce = join("node_modules", "@vscode", "vsce", "vsce");
const parameters = ["package", "--no-dependencies", "--readme-path", "dist/extension.md"];
if (repository === undefined) parameters.push("--allow-missing-repository");
console.log((await runQuietly(node, [vsce, ...parameters, "--out", "raft-lab.vsix"])).trim());
