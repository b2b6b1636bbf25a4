import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { npm, root, timed } from "./npm.mjs";

/** Installs the packages of package-lock.json, if they are missing or have changed. */
export async function bootstrap() {
  if (isInstalled()) return;
  // No package needs its script. Our own would build the library, which only `npm pack` needs.
  const parameters = ["ci", "--include=dev", "--include=optional", "--ignore-scripts"];
  await timed("Installing the packages of package-lock.json", () => npm(parameters));
}

/** Whether the packages that npm has installed are those of package-lock.json. */
function isInstalled() {
  const wanted = packagesOf(join(root, "package-lock.json"));
  const installed = packagesOf(join(root, "node_modules", ".package-lock.json"));
  return Object.entries(wanted).every(([path, { version, optional }]) => {
    if (path === "") return true;
    const there = installed[path];
    return there === undefined ? optional === true : there.version === version;
  });
}

/**
 * @param {string} lock
 * @returns {Record<string, { version?: string, optional?: boolean }>}
 */
function packagesOf(lock) {
  return existsSync(lock) ? JSON.parse(readFileSync(lock, "utf8")).packages : {};
}
