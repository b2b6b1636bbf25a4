/**
 * `npm run package`: builds the extension and packs it into raft-lab.vsix. vsce takes its options from
 * the field `vsce` of package.json.
 *
 * vsce refuses an extension without the address of its source code, which is the field `repository`
 * of package.json. We fill in that field from the checkout. If the address is unknown, we tell vsce to accept this.
 */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bootstrap } from "../setup/bootstrap.mjs";
import { npm, root, runQuietly } from "../setup/npm.mjs";
import { repositoryUrl } from "./repository-url.mjs";

await bootstrap();
const manifest = JSON.parse(await readFile(join(root, "package.json"), "utf8"));
manifest.repository ??= await repositoryUrl(root);
const copy = await mkdtemp(join(tmpdir(), "raft-lab-package-"));
try {
  await npm(["run", "vscode:prepublish"], root);
  await copyCandidates(copy);
  const vsce = join(root, "node_modules", "@vscode", "vsce", "vsce");
  const parameters = ["package", "--out", "raft-lab.vsix"];
  if (manifest.repository === undefined) parameters.push("--allow-missing-repository");
  console.log((await runQuietly(process.execPath, [vsce, ...parameters], { cwd: copy })).trim());
  await cp(join(copy, "raft-lab.vsix"), join(root, "raft-lab.vsix"));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
} finally {
  await rm(copy, { recursive: true, force: true, maxRetries: 5 });
}

/**
 * vsce compiles every pattern of .vscodeignore anew for every file, which takes half a minute in the checkout.
 * So it gets a copy with only the files and folders in which an exception of .vscodeignore begins.
 *
 * @param {string} folder
 */
async function copyCandidates(folder) {
  const rules = await readFile(join(root, ".vscodeignore"), "utf8");
  const starts = [".vscodeignore", ...(rules.match(/(?<=^!)[\w.-]*/gm) ?? [])];
  for (const name of await readdir(root)) {
    if (!starts.some((start) => name.startsWith(start))) continue;
    await cp(join(root, name), join(folder, name), { recursive: true });
  }
  // With the scripts, vsce would build again in the copy, which has no sources.
  const built = JSON.stringify({ ...manifest, scripts: undefined }, undefined, 2);
  await writeFile(join(folder, "package.json"), `${built}\n`);
}
