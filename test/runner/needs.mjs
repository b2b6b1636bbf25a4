/** Installs the programs that stages need, each once, while other stages run. */
import { whyNoDelve, whyNoGo } from "../../tools/go.mjs";
import { whyNoPython } from "../../tools/python.mjs";
import { prepareServer } from "../../tools/vscode-server.mjs";
import { whyNoWine } from "../../tools/wine.mjs";

/** Each answers why the program is missing, or undefined if it is there now. */
const installers = {
  chromium: async () => {
    // Loaded only now, because it needs packages that the bootstrap installs.
    const { prepareChromium } = await import("../../tools/chromium.mjs");
    await prepareChromium();
    return undefined;
  },
  delve: whyNoDelve,
  go: whyNoGo,
  python: whyNoPython,
  wine: whyNoWine,
  "server newest": () => whyNoServer("newest"),
  "server 1.100": () => whyNoServer("1.100"),
};

/** @typedef {keyof typeof installers} Need */

/** @type {Map<Need, Promise<string | undefined>>} */
const asked = new Map();
/** Installers run one after the other: apt has one lock, and downloads have one folder. */
let latest = Promise.resolve(/** @type {string | undefined} */ (undefined));

/**
 * Installs what is missing.
 *
 * @param {readonly Need[]} needs
 * @returns {Promise<string | undefined>} why one of them cannot be had on this machine
 */
export async function obstacleTo(needs) {
  const obstacles = await Promise.all(needs.map(installedOnce));
  return obstacles.find((obstacle) => obstacle !== undefined);
}

/** @param {Need} need */
function installedOnce(need) {
  const known = asked.get(need);
  if (known !== undefined) return known;
  latest = latest.then(installers[need]).catch((/** @type {unknown} */ error) => {
    console.error(error instanceof Error ? error.message : error);
    return `${need} is missing and could not be installed`;
  });
  asked.set(need, latest);
  return latest;
}

/** @param {import("../../tools/vscode-server.mjs").VersionName} version */
async function whyNoServer(version) {
  if (process.platform === "win32") {
    return "it needs the VS Code server, which is not made for Windows";
  }
  await prepareServer(version);
  return undefined;
}
