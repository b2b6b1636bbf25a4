/**
 * Collects the licences of the packages whose code or pictures are in our bundles, as one text to
 * ship.
 */
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../setup/npm.mjs";

/**
 * The folders of the packages to which these files belong, such as `node_modules/ws`.
 *
 * @param {readonly string[]} files paths from the root of the project, as esbuild lists them
 * @returns {readonly string[]}
 */
export function packagesOf(files) {
  const found = files.flatMap((file) => {
    const [folder] = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll("\\", "/")) ?? [];
    return folder === undefined ? [] : [folder];
  });
  return [...new Set(found)].toSorted();
}

/**
 * @param {readonly string[]} packages their folders, from the root of the project
 * @returns {Promise<string>}
 */
export async function noticesFor(packages) {
  const notices = await Promise.all(packages.map(noticeFor));
  return `Raft Lab contains parts of the following packages.\n\n${notices.join("\n")}`;
}

/** @param {string} folder */
async function noticeFor(folder) {
  const home = join(root, folder);
  const { name, version, license } = JSON.parse(await readFile(join(home, "package.json"), "utf8"));
  const files = (await readdir(home)).filter((file) => /^licen[cs]e/i.test(file)).toSorted();
  // Licences require that their text is shipped with the code, so without one the build fails.
  if (files.length === 0) throw new Error(`${folder} has no file with its licence`);
  // protobufjs holds Google's descriptors, which have a licence of their own.
  if (name === "protobufjs") files.push("google/LICENSE");
  const texts = await Promise.all(files.map((file) => readFile(join(home, file), "utf8")));
  const line = "=".repeat(72);
  const body = texts.map((text) => text.replaceAll("\r\n", "\n").trim()).join("\n\n");
  return `${line}\n${name} ${version} (${license})\n${line}\n\n${body}\n`;
}
