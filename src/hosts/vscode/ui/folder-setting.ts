/**
 * The folder in the setting `raftLab.folder`, as the names from `workspace` down to it. Undefined if it is
 * not a folder inside the workspace.
 *
 * The settings may come with a folder that somebody else made, and starting a cluster writes and moves
 * files. So no folder outside the workspace is allowed. The workspace itself is refused, too, because
 * starting anew moves the files in the folder.
 */
export function parseFolderSetting(
  workspace: string,
  setting: string,
): readonly string[] | undefined {
  const names = pathSegments(setting.trim());
  // Settings know neither variables nor `~`. They would become folders with odd names.
  if (names.some((name) => name === ".." || /^~|\$\{/.test(name))) return undefined;
  const path = isAbsolute(setting.trim())
    ? relativeSegments(pathSegments(workspace), names)
    : names;
  return path === undefined || path.length === 0 ? undefined : path;
}

/** The names in `path` below `root`; undefined if `path` is not within `root`. */
function relativeSegments(
  root: readonly string[],
  path: readonly string[],
): readonly string[] | undefined {
  return root.every((name, i) => isSame(name, path[i])) ? path.slice(root.length) : undefined;
}

function isSame(one: string, other: string | undefined): boolean {
  // Windows writes the letter of a drive in upper or lower case.
  return one === other || (isDrive(one) && one.toLowerCase() === other?.toLowerCase());
}

function pathSegments(path: string): readonly string[] {
  return path.split(/[/\\]/).filter((name) => name !== "" && name !== ".");
}

function isAbsolute(path: string): boolean {
  return /^(?:[/\\]|[a-z]:)/i.test(path);
}

function isDrive(name: string): boolean {
  return /^[a-z]:$/i.test(name);
}
