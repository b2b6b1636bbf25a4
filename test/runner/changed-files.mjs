import { root, runQuietly } from "../../tools/setup/npm.mjs";

/**
 * @typedef {object} Change
 * @property {string} since the commit with which the files were compared
 * @property {readonly string[]} files paths from the project's folder, also of deleted files
 */

/**
 * The files that differ from a commit, with the new ones that git does not know yet.
 *
 * Without a commit, they are compared with the last one. If nothing has changed since then, the last
 * commit itself is the change: a check that looks at nothing must not pass.
 *
 * @param {string | undefined} commit
 * @param {string} [folder]
 * @returns {Promise<Change>}
 * @throws if git cannot compare the files
 */
export async function changeSince(commit, folder = root) {
  /** @param {readonly string[]} words */
  const git = async (...words) =>
    (await runQuietly("git", words, { cwd: folder })).split("\0").filter((path) => path !== "");
  const since = commit ?? "HEAD";
  const lists = await Promise.all([
    git("diff", "--name-only", "--no-renames", "--relative", "-z", "--end-of-options", since, "--"),
    git("ls-files", "--others", "--exclude-standard", "-z"),
  ]);
  const files = lists.flat().toSorted();
  return files.length === 0 && commit === undefined
    ? changeSince("HEAD~", folder)
    : { since, files };
}
