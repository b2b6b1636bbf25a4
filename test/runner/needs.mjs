/** Looks for the programs that stages need. It fetches only packages of npm, each once. */
import { programs, whyMissing } from "../../tools/setup/programs.mjs";
import { prepareServer } from "../../tools/start/vscode-server.mjs";
import { nodeForWindows } from "../../tools/testing/wine.mjs";

/** @typedef {import("../../tools/setup/programs.mjs").ProgramName | "server newest" | "server oldest"} Need */

/** The names that `--without` takes. */
export const programNames = [...Object.keys(programs), "server"];

/** @param {Need} need */
export function programOf(need) {
  return need.startsWith("server ") ? "server" : need;
}

/** @type {Map<Need, Promise<string | undefined>>} */
const asked = new Map();
/** Downloads run one after the other, because they share a folder. */
let latest = Promise.resolve(/** @type {string | undefined} */ (undefined));

/**
 * Says what to do about the first need that is not met. Later needs are not fetched then.
 *
 * @param {readonly Need[]} needs
 * @returns {Promise<string | undefined>}
 */
export async function describeUnmetNeed(needs) {
  for (const need of needs) {
    const known = asked.get(need) ?? whyNot(need).catch(firstLineOf);
    asked.set(need, known);
    const why = await known;
    if (why !== undefined) return `${why}\nOr leave its stages out: --without ${programOf(need)}`;
  }
  return undefined;
}

/** @param {Need} need */
async function whyNot(need) {
  if (need === "server newest" || need === "server oldest") {
    if (process.platform === "win32") return "The VS Code server is not made for Windows.";
    return fetched(() => prepareServer(need === "server newest" ? "newest" : "oldest"));
  }
  return whyMissing(need) ?? (need === "wine" ? fetched(nodeForWindows) : undefined);
}

/** @param {() => Promise<unknown>} fetch */
function fetched(fetch) {
  latest = latest.then(fetch).then(
    () => undefined,
    (/** @type {unknown} */ error) => {
      console.error(error instanceof Error ? error.message : error);
      return `A download has failed: ${firstLineOf(error)}`;
    },
  );
  return latest;
}

/** @param {unknown} error */
function firstLineOf(error) {
  return (error instanceof Error ? error.message : String(error)).split("\n", 1).join("");
}
