/** `npm start` with a desktop VS Code, or in the terminal of a remote window. */
import { mkdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { extensionsIn, installIn, openIn } from "./desktop.mjs";
import { timed } from "../setup/npm.mjs";
import { unlessUpToDate } from "./source-stamp.mjs";

/**
 * Installs the extension if it is missing or its sources have changed, and opens the lab. An extension under
 * development would be gone with its window, and the student would not find it on the next day.
 *
 * @param {import("./desktop.mjs").Desktop} desktop
 * @param {object} options
 * @param {string} options.project
 * @param {string} options.lab
 * @param {() => Promise<string>} options.pack builds the VSIX, and returns its path
 * @returns {Promise<number>} an exit code
 */
export async function startDesktop(desktop, { project, lab, pack }) {
  const manifest = JSON.parse(await readFile(join(project, "package.json"), "utf8"));
  const extension = `${manifest.publisher}.${manifest.name}@${manifest.version}`;
  // A computer's own VS Code and its remote windows have separate extensions.
  const stampName = desktop.isRemote ? "remote.stamp" : "desktop.stamp";
  const stamp = join(project, ".vscode-test", "start", stampName);
  await mkdir(dirname(stamp), { recursive: true });
  const extensions = await extensionsIn(desktop);
  // The user may have removed the extension, or installed another version.
  if (!extensions.includes(extension)) await rm(stamp, { force: true });
  let isNew = false;
  try {
    await unlessUpToDate(project, stamp, async () => {
      const vsix = await pack();
      await timed("Installing the extension", () => installIn(desktop, extension, vsix)).catch(
        (/** @type {unknown} */ cause) => {
          throw new InstallError(vsix, cause);
        },
      );
      isNew = true;
    });
  } catch (error) {
    if (!(error instanceof InstallError)) throw error;
    console.error(error.message);
    return 1;
  }
  const state = isNew
    ? "Raft Lab is now installed in your VS Code. If the lab is open already, close its window and open it again."
    : "Raft Lab is installed in your VS Code, and up to date.";
  const profile = desktop.isRemote ? "the profile of this window" : "the default profile";
  console.log(`
${state}
It is in ${profile}. If a window lacks it, choose "Profiles: Switch Profile" there.
To remove it, open the Extensions view, select Raft Lab, and choose Uninstall.

Opening the lab. Your work is saved in this folder:

  ${lab}

To come back, choose it under File > Open Recent, or run npm start again.
`);
  return await openIn(desktop, lab, extensions);
}

class InstallError extends Error {
  /**
   * @param {string} vsix
   * @param {unknown} cause
   */
  constructor(vsix, cause) {
    super(`
Raft Lab could not be installed: ${cause instanceof Error ? cause.message : String(cause)}

Close all windows of VS Code, and run npm start again. In WSL, VS Code needs its extension "WSL".
Or choose "Extensions: Install from VSIX…" in VS Code, with this file:

  ${vsix}
`);
  }
}
