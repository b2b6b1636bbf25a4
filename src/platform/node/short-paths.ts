import { realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { parse } from "node:path";
import { pathToFileURL } from "node:url";

/**
 * Returns a function that makes the paths in a program's output relative to the folders of its project, and writes
 * the home folder as `~`. A stack trace would otherwise put the user's name into each file that they hand in.
 */
export async function createPathShortener(
  projects: readonly string[],
  home = homedir(),
): Promise<(text: string) => string> {
  const shortNames = new Map<string, string>();
  for (const folder of [home, ...projects]) {
    for (const path of [folder, await realpath(folder).catch(() => folder)]) {
      if (path === parse(path).root) continue;
      // Go prints slashes on Windows, JSON doubles each backslash, and Node prints URLs.
      const spellings = [path, path.replaceAll("\\", "/"), path.replaceAll("\\", "\\\\")];
      for (const spelling of [...spellings, pathToFileURL(path).href])
        shortNames.set(spelling, folder === home ? "~" : ".");
    }
  }
  const longestFirst = [...shortNames].toSorted(([one], [other]) => other.length - one.length);
  return (text) =>
    longestFirst.reduce((rest, [path, short]) => replacePath(rest, path, short), text);
}

/** `/home/ann` is no part of `/home/anna`, nor of `/mnt/home/ann`. */
function replacePath(text: string, path: string, short: string): string {
  if (!text.includes(path)) return text;
  return text.replaceAll(path, (found, at: number) => {
    const around = text.charAt(at - 1) + text.charAt(at + found.length);
    return /[\p{L}\d_-]/u.test(around) ? found : short;
  });
}
