import { stat } from "node:fs/promises";
import { posix, win32 } from "node:path";

type Environment = Readonly<Record<string, string | undefined>>;

/** The path of an installed Chrome, Edge or Chromium; undefined if there is none. */
export async function findBrowser(): Promise<string | undefined> {
  for (const path of browserSearchPaths(process.platform, process.env)) {
    const found = await stat(path).catch(() => undefined);
    if (found?.isFile() === true) return path;
  }
  return undefined;
}

/** Where to look, best first. If RAFT_LAB_CHROMIUM names a browser, no other one is used. */
export function browserSearchPaths(platform: string, env: Environment): readonly string[] {
  const { RAFT_LAB_CHROMIUM: named = "", HOME: home = "", PATH: path = "" } = env;
  if (named !== "") return [named];
  if (platform === "win32") {
    const roots = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].map((name) => env[name]);
    return within(roots, onWindows, win32);
  }
  if (platform === "darwin") return within(["/Applications", `${home}/Applications`], onMac, posix);
  return within(["/snap/bin", "/usr/bin", ...path.split(":")], onLinux, posix);
}

const onWindows = [
  String.raw`Google\Chrome\Application\chrome.exe`,
  String.raw`Microsoft\Edge\Application\msedge.exe`,
  String.raw`Chromium\Application\chrome.exe`,
];

const onMac = ["Google Chrome", "Microsoft Edge", "Chromium"].map(
  (name) => `${name}.app/Contents/MacOS/${name}`,
);

const onLinux = [
  "chromium-headless-shell",
  "google-chrome",
  "google-chrome-stable",
  "microsoft-edge",
  "microsoft-edge-stable",
  "chromium",
  "chromium-browser",
];

/** Relative folders are skipped. They would find a program among the files of a submission. */
function within(
  folders: readonly (string | undefined)[],
  names: readonly string[],
  paths: typeof posix,
): readonly string[] {
  const absolute = folders
    .filter((each) => each !== undefined)
    .filter((each) => paths.isAbsolute(each));
  return names.flatMap((name) => absolute.map((folder) => paths.join(folder, name)));
}
