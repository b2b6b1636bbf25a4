/** Installs Debian packages that tests need, if this process is allowed to. */
import { spawnSync } from "node:child_process";
import { setTimeout } from "node:timers/promises";
import { cleanEnvironment, runQuietly, timed } from "./npm.mjs";

export function mayInstall() {
  return process.getuid?.() === 0 && spawnSync("apt-get", ["--version"]).status === 0;
}

/** @param {string} name of a package */
export function isInstalled(name) {
  const asked = ["--show", "--showformat=${db:Status-Status}", name];
  return spawnSync("dpkg-query", asked, { encoding: "utf8" }).stdout === "installed";
}

/** @param {readonly string[]} packages */
export async function install(packages) {
  const env = { ...cleanEnvironment(), DEBIAN_FRONTEND: "noninteractive" };
  const patient = ["-o", "DPkg::Lock::Timeout=120"];
  await timed(`Installing ${packages.join(" and ")}`, async () => {
    await update(env);
    const parameters = ["install", "-y", "--no-install-recommends", ...packages];
    await runQuietly("apt-get", [...patient, ...parameters], { env });
  });
}

/**
 * Reads the lists of packages. Two tests that run at once may both need a package, and unlike `install`,
 * `update` does not wait for another one.
 *
 * @param {Readonly<Record<string, string | undefined>>} env
 */
async function update(env) {
  for (let tries = 1; ; tries++) {
    try {
      return await runQuietly("apt-get", ["update"], { env });
    } catch (error) {
      if (tries === 120 || !String(error).includes("/lists/lock")) throw error;
      await setTimeout(1000);
    }
  }
}
