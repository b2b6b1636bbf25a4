import { spawnSync } from "node:child_process";
import { install, mayInstall } from "./apt.mjs";

/**
 * Installs Go if it is missing, or returns the reason why that fails. The tests of the recorder need
 * Go 1.16 or newer.
 *
 * @returns {Promise<string | undefined>}
 */
export function whyNoGo() {
  return whyNo("Go", "go", "golang-go");
}

/** The same for Go's debugger. Debian's Delve fits Debian's Go. */
export function whyNoDelve() {
  return whyNo("Delve", "dlv", "delve");
}

/**
 * @param {string} name
 * @param {string} program
 * @param {string} debian its package
 */
async function whyNo(name, program, debian) {
  const isThere = () => spawnSync(program, ["version"]).status === 0;
  if (!isThere() && mayInstall()) {
    try {
      await install([debian]);
    } catch (error) {
      const [line = ""] = (error instanceof Error ? error.message : String(error)).split("\n");
      return `it needs ${name}, which cannot be installed: ${line}`;
    }
  }
  return isThere()
    ? undefined
    : `it needs ${name}, which is not on the path (on Debian: ${debian})`;
}
