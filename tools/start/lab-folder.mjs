import { existsSync } from "node:fs";
import { cp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../setup/npm.mjs";

/** The folder that `npm start` and F5 open. */
export const labFolder = join(root, "lab");

/** When the extension finds this file, it removes the file and shows the user where to begin. */
const startFile = ".raft-lab-start";

/**
 * Makes the folder in which a student works. If it exists, it belongs to the student and stays as
 * it is.
 *
 * @param {string} folder
 */
export async function prepareLab(folder) {
  if (existsSync(folder)) return;
  await cp(join(root, "samples", "lab"), folder, { recursive: true });
  await writeFile(join(folder, startFile), "first");
}

/**
 * Asks the extension to show the panel and the list. The server has another port at each start, so a browser
 * does not remember which files were open.
 *
 * @param {string} lab
 */
export async function askForFirstScreen(lab) {
  if (!existsSync(join(lab, startFile))) await writeFile(join(lab, startFile), "again");
}
